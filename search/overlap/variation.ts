/**
 * A story in which two leaders were established at once, with three more clients. Two open their sessions at the old leader while it
 * still has a quorum; the third comes to the new one. Their requests change the run, so it may have another overlap, or none.
 */
import { type EnsembleConfig, releaseMeant } from '../../model/index.ts';
import { CONFIG_PATH } from '../../model/configuration/membership.ts';
import { rulesOf } from '../../model/bugs/ownRules.ts';
import type { ProcessId } from '../../sim/index.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type {
  AuthoredAction,
  AuthoredStep,
  AuthoredWhen,
} from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { clientsOf } from '../../scenarios/story/resolve/clients.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { CLIENTS_MAX } from '../../scenarios/story/words/vocabulary.ts';
import { duration } from '../../scenarios/text/format.ts';
import type { Drawn } from '../subject.ts';
import { type Leaders, lengthOf, type Overlap, type Rivals } from './leaders.ts';

const READER = 'old-reader';
const HOLDER = 'old-holder';
export const WRITER = 'new-writer';
export const [DATA, LOCK] = ['/overlap', '/overlap-lock'] as const;

export interface Variation {
  readonly story: Scenario;
  /** The first of the added steps; and a time at which the overlap is over. */
  readonly fromUs: number;
  readonly untilUs: number;
}

/** In less time no client opens a session and writes. */
const OVERLAP_US_MIN = 10_000;
/** For a session and a znode, also on a slow disk. */
const OPENING_US = 400_000;
/** For a few requests, where no step can wait for their replies. */
const REQUESTS_US = 60_000;
const RECONFIG_PERCENT = 30;
/** The longest session that a server grants by default. */
const READER_TICKS = 20;

/** Whether the reader waits to the end of the first overlap. A client leaves a silent server after two thirds of its timeout, half of which may be over. */
export function isWaitedOut(leaders: Leaders, { tickTime }: EnsembleConfig): boolean {
  const first = leaders.overlaps.find(({ rivals }) => rivals !== null);
  return first !== undefined && 3 * lengthOf(first, leaders) < READER_TICKS * tickTime * 1_000;
}

/**
 * The first overlap is taken, so that a run which is played to its end has the same variation as one that ends early.
 *
 * @param ensemble - Of the story, as it has run.
 * @returns Null if no overlap leaves time for clients.
 */
export function variationOf(drawn: Drawn, leaders: Leaders, ensemble: EnsembleConfig): Variation | null {
  if (clientsOf(drawn.story).clients + 3 > CLIENTS_MAX) return null;
  for (const overlap of leaders.overlaps) {
    const { rivals, fromUs } = overlap;
    const lastsUs = lengthOf(overlap, leaders);
    if (rivals === null || lastsUs < OVERLAP_US_MIN) continue;
    const through = ensemble.leaderServes === false ? rivals.older.followers[0] : rivals.older.server;
    if (through === undefined) continue;
    const tickUs = ensemble.tickTime * 1_000;
    // As late as possible, to change little. Followers leave about syncLimit after a fault.
    const lateUs = rivals.leftUs - (ensemble.syncLimit + 1) * tickUs - OPENING_US;
    const openUs = Math.ceil(Math.max(rivals.establishedUs + 1, lateUs) / 1_000) * 1_000;
    const serving = leaders.overlaps.find((other) => other.kind === 'serving' && other.row === overlap.row);
    const plan = {
      overlap,
      rivals,
      ensemble,
      through,
      openUs,
      servesUs: serving === undefined ? 0 : lengthOf(serving, leaders),
      changesMembers: changesMembers(drawn, ensemble),
    };
    const untilUs = fromUs + lastsUs + 2 * tickUs;
    const story = withClients(drawn.story, plan);
    // The story of a branch ends at any moment, and must have time for the added steps.
    const endUs = Math.max(micros(story.until ?? '0s'), untilUs + 2 * (tickUs + REQUESTS_US));
    return { story: drawn.branchOf ? { ...story, until: duration(endUs) } : story, fromUs: openUs, untilUs };
  }
  return null;
}

