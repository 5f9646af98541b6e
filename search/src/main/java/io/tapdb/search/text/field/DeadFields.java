// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.field;

import io.tapdb.document.search.text.TextDefinition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.StreamSupport;
import org.apache.lucene.codecs.FieldsProducer;
import org.apache.lucene.index.CodecReader;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.FieldInfos;
import org.apache.lucene.index.FilterCodecReader;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.OneMergeWrappingMergePolicy;
import org.apache.lucene.index.Terms;

/**
 * Hides from a merge the dynamic fields that only deleted documents have. Lucene would carry their
 * names along for ever, so keys that come and go would fill the heap.
 */
public final class DeadFields extends FilterCodecReader {
  private final FieldInfos kept;

  private DeadFields(CodecReader segment, FieldInfos kept) {
    super(segment);
    this.kept = kept;
  }

  /** A policy that chooses the same merges, and has them drop such fields. */
  public static MergePolicy droppedBy(MergePolicy policy, TextDefinition definition) {
    return new OneMergeWrappingMergePolicy(
        policy,
        merge ->
            new MergePolicy.OneMerge(merge.segments) {
              @Override
              public CodecReader wrapForMerge(CodecReader segment) throws IOException {
                return hiddenIn(merge.wrapForMerge(segment), definition);
              }
            });
  }

  private static CodecReader hiddenIn(CodecReader segment, TextDefinition definition)
      throws IOException {
    LivePaths paths = new LivePaths(segment);
    List<FieldInfo> kept = new ArrayList<>();
    for (FieldInfo info : segment.getFieldInfos()) {
      LuceneField field = LuceneField.parse(info.name);
      if (field == null || !field.isDynamic(definition) || paths.has(field)) {
        kept.add(info);
      }
    }
    return kept.size() == segment.getFieldInfos().size()
        ? segment
        : new DeadFields(segment, new FieldInfos(kept.toArray(FieldInfo[]::new)));
  }

  @Override
  public FieldInfos getFieldInfos() {
    return kept;
  }

  /** Of all formats, only the postings have their own list of fields. */
  @Override
  public FieldsProducer getPostingsReader() {
    FieldsProducer all = in.getPostingsReader();
    return new FieldsProducer() {
      @Override
      public Iterator<String> iterator() {
        return StreamSupport.stream(all.spliterator(), false)
            .filter(name -> kept.fieldInfo(name) != null)
            .iterator();
      }

      @Override
      public Terms terms(String name) throws IOException {
        return kept.fieldInfo(name) == null ? null : all.terms(name);
      }

      @Override
      public int size() {
        return -1;
      }

      @Override
      public void checkIntegrity() throws IOException {
        all.checkIntegrity();
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public CacheHelper getCoreCacheHelper() {
    return null;
  }

  @Override
  public CacheHelper getReaderCacheHelper() {
    return null;
  }
}
