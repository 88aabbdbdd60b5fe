/** `zablab/fast-check` in Node, which can also read the helpers of a claim. */
import '../../scenarios/text/mistakes/errorMessages.ts';
import { readClosuresWith } from '../../scenarios/run/claims/source/closures.ts';
import { closureInNode } from '../search/code/closures.ts';

readClosuresWith(closureInNode);

export * from '../../api/fastCheck.ts';
