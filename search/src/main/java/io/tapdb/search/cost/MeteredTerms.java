// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.cost;

import io.tapdb.document.WorkMeter;
import java.io.IOException;
import org.apache.lucene.index.FilterLeafReader;
import org.apache.lucene.index.Impacts;
import org.apache.lucene.index.ImpactsEnum;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.FixedBitSet;
import org.apache.lucene.util.IOBooleanSupplier;

/** The terms of a {@link MeteredReader}, and their postings. */
final class MeteredTerms extends FilterLeafReader.FilterTermsEnum {
  private static final int WORK_OF_TERM = 32;
  private static final int WORK_OF_SEEK = 128;

  /** A phrase that repeats a word compares each position with those of all repetitions. */
  private static final int WORK_OF_POSITION = 64;

  private final MeteredReader segment;
  private final WorkMeter meter;
  private final MeteredReader.Gathered gathered;

  MeteredTerms(TermsEnum terms, MeteredReader segment) {
    super(terms);
    this.segment = segment;
    meter = segment.cost.meter();
    gathered = segment.new Gathered();
  }

  @Override
  public BytesRef next() throws IOException {
    meter.count(WORK_OF_TERM);
    return in.next();
  }

  @Override
  public SeekStatus seekCeil(BytesRef term) throws IOException {
    meter.count(WORK_OF_SEEK);
    return in.seekCeil(term);
  }

  @Override
  public boolean seekExact(BytesRef term) throws IOException {
    meter.count(WORK_OF_SEEK);
    return in.seekExact(term);
  }

  @Override
  public IOBooleanSupplier prepareSeekExact(BytesRef term) throws IOException {
    meter.count(WORK_OF_SEEK);
    return in.prepareSeekExact(term);
  }

  /** Lucene reuses postings where it gathers the documents of many terms in one set. */
  @Override
  public PostingsEnum postings(PostingsEnum reuse, int flags) throws IOException {
    if (reuse == null) {
      open();
    } else {
      gathered.add(in.docFreq());
    }
    PostingsEnum postings = in.postings(reuse, flags);
    return PostingsEnum.featureRequested(flags, PostingsEnum.POSITIONS)
        ? new Positions(postings)
        : postings;
  }

  @Override
  public ImpactsEnum impacts(int flags) throws IOException {
    open();
    ImpactsEnum impacts = in.impacts(flags);
    return PostingsEnum.featureRequested(flags, PostingsEnum.POSITIONS)
        ? new PhraseImpacts(impacts, meter)
        : impacts;
  }

  private void open() {
    meter.count(WORK_OF_SEEK);
    segment.memory.accept(segment.postingsBytes);
  }

  /** Postings whose positions may be kept, for one document at a time. */
  private final class Positions extends FilterLeafReader.FilterPostingsEnum {
    private int mostInDocument;

    Positions(PostingsEnum postings) {
      super(postings);
    }

    @Override
    public int nextPosition() throws IOException {
      meter.count(WORK_OF_POSITION);
      int more = freq() - mostInDocument;
      if (more > 0) {
        segment.memory.accept((long) more * segment.positionBytes);
        mostInDocument += more;
      }
      return in.nextPosition();
    }

    @Override
    public void intoBitSet(int upTo, FixedBitSet bits, int offset) throws IOException {
      in.intoBitSet(upTo, bits, offset);
    }

    @Override
    public int docIDRunEnd() throws IOException {
      return in.docIDRunEnd();
    }
  }

  /** A word of an exact phrase, whose positions are read but not kept. */
  private static final class PhraseImpacts extends ImpactsEnum {
    private final ImpactsEnum word;
    private final WorkMeter meter;

    PhraseImpacts(ImpactsEnum word, WorkMeter meter) {
      this.word = word;
      this.meter = meter;
    }

    @Override
    public int nextPosition() throws IOException {
      meter.count(WORK_OF_POSITION);
      return word.nextPosition();
    }

    @Override
    public int freq() throws IOException {
      return word.freq();
    }

    @Override
    public int startOffset() throws IOException {
      return word.startOffset();
    }

    @Override
    public int endOffset() throws IOException {
      return word.endOffset();
    }

    @Override
    public BytesRef getPayload() throws IOException {
      return word.getPayload();
    }

    @Override
    public int docID() {
      return word.docID();
    }

    @Override
    public int nextDoc() throws IOException {
      return word.nextDoc();
    }

    @Override
    public int advance(int target) throws IOException {
      return word.advance(target);
    }

    @Override
    public long cost() {
      return word.cost();
    }

    @Override
    public void advanceShallow(int target) throws IOException {
      word.advanceShallow(target);
    }

    @Override
    public Impacts getImpacts() throws IOException {
      return word.getImpacts();
    }
  }
}
