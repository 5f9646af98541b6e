// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.node.NodeUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts nodes on existing or new directories. */
final class NodeOnDirectory {
  private NodeOnDirectory() {}

  /** Starts a node, on a free port unless the options name one. */
  static ChildProcess process(Path directory, List<String> options) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("--dbpath", directory.toString()));
    if (!options.contains("--port")) {
      arguments.addAll(List.of("--port", "0"));
    }
    arguments.addAll(options);
    return NodeUnderTest.process(arguments, List.of("-Xmx256m"));
  }

  /** A client of one node, whatever its state. */
  static TapClient connect(ChildProcess node) {
    return TapClient.connect(
        "tapdb://127.0.0.1:" + node.port() + "/?directConnection=true&retryWrites=false");
  }
}
