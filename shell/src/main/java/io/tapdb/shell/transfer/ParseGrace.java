// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.util.Arrays;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** What an import does with a cell that does not fit the type of its column. */
enum ParseGrace {
  /** Reads it as {@code auto()} would. */
  AUTO_CAST,
  /** Leaves the field out. */
  SKIP_FIELD,
  /** Leaves the document out. */
  SKIP_ROW,
  /** Ends the import. */
  STOP;

  /** Reads the names that mongoimport has, such as {@code skipRow}, in any letter case. */
  static final class ByName implements ITypeConverter<ParseGrace> {
    @Override
    public ParseGrace convert(String given) {
      return Arrays.stream(values())
          .filter(grace -> grace.name().replace("_", "").equalsIgnoreCase(given))
          .findFirst()
          .orElseThrow(() -> new TypeConversionException("'" + given + "' is unknown"));
    }
  }
}
