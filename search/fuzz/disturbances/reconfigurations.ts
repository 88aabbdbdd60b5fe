/** Changes of membership, and faults around them. A change is drawn without regard to the members of its moment, so the leader refuses some. */
import type { ZabObservation } from '../../../model/index.ts';
import type { AuthoredReconfig } from '../../../scenarios/story/authored/authoredService.ts';
import type { AuthoredAction, AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { ordinal } from '../../../scenarios/text/format.ts';
import { type DisturbanceContext, drawMoment, drawWrite, ms, others, thenAfter, when } from './context.ts';

const ascending = (ids: readonly number[]): readonly number[] => ids.toSorted((a, b) => a - b);

function drawChange({ choices, ids, swarm }: DisturbanceContext): AuthoredAction {
  const some = (count: number): readonly number[] => ascending(choices.shuffled(ids).slice(0, count));
  const spare = ids.slice(-(swarm.spare ?? 1));
  const [first = 1, second = 2] = choices.shuffled(ids);
  const voters = some(choices.pick([1, 2, 2, 3, 3, 3, 4]));
  const weights = voters.map((id) => `weight.${id}=${choices.between(1, 3)}`);
  const change = choices.pick<AuthoredReconfig>([
    { add: [choices.pick(spare)] },
    { add: spare },
    { remove: some(choices.pick([1, 1, 2])) },
    { add: [first], remove: [second] },
    { add: some(2) },
    { observers: [first] },
    { members: voters },
    { members: voters },
    { members: voters, ...(voters.includes(first) ? {} : { observers: [first] }) },
    choices.chance(50)
      ? { members: [...voters, `group.1=${voters.join(':')}`, ...weights] }
      : {
          add: [
            `server.${first}=localhost:${choices.between(4_000, 4_009)}:${3_887 + first};${2_180 + first}`,
          ],
        },
  ]);
  const through = choices.pick(['leader', 'leader', 'a server'] as const);
  return { reconfig: { ...change, through, by: choices.between(1, swarm.clients) } };
}

/** One change at a drawn moment, with writes or another change while it is pending. */
export function reconfiguration(context: DisturbanceContext): readonly AuthoredStep[] {
  return [when(drawMoment(context), drawChange(context)), ...followers(context)];
}

function followers(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices } = context;
  return [
    ...(choices.chance(50) ? [thenAfter(choices.below(15), drawWrite(context, 'leader'))] : []),
    ...(choices.chance(10) ? [thenAfter(choices.below(10), drawChange(context))] : []),
  ];
}

/** Any two sides. */
function drawSides({ choices, ids }: DisturbanceContext): readonly [readonly number[], readonly number[]] {
  const side = ascending(choices.shuffled(ids).slice(0, choices.between(1, ids.length - 1)));
  return [side, others(ids, side)];
}

/** A partition, or servers that crash, pause, restart or have trouble with their disks. The next round ends it. */
function drawFault(context: DisturbanceContext): AuthoredAction {
  const { choices, ids } = context;
  const sides = drawSides(context);
  const some = choices.chance(50) ? sides[0] : choices.pick(ids);
  return choices.pick<AuthoredAction>([
    { partition: sides },
    { partition: sides },
    { partition: sides },
    { kill: some },
    { powerOff: some, unsynced: choices.pick(['lost', 'prefix']) },
    { pause: some, for: ms(choices.pick([30, 300, 900])) },
    { restart: some },
    choices.chance(60)
      ? { slowDisk: some, latency: choices.pick(['20ms', '150ms']), for: '700ms' }
      : { failDisk: some, operations: ['write'], failures: 1 },
  ]);
}

const ROUND_MS = 1_600;

/** What is seen during a change and during the recovery after it. */
const EVENTS: readonly ZabObservation['kind'][] = [
  'configurationSeen',
  'configurationSeen',
  'configurationWritten',
  'configurationActivated',
  'configurationActivated',
  'configurationActivated',
  'handedOver',
  'epochProposed',
  'newLeaderAckSent',
];

/** Each round may change the members, is hit by a fault at about that time, and restarts servers. It begins with what the one before has left. */
export function reconfigurationRounds(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids } = context;
  const restartPercent = choices.pick([0, 40, 80]);
  const repairPercent = choices.pick([40, 90]);
  return Array.from({ length: choices.between(1, 5) }, (_, round): readonly AuthoredStep[] => {
    const beginMs = 300 + round * ROUND_MS;
    const at = (laterMs: number, action: AuthoredAction): AuthoredStep => ({
      at: ms(beginMs + laterMs),
      ...action,
    });
    const sometimes = (percent: number, draw: () => AuthoredStep) =>
      choices.chance(percent) ? [draw()] : [];
    const restarted = drawSides(context)[0];
    const nth = choices.between(1, choices.pick([1, ids.length, ids.length * (round + 2)]));
    return [
      ...sometimes(round === 0 ? 0 : repairPercent, () => at(0, { heal: 'all' })),
      ...sometimes(round === 0 ? 0 : repairPercent, () => at(0, { start: ids })),
      ...sometimes(25, () => at(choices.pick([200, 590, 600]), drawFault(context))),
      ...(choices.chance(round === 0 ? 100 : 70)
        ? [at(600, drawChange(context)), ...followers(context)]
        : []),
      ...sometimes(50, () => at(600 + choices.below(30), drawFault(context))),
      ...sometimes(50, () => ({
        after: `${nth === 1 ? '' : `${ordinal(nth)} `}${choices.pick(EVENTS)}`,
        wait: choices.pick(['0s', '0s', '1ms', '5ms']),
        ...drawFault(context),
      })),
      ...sometimes(50, () => at(700, drawWrite(context, choices.pick(ids)))),
      ...sometimes(restartPercent, () => at(800, { restart: restarted })),
      ...sometimes(restartPercent, () =>
        at(choices.between(810, 1_100), { restart: choices.chance(60) ? restarted : drawSides(context)[0] }),
      ),
      ...sometimes(50, () => at(1_500, drawWrite(context, choices.pick(ids)))),
    ];
  }).flat();
}

/** With reconfiguration off: one more server has the longer list from its start, and the others restart with it one by one. */
export function growByRestarts(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids } = context;
  return choices.shuffled(ids.slice(0, -1)).flatMap((id, index): readonly AuthoredStep[] => {
    const atMs = 1_000 * (index + 1) + choices.below(500);
    return [
      ...(choices.chance(50)
        ? [{ at: ms(atMs - choices.pick([2, 100])), ...drawWrite(context, 'leader') }]
        : []),
      { at: ms(atMs), restart: id, members: ids },
    ];
  });
}
