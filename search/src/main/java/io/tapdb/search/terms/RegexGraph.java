// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.terms;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.WorkMeter;
import java.util.IdentityHashMap;
import org.apache.lucene.util.automaton.Automaton;
import org.apache.lucene.util.automaton.Operations;
import org.apache.lucene.util.automaton.RegExp;

/** Makes the automaton of a regular expression that Lucene has parsed. */
final class RegexGraph {
  private static final int WORK_OF_TRANSITION = 16;

  private final WorkMeter meter;
  private final QueryMemory.Part memory;
  private final ByteGraph graph;

  /** The automata of the parts that are appended whole, and maybe many times. */
  private final IdentityHashMap<RegExp, Automaton> made = new IdentityHashMap<>();

  private RegexGraph(WorkMeter meter, QueryMemory.Part memory) {
    this.meter = meter;
    this.memory = memory;
    graph = new ByteGraph(meter, memory);
  }

  /** A deterministic automaton over bytes, for the terms that all of some expressions match. */
  static Automaton of(WorkMeter meter, QueryMemory.Part memory, RegExp... all) {
    RegexGraph regex = new RegexGraph(meter, memory);
    int[] ends = new int[all.length];
    for (int i = 0; i < ends.length; i++) {
      ends[i] = regex.append(ByteGraph.START, all[i]);
    }
    Automaton whole = Subsets.of(regex.graph, meter, memory, ends);
    memory.add(2 * whole.ramBytesUsed());
    return meter.call(
        (long) WORK_OF_TRANSITION * whole.getNumTransitions(),
        () -> Operations.removeDeadStates(whole));
  }

  private int append(int from, RegExp part) {
    return switch (part.kind) {
      case REGEXP_CONCATENATION -> append(append(from, part.exp1), part.exp2);
      case REGEXP_UNION -> {
        int end = append(from, part.exp1);
        graph.link(append(from, part.exp2), end);
        yield end;
      }
      case REGEXP_OPTIONAL -> appendUpTo(from, part.exp1, 1);
      case REGEXP_REPEAT -> appendLoop(from, part.exp1);
      case REGEXP_REPEAT_MIN -> appendLoop(appendTimes(from, part.exp1, part.min), part.exp1);
      case REGEXP_REPEAT_MINMAX ->
          appendUpTo(appendTimes(from, part.exp1, part.min), part.exp1, part.max - part.min);
      default -> graph.append(from, made.computeIfAbsent(part, this::whole));
    };
  }

  private int appendLoop(int from, RegExp part) {
    return graph.appendLoop(from, loop -> append(loop, part));
  }

  private int appendTimes(int from, RegExp part, int times) {
    int end = from;
    for (int i = 0; i < times; i++) {
      end = append(end, part);
    }
    return end;
  }

  private int appendUpTo(int from, RegExp part, int times) {
    int end = graph.newState();
    int last = from;
    graph.link(last, end);
    for (int i = 0; i < times; i++) {
      last = append(last, part);
      graph.link(last, end);
    }
    return end;
  }

  /** Lucene makes letters, classes and intervals of numbers, which are as small as their text. */
  private Automaton whole(RegExp part) {
    meter.step();
    // it parses a negated class as any letter, intersected with a complement
    if (part.kind == RegExp.Kind.REGEXP_INTERSECTION
        && part.exp2.kind != RegExp.Kind.REGEXP_COMPLEMENT) {
      return of(meter, memory, part.exp1, part.exp2);
    }
    return ByteGraph.inBytes(part.toAutomaton());
  }
}
