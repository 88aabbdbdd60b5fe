/** How a campaign draws its faults. */

/** All of them. */
export const searchNames = ['swarm', 'random', 'priorities', 'phases'] as const;

/**
 * How faults are drawn:
 * - `swarm`: few kinds of faults in each run and many of each, half of them right after an event
 * - `random`: all kinds in every run, at random times
 * - `priorities`: as `swarm`, and each link and each disk is fast or slow for most of the run, so that what
 *   one of them delivers stays behind what another does
 * - `phases`: servers whose histories differ, and faults in every phase of their recovery
 */
export type SearchName = (typeof searchNames)[number];
