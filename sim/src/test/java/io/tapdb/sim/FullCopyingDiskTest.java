// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.oplog.DiskFullException;
import io.tapdb.sim.member.Durability;
import io.tapdb.sim.member.SimNode;
import io.tapdb.sim.time.Trace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Goal: on file systems that copy on write, such as Btrfs and ZFS, even a preallocated segment
 * cannot be written once the disk is full: writes in progress wait, others are refused, and nothing
 * is lost. Method: a disk that never writes in place and is told to be full.
 */
class FullCopyingDiskTest {
  private static final int OUT_OF_DISK_SPACE = 14031;

  private final SimNode node =
      new SimNode(
          RandomGeneratorFactory.of("L64X128MixRandom").create(1), Durability.HONEST, new Trace());
  private final List<Doc> replies = new ArrayList<>();

  @AfterEach
  void validate() {
    assertThat(node.damage()).isEmpty();
  }

  @BeforeEach
  void fillTheDiskUnderAWrite() throws IOException {
    node.copiesOnWrite();
    node.start();
    assertThat(node.run(insert(1)).get("ok").float64()).isEqualTo(1);
    node.fillDisks(true);
    node.send(insert(2), replies::add);
    passSeconds(3);
    assertThat(replies).isEmpty();
  }

  private static Doc insert(int id) {
    return Json.parse("{insert: 'c', documents: [{_id: " + id + "}]}");
  }

  private void passSeconds(int seconds) {
    node.pass(seconds * 1000L);
  }

  private long count() {
    return node.run(Json.parse("{count: 'c'}")).get("n").int32();
  }

  @Test
  void otherWritesAreRefusedAndReadsGoOn() {
    Doc refused = node.run(insert(3));
    assertThat(refused.get("code").int32()).as(refused.toString()).isEqualTo(OUT_OF_DISK_SPACE);
    assertThat(count()).isEqualTo(2);
    assertThat(node.faults()).isEmpty();
  }

  @Test
  void theWriteInFlightEndsWhenThereIsRoomAndLasts() throws IOException {
    node.fillDisks(false);
    passSeconds(2);
    assertThat(replies).hasSize(1);
    assertThat(replies.getFirst().get("ok").float64()).isEqualTo(1);
    assertThat(node.run(insert(3)).get("ok").float64()).isEqualTo(1);
    node.crash(true);
    node.start();
    assertThat(count()).isEqualTo(3);
  }

  @Test
  void aStartWaitsForRoomToWriteAgainWhatTheCacheHolds() throws IOException {
    node.fillDisks(false);
    node.failDiskAfter(1);
    passSeconds(2);
    assertThat(node.faults()).isNotEmpty();
    node.kill();
    node.fillDisks(true);
    assertThatThrownBy(node::start).isInstanceOf(DiskFullException.class);
    node.fillDisks(false);
    node.start();
    long found = count();
    node.crash(true);
    node.start();
    assertThat(count()).isEqualTo(found);
  }
}
