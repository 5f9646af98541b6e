// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.request.QueryCursor;
import io.tapdb.replica.ManualClock;
import io.tapdb.replica.changestream.Signal;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CursorsTest {
  private static final Namespace COLL = new Namespace("test", "c");
  private static final OpenCursor.Keeping PLAIN =
      new OpenCursor.Keeping(false, Signal.NONE, Doc.EMPTY);
  private static final CursorOpener CLIENT = opener("app", 1);

  private final ManualClock clock = new ManualClock();
  private final Cursors cursors =
      new Cursors(Seeds.random(1), clock, 0, MemoryAccount.root("cursors", 1000));

  /** A cursor with adjustable memory use that counts how often it is closed. */
  private static final class Holding implements QueryCursor {
    private long bytes;
    private int closed;

    Holding(long bytes) {
      this.bytes = bytes;
    }

    @Override
    public int fill(DocWriter array, Batch batch, Operation operation) {
      return 0;
    }

    @Override
    public boolean isExhausted() {
      return false;
    }

    @Override
    public long heldBytes() {
      return bytes;
    }

    @Override
    public void detach() {}

    @Override
    public void close() {
      closed++;
    }
  }

  private static void refuses(ErrorCode code, String word, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            TapdbException.class, refused -> assertThat(refused.code()).isEqualTo(code))
        .hasMessageContaining(word);
  }

  @Test
  void aCursorThatHasEndedCannotBeTaken() {
    OpenCursor killed = cursors.add(COLL, new Holding(0), PLAIN, CLIENT);
    cursors.kill(killed.id());
    // as in a request that found it just before
    assertThat(killed.checkOut()).isEqualTo(OpenCursor.Taken.GONE);
    OpenCursor idle = cursors.add(COLL, new Holding(0), PLAIN, CLIENT);
    clock.advance(10);
    cursors.expire(5);
    assertThat(idle.checkOut()).isEqualTo(OpenCursor.Taken.GONE);
  }

  @Test
  void aCursorKilledInUseIsClosedOnceByTheOneWhoUsesIt() {
    Holding holding = new Holding(0);
    OpenCursor used = cursors.add(COLL, holding, PLAIN, CLIENT);
    cursors.checkOut(used.id(), COLL);
    clock.advance(10);
    cursors.expire(5);
    assertThat(cursors.size()).as("in use is not idle").isEqualTo(1);
    assertThat(cursors.kill(used.id())).isTrue();
    assertThat(used.checkOut()).isEqualTo(OpenCursor.Taken.GONE);
    assertThat(holding.closed).isZero();
    cursors.checkIn(used);
    assertThat(holding.closed).isEqualTo(1);
    refuses(ErrorCode.CURSOR_NOT_FOUND, "not found", () -> cursors.checkOut(used.id(), COLL));
  }

  private static CursorOpener opener(String application, int port) {
    return new CursorOpener(application, "host:" + port, null);
  }

  /** A registry with room for 20,000 cursors without content. */
  private Cursors large() {
    return new Cursors(Seeds.random(1), clock, 100, MemoryAccount.root("cursors", 2_000_000));
  }

  private static long open(Cursors cursors, CursorOpener opener) {
    return cursors.add(COLL, new Holding(0), PLAIN, opener).id();
  }

  @ParameterizedTest
  @ValueSource(strings = {"leaky", "other"})
  void aLeakCostsItsOwnConnection(String application) {
    Cursors large = large();
    CursorOpener leaky = opener("leaky", 1);
    CursorOpener other = opener(application, 2);
    long earlier = open(large, other);
    List<Long> leaked = Stream.generate(() -> open(large, leaky)).limit(19_999).toList();
    refuses(ErrorCode.EXCEEDED_MEMORY_LIMIT, "open cursors", () -> open(large, leaky));
    large.checkIn(large.checkOut(leaked.getFirst(), COLL));

    long later = open(large, other);
    refuses(
        ErrorCode.EXCEEDED_MEMORY_LIMIT,
        "held the most",
        () -> large.checkOut(leaked.get(1), COLL));
    assertThat(List.of(earlier, later, leaked.getFirst())).allMatch(id -> large.find(id) != null);
    assertThat(large.size()).isEqualTo(20_000);
  }

  @Test
  void aLeakOverManyConnectionsCostsItsApplication() {
    Cursors large = large();
    List<Long> others = Stream.generate(() -> open(large, CLIENT)).limit(1000).toList();
    List<Long> leaked =
        IntStream.range(0, 20_000).mapToObj(port -> open(large, opener("leaky", port))).toList();
    assertThat(others).allMatch(id -> large.find(id) != null);
    assertThat(leaked.subList(0, 1000)).allMatch(id -> large.find(id) == null);
    assertThat(large.size()).isEqualTo(20_000);
  }

  @Test
  void aLargeCursorDoesNotDisplaceSmallerClients() {
    long small = cursors.add(COLL, new Holding(400), PLAIN, opener("other", 2)).id();
    refuses(
        ErrorCode.EXCEEDED_MEMORY_LIMIT,
        "open cursors",
        () -> cursors.add(COLL, new Holding(700), PLAIN, CLIENT));
    assertThat(cursors.find(small)).isNotNull();
  }

  @Test
  void noCursorPaysForWhatRequestsHold() {
    MemoryAccount clients = MemoryAccount.root("clients", 3000);
    Cursors few = new Cursors(Seeds.random(1), clock, 0, clients.child("cursors", 1000));
    long kept = few.add(COLL, new Holding(200), PLAIN, opener("other", 2)).id();
    clients.open().grow(2800, "requests");
    refuses(
        ErrorCode.EXCEEDED_MEMORY_LIMIT,
        "clients",
        () -> few.add(COLL, new Holding(10), PLAIN, CLIENT));
    assertThat(few.find(kept)).isNotNull();
  }

  @Test
  void togetherTheyHoldOnlySoMuch() {
    OpenCursor first = cursors.add(COLL, new Holding(600), PLAIN, CLIENT);
    Holding second = new Holding(401);
    refuses(
        ErrorCode.EXCEEDED_MEMORY_LIMIT,
        "1000 bytes",
        () -> cursors.add(COLL, second, PLAIN, CLIENT));
    assertThat(second.closed).as("it is the caller's still").isZero();
    assertThat(cursors.size()).isEqualTo(1);
    assertThat(cursors.heldBytes()).isEqualTo(600);
    cursors.add(COLL, new Holding(400), PLAIN, CLIENT);
    cursors.kill(first.id());
    assertThat(cursors.heldBytes()).isEqualTo(400);
    cursors.add(COLL, second, PLAIN, CLIENT);
    cursors.closeAll();
    assertThat(cursors.heldBytes()).isZero();
    assertThat(second.closed).isOne();
  }

  @Test
  void theRequestThatBeganItCounts() {
    Doc request = new DocWriter().put("x", "y".repeat(587)).build();
    assertThat(request.length()).isEqualTo(600);
    OpenCursor.Keeping begun = new OpenCursor.Keeping(false, Signal.NONE, request);
    cursors.add(COLL, new Holding(0), begun, CLIENT);
    assertThat(cursors.heldBytes()).isEqualTo(600);
    refuses(
        ErrorCode.EXCEEDED_MEMORY_LIMIT,
        "1000 bytes",
        () -> cursors.add(COLL, new Holding(0), begun, CLIENT));
  }

  @Test
  void aCursorThatComesToHoldTooMuchIsEnded() {
    cursors.add(COLL, new Holding(600), PLAIN, CLIENT);
    Holding growing = new Holding(0);
    OpenCursor open = cursors.add(COLL, growing, PLAIN, CLIENT);
    cursors.checkOut(open.id(), COLL);
    growing.bytes = 500;
    refuses(ErrorCode.EXCEEDED_MEMORY_LIMIT, "500", () -> cursors.checkIn(open));
    assertThat(growing.closed).isOne();
    assertThat(cursors.heldBytes()).isEqualTo(600);
    refuses(ErrorCode.CURSOR_NOT_FOUND, "not found", () -> cursors.checkOut(open.id(), COLL));
  }

  @Test
  void aCursorThatHoldsLessAndLessGoesOn() {
    Holding shrinking = new Holding(1000);
    OpenCursor open = cursors.add(COLL, shrinking, PLAIN, CLIENT);
    for (int bytes = 900; bytes >= 0; bytes -= 100) {
      cursors.checkOut(open.id(), COLL);
      shrinking.bytes = bytes;
      cursors.checkIn(open);
      assertThat(cursors.heldBytes()).isEqualTo(bytes);
    }
  }

  @Test
  void aCursorThatIsKilledInUseIsClosedWhenItIsGivenBack() {
    Holding holding = new Holding(100);
    OpenCursor open = cursors.add(COLL, holding, PLAIN, CLIENT);
    cursors.checkOut(open.id(), COLL);
    assertThat(cursors.kill(open.id())).isTrue();
    assertThat(cursors.kill(open.id())).isFalse();
    assertThat(holding.closed).isZero();
    assertThat(cursors.heldBytes()).isZero();
    holding.bytes = 5000;
    cursors.checkIn(open);
    assertThat(holding.closed).isOne();
    assertThat(cursors.heldBytes()).isZero();
  }

  @Test
  void onlyItsOwnCollectionMayGoOnAndOnlyOneAtATime() {
    OpenCursor open = cursors.add(COLL, new Holding(0), PLAIN, CLIENT);
    refuses(
        ErrorCode.UNAUTHORIZED,
        "different namespace",
        () -> cursors.checkOut(open.id(), new Namespace("test", "other")));
    cursors.checkOut(open.id(), COLL);
    refuses(ErrorCode.CURSOR_IN_USE, "in use", () -> cursors.checkOut(open.id(), COLL));
    cursors.checkIn(open);
    cursors.checkOut(open.id(), COLL);
  }

  @Test
  void cursorsNobodyAsksForAreEnded() {
    Holding idle = new Holding(10);
    Holding used = new Holding(10);
    Holding immortal = new Holding(10);
    cursors.add(COLL, idle, PLAIN, CLIENT);
    OpenCursor asked = cursors.add(COLL, used, PLAIN, CLIENT);
    cursors.add(COLL, immortal, new OpenCursor.Keeping(true, Signal.NONE, Doc.EMPTY), CLIENT);
    clock.advance(400_000);
    cursors.checkOut(asked.id(), COLL);
    cursors.checkIn(asked);
    clock.advance(200_001);
    cursors.expire(600_000);
    assertThat(idle.closed).isOne();
    assertThat(used.closed).isZero();
    assertThat(cursors.timedOut()).isOne();
    cursors.checkOut(asked.id(), COLL);
    clock.advance(10_000_000);
    cursors.expire(600_000);
    assertThat(used.closed).as("it is in use").isZero();
    cursors.checkIn(asked);
    clock.advance(600_001);
    cursors.expire(600_000);
    assertThat(used.closed).isOne();
    assertThat(immortal.closed).isZero();
    assertThat(cursors.heldBytes()).isEqualTo(10);
  }

  /** Invariants under random operations: each cursor is closed once, and the sums are correct. */
  @Test
  void theBooksBalance() {
    Seeds.forEach(
        200,
        random -> {
          Cursors many = new Cursors(random, clock, 100, MemoryAccount.root("cursors", 10_000));
          List<OpenCursor> open = new ArrayList<>();
          List<OpenCursor> out = new ArrayList<>();
          List<Holding> all = new ArrayList<>();
          for (int step = 0; step < 300; step++) {
            int action = random.nextInt(6);
            if (action < 2 || open.isEmpty()) {
              Holding made = new Holding(random.nextInt(2000));
              try {
                open.add(
                    many.add(
                        COLL, made, PLAIN, opener("app " + random.nextInt(3), random.nextInt(3))));
                all.add(made);
              } catch (TapdbException refused) {
                assertThat(made.closed).isZero();
              }
            } else if (action < 4) {
              OpenCursor one = open.get(random.nextInt(open.size()));
              take(many, one, out);
            } else if (action == 4 && !out.isEmpty()) {
              OpenCursor one = out.remove(random.nextInt(out.size()));
              ((Holding) one.cursor()).bytes = random.nextInt(3000);
              giveBack(many, one, random.nextInt(5) == 0);
            } else {
              many.kill(open.remove(random.nextInt(open.size())).id());
            }
            assertThat(many.heldBytes())
                .isEqualTo(many.all().stream().mapToLong(OpenCursor::heldBytes).sum())
                .isBetween(0L, 10_000L);
          }
          out.forEach(one -> giveBack(many, one, false));
          many.closeAll();
          assertThat(many.heldBytes()).isZero();
          assertThat(all).allMatch(each -> each.closed == 1);
        });
  }

  private static void take(Cursors many, OpenCursor one, List<OpenCursor> out) {
    try {
      out.add(many.checkOut(one.id(), COLL));
    } catch (TapdbException gone) {
      assertThat(gone.code())
          .isIn(
              ErrorCode.CURSOR_NOT_FOUND, ErrorCode.CURSOR_IN_USE, ErrorCode.EXCEEDED_MEMORY_LIMIT);
    }
  }

  private static void giveBack(Cursors many, OpenCursor one, boolean finish) {
    if (finish) {
      many.finish(one);
      return;
    }
    try {
      many.checkIn(one);
    } catch (TapdbException tooMuch) {
      assertThat(tooMuch.code()).isEqualTo(ErrorCode.EXCEEDED_MEMORY_LIMIT);
    }
  }
}
