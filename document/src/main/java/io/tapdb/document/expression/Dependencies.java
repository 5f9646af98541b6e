// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Metadata;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The dotted paths of a document that an expression, filter or stage reads, or the whole document.
 */
public final class Dependencies {
  private final TreeSet<String> paths = new TreeSet<>();
  private final WorkMeter meter;
  private boolean whole;
  private Set<Metadata> metadata = Set.of();

  /** For few paths, or for a caller that counts its work itself. */
  public Dependencies() {
    this(WorkMeter.NONE);
  }

  /** Adding paths counts in that meter, and so does copying them to other dependencies. */
  public Dependencies(WorkMeter meter) {
    this.meter = meter;
  }

  /** Adds a path, unless it or a parent of it has been added already. */
  public void add(String path) {
    meter.pass(path.length());
    if (whole || covers(path)) {
      return;
    }
    // the slash is the next character after the dot
    paths.subSet(path + '.', path + '/').clear();
    paths.add(path);
  }

  /** Adds metadata, which only a whole row has. */
  public void add(Metadata kind) {
    if (metadata.isEmpty()) {
      metadata = EnumSet.noneOf(Metadata.class);
    }
    metadata.add(kind);
    addWhole();
  }

  /** Forgets the metadata that these kinds provide. */
  public void removeGiven(Set<Metadata> given) {
    if (!metadata.isEmpty()) {
      metadata.removeIf(kind -> kind.isGivenBy(given));
    }
  }

  /** The metadata that is read. */
  public Set<Metadata> metadata() {
    return metadata;
  }

  /** Adds the whole document. */
  public void addWhole() {
    whole = true;
    paths.clear();
  }

  public void addAll(Dependencies others) {
    others.metadata.forEach(this::add);
    if (others.whole) {
      addWhole();
    } else {
      for (String path : others.paths) {
        others.meter.pass(path.length());
        add(path);
      }
    }
  }

  /** Adds what these expressions need; null stands for an operand that was omitted. */
  void addAll(Expression[] operands) {
    for (Expression operand : operands) {
      if (operand != null) {
        operand.addDependencies(this);
      }
    }
  }

  public boolean isWhole() {
    return whole;
  }

  /** The paths read, none of them below another; empty when {@link #isWhole}. */
  public Set<String> paths() {
    return paths;
  }

  /** The top-level fields in which the {@link #paths} begin. */
  public Set<String> fields() {
    Set<String> fields = new HashSet<>();
    for (String path : paths) {
      int dot = path.indexOf('.');
      fields.add(dot < 0 ? path : path.substring(0, dot));
    }
    return fields;
  }

  /** Whether the whole value at this path is read. */
  public boolean covers(String path) {
    // a parent begins all paths that sort between it and this one
    for (String near = paths.floor(path); near != null; ) {
      int shared = sharedLength(near, path);
      if (shared == near.length() && (shared == path.length() || path.charAt(shared) == '.')) {
        return true;
      }
      int dot = path.lastIndexOf('.', shared);
      near = dot < 0 ? null : paths.floor(path.substring(0, dot));
    }
    return whole;
  }

  private static int sharedLength(String one, String other) {
    int max = Math.min(one.length(), other.length());
    int at = 0;
    while (at < max && one.charAt(at) == other.charAt(at)) {
      at++;
    }
    return at;
  }

  /** Whether the path is read, or a parent or child of it. */
  public boolean overlaps(String path) {
    if (covers(path)) {
      return true;
    }
    String inside = path + '.';
    String next = paths.ceiling(inside);
    return next != null && next.startsWith(inside);
  }

  @Override
  public String toString() {
    return whole ? "the whole document" : paths.toString();
  }
}
