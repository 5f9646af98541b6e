// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bucket;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * A column in BSON's binary subtype 7: a {@link ValueStream} and a zero byte.
 *
 * <p>Documents of one shape can be <em>interleaved</em>. Such a section begins with a reference
 * document, each leaf of which starts a stream of its own, and ends with a zero byte. The items of
 * all streams follow each other in the order in which a reader of rows needs them.
 */
final class CompressedColumn implements Column {
  private static final int END = 0;

  /** The older form of a section, in which arrays are leaves. */
  private static final int DOCUMENTS_WITH_WHOLE_ARRAYS = 0xF0;

  private static final int INTERLEAVED_ARRAYS = 0xF2;

  private final ColumnInput input;
  private final Unpacking unpacking;
  private ValueStream stream;

  /** Null outside an interleaved section. */
  private Column section;

  private final List<ValueStream> leaves = new ArrayList<>();
  private Value lastOfSection = Value.MISSING;

  CompressedColumn(Value binary, Unpacking unpacking) {
    this.input = new ColumnInput(binary, unpacking);
    this.unpacking = unpacking;
    this.stream = new ValueStream(Value.MISSING, input, unpacking);
  }

  @Override
  public Value next() {
    if (section != null && leaves.getFirst().needsItem() && input.peek() == END) {
      endSection();
    }
    if (section == null && stream.needsItem()) {
      int control = input.peek();
      if (control == END) {
        unpacking.require(input.remaining() == 1, "a column goes on after its end");
        return null;
      }
      if (control >= DOCUMENTS_WITH_WHOLE_ARRAYS && control <= INTERLEAVED_ARRAYS) {
        beginSection();
      }
    }
    if (section == null) {
      return stream.next();
    }
    lastOfSection = section.next();
    return lastOfSection;
  }

  private void beginSection() {
    int control = input.nextByte();
    Value reference =
        input.value(control == INTERLEAVED_ARRAYS ? BsonTypes.ARRAY : BsonTypes.DOCUMENT);
    section = shapedLike(reference, control != DOCUMENTS_WITH_WHOLE_ARRAYS);
    unpacking.require(!leaves.isEmpty(), "interleaved documents have no values");
  }

  private void endSection() {
    unpacking.require(
        leaves.stream().allMatch(ValueStream::needsItem), "interleaved fields differ in length");
    input.nextByte();
    leaves.clear();
    section = null;
    stream = new ValueStream(lastOfSection, input, unpacking);
  }

  private Column shapedLike(Value reference, boolean entersArrays) {
    unpacking.column(0);
    if (!reference.isDocument() && !(entersArrays && reference.isArray())) {
      leaves.add(new ValueStream(reference, input, unpacking));
      return leaves.getLast();
    }
    List<Column> children = reference.doc().values(child -> shapedLike(child, entersArrays));
    return children.isEmpty() ? () -> reference : () -> assemble(reference, children);
  }

  /** A document all of whose fields are missing is itself missing. */
  private Value assemble(Value reference, List<Column> children) {
    DocWriter writer = new DocWriter(64);
    FieldCursor name = reference.doc().fields();
    for (Column child : children) {
      name.next();
      unpacking.cell();
      Value value = child.next();
      if (!value.isMissing()) {
        writer.put(name, value);
      }
    }
    Doc document = writer.build();
    return document.isEmpty() ? Value.MISSING : Value.of(document).withType(reference.type());
  }
}
