// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
import io.tapdb.election.core.Event;
import io.tapdb.election.view.MemberView;
import io.tapdb.oplog.Divergence;
import io.tapdb.oplog.OpTime;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Fetches the oplog: chooses a sync source, opens the stream, leaves the source when there is a
 * reason to, and looks for another one. Confined to one executor.
 */
final class OplogFetcher implements OplogReceiver.Owner {
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long RETRY_MILLIS = 1000;
  private static final long UNREACHABLE_MILLIS = 1000;
  private static final long UNFIT_MILLIS = 200;
  private static final long BEHIND_MILLIS = 100;
  private static final long FAULTY_MILLIS = 60_000;
  private static final long MILLIS_PER_SECOND = 1000;
  private static final long ROOM_MILLIS = 10;
  private static final long BEGUN_MILLIS = 15_000;
  private static final int NOBODY = -1;

  /** Handles events that need more than fetching. */
  interface Owner {
    /** The oplogs have diverged: the local one has entries that the source does not have. */
    void mustRollBack(Member source);

    /** There are no data to start from: an initial sync is necessary. */
    void mustCopy(Member source);

    /** The source no longer has the entries that this member needs next. */
    void isTooStale(Member source, SourceMessage.Mismatch what);

    /** The source has the entries that come next. */
    void sourceHasNextEntries();

    /** Entries were appended. */
    void fetched();

    /** The oplog of a catch-up source has diverged from the local one. */
    void catchUpSourceDiverged(Member source);
  }

  private final PlaneContext context;
  private final Owner owner;
  private final SyncSourceReports log;
  private final PrimaryObservations news;
  private final Denylist denied = new Denylist();
  private final SourceReevaluation nearer;
  private int knownPrimary = NOBODY;
  private Predicate<Member> among;
  private boolean active;
  private OplogReceiver follower;
  private OplogReceiver retrying;
  private HostPort forced;
  private long nextTryNanos;

  /**
   * Deadline for the source of an interrupted initial sync to become available; 0 if there is none.
   */
  private long waitUntilNanos;

  private int reportedSource = NOBODY;

  OplogFetcher(PlaneContext context, Owner owner) {
    this.context = context;
    this.owner = owner;
    this.log = new SyncSourceReports(context.nodeLog(), context.metrics());
    this.news = new PrimaryObservations(context.setup().events(), context.clock());
    this.nearer = new SourceReevaluation(context.clock());
  }

  private long now() {
    return context.nowNanos();
  }

  /** Fetches from any suitable member. */
  void follow() {
    among = null;
    active = true;
    nextTryNanos = now();
    look();
  }

  /** Fetches only from these members, even if they are otherwise unsuitable. */
  void fetchFrom(Predicate<Member> candidates) {
    stop();
    among = candidates;
    active = true;
    nextTryNanos = now();
    look();
  }

  /** Stops fetching; nothing is appended after this. */
  void stop() {
    active = false;
    context.metrics().silentSource.end();
    leave();
  }

  private void leave() {
    if (follower != null) {
      follower.end();
      follower = null;
    }
    reportProgress(NOBODY);
  }

  private void reportProgress(int id) {
    if (reportedSource != id) {
      reportedSource = id;
      context.report(new Event.SyncSourceChanged(id));
    }
  }

  /** The id of the current sync source, -1 if there is none. */
  int sourceId() {
    return follower == null || !follower.isMatched() ? NOBODY : follower.source().id();
  }

  /** The view of the set changed; a new primary is considered at once. */
  void see() {
    int primary = context.view().core().role().primaryId();
    if (primary != knownPrimary) {
      knownPrimary = primary;
      // the member is reachable again, whatever happened before
      context
          .view()
          .config()
          .flatMap(config -> config.byId(primary))
          .ifPresent(member -> denied.allow(member.host()));
      nextTryNanos = now();
    }
    look();
  }

  /**
   * Uses that member as sync source if it is suitable; returns the previous address, or nothing.
   */
  String force(HostPort source) {
    String before = sourceId() == NOBODY ? "" : follower.source().host().toString();
    forced = source;
    if (active && (follower == null || !follower.source().host().equals(source))) {
      leave();
      nextTryNanos = now();
      look();
    }
    return before;
  }

  /** Excludes that member for some time. */
  void deny(Member source, long millis) {
    denied.deny(source.host(), now(), millis);
  }

