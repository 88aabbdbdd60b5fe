/** Words of the panel Events: English. */
import { type ClientLabel, clientText } from '../trace/clientText.ts';
import type { QueryMistake } from '../tables/events/query.ts';

const mistakes: Readonly<Record<QueryMistake['problem'], string>> = {
  unknownKey: 'unknown key; known keys are node, peer, kind, t, row, event, weight',
  noNumber: 'expected a number, or several separated by commas',
  noTime: 'expected a time such as 2s or 350ms',
  noWeight: 'expected key, detail or silent',
  noOrder: '< and > take a single number or time',
  noValue: 'missing value',
};

export const eventsInEnglish = {
  search: 'Find',
  searchHelp: 'text, node=3 kind=vote* t>=2s row<400',
  servers: 'Process',
  outside: 'outside',
  client: (p: { client: ClientLabel }) => clientText(p.client, 'client'),
  family: 'Type',
  families: {
    narrated: 'summary',
    messages: 'messages',
    timers: 'timers',
    disk: 'disk',
    faults: 'faults',
    all: 'everything',
  },
  causesOf: (p: { row: number }) => `Only causes of entry ${p.row}`,
  asIs: 'Show all entries',
  count: (p: { rows: string; all: string }) => `${p.rows} of ${p.all} entries`,
  none: 'No matching entries.',
  partly: (p: { here: string; all: string }) =>
    `Text was searched only in the loaded entries (${p.here} of ${p.all}). Kinds of events were searched in all entries.`,
  mistake: ({ term, problem }: QueryMistake) => `${term}: ${mistakes[problem]}.`,
  columns: { row: 'Entry', time: 'Time', since: 'Delta', node: 'Process', what: 'Event' },
  list: 'Trace entries. Up and Down move, Enter goes to the entry.',
  onItsWay: '…',
  /** Rows without a sentence of their own, by their kind in the trace. */
  kinds: {
    fault: 'a step of the story',
    start: 'starts',
    boot: 'process starts',
    post: 'puts into a queue',
    handOver: 'takes from a queue',
    send: 'sends',
    deliver: 'receives',
    duplicate: 'a message is duplicated',
    timerSet: 'sets a timer',
    timerFire: 'a timer fires',
    timerCancel: 'cancels a timer',
    open: 'connects',
    accepted: 'accepts a connection',
    connected: 'is connected',
    refused: 'connection refused',
    closed: 'peer closed the connection',
    close: 'closes a connection',
    diskWrite: 'writes to its disk',
    diskDone: 'disk write finished',
    delayChange: 'link latency changes',
    reset: 'connection reset',
    command: 'the story sends a request',
    phaseChanged: 'enters a phase',
    stateChanged: 'changes state',
  } as Readonly<Record<string, string>>,
  plain: (p: { kind: string; detail: string; peer: number }) =>
    [p.kind, p.detail, p.peer === 0 ? '' : `(${p.peer})`].filter((part) => part !== '').join(' '),
};
