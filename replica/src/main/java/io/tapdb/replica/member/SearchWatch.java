// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import static io.tapdb.document.TimestampOrder.isAfter;

import io.tapdb.election.config.Member;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.view.CoreView;
import io.tapdb.election.view.MemberView;
import io.tapdb.engine.searchindex.IndexGap;
import io.tapdb.replica.fitness.SearchFitness;
import io.tapdb.replica.fitness.SearchFitness.Cause;
import io.tapdb.replica.fitness.SearchFitness.Gap;
import io.tapdb.replica.fitness.SearchFitness.Verdict;
import io.tapdb.replica.port.SetView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Gathers the facts for {@link SearchFitness}, and keeps its verdict. Thread-safe. */
public final class SearchWatch {
  /** The verdict on a member, and the indexes that it rebuilds. */
  public record Status(Verdict verdict, List<IndexGap> rebuilds) {
    /** Of a node that has all indexes, or is in no set. */
    public static final Status FIT = new Status(Verdict.FIT, List.of());
  }

  private final Supplier<Optional<List<IndexGap>>> source;
  private final SearchSurvey survey;
  private List<IndexGap> gaps = List.of();

  /**
   * Where the set was when this member found its primary; 0 until then. An index that is defined
   * later is built by all members at once.
   */
  private long joinedAt;

  private volatile Status status = Status.FIT;

  /**
   * Creates the watch.
   *
   * @param source the indexes that this member lacks; empty while its data are closed
   */
  public SearchWatch(Supplier<Optional<List<IndexGap>>> source, SearchSurvey survey) {
    this.source = source;
    this.survey = survey;
  }

  Status status() {
    return status;
  }

  /** Takes a new look. */
  void review(SetView view) {
    survey.follow(view, judge(view));
  }

  /** Returns the gaps that others should be asked about. */
  private synchronized List<IndexGap> judge(SetView view) {
    look(view);
    status =
        gaps.isEmpty()
            ? Status.FIT
            : new Status(
                SearchFitness.of(facts(view)),
                gaps.stream().filter(gap -> causeOf(gap) == Cause.REBUILD).toList());
    return view.isReadable() ? gaps : List.of();
  }

  /** What a driver should do with a search that has just failed for the files of that index. */
  synchronized SearchFitness.Retry retry(SetView view, String index, SearchFitness.Reach reach) {
    look(view);
    SearchFitness.Facts facts = facts(view);
    Gap gap =
        facts.gaps().stream()
            .filter(each -> each.index().equals(index))
            .findAny()
            // the search was the first to meet the damage
            .orElse(new Gap(index, Cause.REBUILD));
    return SearchFitness.retry(facts, gap, reach);
  }

  private void look(SetView view) {
    gaps = source.get().orElse(gaps);
    if (!view.isReadable()) {
      joinedAt = 0;
    } else if (joinedAt == 0) {
      CoreView core = view.core();
      joinedAt =
          core.member(core.role().primaryId())
              .map(primary -> primary.log().applied().opTime().timestamp())
              .orElse(0L);
    }
  }

  private Cause causeOf(IndexGap gap) {
    if (gap.failed()) {
      return Cause.FAILURE;
    }
    return joinedAt != 0 && isAfter(gap.newSince(), joinedAt) ? Cause.FIRST_BUILD : Cause.REBUILD;
  }

  private SearchFitness.Facts facts(SetView view) {
    List<SearchFitness.Other> others = new ArrayList<>();
    for (MemberView other : view.core().members()) {
      if (!other.self() && other.state().isReadable() && view.self().isPresent()) {
        Member member = view.config().orElseThrow().byId(other.id()).orElseThrow();
        others.add(
            new SearchFitness.Other(
                other.id(),
                other.state() == MemberState.PRIMARY,
                other.lastResort(),
                !member.options().hidden() && member.options().secondaryDelaySecs() == 0,
                member.tags().entrySet().containsAll(view.self().get().tags().entrySet()),
                survey.of(member.host().toString())));
      }
    }
    return new SearchFitness.Facts(
        view.core().selfId(),
        view.state() == MemberState.PRIMARY,
        gaps.stream().map(gap -> new Gap(gap.id(), causeOf(gap))).toList(),
        others);
  }
}
