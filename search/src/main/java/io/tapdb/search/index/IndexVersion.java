// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.index;

import com.ibm.icu.util.VersionInfo;
import io.tapdb.document.search.text.TextDefinition;
import io.tapdb.engine.searchindex.IndexFiles;
import io.tapdb.search.schema.IndexSchema;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.lucene.util.Version;

/**
 * What has made the terms of an index. Whether its files can be read is for Lucene to say.
 *
 * @param major of the Lucene that began the index
 * @param minor of the same
 * @param icu the major version of ICU
 * @param revision see {@link IndexSchema#revision}
 */
record IndexVersion(int major, int minor, int icu, int revision) {
  private static final Pattern FORM =
      Pattern.compile("(\\d{1,9})\\.(\\d{1,9})-(\\d{1,9})-(\\d{1,9})");

  /** Of an index that this release begins. */
  static IndexVersion of(IndexSchema schema) {
    return new IndexVersion(
        Version.LATEST.major,
        Version.LATEST.minor,
        VersionInfo.ICU_VERSION.getMajor(),
        schema.revision());
  }

  static IndexVersion parse(String text) throws IndexFiles.Damaged {
    Matcher parts = FORM.matcher(String.valueOf(text));
    if (!parts.matches()) {
      throw ofLaterRelease();
    }
    return new IndexVersion(
        Integer.parseInt(parts.group(1)),
        Integer.parseInt(parts.group(2)),
        Integer.parseInt(parts.group(3)),
        Integer.parseInt(parts.group(4)));
  }

  private static IndexFiles.Damaged ofLaterRelease() {
    return new IndexFiles.Damaged("a later release has written its files", null);
  }

  /**
   * Whether files of this version should be replaced while they serve. Those of the previous major
   * version of Lucene are, since the next may not open them.
   *
   * @throws IndexFiles.Damaged if they cannot serve
   */
  boolean isOutdated(Blocks blocks) throws IndexFiles.Damaged {
    IndexVersion now = of(blocks.schema());
    if (revision > now.revision) {
      throw ofLaterRelease();
    }
    return revision < now.revision
        || major < now.major
        || (icu != now.icu && blocks.definition() instanceof TextDefinition);
  }

  @Override
  public String toString() {
    return major + "." + minor + "-" + icu + "-" + revision;
  }
}