/** The ensemble of a user must allow it. One that was drawn allows it once a step asks. */
function changesMembers({ story, swarm }: Drawn, ensemble: EnsembleConfig): boolean {
  const isAllowed = ensemble.reconfigEnabled ?? ensemble.isDynamic ?? swarm !== undefined;
  return (
    isAllowed &&
    rulesOf(releaseMeant(ensemble.release)).knowsReconfig &&
    ensemble.servers.every(({ group }) => group === undefined) &&
    new RandomChoices(story.seed ?? '1', 'overlap').chance(RECONFIG_PERCENT)
  );
}

interface Plan {
  readonly overlap: Overlap;
  readonly rivals: Rivals;
  readonly ensemble: EnsembleConfig;
  /** The server of the old side that its clients use, and when they come. */
  readonly through: ProcessId;
  readonly openUs: number;
  /** How long both leaders have served without these clients; 0 if one was paused. */
  readonly servesUs: number;
  readonly changesMembers: boolean;
}

function withClients(story: Scenario, plan: Plan): Scenario {
  const { overlap, rivals, ensemble, through, openUs, servesUs, changesMembers: isChanging } = plan;
  const tickUs = ensemble.tickTime * 1_000;
  // The reader outlasts a pause of its server. The session of the holder is the first that the new leader can end.
  const [long, shortUs] = [duration(READER_TICKS * tickUs), 2 * tickUs];
  const at = duration(openUs);
  const before: readonly AuthoredStep[] = [
    { at, create: { path: DATA, data: 'old', by: READER, through, timeout: long } },
    { at, create: { path: LOCK, ephemeral: true, by: HOLDER, through, timeout: duration(shortUs) } },
  ];
  const isServed = ensemble.leaderServes !== false;
  const writer = {
    by: WRITER,
    through: isServed ? 'leader' : (rivals.newer.followers[0] ?? 'leader'),
    timeout: long,
  } as const;
  const writes: readonly AuthoredAction[] = [
    ...(isChanging ? [{ reconfig: { remove: [rivals.older.server], ...writer } }] : []),
    { set: { path: DATA, data: 'new', ...writer } },
    { exists: { path: LOCK, watch: true, by: WRITER } },
  ];
  const reads: readonly AuthoredAction[] = [
    { get: { path: DATA, by: READER } },
    ...(isChanging ? [{ get: { path: CONFIG_PATH, by: READER } }] : []),
    { get: { path: DATA, sync: true, by: READER } },
  ];
  // No later request of its session is answered before this write. Up to 3.5 that holds for all sessions, so the holder would miss its pings
  // and leave. Where the overlap is long enough for a second holder, the write therefore waits for its end.
  const late: AuthoredAction = { set: { path: DATA, data: 'late', by: READER } };
  const lateUs = servesUs > shortUs ? Math.floor(servesUs - tickUs / 2) : 0;
  const take: AuthoredAction = { create: { path: LOCK, ephemeral: true, by: WRITER } };
  const after = (when: AuthoredWhen, laterUs: number, actions: readonly AuthoredAction[], waitUs = 0) => {
    const moment = rivals.isSettled
      ? { at: duration(overlap.fromUs + laterUs) }
      : { when, ...(waitUs > 0 && { wait: duration(waitUs) }) };
    return actions.map((action): AuthoredStep => ({ ...moment, ...action, optional: true }));
  };
  const established = { event: 'leaderEstablished', epoch: rivals.newer.epoch };
  const begun = [
    ...story.steps,
    ...before,
    ...after(established, REQUESTS_US, writes, isServed ? 0 : REQUESTS_US),
  ];
  const { clients, names } = clientsOf({ ensemble: story.ensemble, steps: begun });
  const by = clients - names.length + names.indexOf(WRITER) + 1;
  const written = { event: 'requestAnswered', by, nth: writes.length - 1 };
  const steps = [
    ...begun,
    ...after(written, 2 * REQUESTS_US, lateUs > 0 ? reads : [...reads, late], 1_000),
    ...after(established, lateUs, lateUs > 0 ? [late] : [], lateUs),
    ...after({ event: 'watchFired', by }, shortUs + tickUs + REQUESTS_US, [take]),
  ];
  return { ...story, steps };
}
