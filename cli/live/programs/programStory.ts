/** The stories in which a client program runs. */
import { applySettings, type Scenario } from '../../../scenarios/index.ts';
import { frameOf } from '../../../scenarios/search/added/frame.ts';
import { drawFaults, hasAllKinds, withAllKinds } from '../../../scenarios/search/programs/drawFaults.ts';
import { type Changes, numberOf, SERVERS_MAX, settingsOf } from '../../files/changes.ts';

/** @param story - Of the user; by default the faults are drawn from the seed. @throws An input error about a change. */
export function programStory(changes: Changes, story?: Scenario): Scenario {
  const { seed = '1', servers, ...others } = changes;
  if (story !== undefined) {
    const given = applySettings({ ...story, until: '1000h' }, settingsOf(changes));
    return hasAllKinds(seed) ? withAllKinds(given, frameOf(given), seed) : given;
  }
  const drawn = drawFaults(seed, numberOf('--servers', servers, 1, SERVERS_MAX) ?? undefined);
  // A seed that the user has typed is checked with the other changes.
  const settings = settingsOf(seed.includes('/') ? others : { ...others, seed });
  return settings.length === 0 ? drawn : applySettings(drawn, settings);
}
