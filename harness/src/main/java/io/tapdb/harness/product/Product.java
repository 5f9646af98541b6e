// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.product;

import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.node.NodeUnderTest;
import java.io.IOException;
import java.util.List;

/** A database whose servers take mongod's options and speak its protocol. */
public interface Product {
  /** The build under test. */
  Product TAPDB =
      new Product() {
        @Override
        public ChildProcess start(List<String> options) throws IOException {
          return NodeUnderTest.process(options);
        }

        @Override
        public String memoryOption(int megabytes) {
          return "--memoryMB=" + megabytes;
        }
      };

  /** Starts a server and waits until it listens. */
  ChildProcess start(List<String> options) throws IOException;

  /** The option for a server that has this much memory to itself. */
  String memoryOption(int megabytes);
}
