// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.access;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.auth.scram.MemberLogin;
import io.tapdb.replica.auth.scram.Scram;
import io.tapdb.replica.auth.scram.ScramProof;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.Dispatcher;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** The client's side of logins, which are not delayed or lost: they are part of connecting. */
final class Conversations {
  /** The key of the members. */
  static final String KEY = "simulatedKey";

  /** The password of all users. */
  static final String PASSWORD = "simulated";

  private final RandomGenerator random;
  private final MemberLogin members;

  /** Deriving a key takes as long as simulating a second, so clients remember it, as drivers do. */
  private final Map<ByteBuffer, byte[]> salted = new HashMap<>();

  Conversations(RandomGenerator random) {
    this.random = random;
    this.members = new MemberLogin(() -> List.of(KEY), random);
  }

  /** Logs a member in; afterwards the connection says whether that has worked. */
  void asMember(Dispatcher node, Connection connection, Runnable ended) {
    MemberLogin.Attempt attempt = members.begin();
    talk(node, connection, "local", attempt.first(), attempt::next, ended);
  }

  /** Logs a user of {@code admin} in; afterwards the connection says whether that has worked. */
  void asUser(String user, Dispatcher node, Connection connection, Runnable ended) {
    ScramProof proof = new ScramProof(Scram.SHA_256, user, random);
    Doc first =
        new DocWriter()
            .put("saslStart", 1)
            .put("mechanism", "SCRAM-SHA-256")
            .put("payload", payload(proof.first()))
            .open("options")
            .put("skipEmptyExchange", true)
            .close()
            .build();
    talk(node, connection, "admin", first, reply -> next(proof, reply), ended);
  }

  private Doc next(ScramProof proof, Doc reply) {
    if (!reply.has("payload") || reply.get("done").bool()) {
      return null;
    }
    String challenge = new String(reply.get("payload").binaryData(), StandardCharsets.UTF_8);
    return new DocWriter()
        .put("saslContinue", 1)
        .put("conversationId", reply.get("conversationId"))
        .put("payload", payload(proof.answer(challenge, this::salted)))
        .build();
  }

  private byte[] salted(int iterations, byte[] salt) {
    return salted.computeIfAbsent(
        ByteBuffer.wrap(salt), first -> Scram.SHA_256.salted(PASSWORD, iterations, salt));
  }

  private static Value payload(String message) {
    return Value.binary(0, message.getBytes(StandardCharsets.UTF_8));
  }

  /** Sends commands until the function has none for a reply. */
  private static void talk(
      Dispatcher node,
      Connection connection,
      String database,
      Doc command,
      UnaryOperator<Doc> next,
      Runnable ended) {
    var unused =
        node.dispatch(
            connection,
            database,
            command.toByteArray(),
            reply -> {
              Doc following = reply.has("code") ? null : next.apply(reply);
              if (following == null) {
                ended.run();
              } else {
                talk(node, connection, database, following, next, ended);
              }
            });
  }
}
