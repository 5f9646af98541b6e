// SPDX-License-Identifier: Apache-2.0
// What the modules of the page share.

type Tone = "good" | "warn" | "bad" | "quiet";
type Child = Node | string | false | null | undefined | Child[];

/** What the page has heard from its node. */
interface Heard {
  data: Data;
  refusals: Partial<Record<Endpoint, Refusal>>;
  /** The time of the last answer, by the node's clock. */
  now: number;
  gone: boolean;
}

/** What the user has chosen. */
interface Choices {
  minutes: number;
  /** The time whose values the legends show; null for the newest. */
  moment: number | null;
  search: string;
  /** What the names of the listed collections contain. */
  contains: string;
  listing: Listing;
  /** The lists that are shown in full. */
  unfolded: Set<string>;
}

/** The time that the list of query shapes covers, and its order, as indexAdvice names them. */
type Listing = { window: string; sort: string };

/** The seconds between two requests to each endpoint. */
type Polls = Partial<Record<Endpoint, number>>;

interface View {
  id: string;
  title: string;
  /** What is asked for while the view is shown. */
  polls(choices: Choices): Polls;
  render(heard: Heard, choices: Choices): Child;
}
