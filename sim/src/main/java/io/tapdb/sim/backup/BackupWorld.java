// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.backup;

import io.tapdb.sim.invariant.LogMatching;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.net.SimNetwork;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.Timeline;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Where backups are taken.
 *
 * @param random randomness of the tool, its host and its operator
 * @param hosts where members of the source may run
 * @param book the log of the source
 */
public record BackupWorld(
    Timeline timeline,
    SimNetwork network,
    RandomGenerator random,
    Coverage coverage,
    List<SimMember> hosts,
    LogMatching book) {}
