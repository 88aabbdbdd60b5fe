/** What `zablab fuzz` searches when it is given no file: random stories of the model, guided runs and built-in programs. */
import type { HarmName } from '../scenarios/run/harm/harm.ts';
import { RandomChoices } from '../scenarios/run/randomChoices.ts';
import type { CaseOptions } from './fuzz/fuzzCase.ts';
import type { FuzzOptions } from './fuzz/swarm.ts';
import { aimedAt } from './guided/aimedAt.ts';
import { anyFaults } from './guided/anyFaults.ts';
import { withGuidedRuns } from './guided/guidedRuns.ts';
import { GUIDED_EVENTS, modelSpace } from './guided/modelSpace.ts';
import { clientsSubject, type PlayMain } from './programs/builtIn.ts';
import { drawRareProgram } from './programs/drawRarePrograms.ts';
import type { Drawn, Subject } from './subject.ts';
import { modelSubject } from './subjects/stories.ts';
import { type FaultLimits, isLimited } from './faultLimits.ts';

/** Of the runs of the profile `all`. A program costs as much as several stories. */
const PROGRAMS_PERCENT = 7;

export interface ProfileOptions extends FuzzOptions, FaultLimits {
  /** The harm that is aimed at. */
  readonly find?: HarmName;
}

/** The model, by profile. In the profile `all` some runs are guided, and some are programs, unless a harm is aimed at. */
export function profileSubject(
  options: ProfileOptions,
  playMain: PlayMain,
  playing: CaseOptions = {},
): Subject {
  const { find } = options;
  const plain = modelSubject(options, playing);
  const model = find === undefined ? plain : aimedAt(plain, find, { ...anyFaults, limits: options });
  if (options.profile !== 'all') return model;
  const hasBugs = options.bugs !== 'fixed' || (options.variants ?? []).length > 0;
  const share =
    find === 'split-brain' ? (hasBugs ? 'first' : 'most') : find === 'lost-write' ? 'early' : 'some';
  const guide = { space: modelSpace(options, find), events: GUIDED_EVENTS, find, share } as const;
  return withGuidedRuns(find === undefined ? withPrograms(model, options, playMain) : model, guide);
}

function withPrograms(model: Subject, options: ProfileOptions, playMain: PlayMain): Subject {
  const clients = clientsSubject(options, playMain);
  const of = ({ program }: Drawn): Subject => (program === undefined ? model : clients);
  return {
    draw(seed) {
      const choices = new RandomChoices(seed, 'workload');
      if (!choices.chance(PROGRAMS_PERCENT)) return model.draw(seed);
      const drawn = clients.draw(seed);
      // The answers that rare programs expect depend on their own faults.
      return isLimited(options) ? drawn : drawRareProgram(drawn, options, seed);
    },
    play: (drawn, watching) => of(drawn).play(drawn, watching),
    shrink: (drawn, ...rest) => of(drawn).shrink(drawn, ...rest),
    exhibit: (drawn, property) => of(drawn).exhibit(drawn, property),
  };
}
