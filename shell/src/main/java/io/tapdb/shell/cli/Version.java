// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cli;

/** The version of the shell. */
public final class Version {
  public static final String TEXT = "0.10.0";

  private Version() {}
}
