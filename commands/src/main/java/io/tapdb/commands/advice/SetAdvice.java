// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.advice;

import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.report.ShapeReport;
import io.tapdb.document.CostlySearch;
import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.advice.IndexAdvisor;
import io.tapdb.engine.advice.NewIndex;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.define.CreateIndexes;
import io.tapdb.engine.query.SearchExample;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.parameter.QueryShape;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.shape.ShapeKey;
import io.tapdb.replica.sync.MemberPoll;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Makes one reply of {@code indexAdvice}, of what its sender may see. */
final class SetAdvice {
  /** A search gets no index unless it has at least the work of its shape divided by this. */
  private static final int MIN_SHARE = 10;

  private final NodeData data;
  private final Invocation invocation;
  private final Scope scope;
  private final int limit;
  private final List<MemberCosts> members = new ArrayList<>();

  private final Set<CostlySearch> served = new HashSet<>();
  private final Set<CostlySearch> curable = new HashSet<>();
  private final List<Doc> memberRows = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final DropAdvice drops;
  private final CostCollector localCosts;

  SetAdvice(
      NodeData data,
      NodeClock clock,
      CostCollector localCosts,
      Invocation invocation,
      Scope scope,
      int limit) {
    this.data = data;
    this.localCosts = localCosts;
    this.drops = new DropAdvice(localCosts.watchTime(), clock.millis(), warnings);
    this.invocation = invocation;
    this.scope = scope;
    this.limit = limit;
  }

  /** The reply, given the answers of the other members. The data must be open. */
  DocWriter of(Listing listing, String localHost, List<MemberPoll.Answer> answers) {
    add(localHost, localCosts.collect(scope, listing, this::isVisible, invocation.operation()));
    answers.forEach(answer -> add(answer, listing));
    List<ShapeCost> shapes =
        ShapeCost.summed(
            members.stream()
                .flatMap(member -> member.shapes().stream())
                .filter(cost -> isVisible(cost.shape())));
    DocWriter reply = new DocWriter(4096);
    List<Proposal> all = advice(shapes);
    List<Proposal> proposals = all.subList(0, Math.min(limit, all.size()));
    warnOfFullCollections(proposals);
    write(listing.sorted(shapes), proposals, cost -> reason(cost, all), reply);
    drops.write(
        scope.in(data.engine().databases().catalog()).stream()
            .filter(each -> ShapeReport.mayInspect(invocation, each.namespace()))
            .toList(),
        invocation.operation(),
        reply);
    return reply.putDocs("members", memberRows).putTexts("warnings", warnings);
  }

  private boolean isVisible(Doc shape) {
    return ShapeReport.maySee(invocation, shape);
  }

  private void add(MemberPoll.Answer answer, Listing listing) {
    if (answer.reply() != null) {
      invocation.operation().memory().grow(2L * answer.reply().length(), "the costs of a member");
      MemberCosts costs = MemberCosts.decode(answer.reply(), listing);
      add(answer.host(), costs);
      if (listing.window() != null && costs.shapesSinceMillis() == 0) {
        warnings.add(
            answer.host()
                + " runs a version without time windows, and its queries are missing from the shapes");
      }
      return;
    }
    memberRows.add(new DocWriter().put("host", answer.host()).put("error", answer.error()).build());
    drops.lacksUses(answer.host() + " did not answer, and its queries are missing");
  }

  private void add(String host, MemberCosts costs) {
    members.add(costs);
    drops.add(host, costs);
    DocWriter row = new DocWriter().put("host", host).putDate("since", costs.sinceMillis());
    if (costs.shapesSinceMillis() != 0) {
      row.putDate("shapesSince", costs.shapesSinceMillis());
    }
    memberRows.add(row.build());
    if (!costs.hasAllShapes()) {
      warnings.add(host + " leaves queries out, as its parameters internalQueryStats... say");
    }
  }

