// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.bson;

import org.bson.BsonBinaryWriter;
import org.bson.BsonObjectId;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.codecs.Codec;
import org.bson.codecs.CollectibleCodec;
import org.bson.codecs.EncoderContext;
import org.bson.types.ObjectId;

/**
 * Encodes documents to insert and makes sure that each has an {@code _id}.
 *
 * <p>Codecs that support it set a generated id on the caller's object too; otherwise it is only in
 * the encoded bytes.
 *
 * @param <T> the type of the documents
 */
public final class InsertEncoder<T> {
  private static final EncoderContext CONTEXT =
      EncoderContext.builder().isEncodingCollectibleDocument(true).build();

  /**
   * Maximum of the size estimate, so that one large document does not make the buffers for small
   * ones large too.
   */
  private static final int MAX_EXPECTED = 16 << 10;

  private final Codec<T> codec;

  /** Size of the last document, encoded by any thread, as an estimate for the next. */
  private int expected = 1 << 10;

  /** An encoder for this codec. */
  public InsertEncoder(Codec<T> codec) {
    this.codec = codec;
  }

  /** Estimated size of this document in bytes. */
  public int expectedBytes(T document) {
    return document instanceof RawBsonDocument raw ? raw.getByteLength() : expected;
  }

  /** Writes a document and returns its {@code _id}. */
  public BsonValue write(BsonBuffer out, T document) {
    int start = out.getPosition();
    BsonValue id = writeComplete(out, document, start);
    expected = Math.min(out.getPosition() - start, MAX_EXPECTED);
    return id;
  }

  private BsonValue writeComplete(BsonBuffer out, T document, int start) {
    if (document instanceof RawBsonDocument) {
      Encoding.write(out, document, codec);
    } else {
      T complete =
          codec instanceof CollectibleCodec<T> collectible
              ? collectible.generateIdIfAbsentFromDocument(document)
              : document;
      codec.encode(new BsonBinaryWriter(out), complete, CONTEXT);
    }
    FieldWalk walk = new FieldWalk(out.array(), start);
    return walk.seek("_id") ? walk.asValue() : addId(out, start);
  }

  private static BsonValue addId(BsonBuffer out, int start) {
    BsonObjectId id = new BsonObjectId(new ObjectId());
    BsonBuffer element = new BsonBuffer(17);
    element.writeByte(0x07);
    element.writeCString("_id");
    element.writeObjectId(id.getValue());
    int length = LittleEndian.getInt(out.array(), start);
    out.insertGap(start + Integer.BYTES, element.getSize());
    System.arraycopy(element.array(), 0, out.array(), start + Integer.BYTES, element.getSize());
    out.setInt32(start, length + element.getSize());
    return id;
  }
}
