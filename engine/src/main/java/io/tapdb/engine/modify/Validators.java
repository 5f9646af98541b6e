// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.validation.Validator;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.query.CurrentOperation;
import io.tapdb.engine.query.DefinitionParsing;
import io.tapdb.engine.query.Queries;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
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

  /** The options that a parsed validator depends on. */
  private static final List<String> RULES =
      List.of(Validator.OPTION, Validator.LEVEL, Validator.ACTION, Collation.FIELD);

  private static final int MIN_IDLE_BYTES = 32 << 20;
  private static final int MAX_IDLE_BYTES = 1 << 30;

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

  /** Beyond this, the validators of collections that are rarely written are parsed again. */
  private final int idleBytes;

  /** By the identity of a collection's options, which is new with each change of them. */
  private final Cache<Doc, ByteBuffer> digests =
      Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

  /**
   * The pools by the digest of their rules, so collections with the same rules share one. A pool
   * has as many forms as writes have been checked at the same time. A form for which it has no room
   * serves one document.
   */
  private final Cache<ByteBuffer, Pool> pools;

  /** Keeps parsed forms in a quarter of the bytes that the catalog may take. */
  public Validators(Queries queries, long catalogBytes) {
    this.queries = queries;
    this.idleBytes = Math.clamp(catalogBytes / 4, MIN_IDLE_BYTES, MAX_IDLE_BYTES);
    this.pools =
        Caffeine.newBuilder()
            .maximumWeight(idleBytes)
            .weigher(
                (ByteBuffer digest, Pool pool) -> Math.clamp(pool.bytes(), FORM_BYTES, idleBytes))
            .executor(Runnable::run)
            .build();
  }

  /**
   * Checks the new version of a document.
   *
   * @param before the old version, or null
   * @throws io.tapdb.document.TapdbException if it must not be stored
   */
  void check(
      CollectionEntry collection, Namespace shown, Doc before, Doc after, WriteContext context) {
    ByteBuffer digest = digests.get(collection.options(), Validators::digestOf);
    Pool pool = pools.get(digest, absent -> new Pool(new ConcurrentLinkedDeque<>(), 0));
    Parsed parsed = pool.idle().pollFirst();
    if (parsed == null) {
      parsed = parse(collection.options(), digest, context.operation());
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

  private static ByteBuffer digestOf(Doc options) {
    DocWriter rules = new DocWriter(options.length());
    RULES.forEach(name -> rules.put(name, options.get(name)));
    Doc text = rules.build();
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update(text.bytes(), text.offset(), text.length());
      return ByteBuffer.wrap(digest.digest());
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every JDK has SHA-256", impossible);
    }
  }

  private Parsed parse(Doc options, ByteBuffer digest, Operation first) {
    CurrentOperation operation = new CurrentOperation(first);
    ParseContext parsing = queries.parsing(operation);
    Validator validator = DefinitionParsing.validator(options, parsing);
    Value text = options.get(Validator.OPTION);
    boolean reusable = OF_REQUEST.stream().noneMatch(name -> ExpressionText.mentions(text, name));
    return new Parsed(validator, operation, reusable && makeRoom(digest, parsing.cost().bytes()));
  }

  /** The first form may be larger than all others together, or each write would parse it. */
  private synchronized boolean makeRoom(ByteBuffer digest, long parsedBytes) {
    Pool pool = pools.getIfPresent(digest);
    long bytes = FORM_BYTES + parsedBytes;
    if (pool == null || pool.bytes() + bytes > idleBytes * (pool.bytes() == 0 ? 2L : 1)) {
      return false;
    }
    pools.put(digest, new Pool(pool.idle(), pool.bytes() + bytes));
    return true;
  }
}
