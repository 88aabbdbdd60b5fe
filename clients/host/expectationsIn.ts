/** The expectations of a story that a live ensemble has run, judged in a replay. */
import { type Account, missedIn, type Remark } from '../../scenarios/run/account/account.ts';
import { inOneLine } from '../../scenarios/run/account/steps.ts';
import { runScenario } from '../../scenarios/run/run.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import type { LiveEnsemble } from './liveEnsemble.ts';
import { originOf } from '../../scenarios/story/origin.ts';

/** @param story - With the inputs of the run. @param ensemble - At the end of that run. */
export function expectationsIn(story: Scenario, ensemble: LiveEnsemble): Account {
  // A recording leaves out what is expected at the end, so that becomes steps, after its last input.
  const until = `${Math.max(1, ensemble.nowUs) + 1}us`;
  const atEnd = (story.expect ?? []).map((expect) => ({ at: until, expect }));
  const { account } = runScenario(resolveScenario({ ...story, steps: [...story.steps, ...atEnd], until }));
  const because = whyUnfinished(story, ensemble);
  return account.flatMap((entry) => {
    const [field, index] = entry.path ?? [];
    if (entry.kind !== 'expectation' || field === 'breaks') return [];
    const number = Number(index) - story.steps.length;
    if (number < 0) return entry;
    const own = { ...entry, name: `expect ${number}`, path: ['expect', number] };
    return own.outcome === 'bad' && because !== null ? { ...own, outcome: 'missed', because } : own;
  });
}

/** What a story expects at its end need not be true earlier. @returns Null if nothing of it is still to come. */
function whyUnfinished(story: Scenario, ensemble: LiveEnsemble): NonNullable<Remark['because']> | null {
  const { run, asked } = resolveScenario({ ...story, recorded: [] });
  const origins = asked?.origins ?? [];
  const waiting = run.steps.flatMap(({ action, moment }, index) => {
    const times = moment.kind === 'every' ? moment.times : 1;
    if (action.do !== 'fault' || ensemble.timesTaken(index) >= times) return [];
    // The end of a fault has no origin, and follows its beginning.
    const step = story.steps[Number(origins.slice(0, index + 1).findLast(Boolean)?.[1])];
    const isNeeded = moment.kind === 'at' || moment.kind === 'every' || step?.optional !== true;
    return isNeeded && step !== undefined ? [{ step, isWhole: Boolean(origins[index]) }] : [];
  });
  const step = (waiting.find(({ isWhole }) => isWhole) ?? waiting[0])?.step ?? unfiredStep(story, ensemble);
  if (step === undefined) return null;
  return { id: 'live.unfinished', params: { step: inOneLine(step), atUs: ensemble.nowUs } };
}

function unfiredStep({ steps }: Scenario, { account }: LiveEnsemble): AuthoredStep | undefined {
  const unfired = missedIn(account).find(
    ({ text }) => 'id' in text && text.id === 'account.step' && text.params.why === 'unfired',
  );
  return steps.find((step, index) => (originOf(step)?.index ?? index) === unfired?.path?.[1]);
}
