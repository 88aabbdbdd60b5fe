/**
 * A story from logs. Starts are logged; kills, pauses and partitions are inferred, and the time of a repair is not known at all. So several
 * stories are run, and the first that gives the leaders and outages of the logs is taken.
 */
import { nearestModelled } from '../../../model/nearestRelease.ts';
import { isRelease } from '../../../model/nearestRelease.ts';
import { chronicleOf } from '../../../scenarios/run/chronicle.ts';
import type { ZabRun } from '../../../scenarios/run/runWith.ts';
import type { AuthoredServerList } from '../../../scenarios/story/authored/authoredEnsemble.ts';
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { duration } from '../../../scenarios/text/format.ts';
import { lastedUs, type Measured, measure } from '../remedies/measure.ts';
import { inferredFaults, type TimedAction } from './inferredFaults.ts';
import { epochOfZxid } from './roles.ts';
import { isoTime } from './time.ts';
import type { Timeline } from './timeline.ts';
import { failsToBind } from './servers.ts';
import { logText } from './texts.ts';

export interface DerivedStory {
  readonly story: Scenario;
  /** Whether its run has the leaders and epochs of the logs, and their outages within 2 s or 15 %. */
  readonly agrees: boolean;
  /** The time in the logs at which a story that agrees begins. */
  readonly zeroAt?: number;
}

/** Of longer logs, the story has the time around the last outage. */
const SPAN_MAX_MS = 1_200_000;
/** An ensemble that ran before the logs begin gets this long to form. */
const LEAD_IN_MS = 15_000;
const EVENTS_MAX = 1_500_000;
const WRITES_MAX = 200;
const SERVERS_MAX = 15;

/** How long before the first sign of it a repair is put. TCP and Java's cache of names hide it for that long. */
const REPAIRS_MS: readonly number[] = [100, 3_000, 8_000, 14_000, 20_000];
/** A local network, and a busy machine. */
const LATENCIES: readonly string[] = ['500us..1500us', '10ms..40ms'];
const SEEDS: readonly string[] = ['1', '2', '3'];

/** @returns Null if the logs show no leader, or no ensemble. */
export function deriveStory(timeline: Timeline): DerivedStory | null {
  const { voters, observers, outages, endAt, fromAt } = timeline;
  const untilAt =
    endAt - fromAt > SPAN_MAX_MS ? Math.min(endAt, (outages.at(-1)?.to ?? endAt) + 60_000) : endAt;
  const sinceAt = Math.max(fromAt, untilAt - SPAN_MAX_MS);
  const reigns = timeline.reigns.filter(
    ({ to, knownAt }) => (to ?? sinceAt) >= sinceAt && knownAt <= untilAt,
  );
  const isNamed = reigns.every(({ id }) => id !== null && voters.includes(id));
  if (
    reigns.length + outages.length === 0 ||
    !isNamed ||
    voters.length < 2 ||
    voters.length > SERVERS_MAX ||
    [...voters, ...observers].some((id) => id > 255)
  )
    return null;
  const part = {
    ...timeline,
    reigns,
    outages: outages.filter(({ from }) => from >= sinceAt - LEAD_IN_MS),
    fromAt: sinceAt,
    endAt: untilAt,
  };
  const budget = { events: EVENTS_MAX };
  let first: Scenario | null = null;
  const tried = new Set<string>();
  const byRepair = new Map<number, ReturnType<typeof storyOf>>();
  for (const seed of SEEDS)
    for (const latency of LATENCIES)
      for (const repairMs of REPAIRS_MS) {
        const { story: base, zeroAt } = byRepair.get(repairMs) ?? storyOf(part, repairMs);
        byRepair.set(repairMs, { story: base, zeroAt });
        const story = { ...base, network: { latency }, seed };
        const key = JSON.stringify(story);
        // The first story is written even if it disagrees, so it must reach its end.
        const hasAnswer = (run: ZabRun): boolean =>
          first !== null && !beginsLike(chronicleOf(run).elections, part);
        const run = tried.has(key) ? null : measure(story, budget, { checks: 'none', hasAnswer });
        tried.add(key);
        if (run !== null && agrees(run, part)) return { story, agrees: true, zeroAt };
        if (run !== null) first ??= story;
      }
  const title = logText('disagreeingTitle');
  return first && { story: { ...first, title }, agrees: false };
}

