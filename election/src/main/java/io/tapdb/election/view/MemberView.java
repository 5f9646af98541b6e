// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.view;

import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.message.Amnesia;
import io.tapdb.election.message.LogPositions;
import io.tapdb.election.message.MemberState;

/**
 * What one member knows of another, or of itself.
 *
 * @param state {@link MemberState#DOWN} if it does not answer
 * @param log the latest positions that it or others reported
 * @param contact when it was in contact
 * @param config {@link ConfigVersion#NONE} if it has none or has not reported yet
 * @param syncSource the address of its sync source, empty for none
 * @param electionTime as primary, the timestamp of its first entry; else 0
 * @param lastResort whether it leads only while no fully fit member can
 * @param diskFull whether it is out of disk space
 * @param obstacle what the network keeps it from, although it runs
 * @param amnesia what it may have forgotten, by its last answer
 */
public record MemberView(
    int id,
    boolean self,
    MemberState state,
    LogPositions log,
    Contact contact,
    ConfigVersion config,
    String syncSource,
    long electionTime,
    boolean lastResort,
    boolean diskFull,
    Obstacle obstacle,
    Amnesia amnesia) {

  /** A fault of the network that concerns a running member. */
  public enum Obstacle {
    NONE,
    /** It has found that too few members can connect to it. */
    NO_WAY_IN,
    /** It connects to this member, which cannot connect to it. */
    TAKES_NO_CONNECTIONS,
    /** It answers, but opens no connection to this member. */
    CANNOT_CONNECT,
    /** Only other members are in contact with it. */
    CUT_OFF
  }

  /** Of a member that is fully fit. */
  public MemberView(
      int id,
      boolean self,
      MemberState state,
      LogPositions log,
      Contact contact,
      ConfigVersion config,
      String syncSource,
      long electionTime) {
    this(
        id,
        self,
        state,
        log,
        contact,
        config,
        syncSource,
        electionTime,
        false,
        false,
        Obstacle.NONE,
        Amnesia.NONE);
  }

  /** The time of something that has not happened. */
  public static final long NEVER = -1;

  /**
   * When and how a member was in contact.
   *
   * @param upSince since when it has answered without a gap, {@link #NEVER} if it does not
   * @param answered when it last answered
   * @param asked when it last sent a heartbeat
   * @param pingMillis the average round trip, -1 before the first answer
   * @param answers how many heartbeats it has answered
   * @param message why it does not answer, or empty
   */
  public record Contact(
      long upSince, long answered, long asked, long pingMillis, long answers, String message) {}

  public boolean isUp() {
    return self || contact.upSince() != NEVER;
  }
}
