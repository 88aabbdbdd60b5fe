/** Checks the options of `zablab fuzz --exec`. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { withInterventions } from '../../../api/library.ts';
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { readIntervention } from '../../../scenarios/story/intervention/readIntervention.ts';
import type { Path, Position } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { suggest } from '../../../scenarios/text/suggest.ts';
import type { ClientAccess } from '../../../scenarios/story/inputs/clientAccess.ts';
import type { AcceptedEntry } from '../../../search/exec/accepted.ts';
import type { SiteLimits } from '../../../search/exec/sites.ts';
import { type FaultKind, faultKinds, faultMeant, shownFault } from '../../../search/exec/sweep.ts';
import { readUnder } from '../../../scenarios/story/syntax/triggerText.ts';
import { looksLikePath } from '../../../scenarios/story/syntax/fileKinds.ts';
import { liveStory } from '../../live/liveStory.ts';
import type { Origin } from '../../search/exec/commandRunner.ts';
import { limitsOf } from '../../search/fuzzOptions.ts';
import type { Context } from '../../terminal/context.ts';
import { InputError } from '../../terminal/errors.ts';
import { optionName, type OptionsOf } from '../../arguments/declaration.ts';
import type { fuzzCommand } from './declaration.ts';
import { readAccepted } from './execAccepted.ts';
import { execMessage } from './execTexts.ts';
import { conflict, requireTaken, valuesOf, wordsFor } from '../../arguments/values.ts';
import { searchOptions } from '../../search/searchOptions.ts';
import { acceptedBugs, namesBugs } from '../../search/acceptOption.ts';
import { faultOptions } from '../../arguments/sharedOptions.ts';

export type FuzzOptions = OptionsOf<typeof fuzzCommand>;

export interface ExecSetting {
  readonly command: string;
  readonly story: Scenario;
  readonly access: ClientAccess;
  /** As typed; null without one. */
  readonly file: string | null;
  readonly positionOf: (path: Path) => Position | null;
  readonly seed: string;
  readonly workers: number;
  /** Null: it follows from the clean runs. */
  readonly timeoutMs: number | null;
  readonly limits: SiteLimits;
  readonly kinds: readonly FaultKind[];
  /** Those of `--faults`; null without it. */
  readonly namedKinds: readonly FaultKind[] | null;
  readonly maxFaults: number | undefined;
  /** Failures after an expiry count. */
  readonly isExpiryWanted: boolean;
  readonly tolerates: boolean;
  /** The file of `--accept`, and its entries. */
  readonly accept: string | null;
  readonly accepted: readonly AcceptedEntry[];
  readonly origin: Origin;
  /** Null: there is no search, only the sweep. */
  readonly combinations: { readonly runs: number; readonly forMs: number } | null;
  /** Those of `--do`, which replace the search; null without it. */
  readonly given: readonly AuthoredStep[] | null;
  /** The words of a command that runs with the same ensemble. */
  readonly again: readonly string[];
  /** The words after `zablab fuzz` that repeat the search. */
  readonly words: readonly string[];
}

/** The options that shape the search, which the steps of `--do` replace. */
const OF_SEARCH = ['runs', 'for', 'faults', 'maxFaults', 'under', 'client'] as const;

/** @param word - A story or a zoo.cfg. @throws An input error about the first wrong option. */
export async function execSetting(
  command: string,
  word: string | undefined,
  typed: FuzzOptions,
  context: Context,
): Promise<ExecSetting> {
  if (command.trim() === '') throw new InputError(execMessage('exec.empty'));
  requireTaken(searchOptions, typed, 'command', (option) => conflict('--exec', option));
  const ofSearch = OF_SEARCH.find((key) => typed[key] !== undefined);
  if (typed.do !== undefined && ofSearch !== undefined) throw conflict('--exec --do', optionName(ofSearch));
  const { accept, ...others } = typed;
  // A command does not repeat a run, so it cannot be tried with and without a fix.
  if (accept !== undefined && namesBugs(accept) && !existsSync(resolve(context.io.directory, accept))) {
    const set = [...(typed.set ?? []), `fixes=${acceptedBugs(accept).join()}`];
    return await execSetting(command, word, { ...others, set }, context);
  }
  // Most commands cannot run twice at once.
  const { workers = 1, timeout: timeoutMs = null, client: clients = [] } = valuesOf(searchOptions, typed);
  const { seed, runs, forMs } = limitsOf(others);
  const { do: _lines, ...changes } = typed;
  const { scenario: story, positionOf, access } = await liveStory(word, changes, context);
  if (story.recorded !== undefined)
    throw new InputError({ id: 'wrong.fuzzRecording', params: { path: word ?? '' } });
  const namedKinds = typed.faults === undefined ? null : kindsOf(typed.faults);
  const ofEnsemble = [
    ...(word === undefined ? [] : [word]),
    '--exec',
    command,
    ...wordsFor('run', searchOptions, { ...changes, faults: undefined, maxFaults: undefined }),
  ];
  return {
    command,
    story,
    access,
    file: word ?? null,
    positionOf,
    seed,
    workers,
    timeoutMs,
    limits: { under: (typed.under ?? []).map(underOf), clients },
    kinds: namedKinds ?? faultKinds,
    namedKinds,
    maxFaults: valuesOf(faultOptions, typed).maxFaults,
    isExpiryWanted:
      typed.strict === true || typed.do !== undefined || namedKinds?.includes('expire') === true,
    tolerates: typed.tolerate === true,
    accept: typed.accept ?? null,
    accepted: typed.accept === undefined ? [] : readAccepted(typed.accept, context.io),
    origin: typed.do === undefined ? 'search' : looksLikePath(word ?? '') ? 'givenWithFile' : 'given',
    combinations: typed.runs === undefined && typed.for === undefined ? null : { runs, forMs },
    given: typed.do === undefined ? null : stepsOf(typed.do, story),
    again: ['zablab', 'fuzz', ...ofEnsemble],
    words: [
      ...ofEnsemble,
      ...wordsFor('run', faultOptions, typed),
      ...wordsFor('search', searchOptions, typed),
      ...wordsFor('run', searchOptions, { do: typed.do }),
    ],
  };
}

function kindsOf(text: string): readonly FaultKind[] {
  const words = text.split(',').map((word) => word.trim());
  const word = words.find((one) => !faultKinds.some((kind) => kind === faultMeant(one)));
  if (word === undefined) return faultKinds.filter((kind) => words.map(faultMeant).includes(kind));
  const known = faultKinds.map(shownFault);
  throw new InputError(execMessage('exec.kind', { word, suggestion: suggest(word, known), known }));
}

function underOf(word: string): string {
  const path = readUnder(word);
  if (path === null) throw new InputError(execMessage('exec.under', { word }));
  return path;
}

/** Without a time, a line takes effect before the command starts. */
function stepsOf(lines: readonly string[], story: Scenario): readonly AuthoredStep[] {
  const timed = lines.map((line) => (/^\s*\d/.test(line) ? line : `0s ${line}`));
  withInterventions({ ...story, recorded: [] }, timed, { isEndFixed: true });
  return timed.map(readIntervention);
}