  /** Allows that member again, if there is no other reason against it. */
  void allow(Member source) {
    denied.allow(source.host());
  }

  /**
   * Checks whether the source is still suitable, and chooses one if there is none; called often.
   */
  void look() {
    if (!active || context.self().isEmpty()) {
      return;
    }
    checkSource();
    if (active && follower == null) {
      choose();
    }
  }

  private SyncSourceChoice choice() {
    return new SyncSourceChoice(
        context.view().core(), context.oplog().last(), context.sourceSettings());
  }

  private void checkSource() {
    if (follower == null) {
      return;
    }
    long silentMillis = (now() - follower.receivedAtNanos()) / NANOS_PER_MILLI;
    noteSilence(silentMillis);
    if (silentMillis > (follower.isMatched() ? context.silenceMillis() : openMillis())) {
      leaveFor("it is silent", UNREACHABLE_MILLIS);
    } else if (among == null && follower.isMatched()) {
      String reason = choice().reasonToLeave(follower.source().id(), follower.facts());
      if (reason != null) {
        leaveFor(reason, UNFIT_MILLIS);
      } else if (forced == null) {
        changeIfNearer();
      }
    }
  }

  private void noteSilence(long silentMillis) {
    Optional<MemberView> source = context.view().core().member(follower.source().id());
    if (source.isPresent()) {
      SilentSource watch = context.metrics().silentSource;
      watch.look(source.get(), silentMillis, context.silenceMillis(), now() / NANOS_PER_MILLI);
    }
  }

  private long openMillis() {
    return context.parameters().oplogInitialFindMaxSeconds.get() * MILLIS_PER_SECOND;
  }

  private void changeIfNearer() {
    Optional<Member> better =
        nearer.isDue(context.view().core(), follower.source().id())
            ? choice().nearer(follower.source().id(), this::isDenied)
            : Optional.empty();
    if (better.isPresent()
        && nearer.mayChange(context.parameters().maxNumSyncSourceChangesPerHour.get())) {
      leaveFor(better.get().host() + " is nearer", 0);
      open(better.get());
    }
  }

  private void leaveFor(String reason, long denyMillis) {
    Member source = follower.source();
    log.left(source, reason);
    if (denyMillis > 0) {
      deny(source, denyMillis);
    }
    if (source.host().equals(forced)) {
      forced = null;
    }
    leave();
    nextTryNanos = now();
  }

  private boolean isDenied(Member member) {
    return denied.isDenied(member.host(), now());
  }

  private void choose() {
    boolean timed = now() - nextTryNanos >= 0;
    Optional<Member> chosen = among == null ? pick() : choice().chooseAmong(this::isCandidate);
    if (chosen.isPresent()) {
      open(chosen.get());
    } else if (timed) {
      nextTryNanos = now() + RETRY_MILLIS * NANOS_PER_MILLI;
      context.metrics().foundNoSource.increment();
    }
  }

  private boolean isCandidate(Member member) {
    return among.test(member) && !isDenied(member);
  }

  private Optional<Member> pick() {
    if (forced != null) {
      Optional<Member> named = context.view().config().orElseThrow().byHost(forced);
      if (named.isPresent() && choice().canFollow(named.get())) {
        return named;
      }
      forced = null;
    }
    Optional<HostPort> begun =
        context.setup().mustCopy().getAsBoolean()
            ? context.setup().initialSync().resumeSource()
            : Optional.empty();
    return begun.isPresent() ? orWait(begun.get()) : choice().choose(this::isDenied);
  }

  /** An interrupted initial sync continues with the same source if it becomes available soon. */
  private Optional<Member> orWait(HostPort begun) {
    Optional<Member> named = context.view().config().orElseThrow().byHost(begun);
    if (named.isPresent() && choice().canFollow(named.get()) && !isDenied(named.get())) {
      return named;
    }
    if (waitUntilNanos == 0) {
      waitUntilNanos = now() + BEGUN_MILLIS * NANOS_PER_MILLI;
    }
    boolean waits = named.isPresent() && now() - waitUntilNanos < 0;
    return waits ? Optional.empty() : choice().choose(this::isDenied);
  }

