// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.compare;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.Member;
import io.tapdb.election.message.MemberState;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.node.NodeContext;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.SetView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Drives a {@link Pass} of the replica consistency check for one primary in one term, much like
 * MongoDB's {@code dbCheck}.
 *
 * <p>Each step checksums a key range as of the primary's newest entry, and asks the other members
 * for their checksums as of that entry. After a mismatch, the range is listed row by row to find
 * the differing records. No snapshot is held between steps, which run one at a time on the workers.
 */
final class ConsistencyScan {
  private static final int LOG_DIFFERENCE = 7310920;
  private static final int LOG_ENDED = 7310922;
  private static final long RETRY_MILLIS = 1000;
  private static final String TOO_MANY =
      "the pass has gone on after " + ComparisonResults.MAX_IN_TABLE + " differences";

  private final NodeContext node;
  private final Comparison owner;
  private final ComparisonPeers peers;
  private final long term;
  private ComparisonResults results;

  /** Whether rows are being listed, because the checksums up to {@link #listEnd} differed. */
  private boolean lists;

  private byte[] listEnd;

  /** Where the next list has to end because a member has more than the others; or null. */
  private byte[] earlyEnd;

  /** The number of differences found in the current table. */
  private int differencesInTable;

  // the state of the current step
  private SetView view;
  private Catalog catalog;
  private RangeRequest request;
  private RangeChecksum own;

  ConsistencyScan(NodeContext node, Comparison owner, ComparisonResults results, long term) {
    this.node = node;
    this.owner = owner;
    this.peers = new ComparisonPeers(node);
    this.results = results;
    this.term = term;
  }

  /** Whether the node is still primary in the scan's term. Once false, it stays false. */
  boolean leads(SetView now) {
    return now.state() == MemberState.PRIMARY && now.term() == term;
  }

  void stepIn(long millis) {
    node.workers().schedule(millis, () -> guarded(this::step));
  }

