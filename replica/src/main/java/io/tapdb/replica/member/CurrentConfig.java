// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.ConfigLevel;
import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.core.Event;
import io.tapdb.replica.data.BsonDocuments;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodePorts;
import io.tapdb.replica.port.SetView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/**
 * The current configuration of this member. Before a configuration from disk or from another member
 * is installed, this member looks for itself in it and makes it durable.
 *
 * <p>Confined to the member's executor.
 */
final class CurrentConfig {
  private static final int LOG_OTHER_PLACE = 7310065;
  private static final long LOOK_AGAIN_MILLIS = 5000;

  private final Member member;
  private final MemberSetup setup;
  private final NodePorts ports;
  private final SelfDiscovery search;
  private final EffectRunner effects;

  /** The configuration on disk. */
  private SetConfig stored;

  /** The configuration that is being searched for this member. */
  private ConfigVersion lookedUp;

  /** The configuration that was searched last; read by any thread. */
  private volatile SetConfig searched;

  CurrentConfig(
      Member member,
      MemberSetup setup,
      NodePorts ports,
      SelfDiscovery search,
      EffectRunner effects) {
    this.member = member;
    this.setup = setup;
    this.ports = ports;
    this.search = search;
    this.effects = effects;
  }

  /**
   * Loads the stored configuration, if there is one; on any thread.
   *
   * @throws IOException if it is damaged; the message says what to do
   */
  void load() throws IOException {
    Doc onDisk = setup.files().config();
    if (onDisk == null) {
      return;
    }
    SetConfig found = SetConfig.parse(BsonDocuments.tree(onDisk));
    member.execute(
        () -> {
          stored = found;
          adopt(found);
        });
  }

  /** Whether there is a configuration, even if it is still being searched for this member. */
  boolean exists() {
    return stored != null;
  }

  /** Whether there is a configuration, even if it is not stored yet. */
  boolean isKnown() {
    return stored != null || lookedUp != null;
  }

  /** See {@link Membership#whyUnplaced}; on any thread. */
  String whyUnplaced() {
    SetConfig config = searched;
    if (config == null) {
      return "";
    }
    List<String> doubts = search.doubts(config);
    if (!doubts.isEmpty()) {
      return "it cannot reach " + String.join(", ", doubts);
    }
    return member.view().config().isEmpty() ? "it is still asking the listed hosts" : "";
  }

  /** Installs a configuration as soon as this member's place in it is known. */
  void adopt(SetConfig config) {
    if (config.version().equals(lookedUp)) {
      // its sender announces it again with every heartbeat
      return;
    }
    lookedUp = config.version();
    searched = config;
    search.find(
        config,
        place -> {
          if (config.version().equals(lookedUp)) {
            lookedUp = null;
          }
          install(config, place);
          if (place < 0) {
            retrySearch(config);
          }
        });
  }

  /**
   * Repeats a search that failed while some hosts did not answer: one of them may be this node.
   * Names and networks sometimes become available only after the node has started.
   */
  private void retrySearch(SetConfig config) {
    if (!search.isSure()) {
      ports
          .workers()
          .reserve()
          .schedule(LOOK_AGAIN_MILLIS, () -> member.execute(() -> lookOnceMore(config)));
    }
  }

  private void lookOnceMore(SetConfig config) {
    if (isOutsideOf(config)) {
      search.findOnce(config, place -> found(config, place));
    }
  }

  private void found(SetConfig config, int place) {
    if (place < 0) {
      retrySearch(config);
    } else if (isOutsideOf(config)) {
      try {
        storePlace(config, place);
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
      putInForce(config, place);
    }
  }

  private boolean isOutsideOf(SetConfig config) {
    SetView view = member.view();
    boolean inForce =
        view.config().filter(each -> each.version().equals(config.version())).isPresent();
    return !member.isClosed() && inForce && view.self().isEmpty();
  }

  /** Makes a configuration durable and installs it. */
  void install(SetConfig config, int place) {
    Optional<SetConfig> present = member.view().config();
    if (present.isPresent() && !config.version().isNewerThan(present.get().version())) {
      return;
    }
    if (stored != null && stored.version().isNewerThan(config.version())) {
      // the configuration from before a restart is still being searched; do not replace it by an
      // older one
      return;
    }
    stored = config;
    try {
      setup.levels().raiseConfig(ConfigLevel.of(config));
      setup.files().storeDelay(delayOf(config, place));
      storePlace(config, place);
      setup.files().storeConfig(BsonDocuments.bytes(config.toBson()));
      setup.levels().storedConfig(ConfigLevel.of(config));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    member.configChange().beforeReplace();
    putInForce(config, place);
  }

  private void putInForce(SetConfig config, int place) {
    member.reportedLevels().retain(effects.others(config, place));
    ports.peers().retain(effects.others(config, place));
    member.take(new Event.ConfigInstalled(config, place));
  }

  private void storePlace(SetConfig config, int place) throws IOException {
    Doc stored = BsonDocuments.bytes(config.toBson());
    int before = setup.files().placeIn(stored);
    if (before >= 0 && place >= 0 && before != place) {
      ports
          .log()
          .warn(
              NodeLog.Component.REPL,
              LOG_OTHER_PLACE,
              "These data were last used by another member of the set; if folders were swapped, each"
                  + " member has the other's vote and may be asked to catch up",
              new DocWriter()
                  .put("usedBy", config.members().get(before).host().toString())
                  .put("now", config.members().get(place).host().toString()));
    }
    setup.files().storePlace(place, stored);
  }

  private static long delayOf(SetConfig config, int place) {
    return place < 0 ? 0 : config.members().get(place).options().secondaryDelaySecs();
  }
}
