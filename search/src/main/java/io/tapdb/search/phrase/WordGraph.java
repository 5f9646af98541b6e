// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.phrase;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionLengthAttribute;
import org.apache.lucene.analysis.tokenattributes.TermToBytesRefAttribute;
import org.apache.lucene.index.Term;

/**
 * The words of a phrase with their synonyms. Each way from the first node to the last is one
 * wording, and their number is the product of the choices.
 *
 * @param nodes the edges that leave each node but the last, which all lead to later nodes
 * @param terms the different words
 */
public record WordGraph(List<List<Edge>> nodes, List<Term> terms) {
  /**
   * A word that leads from one node to a later one.
   *
   * @param term its index in the terms
   * @param width the distance to the next word: 1, and the stop words between them
   */
  public record Edge(int term, int to, int width) {}

  private record Token(int term, int end) {}

  /** Reads tokens from their beginning, and leaves their stream open. */
  public static WordGraph of(String field, TokenStream tokens) throws IOException {
    TermToBytesRefAttribute text = tokens.getAttribute(TermToBytesRefAttribute.class);
    PositionIncrementAttribute step = tokens.addAttribute(PositionIncrementAttribute.class);
    PositionLengthAttribute span = tokens.addAttribute(PositionLengthAttribute.class);
    Map<Term, Integer> terms = new LinkedHashMap<>();
    NavigableMap<Integer, Integer> nodeAt = new TreeMap<>();
    List<List<Token>> leaving = new ArrayList<>();
    tokens.reset();
    for (int position = 0; tokens.incrementToken(); ) {
      position += step.getPositionIncrement();
      if (nodeAt.putIfAbsent(position, leaving.size()) == null) {
        leaving.add(new ArrayList<>());
      }
      int term = terms.computeIfAbsent(new Term(field, text.getBytesRef()), unused -> terms.size());
      leaving.getLast().add(new Token(term, position + span.getPositionLength()));
    }
    return new WordGraph(
        leaving.stream()
            .map(node -> node.stream().map(token -> edge(token, nodeAt)).distinct().toList())
            .toList(),
        List.copyOf(terms.keySet()));
  }

  private static Edge edge(Token token, NavigableMap<Integer, Integer> nodeAt) {
    Map.Entry<Integer, Integer> next = nodeAt.ceilingEntry(token.end());
    return next == null
        ? new Edge(token.term(), nodeAt.size(), 1)
        : new Edge(token.term(), next.getValue(), 1 + next.getKey() - token.end());
  }

  /** The number of ways. */
  public double wordings() {
    double[] ways = new double[nodes.size() + 1];
    ways[0] = 1;
    for (int node = 0; node < nodes.size(); node++) {
      for (Edge edge : nodes.get(node)) {
        ways[edge.to()] += ways[node];
      }
    }
    return ways[nodes.size()];
  }

  /** The number of words on the longest way. */
  public int longest() {
    int[] words = new int[nodes.size() + 1];
    for (int node = 0; node < nodes.size(); node++) {
      for (Edge edge : nodes.get(node)) {
        words[edge.to()] = Math.max(words[edge.to()], words[node] + 1);
      }
    }
    return words[nodes.size()];
  }

  /** The words that leave each node through which all ways lead. A match has one of each list. */
  List<List<Term>> choices() {
    List<List<Term>> choices = new ArrayList<>();
    int reached = 0;
    for (int node = 0; node < nodes.size(); node++) {
      if (reached == node) {
        choices.add(nodes.get(node).stream().map(edge -> terms.get(edge.term())).toList());
      }
      for (Edge edge : nodes.get(node)) {
        reached = Math.max(reached, edge.to());
      }
    }
    return choices;
  }

  /** The edges, as {@code from-word-to}. */
  @Override
  public String toString() {
    List<String> edges = new ArrayList<>();
    for (int node = 0; node < nodes.size(); node++) {
      for (Edge edge : nodes.get(node)) {
        edges.add(node + "-" + terms.get(edge.term()).text() + "-" + edge.to());
      }
    }
    return String.join(" ", edges);
  }
}
