/** Some runs begin where an ensemble is after years: shortly before a counter needs another digit, bit or byte. */
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import { upTo } from './drawParts.ts';
import type { SwarmSettings } from './swarmSettings.ts';

/** Of 100 runs. */
const SHARE = 20;
const EPOCHS = [8, 10, 16, 100, 128, 256, 256, 1_000, 4_096, 32_768, 65_536, 65_536];
const ROUNDS = [16, 128, 256, 32_768, 65_536];
/** Of the last zxid on the disks. Only a standalone server goes on counting from there. */
const COUNTERS = [0x8000, 0x1_0000, 0x8000_0000, 0x8000_0000, 0xffff_ffff];

/** A stream of its own, and the same for all servers, so that the run otherwise goes as it would. */
export function withAge<Drawn extends SwarmSettings>(drawn: Drawn, seed: string): Drawn {
  const choices = new RandomChoices(seed, 'age');
  if (!choices.chance(SHARE)) return drawn;
  const before = (limits: readonly number[]): number => choices.pick(limits) - choices.pick([1, 2, 2, 3, 5]);
  const { ensemble = {}, servers, observers } = drawn;
  const [epoch, counter] = [before(EPOCHS), before(COUNTERS)];
  const round = choices.chance(30) ? { logicalClock: before(ROUNDS) } : {};
  const isCounted = choices.chance(50);
  const given = typeof ensemble.servers === 'object' ? ensemble.servers : upTo(servers + observers);
  const aged = given.map((one) => {
    if (ensemble.standalone === true) return { id: 1, zxid: `0.${counter}` };
    if (typeof one === 'number') return { id: one, currentEpoch: epoch, ...round };
    const zxid = isCounted ? `${epoch}.${counter}` : String(one.zxid).replace(/^1\./, `${epoch}.`);
    return { ...one, zxid, ...round };
  });
  return { ...drawn, ensemble: { ...ensemble, servers: aged } };
}