  /** Aborts only the pass on a bug. The node can continue, because a pass changes no data. */
  private void guarded(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException bug) {
      var unused = node.bugs().errorFor("comparison", bug);
      owner.take(this, results.with(results.newest().at(null)).changedIn(term));
    }
  }

  private void step() {
    view = node.member().view();
    if (!owner.isAtWork(this) || !leads(view)) {
      return;
    }
    if (!node.data().use(this::begin)) {
      stepIn(RETRY_MILLIS);
    }
  }

  private void begin() {
    OpTime at = node.engine().published();
    try (ReadView state = node.engine().states().at(at.timestamp())) {
      if (state == null) {
        stepIn(RETRY_MILLIS);
        return;
      }
      catalog = state.catalog();
    }
    Pass.Place place = results.newest().place();
    List<Member> asked = place.table().isIn(catalog) ? present() : List.of();
    if (asked.isEmpty()) {
      endTable(0, 0);
      return;
    }
    KeyRange range = new KeyRange(place.from(), earlyEnd == null ? listEnd : earlyEnd);
    request =
        new RangeRequest(
            LocalRangeReader.setOf(view), at, place.table(), range, pace().rangeBytes(), lists);
    own = readOwn();
    if (own.isRefused()) {
      leaveOut(self(), own.refusal());
      // the others are compared all the same: a damaged primary heals only from one that is found
      // equal
      if (asked.size() < 2) {
        leaveOutRest();
        return;
      }
    }
    request = own.end() == null ? request : request.upTo(own.end());
    peers.ask(asked, request, checksums -> guarded(() -> compare(checksums)));
  }

  /** The other members that can be asked now. The rest are recorded as not compared. */
  private List<Member> present() {
    List<Member> present = new ArrayList<>();
    for (Member member : ComparisonPeers.withData(view)) {
      if (member.id() != view.core().selfId()) {
        String skipReason = peers.skipReason(member, view);
        if (skipReason.isEmpty()) {
          present.add(member);
        } else {
          leaveOut(member.host().toString(), skipReason);
        }
      }
    }
    return present;
  }

  private RangeChecksum readOwn() {
    long deadline = node.clock().nanos() + ComparisonPeers.CALL_MILLIS * 1_000_000;
    Operation operation =
        () -> {
          if (!owner.isAtWork(this)
              || !leads(node.member().view())
              || node.clock().nanos() - deadline > 0) {
            throw new TapdbException(ErrorCode.EXCEEDED_TIME_LIMIT, "its read was interrupted");
          }
          Preemption.checkpoint(Operation.UNSTOPPABLE);
        };
    try {
      return new LocalRangeReader(node).read(request, operation);
    } catch (TapdbException ended) {
      return RangeChecksum.refused(ended.getMessage());
    }
  }

  private void compare(Map<String, RangeChecksum> answers) {
    if (!leads(node.member().view())) {
      // the next primary compares this range again
      return;
    }
    Map<String, RangeChecksum> checksums = new TreeMap<>();
    answers.forEach(
        (host, checksum) -> {
          if (checksum.isRefused()) {
            leaveOut(host, checksum.refusal());
          } else {
            checksums.put(host, checksum);
          }
        });
    earlyEnd =
        checksums.values().stream()
            .map(RangeChecksum::end)
            .filter(Objects::nonNull)
            .min(Arrays::compareUnsigned)
            .orElse(null);
    if (!own.isRefused()) {
      checksums.put(self(), own);
    } else if (checksums.size() < 2) {
      leaveOutRest();
      return;
    }
    RangeChecksum reference = referenceOf(checksums);
    long bytes = reference.sum().bytes();
    long nanos = checksums.values().stream().mapToLong(RangeChecksum::nanos).sum();
    // without the primary's checksum, the first answers only tell where the range ends
    boolean isUnequal =
        earlyEnd != null
            ? !own.isRefused()
            : checksums.values().stream().anyMatch(each -> !each.sum().equals(reference.sum()));
    if (!lists && isUnequal) {
      owner.countUnequalRange();
      lists = true;
      listEnd = request.range().high();
      earlyEnd = null;
      scheduleNext(bytes, nanos);
    } else if (earlyEnd != null) {
      scheduleNext(bytes, nanos);
    } else {
      advance(checksums, bytes, nanos);
    }
  }

  private RangeChecksum referenceOf(Map<String, RangeChecksum> checksums) {
    return own.isRefused() ? checksums.values().iterator().next() : own;
  }

  private void advance(Map<String, RangeChecksum> checksums, long bytes, long nanos) {
    byte[] end = request.range().high();
    results =
        results.with(
            results
                .newest()
                .advanced(end, checksums.size() > 1 ? referenceOf(checksums).sum().entries() : 0));
    if (lists && !name(checksums)) {
      leaveOut(self(), TOO_MANY);
      leaveOutRest();
    } else if (end == null) {
      endTable(bytes, nanos);
    } else {
      lists = lists && !Arrays.equals(end, listEnd);
      listEnd = lists ? listEnd : null;
      scheduleNext(bytes, nanos);
    }
  }

  /** Records the differences between lists; false if there are too many. */
  private boolean name(Map<String, RangeChecksum> checksums) {
    Table table = request.table();
    for (Difference each :
        Difference.between(
            checksums,
            ComparisonPeers.majority(view),
            table,
            table.namespaceIn(catalog),
            results.newest().number())) {
      if (differencesInTable++ == ComparisonResults.MAX_IN_TABLE) {
        return false;
      }
      results = results.found(each);
      node.log()
          .warn(
              NodeLog.Component.REPL,
              LOG_DIFFERENCE,
              "The members of the set have different data; replSetHealth says what to do",
              each.shown());
    }
    return true;
  }

  private void leaveOut(String host, String reason) {
    Table table = results.newest().place().table();
    String name =
        table.equals(Table.COLLECTIONS)
            ? "the list of collections"
            : table.namespaceIn(catalog) + (table.index() == null ? "" : " index " + table.index());
    results = results.with(results.newest().without(host, reason, name));
  }

  /** Ends a table in which no member was compared to the end. */
  private void leaveOutRest() {
    Pass.Place place = results.newest().place();
    results =
        results.with(
            results.newest().at(new Pass.Place(place.table(), null, List.copyOf(hosts()))));
    endTable(own.sum().bytes(), own.nanos());
  }

  private void endTable(long bytes, long nanos) {
    lists = false;
    listEnd = null;
    earlyEnd = null;
    differencesInTable = 0;
    results = results.afterTable(hosts(), catalog, node.clock().millis());
    scheduleNext(bytes, nanos);
  }

  private void scheduleNext(long bytes, long nanos) {
    results = results.changedIn(term);
    if (!leads(node.member().view()) || !owner.take(this, results)) {
      return;
    }
    Pass pass = results.newest();
    if (pass.isRunning()) {
      stepIn(pace().pauseMillis(bytes, nanos));
    } else {
      node.log()
          .info(
              NodeLog.Component.REPL,
              LOG_ENDED,
              "Compared the data of the members",
              new DocWriter()
                  .put("entries", pass.entries())
                  .put("differences", results.differences().size())
                  .putDocs("notCompared", pass.gaps().stream().map(Pass.Gap::toDoc).toList()));
    }
  }

  private Set<String> hosts() {
    Set<String> hosts = new TreeSet<>();
    ComparisonPeers.withData(view).forEach(member -> hosts.add(member.host().toString()));
    return hosts;
  }

  private String self() {
    return view.self().orElseThrow().host().toString();
  }

  private Pace pace() {
    return Pace.of(node.parameters());
  }
}
