// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded.junit;

import io.tapdb.embedded.EmbeddedOptions;
import io.tapdb.embedded.EmbeddedTapDb;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives each test a healthy set and a clean database. Tests, and their methods before and after,
 * may have parameters of the types {@link TestDatabase} and {@link EmbeddedTapDb}.
 *
 * <p>Extensions with equal options share one set, which lasts as long as the JVM, like the
 * application contexts that frameworks cache.
 */
public final class TapDbExtension
    implements BeforeEachCallback, AfterEachCallback, ParameterResolver {
  private static final String FIXED_DATABASE = "test";
  private static final Map<EmbeddedOptions, EmbeddedTapDb> SETS = new ConcurrentHashMap<>();

  private final EmbeddedOptions options;

  /** With one member, for {@code @ExtendWith}. */
  public TapDbExtension() {
    this(EmbeddedOptions.ofMembers(1));
  }

  /** With any set, for {@code @RegisterExtension}. */
  public TapDbExtension(EmbeddedOptions options) {
    this.options = options;
  }

  /** The set, which the first call starts. Tests must not close it. */
  public EmbeddedTapDb set() {
    return SETS.computeIfAbsent(options, EmbeddedTapDb::start);
  }

  /**
   * The connection string for an application that outlives a test. Its database loses all documents
   * before each test, and keeps the indexes that the application has created.
   */
  public String uri() {
    return set().uri(FIXED_DATABASE);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    set().clear(FIXED_DATABASE);
    set().awaitReplication();
  }

  @Override
  public void afterEach(ExtensionContext context) {
    set().recover();
    TestDatabase database = store(context).remove(TestDatabase.class, TestDatabase.class);
    if (database != null) {
      set().command(set().primary(), database.name(), "{dropDatabase: 1}");
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == EmbeddedTapDb.class || type == TestDatabase.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    if (parameter.getParameter().getType() == EmbeddedTapDb.class) {
      return set();
    }
    if (context.getTestMethod().isEmpty()) {
      throw new ParameterResolutionException(
          "a TestDatabase belongs to one test: ask for it there or in @BeforeEach");
    }
    TestDatabase database = store(context).get(TestDatabase.class, TestDatabase.class);
    if (database == null) {
      String name = "test-" + UUID.randomUUID();
      database = new TestDatabase(name, set().uri(name));
      store(context).put(TestDatabase.class, database);
    }
    return database;
  }

  private ExtensionContext.Store store(ExtensionContext context) {
    return context.getStore(ExtensionContext.Namespace.create(this));
  }
}
