// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Value;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which resources a privilege covers. */
class GrantsTest {
  private static Resource resource(String text) {
    return switch (text) {
      case "cluster" -> Resource.CLUSTER;
      case "any" -> Resource.ANY;
      default ->
          Resource.collection(
              text.substring(0, text.indexOf('/')), text.substring(text.indexOf('/') + 1));
    };
  }

  @ParameterizedTest
  @CsvSource({
    "a/x, a/x, a/y b/x a/ /x / cluster any",
    "a/, a/ a/x, a/system.users b/x b/ /x / cluster any",
    "/x, a/x local/x /x, a/y a/ / cluster",
    "/, a/x a/ admin/x / /x, a/system.js local/x config/x local/ cluster any",
    "local/, local/oplog.rs, local/system.replset a/x",
    "admin/system.users, admin/system.users, admin/ admin/system.roles",
    "a/x, a/system.buckets.x, a/system.buckets.y b/system.buckets.x",
    "a/, a/system.buckets.x, a/system.buckets.system.users",
    "cluster, cluster, a/x a/ / any",
    "any, a/x admin/system.users local/x a/ / cluster any, ''"
  })
  void aResourceCoversWhatItStandsFor(String granted, String covered, String others) {
    Grants grants = new Grants.Builder().add(resource(granted), Action.FIND).build();
    for (String each : covered.split(" ", -1)) {
      assertThat(grants.allows(Action.FIND, resource(each))).as(each).isTrue();
      assertThat(grants.allows(Action.INSERT, resource(each))).as(each).isFalse();
    }
    Arrays.stream(others.split(" ", -1))
        .filter(each -> !each.isEmpty())
        .forEach(each -> assertThat(grants.allows(Action.FIND, resource(each))).as(each).isFalse());
  }

  @Test
  void anyActionStandsForAllActionsOnItsResourceOnly() {
    Grants grants = new Grants.Builder().add(resource("a/"), Action.ANY_ACTION).build();
    assertThat(grants.allows(Action.DROP_COLLECTION, resource("a/x"))).isTrue();
    assertThat(grants.allows(Action.DROP_COLLECTION, resource("b/x"))).isFalse();
  }

  @Test
  void sessionsAreOwnedByTheDigestOfTheName() {
    Value uid = Identity.uidOf(new QualifiedName("admin", "admin"));
    assertThat(Base64.getEncoder().encodeToString(uid.binaryData()))
        .isEqualTo("O0CMtIVItQN4IsEOsJdrPL8s7jv5xwh5a/A5Qfvs2A8=");
  }
}
