// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import java.util.function.Predicate;

/**
 * A document that shares most of its fields with another, as the rows of {@code $unwind} do. Its
 * fields are found by name without a copy; its own bytes are only put together for a reader that
 * asks for them.
 */
final class PatchedDoc extends Doc {
  private final Doc base;
  private final Doc patch;
  private volatile Doc whole;

  PatchedDoc(Doc base, Doc patch) {
    super(null, 0, lengthOf(base, patch));
    this.base = base;
    this.patch = patch;
  }

  private static int lengthOf(Doc base, Doc patch) {
    int length = base.length();
    FieldCursor field = patch.fields();
    while (field.next()) {
      length += field.value().length() - base.get(field.name()).length();
    }
    return length;
  }

  @Override
  public Value get(String name) {
    Value value = patch.get(name);
    return value.isMissing() ? base.get(name) : value;
  }

  @Override
  public Value get(FieldName name) {
    return get(name.text());
  }

  @Override
  public Doc holderOf(String name) {
    return (patch.has(name) ? patch : base).holderOf(name);
  }

  @Override
  public Doc withAtLeast(Predicate<String> wanted) {
    DocWriter writer = new DocWriter();
    FieldCursor field = base.fields();
    while (field.next()) {
      String name = field.name();
      if (wanted.test(name)) {
        Value value = patch.get(name);
        writer.put(field, value.isMissing() ? field.value() : value);
      }
    }
    return writer.build();
  }

  @Override
  public byte[] bytes() {
    return detached().bytes();
  }

  @Override
  public Doc compact() {
    return detached();
  }

  @Override
  public Doc detached() {
    Doc built = whole;
    if (built == null) {
      DocEdits edits = new DocEdits(base);
      FieldCursor field = base.fields();
      while (field.next()) {
        FieldCursor replacement = patch.fields();
        while (replacement.next()) {
          if (replacement.nameIsSame(field)) {
            edits.replace(field, replacement.value());
          }
        }
      }
      built = edits.build();
      whole = built;
    }
    return built;
  }
}