  /** The indexes to create, each with what it saves of each shape; the largest saving first. */
  private List<Proposal> advice(List<ShapeCost> shapes) {
    Map<CostlySearch, ShapeCost> owners = new HashMap<>();
    Map<Namespace, List<CostlySearch>> byCollection = new LinkedHashMap<>();
    for (ShapeCost shape : shapes) {
      for (CostlySearch search : shape.searches()) {
        Namespace read = SearchExample.namespace(search);
        if (owners.size() < 2 * MemberCosts.MAX_SHAPES
            && search.work() >= shape.work() / MIN_SHARE
            && scope.has(read)
            && ShapeReport.mayInspect(invocation, read)) {
          owners.put(search, shape);
          byCollection.computeIfAbsent(read, unused -> new ArrayList<>()).add(search);
        }
      }
    }
    IndexAdvisor advisor = data.engine().reads().advisor();
    List<Proposal> all = new ArrayList<>();
    byCollection.forEach(
        (namespace, searches) -> {
          IndexAdvisor.Findings found =
              advisor.advise(namespace, searches, drops::serves, invocation.operation());
          served.addAll(found.served());
          curable.addAll(found.curable());
          found.advice().forEach(advice -> all.add(Proposal.of(advice, owners)));
        });
    all.sort(Comparator.comparingLong((Proposal each) -> each.advice.saving()).reversed());
    return all;
  }

  private CostReason reason(ShapeCost cost, List<Proposal> proposals) {
    CollectionEntry collection =
        data.engine().databases().catalog().find(ShapeKey.namespaces(cost.shape()).getFirst());
    return CostReason.of(
        cost,
        new CostReason.Facts(
            proposals.stream().anyMatch(each -> each.savings.containsKey(cost)),
            served.containsAll(cost.searches()),
            cost.searches().stream().anyMatch(curable::contains),
            collection != null && collection.isTimeSeries()));
  }

  private void warnOfFullCollections(List<Proposal> proposals) {
    Map<Namespace, Integer> advised = new LinkedHashMap<>();
    proposals.forEach(each -> advised.merge(each.advice.index().namespace(), 1, Integer::sum));
    advised.forEach(
        (namespace, more) -> {
          CollectionEntry collection = data.engine().databases().catalog().find(namespace);
          int excess =
              collection == null
                  ? 0
                  : collection.indexes().size() + more - CreateIndexes.MAX_INDEXES;
          if (excess > 0) {
            warnings.add(
                namespace
                    + " can have only "
                    + CreateIndexes.MAX_INDEXES
                    + " indexes, so drop "
                    + excess
                    + " to create all that are advised");
          }
        });
  }

  private record Proposal(IndexAdvisor.Advice advice, Map<ShapeCost, Long> savings) {
    static Proposal of(IndexAdvisor.Advice advice, Map<CostlySearch, ShapeCost> owners) {
      Map<ShapeCost, Long> savings = new LinkedHashMap<>();
      advice
          .savings()
          .forEach((search, saved) -> savings.merge(owners.get(search), saved, Long::sum));
      return new Proposal(advice, savings);
    }
  }

  /** The first shapes are shown, and all others that an index is advised for. */
  private void write(
      List<ShapeCost> shapes,
      List<Proposal> proposals,
      Function<ShapeCost, CostReason> reasons,
      DocWriter reply) {
    reply.openArray("shapes");
    for (int place = 0; place < shapes.size(); place++) {
      ShapeCost cost = shapes.get(place);
      long saved = proposals.stream().mapToLong(each -> each.savings.getOrDefault(cost, 0L)).sum();
      if (place < limit || saved > 0) {
        reply
            .addOpen()
            .put("queryShapeHash", QueryShape.hash(cost.shape()))
            .put("ns", ShapeKey.namespaces(cost.shape()).getFirst().toString())
            .put("command", cost.shape().get("command"));
        reasons.apply(cost).write(cost.write(reply).put("workSaved", saved)).close();
      }
    }
    reply.close().openArray("create");
    for (Proposal each : proposals) {
      NewIndex index = each.advice.index();
      reply
          .addOpen()
          .put("ns", index.namespace().toString())
          .put("key", index.key())
          .put("options", each.advice.options())
          .put(
              "command",
              ShellText.createIndex(index.namespace(), index.key(), each.advice.options()))
          .put("workSaved", each.advice.saving())
          .put("keysPerDocument", each.advice.writeCost().keys())
          .put("bytesPerDocument", each.advice.writeCost().bytes())
          .put("work", each.savings.keySet().stream().mapToLong(ShapeCost::work).sum())
          .putTexts(
              "shapes",
              each.savings.keySet().stream()
                  .sorted(ShapeCost.COSTLIEST_FIRST)
                  .map(cost -> QueryShape.hash(cost.shape()))
                  .toList())
          .close();
    }
    reply.close();
  }
}
