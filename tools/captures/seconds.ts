/** Recordings give their times in seconds. */
import { number } from '../../scenarios/story/shape/typed.ts';

/** At most an hour. */
export const seconds = number(0, 3_600);
export const secondsToUs = (time: number): number => Math.round(time * 1_000_000);
