// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.access;

import static io.tapdb.acceptance.access.SecuredNodes.NOBODY;
import static io.tapdb.acceptance.access.SecuredNodes.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.tapdb.driver.TapClient;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.proto.v1.RunRequest;
import io.tapdb.proto.v1.TapDbGrpc;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Logins, users and roles in a set of real processes, as the official driver meets them. */
@Timeout(300)
@Tag("full")
class UserChecksTest {
  private static final String FIND = "{find: 'c'}";
  private static final String EVERYWHERE = "writeConcern: {w: 2}}";

  @TempDir private static Path directory;
  private static SecuredNodes set;
  private static List<String> options;
  private static int firstUser;
  private static int secondUser;

  @BeforeAll
  static void start() throws IOException {
    set = new SecuredNodes(directory);
    options = List.of("--keyFile", set.keyFile("key", "membersOnly"));
    set.startSet(2, options);
    firstUser = SecuredNodes.code(set::createUsers);
    secondUser = code(NOBODY, "admin", "{createUser: 'second', pwd: 'pw', roles: ['root']}");
  }

  @AfterAll
  static void stop() {
    set.close();
  }

  private static int code(String user, String database, String command) {
    return SecuredNodes.code(() -> run(set.client(user), database, command));
  }

  private static void create(String user, String password, String more) {
    run(
        set.client("ua"),
        "admin",
        "{createUser: '" + user + "', pwd: '" + password + "', roles: [], " + more + EVERYWHERE);
  }

  private static MongoClient connect(int member, String user, String password, String rest) {
    String login = URLEncoder.encode(user, UTF_8) + ":" + URLEncoder.encode(password, UTF_8);
    return set.connect("mongodb://" + login + "@" + set.host(member) + "/" + rest);
  }

  /** The error code of a login at the primary; the URI ends with the rest. */
  private static int login(String user, String password, String rest) {
    try (MongoClient client = connect(set.primary(), user, password, rest)) {
      return SecuredNodes.code(() -> run(client, "admin", "{ping: 1}"));
    }
  }

  @Test
  void check01OnlyTheFirstUserNeedsNoLogin() {
    assertThat(firstUser).isZero();
    assertThat(secondUser).isEqualTo(13);
  }

  @Test
  void check03AWrongPasswordFails() {
    assertThat(login("root", "wrong", "")).isEqualTo(18);
  }

  private static Document failure(String user) {
    try (MongoClient client = connect(set.primary(), user, "wrong", "")) {
      Throwable cause =
          catchThrowableOfType(MongoException.class, () -> run(client, "admin", "{ping: 1}"))
              .getCause();
      return Document.parse(((com.mongodb.MongoCommandException) cause).getResponse().toJson());
    }
  }

  /** How many requests of a login the primary has had. */
  private static List<Long> steps() {
    Document commands =
        run(set.client("mon"), "admin", "{serverStatus: 1}")
            .getEmbedded(List.of("metrics", "commands"), Document.class);
    return Stream.of("saslStart", "saslContinue")
        .map(name -> commands.getEmbedded(List.of(name, "failed"), (Number) 0).longValue())
        .toList();
  }

  @Test
  void check04AnUnknownUserFailsLikeAWrongPassword() {
    List<Long> before = steps();
    assertThat(failure("nobody")).containsEntry("code", 18).isEqualTo(failure("root"));
    assertThat(steps()).containsExactly(before.get(0), before.get(1) + 2);
  }

  @Test
  void check08TheDriverFindsTheMechanismOfAUser() {
    create("sha1", "pw", "mechanisms: ['SCRAM-SHA-1'], ");
    create("sha256", "pw", "mechanisms: ['SCRAM-SHA-256'], ");
    assertThat(login("sha1", "pw", "")).isZero();
    assertThat(login("sha256", "pw", "")).isZero();
  }

  @Test
  void check09AMechanismThatTheUserLacksFails() {
    create("modern", "pw", "mechanisms: ['SCRAM-SHA-256'], ");
    assertThat(login("modern", "pw", "?authMechanism=SCRAM-SHA-1")).isEqualTo(18);
  }

  @Test
  void check10PasswordsArePreparedAndNamesAreNot() {
    create("IX", "IX", "");
    create("\u2168", "\u2163", "");
    assertThat(login("IX", "I\u00adX", "")).isZero();
    assertThat(login("\u2168", "IV", "")).isZero();
    assertThat(login("\u2168", "I\u00adV", "")).isZero();
  }

  @Test
  void check12TheLogExplainsAWrongAuthSource() {
    String password = SecuredNodes.password("root");
    assertThat(login("root", password, "shop")).isEqualTo(18);
    assertThat(set.awaitLog(set.primary(), "check authSource"))
        .contains("shop has no such user", "exists in admin");
    assertThat(login("root", password, "shop?authSource=admin")).isZero();
  }

