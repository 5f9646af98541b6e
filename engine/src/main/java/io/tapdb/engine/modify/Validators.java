// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.expression.ParseContext;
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

  private static final int FORM_BYTES = 512;

  /**
   * A parsed validator. It serves one write at a time, and must notice when that one is killed.
   *
   * @param reusable whether it may serve other requests than the one it was parsed for
   */
  private record Parsed(Validator validator, CurrentOperation operation, boolean reusable) {}

  /** The parsed forms of one validator that are not in use, and the memory of all that it has. */
  private record Pool(Deque<Parsed> idle, long bytes) {}

  private final Queries queries;

  /**
   * The pools by the identity of a collection's options, which is new with each change of them. One
   * has as many forms as writes have been checked at the same time. A form for which it has no room
   * serves one document.
   */
  private final Cache<Doc, Pool> pools =
      Caffeine.newBuilder()
          .weakKeys()
          .maximumWeight(MAX_IDLE_BYTES)
          .weigher((Doc options, Pool pool) -> (int) Math.min(pool.bytes(), MAX_IDLE_BYTES))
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
    Pool pool =
        pools.get(collection.options(), options -> new Pool(new ConcurrentLinkedDeque<>(), 0));
    Parsed parsed = pool.idle().pollFirst();
    if (parsed == null) {
      parsed = parse(collection.options(), context.operation());
    }
    parsed.operation().pass(context.operation());
    try {
      Validator validator = parsed.validator();
      if (validator.admits(before, after)) {
        return;
      }
      if (validator.logs()) {
        context.validation().warn(shown, validator, after);
      }
      if (!validator.onlyWarns()) {
        throw context.validation().refusal(validator, after);
      }
    } finally {
      if (parsed.reusable()) {
        // the request must not stay in memory
        parsed.operation().pass(Operation.UNSTOPPABLE);
        pool.idle().addFirst(parsed);
      }
    }
  }

  private Parsed parse(Doc options, Operation first) {
    CurrentOperation operation = new CurrentOperation(first);
    ParseContext parsing = queries.parsing(operation);
    Validator validator = DefinitionParsing.validator(options, parsing);
    Value text = options.get(Validator.OPTION);
    boolean reusable = OF_REQUEST.stream().noneMatch(name -> ExpressionText.mentions(text, name));
    return new Parsed(validator, operation, reusable && makeRoom(options, parsing.cost().bytes()));
  }

  /** The first form may be larger than all others together, or each write would parse it. */
  private synchronized boolean makeRoom(Doc options, long parsedBytes) {
    Pool pool = pools.getIfPresent(options);
    long bytes = FORM_BYTES + parsedBytes;
    if (pool == null || pool.bytes() + bytes > MAX_IDLE_BYTES * (pool.bytes() == 0 ? 2L : 1)) {
      return false;
    }
    pools.put(options, new Pool(pool.idle(), pool.bytes() + bytes));
    return true;
  }
}
