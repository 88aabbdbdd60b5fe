/** A server with an empty disk joins a leader that has a history, and that commits more during the synchronisation. */
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { type DisturbanceContext, drawWrite, ms } from './context.ts';

export function lateJoiner(context: DisturbanceContext): readonly AuthoredStep[] {
  const { choices } = context;
  return [
    { at: '1ms', kill: 1, for: '600ms' },
    { at: '450ms', ...drawWrite(context, 'leader') },
    { after: 'syncDecided with learner 1', ...drawWrite(context, 'leader') },
    ...(choices.chance(40) ? [{ at: ms(choices.between(620, 900)), restart: 1 }] : []),
  ];
}

/** @returns Decisions by which the first leader is slow to send one of its first packets to that server. */
export const drawSlowSender = ({ choices, swarm }: DisturbanceContext): readonly string[] => [
  `queue ${swarm.servers} toLearner→1 #${choices.pick([1, 1, 2])}: ${ms(choices.pick([20, 60]))}`,
];
