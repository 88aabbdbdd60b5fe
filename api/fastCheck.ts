/** `zablab/fast-check`: stories and fault plans for your own property tests. */
import '../scenarios/text/mistakes/errorMessages.ts';

export {
  anyFaultPlan,
  type FaultPlanConstraints,
  type FaultWord,
  faultWords,
} from '../search/arbitraries/anyFaultPlan.ts';
export { anyStory, type StoryConstraints } from '../search/arbitraries/anyStory.ts';
export { breachOf } from '../search/arbitraries/breachOf.ts';
export {
  always,
  asserting,
  atEnd,
  type Claim,
  type ClaimEvent,
  never,
  sometimes,
  within,
} from '../scenarios/run/claims/forms.ts';
