/** Which runs of a search are guided. The runs of one span are one search with feedback, so each depends on those before it. */
import type { HarmName } from '../../scenarios/run/harm/harm.ts';

/** Numbers of runs; `to` is the first that is not part of it. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

const PERIOD = 1_000;

/** Independent runs find most bugs sooner, so they come first. They find little after a thousand. */
const FIRST: readonly Span[] = [{ from: 100, to: 300 }];
const LATER: readonly Span[] = [{ from: 0, to: 600 }];
/** Independent runs hardly ever reach two quorums. */
const FOR_SPLIT_BRAIN: readonly Span[] = [
  { from: 100, to: 550 },
  { from: 550, to: 1_000 },
];

/** @returns The span that has this run, or else the next one. */
export function spanFrom(run: number, find: HarmName | undefined): Span {
  const base = run - (run % PERIOD);
  const spans = find === 'split-brain' ? FOR_SPLIT_BRAIN : base === 0 ? FIRST : LATER;
  const span = spans.find(({ to }) => base + to > run);
  return span === undefined ? spanFrom(base + PERIOD, find) : { from: base + span.from, to: base + span.to };
}
