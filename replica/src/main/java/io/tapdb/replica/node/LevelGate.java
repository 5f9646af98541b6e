// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.node;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.write.FormatGate;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.RunningOperation;
import java.util.function.Consumer;

/** Raises the feature level for writes whose plans turn out to need it. */
public record LevelGate(FeatureLevels levels, NodeClock clock) implements FormatGate {
  @Override
  public boolean isOpen() {
    return levels.isSettled(FeatureLevel.GEO_VALUES);
  }

  @Override
  public void open(Runnable then, Consumer<RuntimeException> refused) {
    // on behalf of all writes that wait, each of which can be killed by itself
    RunningOperation own =
        new RunningOperation(0, new Connection(0, "feature level"), "admin", Doc.EMPTY, clock);
    levels.require(
        FeatureLevel.GEO_VALUES,
        "such names, geospatial values, time series or storage engine options",
        own,
        then,
        refused);
  }
}
