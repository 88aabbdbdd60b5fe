/** The model reaches a server by its id, and cannot tell whether two hosts are one machine. So a new host is a key that is not simulated. */
import { LineError, readServerLine } from '../../../model/configuration/zooCfg/serverLine.ts';
import { unlessThrown } from '../../../sim/data/thrown.ts';
import type { AuthoredStep } from '../authored/authoredStep.ts';
import type { Scenario } from '../authored/scenario.ts';
import { originOf } from '../origin.ts';
import type { Cast } from './servers.ts';

/** @returns The keys, such as `server.3`, to which the file of a step or a `reconfig` gives another host. */
export function movedKeys({ ensemble, steps }: Scenario, addresses: Cast['addresses']): readonly string[] {
  // Without a zoo.cfg, the story has named no host that could change.
  const known = ensemble.zooCfg === undefined ? {} : addresses;
  const moved = steps.flatMap((step) => [...(originOf(step)?.moved ?? []), ...movedByReconfig(step, known)]);
  return [...new Set(moved)].map((id) => `server.${id}`);
}

function movedByReconfig(step: AuthoredStep, known: Cast['addresses']): readonly number[] {
  if (!('reconfig' in step) || step.error !== undefined) return [];
  const { add = [], members = [] } = step.reconfig;
  return [...add, ...members].flatMap((line) => {
    const [, key = '', digits, value = ''] = /^\s*(server\.(\d+))\s*=(.*)/.exec(String(line)) ?? [];
    const id = Number(digits);
    const hosts = known[id]?.addresses.map(({ host }) => host);
    if (hosts === undefined) return [];
    // The leader refuses a line that cannot be read.
    const asked = unlessThrown(LineError, () =>
      readServerLine({ id, key, value: value.trim(), isMultiAddress: false, takesSecurePort: true }),
    );
    return asked?.addresses.some(({ host }) => !hosts.includes(host)) === true ? id : [];
  });
}
