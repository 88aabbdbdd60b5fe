/** The one JSON document that `run --json` prints. Other programs read it: its names are a contract. */
import { zxidAsHex } from '../../model/index.ts';
import type { ProcessId } from '../../sim/index.ts';
import type { SyncEntry } from './chronicle.ts';
import type { Position } from '../text/mistakes/scenarioError.ts';
import type { Language } from '../text/language.ts';
import { say } from '../text/message.ts';
import { tellWarning } from '../text/mistakes/tellError.ts';
import { propertyOfHarm } from './harm/harm.ts';
import type { OutageCause } from './outages/outages.ts';
import { outageText } from './outages/outageText.ts';
import type { CountedVerdict } from './propertyResults.ts';
import type { KnownBug, OpenBugs, RunResult, ServerResult } from './runResult.ts';

export interface ResultDocument {
  readonly scenario: string;
  readonly seed: string;
  readonly digest: string;
  readonly events: number;
  readonly endedAtMs: number;
  readonly leader: ProcessId | null;
  readonly servers: readonly ServerEntry[];
  readonly elections: readonly {
    readonly epoch: number;
    readonly leader: ProcessId;
    readonly atMs: number;
    readonly tookMs: number;
  }[];
  readonly syncs: readonly Pick<SyncEntry, 'learner' | 'leader' | 'mode'>[];
  /** When no write could succeed; `untilMs` is null if that lasted to the end. */
  readonly outages: readonly OutageEntry[];
  /** When several servers called themselves leader. */
  readonly rivalLeaders: readonly RivalLeadersEntry[];
  readonly expectations: readonly ExpectationEntry[];
  readonly properties: readonly PropertyEntry[];
  readonly warnings: readonly WarningEntry[];
  /** Whether the run had the bugs that are open in every release, and the ones on which its outcome depends. */
  readonly bugs?: OpenBugs;
  readonly assumed?: RunResult['assumed'];
  readonly budgetRanOut?: true;
  readonly ok: boolean;
}

/** Zxids as `0x…`. */
type ServerEntry = Omit<ServerResult, 'lastProcessedZxid' | 'lastLoggedZxid'> & {
  readonly lastProcessedZxid: string | null;
  readonly lastLoggedZxid: string | null;
};

interface PropertyEntry extends CountedVerdict {
  /** Only of a violation that comes from a known bug of the release. */
  readonly knownBug?: KnownBug;
}

interface OutageEntry {
  readonly fromMs: number;
  readonly untilMs: number | null;
  readonly lastedMs: number;
  readonly cause: OutageCause['kind'];
  readonly reason: string;
  /** How much of it no quorum of servers was running and connected. */
  readonly withoutQuorumMs: number;
  /** Only of one that does not end because of a known bug of the release. */
  readonly knownBug?: KnownBug;
}

interface RivalLeadersEntry {
  readonly fromMs: number;
  readonly untilMs: number | null;
  readonly leaders: readonly ProcessId[];
}

interface ExpectationEntry {
  readonly text: string;
  readonly met: boolean;
  /** Only of an expectation that is not met: what was found instead. */
  readonly found?: string;
  /** Only of an expectation that says nothing about this run: why. */
  readonly unjudged?: string;
}

interface WarningEntry {
  readonly text: string;
  /** Where in the file of the story, if that is where it comes from. */
  readonly line?: number;
  readonly column?: number;
}

/** @param positions - Of the warnings, where they are known. */
export function resultDocument(
  result: RunResult,
  language: Language,
  positions: readonly (Position | null)[] = [],
): ResultDocument {
  const { scenario, seed, digest, events, endedAtUs, leader, expectations, properties, isOk } = result;
  const ofStall = result.knownBugs?.[propertyOfHarm('outage')];
  return {
    scenario,
    seed,
    digest,
    events,
    endedAtMs: endedAtUs / 1_000,
    leader,
    servers: result.servers.map((server) => ({
      ...server,
      lastProcessedZxid: hexOrNull(server.lastProcessedZxid),
      lastLoggedZxid: hexOrNull(server.lastLoggedZxid),
    })),
    elections: result.elections.map(({ epoch, leader: established, atUs, tookMs }) => ({
      epoch,
      leader: established,
      atMs: atUs / 1_000,
      tookMs,
    })),
    syncs: result.syncs.map(({ learner, leader: from, mode }) => ({ learner, leader: from, mode })),
    outages: result.outages.map((outage) => ({
      fromMs: outage.fromUs / 1_000,
      untilMs: msOrNull(outage.untilUs),
      lastedMs: ((outage.untilUs ?? endedAtUs) - outage.fromUs) / 1_000,
      cause: outage.cause.kind,
      reason: say(outageText(outage), language),
      withoutQuorumMs: outage.withoutQuorumUs / 1_000,
      ...(outage.untilUs === null && ofStall && { knownBug: ofStall }),
    })),
    rivalLeaders: result.rivalLeaders.map(({ fromUs, untilUs, leaders }) => ({
      fromMs: fromUs / 1_000,
      untilMs: msOrNull(untilUs),
      leaders,
    })),
    expectations: expectations.map(({ text, met, found, unjudged }) => ({
      text: say(text, language),
      met,
      ...(found === null ? {} : { found: say(found, language) }),
      ...(unjudged === null ? {} : { unjudged: say(unjudged, language) }),
    })),
    properties: properties.map(({ name, mood, held, exercised, undecided }) => {
      const knownBug = result.knownBugs?.[name];
      return {
        name,
        mood,
        held,
        exercised,
        ...(undecided && { undecided }),
        ...(knownBug === undefined ? {} : { knownBug }),
      };
    }),
    warnings: result.warnings.map((warning, index) => ({
      text: tellWarning(warning, language),
      ...positions[index],
    })),
    ...(result.bugs === undefined ? {} : { bugs: result.bugs }),
    ...(result.assumed && { assumed: result.assumed }),
    ...(result.budgetRanOut && { budgetRanOut: true }),
    ok: isOk,
  };
}

const msOrNull = (us: number | null): number | null => (us === null ? null : us / 1_000);
const hexOrNull = (zxid: number | null): string | null => (zxid === null ? null : zxidAsHex(zxid));