function storyOf(
  timeline: Timeline,
  repairMs: number,
): { readonly story: Scenario; readonly zeroAt: number } {
  const { voters, observers, release, tickTime, initLimit, syncLimit, endAt, reigns } = timeline;
  const { actions, running } = inferredFaults(timeline, repairMs);
  const firstAt = Math.min(timeline.fromAt, ...actions.map(({ at }) => at));
  const zeroAt = firstAt - (running.length > 0 ? LEAD_IN_MS : 0);
  const time = (at: number): string => duration(Math.max(0, Math.round(at - zeroAt)) * 1_000);
  const stepOf = ({ at, action }: TimedAction): AuthoredStep => ({ at: time(at), ...action });
  const untilAt = Math.max(endAt, ...actions.map(({ at }) => at)) + 5_000;
  const writesFrom = Math.max(zeroAt + 2_000, (reigns[0]?.from ?? zeroAt) + 1_000);
  const everyMs = Math.max(500, Math.ceil((untilAt - writesFrom) / WRITES_MAX));
  const times = Math.floor((untilAt - writesFrom) / everyMs);
  // The first leader wins with a longer log, unless the logs show how it was elected.
  const { id: leader, epoch } = reigns[0] ?? { id: null, epoch: null };
  const diskOf = (id: number) =>
    running.length > 0
      ? epoch === null || epoch < 2
        ? priorless(id, leader)
        : { zxid: `${epoch - 1}.${id === leader ? 2 : 1}` }
      : firstDiskOf(timeline, id);
  const servers = [...voters, ...observers].map((id) => ({ id, ...diskOf(id) }));
  // A lost name is lost for its own server, too, but these servers have bound their ports.
  const bindsAnyway =
    actions.some(({ action }) => 'loseName' in action) && !timeline.servers.some(failsToBind);
  const ensemble: AuthoredServerList = {
    servers: servers.map((server) => (Object.keys(server).length === 1 ? server.id : server)),
    ...(observers.length > 0 && { observers }),
    ...(release !== null &&
      nearestModelled(release) !== null && {
        release: isRelease(release) ? release : (`~${release}` as const),
      }),
    tickTime,
    initLimit,
    syncLimit,
    ...(bindsAnyway && { quorumListenOnAllIPs: true }),
  };
  const write = { path: '/load', value: 'x', through: 'leader' as const };
  const story: Scenario = {
    zablab: 3,
    name: 'reconstruction',
    title: logText('title'),
    source: `Logs; 0s is ${isoTime(zeroAt).slice(0, -1)} by their clock`,
    ensemble,
    steps: [
      ...(running.length > 0 ? [{ at: '0s', start: running }] : []),
      ...actions.toSorted((a, b) => a.at - b.at).map(stepOf),
      ...(times > 0 ? [{ every: duration(everyMs * 1_000), from: time(writesFrom), times, write }] : []),
    ],
    until: time(untilAt),
  };
  return { story, zeroAt };
}

const priorless = (id: number, leader: number | null) => (id === leader ? { zxid: '0.1' } : {});

/** What a server had when its log begins: the zxid and epoch of its first vote. Long histories are cut, and keep their order. */
function firstDiskOf(
  { servers, observers }: Timeline,
  id: number,
): { readonly zxid?: string; readonly currentEpoch?: number } {
  const firstOf = (one: number) => {
    const events = servers.find((server) => server.id === one)?.events ?? [];
    const vote = (events.length > 0 ? events : servers.flatMap((server) => server.events)).find(
      ({ kind, peer, leader }) => kind === 'vote' && peer === one && leader === one,
    );
    // An observer proposes the smallest number that there is, whatever it has.
    if (observers.includes(one)) return { zxid: 0, epoch: 0 };
    return {
      zxid: events.find(({ kind }) => kind === 'election')?.zxid ?? vote?.zxid ?? 0,
      epoch: vote?.epoch ?? 0,
    };
  };
  const { zxid, epoch } = firstOf(id);
  const zxidEpoch = epochOfZxid(zxid) ?? 0;
  const rank = new Set(servers.map((server) => firstOf(server.id ?? -1).zxid).filter((other) => other < zxid))
    .size;
  return {
    ...(zxid > 0 && { zxid: `${zxidEpoch}.${rank + 1}` }),
    ...(epoch > zxidEpoch && { currentEpoch: epoch }),
  };
}

/** A first election that is not delayed is no outage in the logs. */
const FIRST_ELECTION_US = 3_000_000;

/** Whether these are the first leaders of the logs. */
const beginsLike = (elections: Measured['elections'], { reigns }: Timeline): boolean =>
  elections.every(
    ({ leader, epoch }, index) => reigns[index]?.id === leader && (reigns[index].epoch ?? epoch) === epoch,
  );

function agrees({ elections, outages, endedAtUs }: Measured, timeline: Timeline): boolean {
  const sameLeaders = elections.length === timeline.reigns.length && beginsLike(elections, timeline);
  const counted = outages.filter(
    (one) => one.cause.kind !== 'firstElection' || lastedUs([one], endedAtUs) > FIRST_ELECTION_US,
  );
  return (
    sameLeaders &&
    counted.length === timeline.outages.length &&
    timeline.outages.every(({ from, to, proofs, cause }, index) => {
      const run = counted[index];
      if (run === undefined || to === null || run.untilUs === null)
        return to === null && run?.untilUs === null;
      // The model has no time in which a JVM starts.
      const realMs = to - (cause === 'firstElection' ? (proofs[0]?.at ?? from) : from);
      return Math.abs((run.untilUs - run.fromUs) / 1_000 - realMs) <= Math.max(2_000, 0.15 * realMs);
    })
  );
}
