// SPDX-License-Identifier: Apache-2.0
// The charts of the last hour or day, and the events on their common time axis.
import { bytes, compact, duration, percent, UNKNOWN } from "./format.js";

/** @typedef {NonNullable<ReturnType<typeof charts>>} Charts */
/** @typedef {ReturnType<typeof chart>} Chart */
/**
 * @typedef {object} Kind
 * @property {string} id its group in the samples, unless it names another
 * @property {string} [group]
 * @property {Record<string, string>} [measured] its series with their labels, if a machine may lack some. Those
 *   without a value are left out, and so is a chart that has none.
 * @property {string} title
 * @property {string} unit
 * @property {(value: number) => string} format
 * @property {number[]} [steps] the possible distances between the ticks of its axis
 * @property {number} [logarithmicFrom] the value above which its axis is logarithmic
 * @property {boolean} [stacked]
 * @property {string} [aside] a series that would dwarf the others, and is only in the legend
 * @property {string} [absent] what it means that there is no value
 */

/** @param {number} value */
const seconds = (value) => (value === 0 ? "0 s" : duration(value * 1000));

const ROUND_SECONDS = [0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21_600, 43_200];
const SECONDS = {
  format: seconds,
  steps: [...ROUND_SECONDS, ...Array.from({ length: 16 }, (_, i) => 86_400 * 2 ** i)],
};
const BYTES = { format: bytes, steps: Array.from({ length: 50 }, (_, i) => 2 ** i) };
const PERCENTILES = { unit: "percentiles, logarithmic", format: duration, logarithmicFrom: 0.01 };

/** A sample that is later by more than this was missed, because the node was down or stood still. */
const LATE_MILLIS = 10_000;

/**
 * Where the samples for a time come from: beyond an hour, the node has only summaries.
 * @param {number} minutes
 */
export const sourceOf = (minutes) => (minutes > 60 ? "day" : "samples");

/** @type {Kind[]} */
const KINDS = [
  { id: "operations", title: "Operations", unit: "per second", format: compact },
  { id: "errors", title: "Errors", unit: "per second", format: compact },
  { id: "readLatency", title: "Read latency", ...PERCENTILES },
  { id: "writeLatency", title: "Write latency", ...PERCENTILES },
  { id: "cpu", title: "CPU", unit: "share of its CPUs; time in GC pauses", format: percent },
  {
    id: "contention",
    group: "machine",
    title: "Competition for CPUs",
    unit: "on its machine",
    format: percent,
    measured: {
      cpuWaiting: "node waits for a CPU",
      cpuThrottled: "container throttled",
      cpuBusy: "machine busy",
      cpuStolen: "stolen by hypervisor",
    },
  },
  {
    id: "syncLatency",
    title: "Sync latency",
    ...PERCENTILES,
    unit: "of the oplog, logarithmic",
    measured: { mean: "mean", max: "max" },
  },
  {
    id: "ioWaiting",
    group: "machine",
    title: "Waiting for disks",
    unit: "share of the time",
    format: percent,
    measured: { ioWaiting: "some task waits" },
  },
  {
    id: "swapping",
    group: "machine",
    title: "Swapping",
    unit: "on its machine, per second",
    format: compact,
    measured: { swapIns: "pages read back" },
  },
  { id: "connections", title: "Connections", unit: "open, and new per second", format: compact },
  { id: "resident", title: "Memory of the process", unit: "against its limit", ...BYTES },
  { id: "heap", title: "Heap", unit: "with garbage, against its limit", ...BYTES },
  { id: "memory", title: "Memory by holder", unit: "stacked", ...BYTES, stacked: true },
  { id: "disk", title: "Disk", unit: "stacked", ...BYTES, stacked: true, aside: "free" },
  { id: "lag", title: "Majority lag", unit: "against its target", ...SECONDS },
  {
    id: "tickets",
    title: "Flow control",
    unit: "tickets per second, waiting writes",
    format: compact,
    absent: "none",
    logarithmicFrom: 1,
  },
  { id: "oplog", title: "Oplog window", unit: "how far it reaches back", ...SECONDS },
  { id: "mirroredReads", title: "Mirrored reads", unit: "per second", format: compact },
];

