// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.backup.client;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Finds the member to take a backup from, and remembers the others. Confined to the loop. */
final class SourceChoice {
  private static final long HELLO_MILLIS = 10_000;

  private final SourceAddress address;
  private final Set<HostPort> known = new LinkedHashSet<>();

  SourceChoice(SourceAddress address) {
    this.address = address;
    known.addAll(isDirect() ? address.seeds().subList(0, 1) : address.seeds());
  }

  private boolean isDirect() {
    return address.preference() == SourceAddress.Preference.DIRECT;
  }

  /** Whether the source should be the primary, if there is one. */
  boolean prefersPrimary() {
    return address.preference() == SourceAddress.Preference.PRIMARY
        || address.preference() == SourceAddress.Preference.PRIMARY_PREFERRED;
  }

  /** Asks all members for their roles; breaks the attempt off if none is suitable. */
  void choose(SourceCalls calls, Consumer<HostPort> chosen) {
    Round round = new Round(calls, chosen);
    List.copyOf(known).forEach(round::ask);
  }

  private final class Round {
    private final SourceCalls calls;
    private final Consumer<HostPort> chosen;
    private final List<String> unsuitable = new ArrayList<>();
    private HostPort secondBest;
    private int unanswered;
    private boolean over;

    Round(SourceCalls calls, Consumer<HostPort> chosen) {
      this.calls = calls;
      this.chosen = chosen;
    }

    void ask(HostPort host) {
      unanswered++;
      calls.ask(
          host,
          new DocWriter().put("hello", 1).build(),
          HELLO_MILLIS,
          reply -> answered(host, reply),
          failure -> {
            if (SourceCalls.isAboutUser(failure)) {
              calls.refused(host, failure);
            } else {
              passOver(host, failure.reason());
            }
          });
    }

    private void answered(HostPort host, Doc hello) {
      if (over) {
        return;
      }
      String set = hello.get("setName").isString() ? hello.get("setName").string() : "";
      if (!address.setName().isEmpty() && !address.setName().equals(set)) {
        passOver(host, "it is not a member of the set '" + address.setName() + "'");
        return;
      }
      learn(hello.get("hosts"));
      learn(hello.get("passives"));
      boolean primary = hello.get("isWritablePrimary").sameBytes(Value.TRUE);
      if (!primary && !hello.get("secondary").sameBytes(Value.TRUE)) {
        passOver(host, "it is neither primary nor secondary");
      } else if (isDirect() || set.isEmpty() || primary == prefersPrimary()) {
        choose(host);
      } else {
        if (address.preference() == SourceAddress.Preference.PRIMARY_PREFERRED
            || address.preference() == SourceAddress.Preference.SECONDARY_PREFERRED) {
          secondBest = host;
        }
        passOver(
            host,
            primary
                ? "it is the primary"
                : "it is a secondary, which readPreference=primaryPreferred in the URI allows");
      }
    }

    private void learn(Value hosts) {
      FieldCursor each = (hosts.isArray() && !isDirect() ? hosts.doc() : Doc.EMPTY).fields();
      while (each.next()) {
        HostPort.parse(each.value().string()).filter(known::add).ifPresent(this::ask);
      }
    }

    private void passOver(HostPort host, String why) {
      unsuitable.add(host + ": " + why);
      if (--unanswered > 0 || over) {
        return;
      }
      if (secondBest == null) {
        calls.breakOff(0, String.join("; ", unsuitable));
      } else {
        choose(secondBest);
      }
    }

    private void choose(HostPort host) {
      over = true;
      chosen.accept(host);
    }
  }
}
