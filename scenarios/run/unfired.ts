/** Faults of clients that have had no effect. A test that waits for one in vain would pass without having tested anything. */
import { disturbanceIn } from '../../model/client/faults/clientFault.ts';
import type { RunDescription } from '../story/resolve/resolved.ts';
import type { ScenarioWarning } from '../text/mistakes/scenarioError.ts';
import type { ZabStates } from './serverFacts.ts';

/** @returns The triggers that still wait, as `on 2nd create: loseReply`. */
export function armedTriggers(states: ZabStates): readonly string[] {
  const triggers = states.ids.flatMap((id) => {
    const state = states.stateOf(id);
    return state?.kind === 'client' ? (state.faults?.armed.map(({ trigger }) => trigger) ?? []) : [];
  });
  return triggers
    .filter(
      ({ shared }, index) => !shared || triggers.findIndex((one) => one.shared?.id === shared.id) === index,
    )
    .map(({ text, action }) => `on ${text}${typeof action === 'string' ? `: ${action}` : ''}`);
}

export function unfiredWarnings({ steps }: RunDescription, states: ZabStates): readonly ScenarioWarning[] {
  const hasNoClient = steps.some(
    ({ action }) =>
      action.do === 'fault' &&
      action.fault.kind === 'command' &&
      disturbanceIn(action.fault) !== null &&
      !states.ids.includes(Number(action.fault.process)),
  );
  return [
    ...armedTriggers(states).map((trigger) => ({ id: 'clientFault.unfired', params: { trigger } }) as const),
    ...(hasNoClient ? [{ id: 'clientFault.noClients', params: {} } as const] : []),
  ].map((problem) => ({ path: [], problem, within: null }));
}
