// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.link;

import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.Timeline;
import java.util.random.RandomGenerator;

/**
 * Where the clients of links live.
 *
 * @param random randomness of what they decide
 */
public record LinkWorld(
    Timeline timeline, SimNetwork network, RandomGenerator random, Coverage coverage) {}
