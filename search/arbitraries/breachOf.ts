import { remarkText } from '../../scenarios/run/account/remarkText.ts';
import { missedIn } from '../../scenarios/run/account/account.ts';
import { claimRules, type Claims, requiredClaims, stated } from '../../scenarios/run/claims/stated.ts';
import { breachesOf, type Failure } from '../../scenarios/run/failure.ts';
import { argumentsAfter, checkOptions, type OrIndex } from '../../scenarios/run/options.ts';
import { playStory } from '../../scenarios/run/play.ts';
import type { PlainStory } from '../../scenarios/story/authored/plainStory.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';
import { checkScenario } from '../../scenarios/story/shape/checkScenario.ts';
import { hasExpectations } from '../subjects/expectations.ts';
import { isInProperty, requireVerdict } from './drawnStories.ts';
import { judgeAlone } from './judgeAlone.ts';
import { withoutKnownBug } from './judgeDrawn.ts';
import { migrated } from '../../scenarios/run/migration/migrate.ts';

type BreachOptions<Memory = Record<string, unknown>> = Claims<Memory>;

/**
 * Returns the first thing that goes wrong in a story: a violated property, also one that it lists in `breaks`; an expectation that is not met; or
 * an ensemble that stays without a leader. Inside a property of fast-check, a violation that a known bug of the release explains is left aside.
 *
 * @param options - `claim` and `claims` are checked besides the built-in properties.
 * @returns Null if the story passes.
 * @throws ScenarioError if the story is wrong. Error if there is no verdict; fast-check then draws another story, unless a request
 *   is refused without a fault.
 */
export function breachOf<Memory = Record<string, unknown>>(
  story: PlainStory,
  options?: OrIndex<BreachOptions<Memory>>,
): Failure | null;
export function breachOf(story: PlainStory, ...rest: unknown[]): Failure | null {
  const [options = {}] = argumentsAfter(story, rest) as [BreachOptions?];
  checkOptions('breachOf', options, claimRules, requiredClaims(options, false));
  const checked = migrated(checkScenario(story));
  const isDrawn = isInProperty();
  const { properties } = stated('claim', options, checked, undefined, isDrawn ? 'drawn' : 'written');
  const first = hasExpectations(checked)
    ? playStory(resolveScenario(checked), { parts: { properties } }).failure
    : null;
  if (first !== null && (!isDrawn || breachesOf(resolveScenario(checked).run).includes(first.property)))
    return first;
  const alone = judgeAlone(checked, properties);
  const judged = isDrawn ? withoutKnownBug(alone, properties) : alone;
  requireVerdict(
    judged,
    (account) =>
      `no verdict: ${missedIn(account)
        .map((one) => remarkText(one, 'en'))
        .join('; ')}`,
  );
  return judged.failure;
}
