/** Up to 0.4.0, the entries in a file of results had their facts only in their names. */
import type { Entry } from '../../scenarios/run/account/account.ts';

/** Example: `accepted A,B` has the bugs A and B. Other facts of these names were never read from a file. */
export function withFactsOfName(entry: Entry): Entry {
  if (entry.kind !== 'run' || entry.topic !== undefined) return entry;
  const [, warning, limits, bugs] =
    /^(warning )?(?:(limits on faults )|accepted (.+))?/.exec(entry.name) ?? [];
  return {
    ...entry,
    ...(warning && { isWarning: true }),
    ...(limits && { topic: 'limits' }),
    ...(bugs && !warning && { topic: 'accepted', bugs: bugs.split(',') }),
    ...(/^loop\b/.test(entry.name) && { topic: 'loop' }),
  };
}
