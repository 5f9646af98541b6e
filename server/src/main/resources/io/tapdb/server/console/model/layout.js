// SPDX-License-Identifier: Apache-2.0
// Places a connected graph in rows, top down. An edge has a cell in each row that it crosses, the first for its label.
// D3's force layout pulls connected cells towards each other, while the cells of a row are kept apart.

/** @typedef {{ x: number, y: number }} Point */
/** @typedef {{ width: number, height: number }} Size */
/** @typedef {Size & { from: number, to: number }} Edge has the size of its label */
/** @typedef {Size & Point & { row: number, vx?: number, fy: number }} Cell */
/** @typedef {Size & { boxes: Point[], edges: (Point & { points: Point[] })[] }} Layout */

const MARGIN = 6;
const CELL_GAP = 14;
const ROW_GAP = 18;
const ARROW_HEAD = 10;
const TICKS = 300;

/**
 * Each box is below its origins, unless they form a circle. One without an origin is right above its first target.
 * @type {(boxes: Size[], edges: Edge[]) => number[]}
 */
function ranks(boxes, edges) {
  /** @type {number[]} */
  const known = [];
  /** @type {(box: number) => number} */
  const rank = (box) => {
    if (known[box] === undefined) {
      known[box] = -1;
      known[box] = 1 + Math.max(-1, ...edges.filter((edge) => edge.to === box).map((edge) => rank(edge.from)));
    }
    return known[box];
  };
  return boxes.map((_, box) =>
    edges.some((edge) => edge.to === box)
      ? rank(box)
      : Math.min(...edges.filter((edge) => edge.from === box).map((edge) => rank(edge.to))) - 1,
  );
}

/**
 * Moves the cells of a row as near to where they are pulled as they get without overlapping.
 * @param {Cell[]} row
 */
function separate(row) {
  row.forEach((cell) => Object.assign(cell, { x: cell.x + (cell.vx ?? 0), vx: 0 }));
  /** @type {{ cells: Cell[], shift: number }[]} cells that touch, and how far they are right of a packed row */
  const blocks = [];
  let end = 0;
  for (const cell of row.sort((a, b) => a.x - b.x)) {
    const packed = end + cell.width / 2;
    let block = { cells: [cell], shift: cell.x - packed };
    for (let last = blocks.at(-1); last && last.shift > block.shift; last = blocks.at(-1)) {
      const cells = [...last.cells, ...block.cells];
      block = { cells, shift: (last.shift * last.cells.length + block.shift * block.cells.length) / cells.length };
      blocks.pop();
    }
    blocks.push(block);
    cell.x = packed;
    end += cell.width + CELL_GAP;
  }
  blocks.forEach(({ cells, shift }) => cells.forEach((cell) => (cell.x += shift)));
}

/** @type {(rows: Cell[][], chains: Cell[][]) => void} */
function settle(rows, chains) {
  const cells = rows.flat();
  const pairs = chains.flatMap((chain) => d3.pairs(chain, (source, target) => ({ source, target })));
  d3.forceSimulation(cells)
    .stop()
    .force("edges", d3.forceLink(pairs).distance(0).strength(0.8).iterations(3))
    .force("rows", () => rows.forEach(separate))
    .tick(TICKS);
  const left = Math.min(...cells.map((cell) => cell.x - cell.width / 2));
  cells.forEach((cell) => (cell.x = Math.round(cell.x - left + MARGIN)));
}

/**
 * An edge crosses each row straight, and bends only between rows. Edges into one box end side by side.
 * @type {(chain: Cell[], chains: Cell[][], heights: number[]) => Point[]}
 */
function route(chain, chains, heights) {
  const [first, last] = [chain[0], chain[chain.length - 1]];
  const down = last.row > first.row ? 1 : -1;
  const arriving = chains.filter((each) => each.at(-1) === last).sort((a, b) => a[a.length - 2].x - b[b.length - 2].x);
  const x = last.x + last.width * ((arriving.indexOf(chain) + 1) / (arriving.length + 1) - 0.5);
  const start = Math.max(first.x - first.width / 3, Math.min(first.x + first.width / 3, chain[1].x));
  const crossings = chain.flatMap((cell) =>
    [-down, down].map((side) => ({ x: cell === first ? start : cell.x, y: cell.y + (side * heights[cell.row]) / 2 })),
  );
  return [
    { x: start, y: first.y + (down * first.height) / 2 },
    ...crossings.slice(1, -2),
    { x, y: last.y - down * (heights[last.row] / 2 + ARROW_HEAD) },
    { x, y: last.y - (down * last.height) / 2 },
  ];
}

/** @type {(sizes: Size[], edges: Edge[]) => Layout} */
export function layOut(sizes, edges) {
  /** @type {Cell[][]} */
  const rows = [];
  /** @type {(size: Size, row: number, x: number) => Cell} */
  const place = ({ width, height }, row, x) => {
    const cell = { width, height, row, x, y: 0, fy: 0 };
    (rows[row] ??= []).push(cell);
    return cell;
  };
  const boxes = ranks(sizes, edges).map((rank, i) => place(sizes[i], 2 * rank + 2, i));
  const chains = edges.map((edge) => {
    const [from, to] = [boxes[edge.from], boxes[edge.to]];
    const down = to.row > from.row ? 1 : -1;
    const x = (from.x + to.x) / 2;
    const crossed = d3.range(from.row + 2 * down, to.row, down).map((row) => place({ width: 0, height: 0 }, row, x));
    return [from, place(edge, from.row + down, x), ...crossed, to];
  });
  settle(rows, chains);
  const width = Math.max(...rows.flat().map((cell) => cell.x + cell.width / 2)) + MARGIN;
  const heights = rows.map((row) => Math.max(...row.map((cell) => cell.height)));
  const gap = ROW_GAP + Math.min(ROW_GAP, width / 60);
  let top = MARGIN;
  rows.forEach((row, i) => {
    row.forEach((cell) => (cell.y = top + heights[i] / 2));
    top += heights[i] + gap + (i % 2) * ARROW_HEAD;
  });
  return {
    width,
    height: top - gap + MARGIN,
    boxes,
    edges: chains.map((chain) => ({ ...chain[1], points: route(chain, chains, heights) })),
  };
}

/**
 * The same from left to right.
 * @type {typeof layOut}
 */
export function layOutSideways(sizes, edges) {
  /** @type {<T extends Size>(size: T) => T} */
  const turned = (size) => ({ ...size, width: size.height, height: size.width });
  /** @param {Point} point */
  const mirrored = ({ x, y }) => ({ x: y, y: x });
  const layout = turned(layOut(sizes.map(turned), edges.map(turned)));
  return {
    ...layout,
    boxes: layout.boxes.map(mirrored),
    edges: layout.edges.map((edge) => ({ ...mirrored(edge), points: edge.points.map(mirrored) })),
  };
}
