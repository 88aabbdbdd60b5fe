/** The search tries both kinds of partition. */
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';

/**
 * Links that deliver at once fit more elections into a run, so they are the more frequent.
 *
 * @returns The format whose defaults a drawn story has: in 2 cut links drop packets, in 1 they stall.
 */
export const drawFormat = (seed: string): 1 | 2 => (new RandomChoices(seed, 'partitions').chance(30) ? 2 : 1);
