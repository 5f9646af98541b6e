// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.SharedMemory;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.validation.Validator;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.query.DefinitionParsing;
import io.tapdb.engine.query.Queries;
import java.util.List;
import java.util.Optional;

/**
 * Checks the documents that clients write against the validators of their collections. It is asked
 * while a write is planned, so never for entries of the log. Thread-safe.
 */
public final class Validators {
  /** The variables that differ between requests, but are constants in a parsed expression. */
  private static final List<String> OF_REQUEST = List.of("$$NOW", "$$CLUSTER_TIME", "$$USER_ROLES");

  private final Queries queries;

  /** By the identity of a collection's options, which is new with each change of them. */
  private final Cache<Doc, Optional<Validator>> parsed =
      Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

  /** A parsed validator serves many requests, and must notice when the present one is killed. */
  private static final ThreadLocal<Operation> CURRENT = new ThreadLocal<>();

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
    CURRENT.set(context.operation());
    try {
      Validator validator = validator(collection.options(), context.operation());
      if (validator.admits(before, after)) {
        return;
      }
      if (!validator.onlyWarns()) {
        throw context.validation().refusal(validator, after);
      }
      context.validation().warn(shown, validator, after);
    } finally {
      CURRENT.remove();
    }
  }

  private Validator validator(Doc options, Operation operation) {
    return parsed.get(options, this::parseForAll).orElseGet(() -> parse(options, operation));
  }

  private static final class PresentRequest implements Operation {
    @Override
    public void checkForInterrupt() {
      CURRENT.get().checkForInterrupt();
    }

    @Override
    public SharedMemory memory() {
      return CURRENT.get().memory();
    }
  }

  /** Empty for a validator that has to be parsed for each write. */
  private Optional<Validator> parseForAll(Doc options) {
    Value text = options.get(Validator.OPTION);
    return OF_REQUEST.stream().anyMatch(name -> ExpressionText.mentions(text, name))
        ? Optional.empty()
        : Optional.of(parse(options, new PresentRequest()));
  }

  private Validator parse(Doc options, Operation operation) {
    return DefinitionParsing.validator(options, queries.parsing(operation));
  }
}
