/** What a program and the pauses of its clients add to the account of its ensemble. */
import type { ClientRequest } from '../../model/client/outcomes/replies.ts';
import type { Account, Entry } from '../../scenarios/run/account/account.ts';
import { refusalIn } from '../../scenarios/run/account/effects.ts';
import { ADDED_MISSED, ADDED_SEEN, missedStep } from '../../scenarios/run/account/steps.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { micros } from '../../scenarios/story/syntax/latencyText.ts';
import { WAITING } from '../../scenarios/text/account.ts';
import type { Message } from '../../scenarios/text/message.ts';
import type { ProgramClient } from './programClient.ts';
import { nameOf } from './requestName.ts';
import type { Sleepers, Undone } from './sleepers.ts';
import { isError } from '../../sim/data/thrown.ts';

const AWAITED = 'awaited';

/** Of a program that has returned. */
export function requestEntries(
  { history, clientCount: clients, connecting, transactions }: ProgramClient,
  sleepers: Sleepers,
): Account {
  const asked = history.requests.flatMap((one) => {
    const request = one.request as ClientRequest;
    const name = nameOf(request);
    return name === null ? [] : [{ ...one, request, name }];
  });
  // A watch that is set again whenever it fires is often under way.
  const open = asked.filter(
    ({ request, reply, error }) =>
      reply === null &&
      error === null &&
      !('watch' in request && request.watch) &&
      !sleepers.hasLostRace(request),
  );
  const refused = asked.flatMap(({ request, name, reply, error }) => {
    const why = reply === null ? error : refusalIn(request, reply);
    return why === null ? [] : [{ first: name, error: why }];
  });
  const underWay = [...open.map(({ name }) => name), ...Array<string>(connecting).fill('connect')];
  const [firstOpen] = underWay;
  const [firstRefused] = refused;
  // One that commits others may have dropped a transaction on purpose.
  const isUncommitted = transactions.changes > 0 && transactions.commits === 0;
  return [
    entry('clients', clients === 0 && { id: 'account.noClient', params: {} }),
    entry(
      AWAITED,
      firstOpen === undefined
        ? isUncommitted && { id: 'account.uncommitted', params: {} }
        : { id: 'account.underWay', params: { count: underWay.length, first: firstOpen } },
    ),
    entry(
      'requests',
      firstRefused !== undefined &&
        !sleepers.expectsRefusal &&
        refused.length === asked.length && { id: 'account.allRefused', params: firstRefused },
    ),
    { kind: 'program', name: 'end', outcome: 'seen' },
  ];
}

const entry = (name: string, missed: Message | false): Entry =>
  missed === false
    ? { kind: 'run', name, outcome: 'seen' }
    : { kind: 'run', name, outcome: 'missed', text: missed };

const ERROR_CHARACTERS_MAX = 100;

/** @returns The account of a program that has left a task asleep. */
export function withUndone(account: Account, undone: Undone): Account {
  const params =
    'request' in undone
      ? { request: undone.request, error: null }
      : { request: null, error: firstLineOf(undone.error) };
  return account.map((one) =>
    one.kind === 'run' && one.name === AWAITED && one.outcome === 'seen'
      ? entry(AWAITED, { id: 'account.asleep', params })
      : one,
  );
}

function firstLineOf(error: unknown): string {
  const text = isError(error)
    ? `${error.name}: ${error.message}`
    : typeof error === 'string'
      ? error
      : typeof error;
  return text.replace(/\n[^]*/, '').slice(0, ERROR_CHARACTERS_MAX);
}

/** A program ends its run, so it is the reason for each step that was still waiting. @param returnedUs - When it returned. */
export const withReturn = (account: Account, returnedUs: number): Account =>
  account.map((one) => {
    if (one.outcome !== 'missed' || !('id' in one.text) || one.text.id !== 'account.step') return one;
    const { id, params } = one.text;
    return WAITING.includes(params.why) ? { ...one, text: { id, params: { ...params, returnedUs } } } : one;
  });

/** @param paused - The clients that have been paused. @param kept - How many of the first steps are the user's. */
export function pauseEntries(
  steps: readonly AuthoredStep[],
  paused: readonly number[],
  kept: number,
  nowUs: number,
): Account {
  return steps.flatMap((step, index): Account => {
    if (!('pauseClient' in step) || kept === 0) return [];
    const isSeen = paused.includes(Number(step.pauseClient.by ?? 1));
    if (index >= kept) return [isSeen ? ADDED_SEEN : ADDED_MISSED];
    const name = `pause ${index + 1}`;
    const why = 'at' in step && micros(step.at) > nowUs ? 'late' : 'noClient';
    return [isSeen ? { kind: 'step', name, outcome: 'seen' } : { ...missedStep(step, { why }), name }];
  });
}
