// SPDX-License-Identifier: Apache-2.0
// Makes hundreds of links readable: those that are alike become one, and the rest falls into connected pictures.
import { count, plural, visible } from "./format.js";

/** @import { Link, Place } from "./links.js" */

const MAX_UNFOLDED = 3;

/**
 * Replaces many links of one kind and condition between one place and places without other links by a single one.
 * @type {(links: Link[]) => Link[]}
 */
export function fold(links) {
  const degrees = new Map();
  links
    .flatMap(({ from, to }) => [from.name, to.name])
    .forEach((name) => degrees.set(name, (degrees.get(name) ?? 0) + 1));
  /** @type {Map<unknown, Link[]>} */
  const groups = new Map();
  for (const link of links) {
    const hubs = [link.from.name, link.to.name].map((name) => (degrees.get(name) > 1 ? name : null));
    const key =
      hubs.filter(Boolean).length === 1 && link.kind !== "Cluster"
        ? JSON.stringify([hubs, link.kind, link.condition])
        : link;
    groups.set(key, [...(groups.get(key) ?? []), link]);
  }
  return [...groups.values()].flatMap((group) => (group.length > MAX_UNFOLDED ? [folded(group)] : group));
}

/** @type {(group: Link[]) => Link} */
function folded(group) {
  const [first, second] = group;
  const end = first.from.name === second.from.name ? "to" : "from";
  const documents = group.reduce((sum, link) => sum + (link[end].documents ?? 0), 0);
  const lag = group.reduce((sum, link) => sum + (link.lag ?? 0), 0);
  /** @type {Place} */
  const many = {
    name: `${first[end].name} and ${group.length - 1} more`,
    notes: documents ? [plural(documents, "document")] : [],
    shape: "many",
  };
  const filtered = group.filter((link) => link.filter).length;
  const state = group.every((link) => link.state === first.state) ? first.state : "runs";
  return {
    ...first,
    [end]: many,
    state,
    filter: filtered ? `${filtered} filtered` : undefined,
    lag,
    lagText: count(lag),
  };
}

/**
 * The groups of connected links: those with trouble first, as in the list, then the larger ones.
 * @type {(links: Link[]) => Link[][]}
 */
export function connected(links) {
  const left = new Set(links);
  const groups = [];
  for (const first of left) {
    const names = new Set([first.from.name]);
    const group = [];
    for (const name of names) {
      for (const link of left) {
        if (link.from.name === name || link.to.name === name) {
          left.delete(link);
          names.add(link.from.name).add(link.to.name);
          group.push(link);
        }
      }
    }
    groups.push({ group, weight: first.condition === "running" ? group.length : links.length });
  }
  return groups.sort((a, b) => b.weight - a.weight).map((each) => each.group);
}

/**
 * Breaks a text into lines that fit, after a space or punctuation where there is one.
 * @type {(text: string, fits: (line: string) => boolean) => string[]}
 */
export function wrap(text, fits) {
  const lines = [""];
  const words = visible(text).split(/(?<=[ /_]|[.,](?!\d))/);
  for (const piece of words.flatMap((word) => (fits(word) ? [word] : [...word]))) {
    if (fits((lines[lines.length - 1] + piece).trimEnd())) {
      lines[lines.length - 1] += piece;
    } else {
      lines.push(piece);
    }
  }
  return lines.map((line) => line.trim());
}
