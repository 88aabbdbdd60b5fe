/** A `reconfig` in the flags of zkCli, which are the same in each language. */
import type { ReconfigRequest } from '../../../model/znodes/requests/request.ts';

/** @returns `reconfig -add 4,5:observer -remove 1`. */
export function reconfigText({ joining, leaving, members, from }: ReconfigRequest): string {
  const short = (lines: string): string =>
    lines.replaceAll(/server\.(\d+)=[^,]*/g, (line, id: string) =>
      /:observer/i.test(line) ? `${id}:observer` : id,
    );
  const flags = { add: joining, remove: leaving, members, v: from === -1 ? null : from.toString(16) };
  const given = Object.entries(flags).flatMap(([flag, value]) =>
    value === null ? [] : [`-${flag} ${short(value).trim()}`],
  );
  return ['reconfig', ...given].join(' ');
}
