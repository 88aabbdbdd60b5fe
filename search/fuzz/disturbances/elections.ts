/** One election after another is interrupted. Faults at independent times seldom meet two: an election takes a fifth of a second. */
import type { AuthoredAction, AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { ordinal } from '../../../scenarios/text/format.ts';
import { type DisturbanceContext, drawPair, drawServer, drawWrite, ms, thenAfter } from './context.ts';

const BEGIN_MS = 600;
/** An election, and the time in which followers give up on a leader that has gone. */
const ELECTION_MS = 500;

/** Each happens once in an election that succeeds. */
const EVENTS = [
  'leaderStarts',
  'leaderStarts',
  'epochProposed',
  'epochProposed',
  'epochEstablished',
] as const;

export function interruptedElections(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices, ids, swarm } = context;
  const count = choices.between(3, 6);
  const event = choices.pick(EVENTS);
  const behind = drawServer(context);
  const majority = (): readonly number[] =>
    choices.shuffled(ids.slice(0, swarm.servers)).slice(0, (swarm.servers >> 1) + 1);
  const ofLeader = (): AuthoredAction =>
    choices.pick<AuthoredAction>([
      { restart: 'leader' },
      { kill: 'leader', for: ms(choices.pick([100, 400])) },
      { restart: majority() },
      { powerOff: ids, unsynced: 'lost', for: '10ms' },
    ]);
  // While votes are exchanged, or during the last wait for a better one.
  const ofVoters = (round: number): AuthoredAction => {
    const lasting = { for: ms(choices.pick([30, 150, 300])) };
    return choices.pick<AuthoredAction>([
      { restart: drawServer(context) },
      { restart: drawServer(context) },
      { kill: drawServer(context), ...lasting },
      { pause: drawServer(context), ...lasting },
      { reset: drawPair(context) },
      { cut: drawPair(context), ...lasting },
      { hold: drawPair(context), message: { type: 'notification' }, as: `vote${round}`, ...lasting },
    ]);
  };
  const rounds = Array.from({ length: count }, (_, round): readonly AuthoredStep[] => [
    {
      after: `${ordinal(round + 2)} ${event}`,
      wait: `${choices.chance(40) ? 0 : choices.below(8_000)}us`,
      ...ofLeader(),
    },
    ...Array.from({ length: choices.pick([0, 1, 1, 2]) }, (_fault, index) =>
      thenAfter(choices.pick([1, 12, 100, 190]) + choices.below(12), ofVoters(2 * round + index)),
    ),
  ]);
  return [
    ...(choices.chance(60) ? [{ at: '440ms', kill: behind, for: '150ms' }] : []),
    { at: '450ms', ...drawWrite(context, 'leader') },
    { at: ms(BEGIN_MS), restart: choices.chance(50) ? 'leader' : ids },
    ...rounds.flat(),
    // The first act ends after its last step with a time.
    { at: ms(BEGIN_MS + count * ELECTION_MS), heal: 'all' },
  ];
}