  private void open(Member source) {
    if (among == null && context.setup().mustCopy().getAsBoolean()) {
      waitUntilNanos = 0;
      active = false;
      owner.mustCopy(source);
      return;
    }
    log.chose(source);
    Member self = context.self().orElseThrow();
    FollowerStreamRequest opening =
        new FollowerStreamRequest(
            context.setup().setName(),
            self.host().toString(),
            self.id(),
            context.oplog().last(),
            context.progress().term(),
            context.data().levels().supported());
    OplogReceiver opened = new OplogReceiver(context, this, source, now());
    follower = opened;
    context.metrics().readersCreated.increment();
    opened.stream(context.peers().open(source.host(), opening.toDoc(), opened));
  }

  /** There is progress to report to the source, or there may be room in the oplog again. */
  void moved() {
    if (follower != null && follower.isWaitingForRoom()) {
      follower.work();
    }
    if (follower != null) {
      follower.reportNews(now());
    }
  }

  @Override
  public void waitingForRoom(OplogReceiver waiting) {
    if (retrying == waiting) {
      return;
    }
    // perhaps only the next oplog segment is not ready yet; nothing signals when it is
    retrying = waiting;
    context
        .workers()
        .schedule(
            ROOM_MILLIS,
            () ->
                context
                    .replicationExecutor()
                    .execute(
                        () -> {
                          retrying = null;
                          waiting.resumeIfWaiting();
                        }));
  }

  /** Sends a keepalive to the source when it is due. */
  void tick(long keepaliveIntervalNanos) {
    if (follower != null && now() - follower.reportedAtNanos() >= keepaliveIntervalNanos) {
      follower.report(now());
    }
    look();
  }

  @Override
  public void matched(OplogReceiver matched) {
    reportProgress(matched.source().id());
    matched.report(now());
    owner.sourceHasNextEntries();
  }

  @Override
  public void received(OplogReceiver from, SourceFacts facts, boolean withEntries) {
    from.receivedAt(now());
    if (withEntries || from.isWaitingForRoom() || !facts.last().isAfter(context.oplog().last())) {
      context.metrics().silentSource.end();
    }
    news.received(from.source().id(), facts, withEntries, context.silenceMillis());
  }

  @Override
  public void arriving(OplogReceiver from) {
    if (from == follower) {
      from.receivedAt(now());
      context.metrics().silentSource.end();
    }
  }

  @Override
  public void appended(OplogReceiver to) {
    owner.fetched();
  }

  @Override
  public void mismatched(OplogReceiver from, SourceMessage.Mismatch what) {
    if (from != follower) {
      return;
    }
    context.metrics().silentSource.end();
    OpTime last = context.oplog().last();
    Divergence.Verdict verdict =
        Divergence.beforeSearch(
            new Divergence.Own(last, context.progress().committed().opTime()),
            new Divergence.Source(false, what.first(), what.facts().last()));
    Member source = from.source();
    if (verdict == Divergence.Verdict.SEARCH && among == null) {
      leave();
      active = false;
      owner.mustRollBack(source);
    } else if (verdict == Divergence.Verdict.TOO_STALE && among == null) {
      leaveFor("it no longer has the entries that come next", FAULTY_MILLIS);
      owner.isTooStale(source, what);
    } else {
      // a member that was just elected may be fetching what it lacks
      leaveFor("it is behind or its oplog has diverged", BEHIND_MILLIS);
      if (verdict != Divergence.Verdict.SOURCE_BEHIND) {
        owner.catchUpSourceDiverged(source);
      }
      context
          .workers()
          .schedule(BEHIND_MILLIS, () -> context.replicationExecutor().execute(this::look));
    }
  }

  @Override
  public void diverged(OplogReceiver from) {
    if (from == follower) {
      leaveFor(
          "its oplog lacks a committed entry, and ends in an earlier term", UNREACHABLE_MILLIS);
      owner.catchUpSourceDiverged(from.source());
      look();
    }
  }

  @Override
  public void ended(OplogReceiver ended, String reason, boolean nonsense) {
    if (ended == follower) {
      leaveFor(reason, nonsense ? FAULTY_MILLIS : UNREACHABLE_MILLIS);
      look();
    }
  }

  @Override
  public void tooLarge(RawEntry entry) {
    context.fault(
        new IllegalStateException(
            "entry "
                + entry.opTime()
                + " of "
                + entry.bytes().length
                + " bytes does not fit into a segment of this member's oplog; start it with a"
                + " larger --oplogSize"));
  }
}
