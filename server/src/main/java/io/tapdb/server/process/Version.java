// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

/** The version of this build. */
public final class Version {
  public static final String TEXT = "0.10.0";

  private Version() {}
}
