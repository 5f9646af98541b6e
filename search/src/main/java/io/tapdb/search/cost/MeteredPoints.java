// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.cost;

import java.io.IOException;
import org.apache.lucene.index.PointValues;
import org.apache.lucene.search.DocIdSetIterator;

/** The numbers, dates or places of a field in a {@link MeteredReader}, for one clause. */
final class MeteredPoints extends PointValues {
  private final PointValues points;
  private final SearchCost cost;
  private final MeteredReader.Gathered gathered;
  private final boolean places;

  MeteredPoints(PointValues points, MeteredReader segment) throws IOException {
    this.points = points;
    cost = segment.cost;
    gathered = segment.new Gathered();
    places = points.getNumDimensions() > 1;
  }

  @Override
  public PointTree getPointTree() throws IOException {
    return new Tree(points.getPointTree());
  }

  @Override
  public byte[] getMinPackedValue() throws IOException {
    return points.getMinPackedValue();
  }

  @Override
  public byte[] getMaxPackedValue() throws IOException {
    return points.getMaxPackedValue();
  }

  @Override
  public int getNumDimensions() throws IOException {
    return points.getNumDimensions();
  }

  @Override
  public int getNumIndexDimensions() throws IOException {
    return points.getNumIndexDimensions();
  }

  @Override
  public int getBytesPerDimension() throws IOException {
    return points.getBytesPerDimension();
  }

  @Override
  public long size() {
    return points.size();
  }

  @Override
  public int getDocCount() {
    return points.getDocCount();
  }

  private final class PlaceTests implements IntersectVisitor {
    private final IntersectVisitor visitor;

    PlaceTests(IntersectVisitor visitor) {
      this.visitor = visitor;
    }

    @Override
    public void visit(int document, byte[] place) throws IOException {
      cost.countPlace();
      visitor.visit(document, place);
    }

    @Override
    public void visit(DocIdSetIterator documents, byte[] place) throws IOException {
      cost.countPlace();
      visitor.visit(documents, place);
    }

    @Override
    public void visit(int document) throws IOException {
      visitor.visit(document);
    }

    @Override
    public Relation compare(byte[] min, byte[] max) {
      return visitor.compare(min, max);
    }

    @Override
    public void grow(int count) {
      visitor.grow(count);
    }
  }

  private final class Tree implements PointTree {
    private final PointTree tree;

    Tree(PointTree tree) {
      this.tree = tree;
    }

    @Override
    public void visitDocIDs(IntersectVisitor visitor) throws IOException {
      gathered.add(tree.size());
      tree.visitDocIDs(visitor);
    }

    @Override
    public void visitDocValues(IntersectVisitor visitor) throws IOException {
      gathered.add(tree.size());
      tree.visitDocValues(places ? new PlaceTests(visitor) : visitor);
    }

    @Override
    public boolean moveToChild() throws IOException {
      if (places) {
        cost.countPlace();
      }
      return tree.moveToChild();
    }

    @Override
    public boolean moveToSibling() throws IOException {
      return tree.moveToSibling();
    }

    @Override
    public boolean moveToParent() throws IOException {
      return tree.moveToParent();
    }

    @Override
    public PointTree clone() {
      return new Tree(tree.clone());
    }

    @Override
    public byte[] getMinPackedValue() {
      return tree.getMinPackedValue();
    }

    @Override
    public byte[] getMaxPackedValue() {
      return tree.getMaxPackedValue();
    }

    @Override
    public long size() {
      return tree.size();
    }
  }
}