const MARKED = ["election", "rollback", "restart"];
const DASHES = [[], [6, 3], [2, 2], [8, 2, 2, 2], [4, 4], [1, 3]];

/**
 * @param {Kind} kind
 * @param {Record<string, Column>} columns
 * @param {number[]} places of the samples that are drawn; -1 for a gap
 * @param {number} index of the one in the legend, among those
 */
function chart(kind, columns, places, index) {
  /** @type {Column} */
  let below = [];
  const { measured } = kind;
  const known = Object.entries(columns).filter(
    ([name, column]) => !measured || (name in measured && places.some((place) => (column[place] ?? null) !== null)),
  );
  const lines = known.map(([name, column]) => {
    const colour = Object.keys(measured ?? columns).indexOf(name);
    const values = places.map((place) => column[place] ?? null);
    const value = values[index] ?? null;
    below = values.map((each, i) => (places[i] < 0 ? null : (each ?? 0) + (below[i] ?? 0)));
    return {
      label: measured?.[name] ?? name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`),
      value: value === null ? (kind.absent ?? UNKNOWN) : kind.format(value),
      points: kind.stacked ? below : values,
      isDrawn: name !== kind.aside,
      dash: kind.stacked ? [] : DASHES[colour % DASHES.length],
      colour,
    };
  });
  return { ...kind, lines };
}

/** @type {(samples: Replies["samples"], earliest: number) => { at: number, place: number }[]} */
const withGaps = ({ time, intervalMillis }, earliest) =>
  time
    .flatMap((at, place) => [
      ...(at - time[place - 1] > intervalMillis + LATE_MILLIS ? [{ at: at - intervalMillis, place: -1 }] : []),
      { at, place },
    ])
    .filter(({ at }) => at >= earliest);

/**
 * @param {Heard} heard
 * @param {Choices} choices
 */
export function charts({ data, now }, { minutes, moment }) {
  const { events, [sourceOf(minutes)]: samples } = data;
  if (!samples) {
    return null;
  }
  const earliest = now - minutes * 60_000;
  const marks = (events?.events ?? [])
    .filter((event) => MARKED.includes(event.kind))
    .map((event, i) => ({ ...event, number: i + 1 }))
    .filter((event) => event.time >= earliest);
  const drawn = withGaps(samples, earliest);
  const time = drawn.map(({ at }) => at);
  const places = drawn.map(({ place }) => place);
  const distances = time.map((each) => Math.abs(each - (moment ?? now)));
  const index = distances.indexOf(Math.min(...distances));
  return {
    from: Math.min(time[0] ?? now, marks[0]?.time ?? now, now - 60_000),
    to: now,
    time,
    index,
    isLive: moment === null,
    marks,
    all: KINDS.map((kind) => chart(kind, samples.series[kind.group ?? kind.id] ?? {}, places, index)).filter(
      (each) => !each.measured || each.lines.length > 0,
    ),
  };
}

/**
 * The moment that a key leads to: null for the newest, undefined if the key means nothing.
 * @type {(shown: Charts | null, key: string) => number | null | undefined}
 */
export function step(shown, key) {
  const by = { ArrowLeft: -1, ArrowRight: 1, PageUp: -12, PageDown: 12, Home: -Infinity, End: Infinity }[key];
  return shown && by ? (shown.time[Math.max(0, shown.index + by)] ?? null) : undefined;
}

/**
 * Labels for marks at these positions; those that would overlap share one.
 * @type {(marks: { x: number, number: number }[], room: number) => { x: number, text: string }[]}
 */
export function markLabels(marks, room) {
  const labels = [];
  let first;
  for (const mark of marks) {
    if (first && mark.x - first.x < room) {
      labels[labels.length - 1].text = `${first.number}–${mark.number}`;
    } else {
      first = mark;
      labels.push({ x: mark.x, text: String(mark.number) });
    }
  }
  return labels;
}
