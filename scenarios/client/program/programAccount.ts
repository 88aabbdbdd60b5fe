/** What a program and the pauses of its clients add to the account of its ensemble. */
import { operationOf, pathsOf } from '../../../model/client/faults/requestPattern.ts';
import type { ClientRequest } from '../../../model/outcomes/replies.ts';
import type { Account, Entry } from '../../run/account/account.ts';
import { refusalIn } from '../../run/account/effects.ts';
import { ADDED_MISSED, ADDED_SEEN, missedStep } from '../../run/account/steps.ts';
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import type { Message } from '../../text/message.ts';
import type { ProgramClient } from './programClient.ts';

const nameOf = (request: ClientRequest): string =>
  [operationOf(request) ?? request.type, ...pathsOf(request).slice(0, 1)].join(' ');

/** Of a program that has returned. */
export function requestEntries({ history, clientCount: clients, connecting }: ProgramClient): Account {
  const asked = history.requests.flatMap((one) => {
    const request = one.request as ClientRequest;
    return ['close', null].includes(operationOf(request)) ? [] : [{ ...one, request }];
  });
  // A watch that is set again whenever it fires is often under way.
  const open = asked.filter(
    ({ request, reply, error }) => reply === null && error === null && !('watch' in request && request.watch),
  );
  const refused = asked.flatMap(({ request, reply, error }) => {
    const why = reply === null ? error : refusalIn(request, reply);
    return why === null ? [] : [{ first: nameOf(request), error: why }];
  });
  const underWay = [
    ...open.map(({ request }) => nameOf(request)),
    ...Array<string>(connecting).fill('connect'),
  ];
  const [firstOpen] = underWay;
  const [firstRefused] = refused;
  return [
    entry('clients', clients === 0 && { id: 'account.noClient', params: {} }),
    entry(
      'awaited',
      firstOpen !== undefined && {
        id: 'account.underWay',
        params: { count: underWay.length, first: firstOpen },
      },
    ),
    entry(
      'requests',
      firstRefused !== undefined &&
        refused.length === asked.length && { id: 'account.allRefused', params: firstRefused },
    ),
    { kind: 'program', name: 'end', outcome: 'seen' },
  ];
}

const entry = (name: string, missed: Message | false): Entry =>
  missed === false
    ? { kind: 'run', name, outcome: 'seen' }
    : { kind: 'run', name, outcome: 'missed', text: missed };

/** @param paused - The clients that have been paused. @param kept - How many of the first steps are the user's. */
export function pauseEntries(
  steps: readonly AuthoredStep[],
  paused: readonly number[],
  kept: number,
): Account {
  return steps.flatMap((step, index): Account => {
    if (!('pauseClient' in step) || kept === 0) return [];
    const isSeen = paused.includes(Number(step.pauseClient.by ?? 1));
    if (index >= kept) return [isSeen ? ADDED_SEEN : ADDED_MISSED];
    const name = `pause ${index + 1}`;
    return [
      isSeen ? { kind: 'step', name, outcome: 'seen' } : { ...missedStep(step, { why: 'noClient' }), name },
    ];
  });
}
