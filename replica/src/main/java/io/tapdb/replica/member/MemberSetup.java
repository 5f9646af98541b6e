// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.election.config.MemberList;
import io.tapdb.election.core.CoreSettings;
import io.tapdb.election.core.ElectionCore;
import io.tapdb.replica.data.MemberFiles;
import io.tapdb.replica.level.RequiredLevels;
import io.tapdb.replica.sync.DataEvents;
import io.tapdb.replica.sync.DataPlane;
import io.tapdb.replica.sync.Progress;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.bson.types.ObjectId;

/**
 * What a member is started with; shared by the classes that make it up.
 *
 * @param setName the set it was started for
 * @param listed the members it was started with
 * @param processId different at each start of the process
 * @param files its persistent state
 * @param levels the feature levels that its data require
 * @param core the election core
 * @param settings the current parameters for elections
 * @param data creates the data plane, given the receiver of its events
 * @param progress the progress of all members
 * @param searchWatch what its search indexes make it fit for
 * @param writeConcernChosen whether a default write concern was set for the whole set
 * @param multipleArbiters whether a set may have more than one arbiter
 */
public record MemberSetup(
    String setName,
    MemberList listed,
    ObjectId processId,
    MemberFiles files,
    RequiredLevels levels,
    ElectionCore core,
    Supplier<CoreSettings> settings,
    Function<DataEvents, DataPlane> data,
    Progress progress,
    SearchWatch searchWatch,
    BooleanSupplier writeConcernChosen,
    boolean multipleArbiters) {}
