// SPDX-License-Identifier: Apache-2.0
// Builds elements and brings the document up to date. Strings only ever become text nodes, never markup.
import { visible } from "../model/format.js";

/** @typedef {(tag: string, attributes?: Record<string, string | number>, ...children: Child[]) => Element} Builder */

/** @type {(child: Child) => Node[]} */
function nodes(child) {
  if (Array.isArray(child)) {
    return child.flatMap(nodes);
  }
  return child ? [child instanceof Node ? child : new Text(visible(String(child)))] : [];
}

/** @type {(namespace: string) => Builder} */
const builder =
  (namespace) =>
  (tag, attributes = {}, ...children) => {
    const [name, ...classes] = tag.split(".");
    const element = document.createElementNS(namespace, name);
    classes.forEach((each) => element.classList.add(each));
    Object.entries(attributes).forEach(([key, value]) => element.setAttribute(key, String(value)));
    element.append(...nodes(children));
    return element;
  };

/** An element of HTML. Its tag may have classes, as in "p.note". */
export const h = builder("http://www.w3.org/1999/xhtml");

/** An element of SVG. */
export const svg = builder("http://www.w3.org/2000/svg");

/**
 * Names siblings by tag, by their data-key or else first class, and by their place among equals.
 * @param {Node[]} siblings
 */
function byKey(siblings) {
  const seen = new Map();
  return new Map(
    siblings.map((node) => {
      const key =
        node instanceof Element ? `${node.tagName} ${node.getAttribute("data-key") ?? node.classList[0]}` : "";
      seen.set(key, (seen.get(key) ?? 0) + 1);
      return [`${key} ${seen.get(key)}`, node];
    }),
  );
}

/** @type {(old: Node, wanted: Node) => void} */
function update(old, wanted) {
  if (old.isEqualNode(wanted)) {
    return;
  }
  if (!(old instanceof Element && wanted instanceof Element)) {
    old.nodeValue = wanted.nodeValue;
    return;
  }
  old
    .getAttributeNames()
    .filter((name) => name !== "open" && !wanted.hasAttribute(name))
    .forEach((name) => old.removeAttribute(name));
  for (const { name, value } of wanted.attributes) {
    if (old.getAttribute(name) !== value) {
      old.setAttribute(name, value);
    }
  }
  // the inside of a plot belongs to its library
  if (!old.matches(".plot")) {
    patch(old, [...wanted.childNodes]);
  }
}

/**
 * Changes only what differs, so that focus, selection, scrolling and opened details stay.
 * @type {(parent: Element, children: Child) => void}
 */
export function patch(parent, children) {
  const present = byKey([...parent.childNodes]);
  const wanted = byKey(nodes(children));
  present.forEach((node, key) => wanted.has(key) || parent.removeChild(node));
  let next = parent.firstChild;
  for (const [key, node] of wanted) {
    const old = present.get(key);
    // moving an element would take its focus, so the others move around it
    if (old && (old === next || old.contains(document.activeElement))) {
      next = old.nextSibling;
    } else {
      parent.insertBefore(old ?? node, next);
    }
    if (old) {
      update(old, node);
    }
  }
}
