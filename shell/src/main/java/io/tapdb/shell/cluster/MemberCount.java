// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cluster;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads {@code --members}, which is a number here but a list of addresses for a single node. */
final class MemberCount implements ITypeConverter<Integer> {
  @Override
  public Integer convert(String given) {
    try {
      return Integer.valueOf(given);
    } catch (NumberFormatException notANumber) {
      throw new TypeConversionException(
          "a set on this machine takes the number of its members, not '"
              + given
              + "'; tapdb start --members takes a list of addresses");
    }
  }
}
