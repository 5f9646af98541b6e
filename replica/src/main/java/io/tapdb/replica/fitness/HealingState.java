// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.fitness;

/**
 * What a node does about the damage that it knows of.
 *
 * @param explanation what it waits for, or what an operator can do, as a sentence about the node
 */
public record HealingState(Step step, String explanation) {
  public static final HealingState NONE = new HealingState(Step.NONE, "it asks the other members");

  /** The field {@code healing} of reports. */
  public enum Step {
    NONE("none"),
    /** Only entries of the oplog are damaged that the stable store holds. */
    NOT_NEEDED("notNeeded"),
    /** Only entries of the oplog are damaged that the stable store will hold. */
    FLUSHING("flushing"),
    /** Damaged entries of the oplog are on no other member, so they cannot be committed. */
    STRANDED("stranded"),
    OFF("off"),
    NO_SOURCE("noSource"),
    SOURCE_DIFFERS("sourceDiffers"),
    NO_ROOM("noRoom"),
    TOO_OFTEN("tooOften"),
    UNKNOWN_PROMISES("unknownPromises"),
    NEEDED("neededBySet"),
    COPYING("copying");

    private final String shown;

    Step(String shown) {
      this.shown = shown;
    }

    @Override
    public String toString() {
      return shown;
    }
  }
}
