/**
 * Whether the model answers a recorded sequence as the real server did: each field of each reply, every event, and the tree and the watches at
 * the end.
 */
import { isWrite, type Request } from '../../../model/requests/request.ts';
import { defaultSettings, type ServiceSettings } from '../../../model/requests/serviceRules.ts';
import type { Zxid } from '../../../model/zxid.ts';
import { fieldDifferences } from '../../../sim/index.ts';
import type { Keyed } from '../decode.ts';
import { dumpOf } from './dump.ts';
import type { Sequence, Step } from './sequence.ts';
import { type ReplyFields, replyFieldsOf } from './replyFields.ts';
import type { StepDifference } from './stepDifference.ts';
import { type Served, Standalone } from './standalone.ts';

/** Release 3.8.0 as Debian builds it: with the patch for CVE-2024-23944, and without the check of `exists` that came with it elsewhere. */
const settings: ServiceSettings = {
  ...defaultSettings('3.8.0'),
  rules: { ...defaultSettings('3.8.0').rules, eventsNeedRead: true },
  extendedTypes: true,
};

/** @returns The first difference of each step that differs. After the first such step the two servers may hold different trees. */
export function differencesOf({ steps }: Sequence): readonly StepDifference[] {
  const differences: StepDifference[] = [];
  const server = new Standalone(settings);
  const cuts = cutsOf(steps);
  for (const [index, step] of steps.entries()) {
    for (const { client } of cuts.filter((cut) => isDue(cut, index, step, server.tree.lastZxid)))
      server.disconnect(client);
    const simulated = take(server, step);
    if (!('recorded' in step)) continue;
    const [first] = fieldDifferences(answered(step), simulated);
    if (first === undefined) continue;
    differences.push({
      field: `steps[${index}].${first.path}`,
      recorded: first.a ?? null,
      simulated: first.b ?? null,
    });
  }
  return differences;
}

/** A connection that was cut while other clients continued. */
interface Cut {
  readonly client: string;
  /** The client's last step on it, and the step at which it has a new one. */
  readonly last: number;
  readonly until: number;
  /** Where the server stood when it was cut. */
  readonly lastZxid: Zxid;
}

const cutsOf = (steps: readonly Step[]): readonly Cut[] =>
  steps.flatMap((step, until): readonly Cut[] => {
    if (step.type !== 'reconnect') return [];
    const { client, lastZxid } = step;
    const last = steps.slice(0, until).findLastIndex((other) => 'client' in other && other.client === client);
    return [{ client, last, until, lastZxid }];
  });

/** @returns Whether this step is the first to go beyond the zxid of the cut. */
const isDue = ({ last, until, lastZxid }: Cut, index: number, step: Step, zxid: Zxid): boolean =>
  index > last && index < until && zxid >= lastZxid && (step.type !== 'request' || isWrite(step.request));

/** @returns What a step answered, in the words of the recording. */
function take(server: Standalone, step: Step): ReplyFields {
  switch (step.type) {
    case 'connect':
      server.open(step.client, step.timeoutMs);
      return {};
    case 'reconnect':
      server.reconnect(step.client);
      return {};
    case 'dump':
      if (step.isAfterRestart) server.restart();
      return dumpOf(server);
    case 'request': {
      const served = server.serve(step.client, step.request);
      const { reply } = served;
      const header = reply === null ? {} : { err: reply.error, zxid: reply.zxid };
      const shown = { ...header, ...replyFieldsOf(reply?.body ?? null), events: eventsOf(served, step) };
      return inOrder(shown, step.request);
    }
  }
}

const LOST = 'connection lost';

/** Events by client, in the order in which they come. What a client is sent that closes its session was not recorded. */
function eventsOf({ deliveries, closes }: Served, { client, request }: RequestStep): ReplyFields {
  const events: Record<string, unknown[]> = {};
  const isClosing = request.type === 'closeSession';
  for (const { connection: receiver, event } of deliveries) {
    if (!isClosing || receiver !== client)
      events[receiver] = [...(events[receiver] ?? []), [event.type, event.path]];
  }
  if (closes && !isClosing) events[client] = [...(events[client] ?? []), LOST];
  return events;
}

type RequestStep = Extract<Step, { type: 'request' }>;

/** Fields that say what was asked, and where it stands. */
const asked = ['seq', 'i', 'c', 'op', 'args', 'label'];

function answered(step: Extract<Step, { recorded: Keyed }>): ReplyFields {
  const fields = Object.entries(step.recorded).filter(([key]) => !asked.includes(key));
  const recorded = Object.fromEntries(fields);
  return step.type === 'dump' ? recorded : inOrder({ events: {}, ...recorded }, step.request);
}

/** Sorts what a real server sends in the order of Java's hashes: identities, and the events of several ephemerals that end together. */
function inOrder(shown: ReplyFields, { type }: Request): ReplyFields {
  const { who, events } = shown;
  if (type === 'whoAmI') return { ...shown, who: sorted(who) };
  if (type !== 'closeSession' || typeof events !== 'object' || events === null) return shown;
  const byClient = Object.entries(events).map(([client, received]) => [client, sorted(received)] as const);
  return { ...shown, events: Object.fromEntries(byClient) };
}

const sorted = (values: unknown): unknown =>
  Array.isArray(values)
    ? values.toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1))
    : values;
