// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.bson.RawBsonDocument;

/** Writes documents as they are stored, one after the other, like mongodump. */
final class BsonSink implements DocumentSink {
  private final OutputStream out;

  BsonSink(OutputStream out) {
    this.out = new BufferedOutputStream(out, 1 << 16);
  }

  @Override
  public void write(RawBsonDocument document) throws IOException {
    out.write(document.getBackingArray(), document.getByteOffset(), document.getByteLength());
  }

  @Override
  public void finish() throws IOException {
    out.flush();
  }
}
