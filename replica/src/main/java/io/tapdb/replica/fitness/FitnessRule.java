// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.fitness;

/** Decides about a damaged member; tests replace it to see that each of its rules is needed. */
public interface FitnessRule {
  FitnessRule SOUND = Fitness::ofDamaged;

  Verdict decide(Situation now);
}
