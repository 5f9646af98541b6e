// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Goal: each way to skip a test is noted. Method: another launcher runs planted skips. */
class SkippedTestsTest {
  static class Methods {
    static boolean never() {
      return false;
    }

    static List<String> nothing() {
      return List.of();
    }

    @Test
    void runs() {}

    @Test
    @Tag("other")
    void belongsToAnotherTier() {}

    @Test
    void assumes() {
      assumeTrue(false, "two\nlines");
    }

    @Test
    void assumesWithAssertJ() {
      assumeThat(never()).isTrue();
    }

    @Test
    @EnabledIf(value = "never", disabledReason = "never")
    void hasACondition() {}

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("nothing")
    void hasNoArguments(String unused) {}

    @TestFactory
    Stream<DynamicTest> makesNothing() {
      return Stream.of();
    }

    @TestFactory
    Stream<DynamicTest> makesOneThatAborts() {
      return Stream.of(
          DynamicTest.dynamicTest("runs", () -> {}),
          DynamicTest.dynamicTest("aborts", () -> abort("aborted")));
    }
  }

  static class Assuming {
    @BeforeAll
    static void assumes() {
      assumeTrue(false, "a program is missing");
    }

    @Test
    void neverRuns() {}
  }

  @EnabledIf(value = "io.tapdb.testkit.SkippedTestsTest$Methods#never", disabledReason = "never")
  static class Conditional {
    @Test
    void neverRuns() {}
  }

  private static List<String> skippedIn(Class<?> tests) {
    List<String> lines = new ArrayList<>();
    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .enableImplicitConfigurationParameters(false)
                .selectors(selectClass(tests))
                .filters(TagFilter.excludeTags("other"))
                .build(),
            new SkippedTests(line -> lines.add(line.replace("SkippedTestsTest$", ""))));
    return lines;
  }

  @Test
  void methodsAreNoted() {
    assertThat(skippedIn(Methods.class))
        .map(line -> line.replaceAll("(AssertJ: ).+", "$1..."))
        .containsExactlyInAnyOrder(
            "Methods#assumes: two lines",
            "Methods#assumesWithAssertJ: ...",
            "Methods#hasACondition: never",
            "Methods#hasNoArguments: it has no cases",
            "Methods#makesNothing: it has no cases",
            "Methods#makesOneThatAborts: aborted");
  }

  @Test
  void wholeClassesAreNoted() {
    assertThat(skippedIn(Assuming.class)).containsExactly("Assuming: a program is missing");
    assertThat(skippedIn(Conditional.class)).containsExactly("Conditional: never");
  }

  @Test
  void junitFindsTheListener() {
    assertThat(ServiceLoader.load(TestExecutionListener.class).stream())
        .anyMatch(provider -> provider.type() == SkippedTests.class);
  }
}
