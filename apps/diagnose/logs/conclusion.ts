/** From the statements about logs to their answer, their headline, and what to do first. */
import { shownMs } from './outages.ts';
import { ENDS } from './roles.ts';
import { proofOfService } from './service.ts';
import { seconds, type Statement, type Texts } from './statement.ts';
import { logText } from './texts.ts';
import type { Timeline } from './timeline.ts';
import type { Wait } from './waits.ts';
import { JOINING_MAX_MS } from './time.ts';

/** In the order in which they are printed. `unknown` keeps the answer from being `healthy`, and proves no fault. */
export const logTopics = [
  'losses',
  'exits',
  'leaders',
  'elections',
  'outages',
  'troubles',
  'knownBugs',
  'unknown',
  'notes',
] as const;

/** Within a topic, the last statement says most. */
export type Topics = Readonly<Record<(typeof logTopics)[number], readonly Statement[]>>;

export interface Conclusion {
  /** `healthy`: each server is seen to serve at the end, and each error and warning is understood and harmless. */
  readonly answer: 'healthy' | 'problem' | 'unknown';
  readonly verdict: Texts;
  readonly advice: readonly Texts[];
  /** The servers whose logs are missing and would say more. */
  readonly fetch: readonly number[];
}

/** @param waits - Those that no outage explains. */
export function conclusionOf(timeline: Timeline, topics: Topics, waits: readonly Wait[]): Conclusion {
  const { servers } = timeline;
  const problem = problemOf(timeline, topics, waits);
  if (problem !== null) return { answer: 'problem', verdict: problem, ...adviceOf(timeline, topics) };
  if (
    topics.unknown.length === 0 &&
    servers.length > 0 &&
    servers.every((server) => proofOfService(server, timeline) !== null)
  )
    return { answer: 'healthy', verdict: healthOf(timeline), advice: [], fetch: [] };
  const { advice, fetch } = adviceOf(timeline, topics);
  const ofNotes = adviceIn(topics.notes).slice(-2);
  return {
    answer: 'unknown',
    verdict: logText('notKnown', { why: topics.unknown.slice(-1).map(briefOf)[0] ?? logText('noService') }),
    advice: adviceIn([...advice, ...ofNotes, logText('fetchWholeLog')].map((one) => ({ advice: one }))),
    fetch,
  };
}

const adviceIn = (statements: readonly Pick<Statement, 'advice'>[]): readonly Texts[] => [
  ...new Map(statements.flatMap((one) => one.advice ?? []).map((one) => [one.en, one])).values(),
];

function adviceOf(timeline: Timeline, topics: Topics): Pick<Conclusion, 'advice' | 'fetch'> {
  const { losses, exits, troubles, elections, outages, knownBugs, unknown } = topics;
  const absent = (ids: readonly number[]): readonly number[] =>
    [...new Set(ids)].filter((id) => !timeline.servers.some((server) => server.id === id));
  const advised = [losses, exits, troubles, elections, knownBugs, unknown].flatMap((some) =>
    some.toReversed(),
  );
  const advice = adviceIn(advised);
  const needed = absent(advised.flatMap(({ needs = [] }) => needs));
  // The cause of an exit is in the log of that server.
  const isExplained = exits.length > 0 || (troubles.length > 0 && elections.length + outages.length === 0);
  if (isExplained && needed.length === 0) return { advice, fetch: [] };
  const fetch = needed.length > 0 ? needed : absent(timeline.voters);
  return { advice: advice.toSpliced(1, 0, ...fetchAdvice(fetch, timeline, advice)), fetch };
}

function fetchAdvice(fetch: readonly number[], { servers, stints }: Timeline, advice: readonly Texts[]) {
  if (fetch.length > 0) return [logText('fetchLogs', { ids: fetch })];
  return stints.length === 0 || (servers.length > 1 && advice.length > 0)
    ? []
    : [logText(servers.length > 1 ? 'fetchWholeLog' : 'fetchOtherLogs')];
}

const briefOf = ({ brief, text }: Statement): Texts => brief ?? text;

/** @returns The headline, if the logs show a fault. Lost data and a server that exited come first. */
function problemOf({ outages, reigns }: Timeline, topics: Topics, waits: readonly Wait[]): Texts | null {
  const headline = (some: readonly Statement[]): Texts | undefined =>
    some.slice(-1).map((last) => logText('headline', { what: briefOf(last), more: some.length - 1 }))[0];
  const first = headline(topics.losses) ?? headline(topics.exits);
  if (first !== undefined) return first;
  const trouble = headline(topics.troubles);
  if (outages.length > 0) {
    const lasted = seconds(outages.reduce((sum, outage) => sum + shownMs(outage), 0));
    const isAtLeast = outages.some(
      ({ isEndUnknown, earliestAt }) => isEndUnknown ?? earliestAt !== undefined,
    );
    const outage =
      outages.at(-1)?.to === null
        ? logText('endsWithoutLeader')
        : logText('outages', { outages: outages.length, lasted, isAtLeast });
    return trouble === undefined ? outage : logText('both', { first: outage, second: trouble });
  }
  const open = waits.find(({ isLast }) => isLast);
  if (trouble !== undefined) return trouble;
  if (open !== undefined) return logText('endsWaiting', open);
  if (waits.length > 0 || reigns.some(({ endProof }) => ENDS.includes(endProof?.kind ?? '')))
    return logText('electionOnly');
  return headline(topics.knownBugs) ?? null;
}

function healthOf({ servers, voters, stints, endAt }: Timeline): Texts {
  const isAlone =
    servers.length === 1 && servers[0]?.events.some(({ kind }) => kind === 'standalone') === true;
  const isWhole =
    servers.length > 1 &&
    stints.length > 0 &&
    voters.every((id) => servers.some((one) => one.id === id && endAt - one.endAt < JOINING_MAX_MS));
  return isAlone
    ? logText('healthyAlone')
    : isWhole
      ? logText('healthy')
      : logText('healthyPart', { servers });
}
