/** What a violation has damaged: a sentence that says what was lost or who disagrees, and where that can be seen. */
import { asServer } from '../../model/index.ts';
import { claimNamed, isAbout } from '../../model/properties/all.ts';
import type { DamageKind } from '../../model/properties/harm.ts';
import type { ProcessId } from '../../sim/index.ts';
import { type Failure, isOwn } from '../../scenarios/run/failure.ts';
import { logEntryOf } from '../../scenarios/run/logEntry.ts';
import type { ZabRun } from '../../scenarios/run/runWith.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { moment } from '../../scenarios/text/format.ts';
import type { Language, LocalText } from '../../scenarios/text/language.ts';
import { serverValuesOf } from '../explain/serverValues.ts';
import type { PathToBreach } from '../explain/traceToBreach.ts';
import { type Evidence, evidenceIn, evidenceOfValues, type Focus } from './evidence.ts';
import { wordsIn } from './damageView.ts';
import { headlineOf, recordOf } from './headline.ts';

export interface Damage {
  readonly harm: DamageKind;
  readonly headline: Required<LocalText>;
  readonly focus: Focus;
  /** Whether the logs can show it. */
  readonly isInLogs: boolean;
  /** At the violation. */
  readonly evidence: Evidence;
}

export function damageOf(scenario: ResolvedScenario, failure: Failure, retraced: PathToBreach): Damage {
  const { rows, breach, values, run } = retraced;
  const { property } = failure;
  const ids = scenario.run.ensemble.servers.map(({ id }) => id);
  const numberAt = (key: string): number | null => (typeof values[key] === 'number' ? values[key] : null);
  const leader = numberAt('leader') ?? leaderIn(run, ids);
  const named = [
    numberAt('server'),
    ...listed(values['leaders']),
    numberAt('leader'),
    numberAt('peer'),
    ...breach.map((row) => rows[row]?.node),
    leader,
  ];
  const found = [...new Set(named)].filter((id): id is ProcessId => ids.some((one) => one === id));
  const [server = ids[0] ?? 0, other = ids.find((id) => id !== server) ?? server] = found;
  const zxid =
    [numberAt('zxid'), numberAt('found'), numberAt('acked'), numberAt('lastProcessedZxid')].find(
      (one) => one !== null && one > 0,
    ) ?? null;
  const record = zxid === null ? undefined : recordOf(rows, zxid);
  const label = record === undefined ? '' : logEntryOf(record).label;
  const focus: Focus = {
    kind: isAbout(property, 'trees') ? 'trees' : 'logs',
    servers: breach.length === 0 ? ids : [...new Set([server, other])],
    marked: zxid === null ? null : { zxid, label, isRemoved: isAbout(property, 'removal') },
  };
  const harm = claimNamed(property)?.harm ?? 'stuck';
  return {
    harm,
    isInLogs: harm === 'lost' || harm === 'disagree' || isAbout(property, 'lag'),
    headline: isOfInvariant(failure) ? headlineOfInvariant(failure) : headlineOf(scenario, failure, retraced),
    focus,
    evidence: isOfInvariant(failure)
      ? evidenceOfValues(run, serverValuesOf(scenario, failure, run))
      : evidenceIn(run, focus),
  };
}

/** A program has a message and no finding. It sees no server, so the logs say more. */
const isOfInvariant = (failure: Failure): boolean =>
  isOwn(failure) && (failure.finding !== undefined || failure.message === null);

/** Its name says what should have been true. */
function headlineOfInvariant({ property, message, atUs }: Failure): Damage['headline'] {
  const claim = message === null ? property : `${property}: ${message}`;
  const said = (language: Language): string => wordsIn(language).violated(moment(atUs), claim);
  return { en: said('en'), 'zh-CN': said('zh-CN') };
}

const listed = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** Of two, that of the later epoch. */
function leaderIn({ world }: ZabRun, ids: readonly ProcessId[]): ProcessId | null {
  const leaders = ids
    .flatMap((id) => asServer(world.stateOf(id)) ?? [])
    .filter(({ role }) => role.kind === 'leading');
  return leaders.toSorted((a, b) => b.acceptedEpoch - a.acceptedEpoch)[0]?.id ?? null;
}
