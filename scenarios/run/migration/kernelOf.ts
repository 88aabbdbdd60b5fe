import type { AnyWorld } from '../../../sim/kernel/anyWorld.ts';
import type { ZabRun } from '../runWith.ts';

/** The migration compares the rules of two kernels, so it reads what a world otherwise shows only to its own. */
export const kernelOf = ({ world }: ZabRun): AnyWorld => world as unknown as AnyWorld;
