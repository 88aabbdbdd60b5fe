/** What a whole run shows to be doubtful. If a pass would rest on it, the run has no verdict; otherwise it is a warning. */
import type { ResolvedScenario } from '../story/resolve/resolved.ts';
import type { ScenarioWarning } from '../text/mistakes/scenarioError.ts';
import type { Entry } from './account/account.ts';
import { bindWarnings, mayBindWorse } from './bindLimits.ts';
import { isMet } from './expectations/expectation.ts';
import { instantOf } from './expectations/judges.ts';
import type { ZabRun } from './runWith.ts';

/** The word under `notSimulated` by which a story accepts the model's way to bind ports. */
const BINDING = 'binding';

interface Unknowns {
  readonly warnings: readonly ScenarioWarning[];
  readonly entries: readonly Entry[];
}

export function unknownsOf(scenario: ResolvedScenario, run: ZabRun): Unknowns {
  const [ofBinding, ofEnd] = [bindingOf(scenario, run), judgedEarly(scenario, run)];
  return {
    warnings: [...ofBinding.warnings, ...ofEnd.warnings],
    entries: [...ofBinding.entries, ...ofEnd.entries],
  };
}

function bindingOf({ run: description, asked }: ResolvedScenario, run: ZabRun): Unknowns {
  const warnings = bindWarnings(description, run);
  const isAccepted = asked?.story.notSimulated?.includes(BINDING) === true || description.breaks.length > 0;
  const isOpen = !isAccepted && warnings.some((warning) => mayBindWorse(warning, description));
  const text = { id: 'site.binding', params: {} } as const;
  return { warnings, entries: isOpen ? [{ kind: 'finding', name: BINDING, outcome: 'missed', text }] : [] };
}

/** The final expectations are judged at `expectAt`, and the run goes on. The default time must not decide a pass. */
function judgedEarly({ run: description, asked }: ResolvedScenario, run: ZabRun): Unknowns {
  const { expectAtUs, untilUs } = description;
  if (expectAtUs === undefined || run.world.nowUs < untilUs) return { warnings: [], entries: [] };
  const instant = instantOf(run.world, run);
  const changed = run.judgements.filter(
    ({ expectation, met, atUs }) => atUs === expectAtUs && met !== isMet(expectation, description, instant),
  );
  const problem = { id: 'warning.judgedEarly', params: { atUs: expectAtUs, untilUs } } as const;
  const path = ['expect'];
  if (changed.some(({ met }) => met) && expectAtUs === asked?.usualEndUs)
    return {
      warnings: [],
      entries: [{ kind: 'finding', name: 'expectAt', outcome: 'missed', text: problem, path }],
    };
  return { warnings: changed.length > 0 ? [{ path, problem, within: null }] : [], entries: [] };
}
