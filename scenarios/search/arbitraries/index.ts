/** `zablab/fast-check`: stories and fault plans for your own property tests. */
import '../../text/mistakes/errorMessages.ts';

export { anyFaultPlan, type FaultPlanConstraints, type FaultWord, faultWords } from './anyFaultPlan.ts';
export { anyStory, type StoryConstraints } from './anyStory.ts';
export { breachOf } from './breachOf.ts';