  @Test
  void check13ANewRoleCountsOnOpenConnectionsOfBothProtocols() {
    MongoClient ro = set.direct(set.primary(), "ro");
    assertThat(SecuredNodes.code(() -> run(ro, "stock", FIND))).isEqualTo(13);
    String token = run(ro, "admin", "{createAccessToken: 1}").getString("token");
    ManagedChannel channel =
        Grpc.newChannelBuilder(set.host(set.primary()), InsecureChannelCredentials.create())
            .build();
    try (TapClient stream =
        TapClient.connect(set.uri("ro").replace("mongodb:", "tapdb:") + "&authSource=admin")) {
      assertThatThrownBy(() -> stream.database("stock").runCommand(Document.parse(FIND)))
          .hasMessageContaining("not authorized");
      assertThat(unary(channel, token).get("code")).isEqualTo(13);
      run(
          set.client("ua"),
          "admin",
          "{grantRolesToUser: 'ro', roles: [{role: 'read', db: 'stock'}]}");
      assertThat(run(ro, "stock", FIND)).containsKey("cursor");
      assertThat(stream.database("stock").runCommand(Document.parse(FIND))).containsKey("cursor");
      assertThat(unary(channel, token)).containsKey("cursor");
    } finally {
      channel.shutdownNow();
    }
  }

  private static Document unary(ManagedChannel channel, String token) {
    Metadata headers = new Metadata();
    headers.put(
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
    return Document.parse(
        TapDbGrpc.newBlockingStub(channel)
            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
            .run(RunRequest.newBuilder().setDatabase("stock").setJson(FIND).build())
            .getJson());
  }

  @Test
  void check14ADroppedUserIsLoggedOutOnEveryMember() {
    create("leaver", "pw", "");
    run(
        set.client("ua"),
        "admin",
        "{grantRolesToUser: 'leaver', roles: ['readAnyDatabase'], " + EVERYWHERE);
    List<MongoClient> open =
        Stream.of(0, 1)
            .map(each -> connect(each, "leaver", "pw", "?directConnection=true"))
            .toList();
    for (MongoClient each : open) {
      TestCluster.await("the role", () -> SecuredNodes.code(() -> run(each, "shop", FIND)) == 0);
    }
    run(set.client("ua"), "admin", "{dropUser: 'leaver'}");
    assertThat(SecuredNodes.code(() -> run(open.get(set.primary()), "shop", FIND))).isEqualTo(13);
    MongoClient secondary = open.get(1 - set.primary());
    TestCluster.await(
        "the logout", () -> SecuredNodes.code(() -> run(secondary, "shop", FIND)) == 13);
  }

  @Test
  void check15AUserIsCreatedOnceAndWithRolesThatExist() {
    assertThat(code("ua", "admin", "{createUser: 'app', pwd: 'pw', roles: []}")).isEqualTo(51003);
    assertThat(code("ua", "admin", "{createUser: 'new', pwd: 'pw', roles: ['none']}"))
        .isEqualTo(31);
  }

  @Test
  void check16MissingUsersAndBuiltinRolesCannotBeChanged() {
    assertThat(code("ua", "admin", "{updateUser: 'none', pwd: 'pw'}")).isEqualTo(11);
    assertThat(code("ua", "shop", "{updateRole: 'read', privileges: []}")).isEqualTo(49);
  }

  @Test
  void check17ChangingOnesOwnPasswordNeedsAPrivilege() {
    String change = "{updateUser: 'app', pwd: 'new'}";
    assertThat(code("app", "admin", change)).isEqualTo(13);
    run(
        set.client("ua"),
        "admin",
        "{createRole: 'own', roles: [], privileges: [{resource: {db: '', collection: ''}, actions: ['changeOwnPassword']}]}");
    run(set.client("ua"), "admin", "{grantRolesToUser: 'app', roles: ['own']}");
    assertThat(code("app", "admin", change)).isZero();
    assertThat(login("app", SecuredNodes.password("app"), "")).isEqualTo(18);
    assertThat(login("app", "new", "")).isZero();
  }

  @Test
  void check18AUserSeesItselfAndCannotTellWhoElseExists() {
    assertThat(run(set.client("ro"), "admin", "{usersInfo: 'ro'}").getList("users", Document.class))
        .hasSize(1);
    assertThat(code("ro", "admin", "{usersInfo: 'root'}")).isEqualTo(13);
    assertThat(code("ro", "admin", "{usersInfo: 'none'}")).isEqualTo(13);
  }

  @Test
  void check25RestrictionsGoByTheAddressesOfTheSocket() {
    create("near", "pw", "authenticationRestrictions: [{clientSource: ['127.0.0.2']}], ");
    assertThat(login("near", "pw", "")).isEqualTo(18);
    run(
        set.client("ua"),
        "admin",
        "{updateUser: 'near', authenticationRestrictions: [{clientSource: ['127.0.0.0/8'], serverAddress: ['127.0.0.1']}]}");
    assertThat(login("near", "pw", "")).isZero();
  }

  @Test
  void check26ARoleOutsideAdminStaysInItsDatabase() {
    String role =
        "{createRole: 'wide', roles: [], privileges: [{resource: {db: 'stock', collection: ''}, actions: ['find']}]}";
    assertThat(code("ua", "shop", role)).isEqualTo(49);
    assertThat(
            run(set.client("ua"), "shop", "{rolesInfo: 'wide'}").getList("roles", Document.class))
        .isEmpty();
  }

  @Test
  void check27ANewUserLogsInAtASecondaryAtOnce() {
    int secondary = 1 - set.primary();
    try (MongoClient client = connect(secondary, "fresh", "pw", "?directConnection=true")) {
      create("fresh", "pw", "");
      assertThat(run(client, "admin", "{connectionStatus: 1}").toJson()).contains("fresh");
    }
  }
}
