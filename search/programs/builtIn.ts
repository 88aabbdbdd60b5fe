/** zablab's own programs as a subject: a recipe or random requests, and the check of what their clients saw. */
import { checkHistory } from '../../clients/history/checkHistory.ts';
import type { Finding } from '../../clients/history/guarantees.ts';
import type { Main, Played, ProgramEnd, ProgramRunOptions } from '../../clients/program/programRun.ts';
import { workload } from '../../clients/program/workload.ts';
import { trials } from '../../clients/recipes/trials/all.ts';
import type { Entry } from '../../scenarios/run/account/account.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { applySettings } from '../../scenarios/story/settings.ts';
import { DEFAULT_BUGS } from '../../scenarios/story/resolve/bugMode.ts';
import { type FuzzOptions, releaseOf } from '../fuzz/swarm.ts';
import type { Drawn, Subject } from '../subject.ts';
import { drawFaults, seedOfAllKinds } from './drawFaults.ts';
import { rarePrograms } from './drawRarePrograms.ts';
import { programSubject } from './programSubject.ts';
import { RunRecorder } from './runRecorder.ts';
import { drawWithin, type FaultLimits } from '../faultLimits.ts';

/** Runs a program that waits for nothing but its clients. */
export type PlayMain = (
  main: Main,
  story: Scenario,
  options: ProgramRunOptions,
) => Promise<Played<ProgramEnd>>;

export type ClientsOptions = Omit<FuzzOptions, 'profile'> & FaultLimits;

const WORKLOAD = 'random requests';
/** Random requests are more different from each other than the runs of a recipe. */
const names = [...Object.keys(trials), WORKLOAD, WORKLOAD, WORKLOAD, WORKLOAD];

/** Begins the name of a failure that the check of the history has found. Capsules and results store it: do not reword it. */
export const GUARANTEE = 'guarantee: ';

function drawProgram(options: ClientsOptions, seed: string): Drawn {
  const { servers, release, variants, settings, bugs = DEFAULT_BUGS } = options;
  const drawn = drawFaults(seed, servers ?? new RandomChoices(seed, 'servers').pick([3, 3, 3, 5]), options);
  const ensemble = {
    ...drawn.ensemble,
    ...(release !== undefined && { release: releaseOf(options, seed) }),
    ...(variants !== undefined && { variants }),
  };
  const plain = { ...drawn, ensemble, bugs };
  return {
    story: settings === undefined ? plain : applySettings(plain, settings),
    kept: 1,
    program: new RandomChoices(seed, 'which program').pick(names),
  };
}

/** The runs of a search that are programs. `--profile clients` has only these. */
export const clientsSubject = (options: ClientsOptions, playMain: PlayMain): Subject =>
  programSubject({
    limits: options,
    draw: (seed) => drawWithin(options, seedOfAllKinds(seed), (one) => drawProgram(options, one)),
    async play({ story, program = WORKLOAD }, purpose) {
      const trial = rarePrograms[program] ?? trials[program];
      const choices = new RandomChoices(story.seed ?? '1', trial === undefined ? 'program: run' : 'trial');
      const recorder = purpose === 'exhibit' ? new RunRecorder() : null;
      const playing = recorder === null ? { isIncomparable: purpose === 'shrink' } : { recorder };
      const played = await playMain((client) => (trial ?? workload)(client, choices), story, {
        ...playing,
        kept: 0,
      });
      // The check of histories does not know the rare requests; the reference server does.
      const isChecked = played.broken === null && !(program in rarePrograms);
      const findings = isChecked
        ? checkHistory(played.history.history()).findings.filter(({ isExpected }) => isExpected)
        : [];
      const message = played.broken === null ? judge(played.end, findings, program) : null;
      const account = findings.some(({ verdict }) => verdict === 'unknown')
        ? [...played.account, UNDECIDED]
        : played.account;
      return {
        ...played,
        account,
        requests: played.history.length,
        message,
        recorded: recorder?.run ?? null,
      };
    },
  });

const UNDECIDED: Entry = {
  kind: 'finding',
  name: 'client history',
  outcome: 'missed',
  text: { id: 'account.historyUndecided', params: {} },
};

function judge(end: ProgramEnd, findings: readonly Finding[], program: string): string | null {
  const finding = findings.find(({ verdict }) => verdict === 'broken');
  if (finding !== undefined) return GUARANTEE + finding.guarantee;
  if (end.type === 'finished') return null;
  return `${program}: ${end.type === 'failed' ? String(end.error) : end.type}`;
}
