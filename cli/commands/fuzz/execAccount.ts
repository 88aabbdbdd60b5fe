/** The account of `fuzz --exec`: what was asked of the command and of the servers, and what happened to it in any run. */
import { isUnder, pathsOf } from '../../../model/client/faults/requestPattern.ts';
import { resolveScenario } from '../../../api/runs.ts';
import { type Account, type Entry, type Remark, together } from '../../../scenarios/run/account/account.ts';
import { USE } from '../../../clients/host/judge.ts';
import { INTERRUPTED } from '../../output/report/record.ts';
import { clientsIn, type CommandRun, requestsIn } from '../../search/exec/commandRun.ts';
import type { Findings } from '../../search/exec/findings.ts';
import { type FaultKind, needsSeveralServers } from '../../../search/exec/sweep.ts';
import { type CliMessage, tell } from '../../terminal/language/message.ts';
import type { ExecSetting } from './execOptions.ts';
import { execMessage, type Unchecked } from './execTexts.ts';

export interface Searched {
  readonly clean: readonly CommandRun[];
  readonly findings: Findings;
  /** The kinds of the single faults that were to be tried. */
  readonly planned: readonly FaultKind[];
  readonly isInterrupted: boolean;
}

const missed = (kind: Entry['kind'], name: string, message: CliMessage): Remark => ({
  kind,
  name,
  outcome: 'missed',
  text: { en: tell(message, 'en'), 'zh-CN': tell(message, 'zh-CN') },
});

/** Without the failures of the command, which the record adds. */
export function execAccount(setting: ExecSetting, searched: Searched): Account {
  const { clean, findings, isInterrupted } = searched;
  const violations = [...findings.violations.values()].map(({ plainest }) => plainest.what);
  // The search has stopped at these, so what it did not try is not missed.
  if (isInterrupted || (violations.length > 0 && findings.runs === 0))
    return [...violations, ...(isInterrupted ? [INTERRUPTED] : [])];
  const why = whyUnchecked(searched);
  const ofServers = serverEntries(setting, clean, findings.account);
  const ofCommand: Entry =
    why === null
      ? { kind: 'program', name: 'command', outcome: 'seen' }
      : missed('run', 'command', execMessage('exec.unchecked', { why }));
  const isExplained = why === 'allSpared' && setting.namedKinds?.every((kind) => lacksServers(kind, setting));
  return [
    ...together(ofServers, violations),
    ...(isExplained === true ? [] : [ofCommand]),
    ...findings
      .weighing('flaky')
      .map(({ plainest: { what } }) =>
        missed('run', `flaky ${what.name}`, execMessage('exec.isFlaky', { message: what.message })),
      ),
    ...(findings.faults === 0 && isExplained !== true ? [] : idleOptions(setting, searched)),
  ];
}

function whyUnchecked({ clean, findings }: Searched): Unchecked | null {
  if (clean.every((run) => clientsIn(run) === 0)) return 'noConnection';
  if (clean.flatMap(requestsIn).every(({ operation }) => operation === 'close')) return 'noRequest';
  if (findings.faults === 0) return findings.runs === 0 ? 'allSpared' : 'noneFired';
  const hasFailed = findings.weighing('failure').length + findings.weighing('flaky').length > 0;
  return findings.survived > 0 || hasFailed ? null : 'nonePassed';
}

/**
 * A run with a fault may end at any moment, so of those runs counts only what has happened, and what became of the steps of `--do`.
 * The step after the story's own chooses the servers of the clients. A command that passes has expected the errors of its verbs.
 */
function serverEntries(
  { story, given }: ExecSetting,
  clean: readonly CommandRun[],
  disturbed: Account,
): Account {
  const placeOf = ({ kind, path }: Entry): number =>
    (kind === 'step' ? Number(path?.[1] ?? -1) : -1) - story.steps.length;
  const counts = (entry: Entry): boolean =>
    placeOf(entry) > 0 ? given !== null : entry.outcome !== 'missed' && entry.name !== 'requests';
  return together(
    ...clean.flatMap(({ parts }) => parts.map(({ account }) => account)),
    disturbed.filter(counts),
  ).filter(
    (entry) =>
      placeOf(entry) !== 0 && entry.topic !== 'failedVerb' && !(entry.kind === 'run' && entry.name === USE),
  );
}

const lacksServers = (kind: FaultKind, { story }: ExecSetting): boolean =>
  needsSeveralServers(kind) &&
  resolveScenario(story).run.ensemble.servers.filter(({ isSpare }) => isSpare !== true).length === 1;

/** A fault, a path or a client that was asked for, and that no run has had. */
function idleOptions(setting: ExecSetting, { clean, findings, planned }: Searched): Account {
  const { namedKinds, limits } = setting;
  const requests = clean.flatMap(requestsIn).filter(({ operation }) => operation !== 'close');
  const idle = (option: string, word: string) =>
    missed('step', `${option} ${word}`, execMessage('exec.idleOption', { option, word }));
  return [
    ...(namedKinds ?? planned)
      .filter((kind) => !findings.kinds.has(kind))
      .map((kind) =>
        missed(
          'step',
          kind,
          lacksServers(kind, setting)
            ? execMessage('exec.needsServers', { kind })
            : execMessage('exec.idleKind', { kind, isPossible: planned.includes(kind) }),
        ),
      ),
    ...limits.under
      .filter(
        (above) => !requests.some(({ request }) => pathsOf(request).some((path) => isUnder(path, above))),
      )
      .map((path) => idle('--under', path)),
    ...limits.clients
      .filter((number) => !requests.some(({ client }) => client === number))
      .map((number) => idle('--client', String(number))),
  ];
}
