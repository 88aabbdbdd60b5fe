/** Which runs of a search are guided. The runs of one span are one search with feedback, so each depends on those before it. */

/** Numbers of runs; `to` is the first that is not part of it. */
export interface Span {
  readonly from: number;
  readonly to: number;
  /** The number in the seed of its search, if that is not `from`. */
  readonly seed?: number;
  /** The search often ends in it, so work on later runs would be wasted. */
  readonly isLikelyLast?: boolean;
}

const PERIOD = 1_000;

const LATER = [{ from: 0, to: 600 }];
const MOST = [
  { from: 20, to: 510 },
  { from: 510, to: 1_000 },
];

/** In the first thousand runs, and in each later one. */
const SPANS = {
  /** Independent runs find most bugs sooner, so they come first. They find little after a thousand. */
  some: [[{ from: 100, to: 500 }], LATER],
  /** For a harm that runs of both kinds reach. */
  early: [[{ from: 20, to: 320 }], LATER],
  /** For a harm that independent runs hardly ever reach. */
  most: [MOST, MOST],
  /** The same searches where a bug is on, and the harm is likely. The independent runs, which measure how leaders overlap, come later. */
  first: [
    [
      { from: 0, to: 490, seed: 20 },
      { from: 510, to: 1_000 },
    ],
    MOST,
  ],
  /** Without independent runs. */
  all: [[{ from: 0, to: PERIOD }], [{ from: 0, to: PERIOD }]],
} as const;

export type Share = keyof typeof SPANS;

/** @returns The span that has this run, or else the next one. */
export function spanFrom(run: number, share: Share = 'some'): Span {
  const base = run - (run % PERIOD);
  const span = SPANS[share][base === 0 ? 0 : 1].find(({ to }) => base + to > run);
  return span === undefined
    ? spanFrom(base + PERIOD, share)
    : { ...span, from: base + span.from, to: base + span.to };
}
