// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.validation.Validator;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.query.CurrentOperation;
import io.tapdb.engine.query.DefinitionParsing;
import io.tapdb.engine.query.Queries;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * Checks the documents that clients write against the validators of their collections. It is asked
 * while a write is planned, so never for entries of the log. Thread-safe.
 */
public final class Validators {
  /** The variables that differ between requests, but are constants in a parsed expression. */
  private static final List<String> OF_REQUEST = List.of("$$NOW", "$$CLUSTER_TIME", "$$USER_ROLES");

  /** Beyond this, the validators of collections that are rarely written are parsed again. */
  private static final int MAX_IDLE_BYTES = 32 << 20;

  /**
   * A parsed validator. It serves one write at a time, and must notice when that one is killed.
   *
   * @param reusable whether it may serve other requests than the one it was parsed for
   */
  private record Parsed(Validator validator, CurrentOperation operation, boolean reusable) {}

  private final Queries queries;

  /**
   * The validators that are not in use, by the identity of a collection's options, which is new
   * with each change of them. There are as many as writes have ever been checked at the same time.
   */
  private final Cache<Doc, Deque<Parsed>> idle =
      Caffeine.newBuilder()
          .weakKeys()
          .maximumWeight(MAX_IDLE_BYTES)
          .weigher((Doc options, Deque<Parsed> pool) -> bytesOf(options))
          .executor(Runnable::run)
          .build();

  public Validators(Queries queries) {
    this.queries = queries;
  }

  /**
   * Checks the new version of a document.
   *
   * @param before the old version, or null
   * @throws io.tapdb.document.TapdbException if it must not be stored
   */
  void check(
      CollectionEntry collection, Namespace shown, Doc before, Doc after, WriteContext context) {
    Deque<Parsed> pool = idle.get(collection.options(), options -> new ConcurrentLinkedDeque<>());
    Parsed parsed = pool.pollFirst();
    if (parsed == null) {
      parsed = parse(collection.options(), context.operation());
    }
    parsed.operation().pass(context.operation());
    try {
      Validator validator = parsed.validator();
      if (validator.admits(before, after)) {
        return;
      }
      if (!validator.onlyWarns()) {
        throw context.validation().refusal(validator, after);
      }
      context.validation().warn(shown, validator, after);
    } finally {
      if (parsed.reusable()) {
        // the request must not stay in memory
        parsed.operation().pass(Operation.UNSTOPPABLE);
        pool.addFirst(parsed);
      }
    }
  }

  /** An estimate; even the largest validator is kept, or each write would parse it. */
  private static int bytesOf(Doc options) {
    return (int) Math.min(512 + 8L * options.length(), MAX_IDLE_BYTES / 2);
  }

  private Parsed parse(Doc options, Operation first) {
    CurrentOperation operation = new CurrentOperation(first);
    Value text = options.get(Validator.OPTION);
    return new Parsed(
        DefinitionParsing.validator(options, queries.parsing(operation)),
        operation,
        OF_REQUEST.stream().noneMatch(name -> ExpressionText.mentions(text, name)));
  }
}
