/** The report of two holders of a lock, or of a stale read after a `sync`. No rule of ZooKeeper is broken there, so no bug is looked for. */
import { checkingOnly } from '../../scenarios/run/checkingOnly.ts';
import type { Failure } from '../../scenarios/run/failure.ts';
import { clientGuarantees, propertyOfClients, seenByClients } from '../../scenarios/run/harm/ofClients.ts';
import { clientLabel } from '../../scenarios/run/narration/processes.ts';
import { playStory } from '../../scenarios/run/play.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { sayInEach } from '../../scenarios/text/translated.ts';
import type { Step } from '../argument/step.ts';
import { english } from './clientWords.ts';
import { chinese } from './zh-CN/clientWords.ts';

const say = sayInEach(english, chinese);

/** @returns What takes the place of the headline, the argument and the cause; null for any other failure. */
export function clientHarmOf(scenario: ResolvedScenario, { property }: Failure) {
  const name = clientGuarantees.find((guarantee) => propertyOfClients[guarantee] === property);
  const seen =
    name && seenByClients(playStory(scenario, { property, parts: checkingOnly(property) }).run, name);
  if (!seen) return null;
  const label = (client: number) => clientLabel(scenario, client);
  const [headline, text, servers] =
    seen.name === 'stale-read'
      ? [
          say('staleRead', { ...seen, reader: label(seen.client) }),
          say('syncAsksNoQuorum', seen),
          [seen.server, seen.missed.server],
        ]
      : [
          say('twoHolders', { ...seen, before: label(seen.first.client), after: label(seen.second.client) }),
          say('holderIsNotTold'),
          [seen.second.server],
        ];
  const step: Step = { fails: 'clients', servers, text, rows: [seen.row], decisions: [], origins: [] };
  return {
    headline,
    argument: [step],
    procedure: { ...say('byDesign'), blames: [] },
    remedy: say('remedy', seen),
  };
}
