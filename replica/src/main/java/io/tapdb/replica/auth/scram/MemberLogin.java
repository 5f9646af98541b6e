// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.scram;

import static io.tapdb.replica.auth.scram.SaslConversation.failure;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.replica.identity.Identity;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Logs a member in to another one: says which commands to send, on any database, and judges the
 * replies. The keys are tried in turn, so two members get along if they share one. Thread-safe.
 */
public final class MemberLogin {
  private static final int MAX_REMEMBERED = 256;

  private final Supplier<List<String>> keys;
  private final RandomGenerator random;
  private final Map<List<String>, byte[]> salted = new ConcurrentHashMap<>();

  public MemberLogin(Supplier<List<String>> keys, RandomGenerator random) {
    this.keys = keys;
    this.random = random;
  }

  /** Begins a login with the keys as they are now. */
  public Attempt begin() {
    return new Attempt(List.copyOf(keys.get()).iterator());
  }

  private byte[] salted(String key, int iterations, byte[] salt) {
    if (salted.size() >= MAX_REMEMBERED) {
      salted.clear();
    }
    return salted.computeIfAbsent(
        List.of(key, ScramText.encode(salt), String.valueOf(iterations)),
        first -> Scram.SHA_256.salted(key, iterations, salt));
  }

  /**
   * One login on one connection. Its methods throw a {@link TapdbException} with {@link
   * ErrorCode#AUTHENTICATION_FAILED} when no key is left, or the other side does not prove itself.
   */
  public final class Attempt {
    private final Iterator<String> untried;
    private SaslConversation conversation;

    private Attempt(Iterator<String> untried) {
      this.untried = untried;
    }

    /** The first command, for the database {@code local} or {@code admin}. */
    public Doc first() {
      if (!untried.hasNext()) {
        throw failure("the other member accepts none of this member's keys");
      }
      String key = untried.next();
      conversation =
          new SaslConversation(
              Identity.MEMBER.name().name(),
              "key",
              (iterations, salt) -> salted(key, iterations, salt),
              random);
      return conversation.start();
    }

    /** The command that follows a reply, or null when both sides have proved a key. */
    public Doc next(Doc reply) {
      if (reply.get("payload").type() == BsonTypes.BINARY) {
        return conversation.next(reply);
      }
      if (conversation.hasAnswered()) {
        return first();
      }
      throw failure("the other member takes no login by key: " + reply.get("errmsg"));
    }
  }
}
