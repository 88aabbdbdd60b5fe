/** Lets the program around the simulator end a run from outside, however deep in synchronous code that run is. */

/** A run asks after every 256th event. */
export const LOOKOUT_MASK = 255;

let lookout = (): boolean => false;

/** @param isCalledOff - Whether results are no longer wanted. It may throw, which ends the run that asks, and its callers. */
export function setLookout(isCalledOff: () => boolean): void {
  lookout = isCalledOff;
}

export const isCalledOff = (): boolean => lookout();
