/**
 * Reads one case of a recording from its line of JSON and checks everything. Reports the first mistake with
 * line and column.
 */
import { UNTRUSTED_ZXID, type Zxid } from '../../model/index.ts';
import { type Path, ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { clip } from '../../scenarios/story/syntax/time.ts';
import { readZxid } from '../../scenarios/story/syntax/zxidText.ts';
import { settingsOf } from './javaProperties.ts';
import type {
  FoundOn,
  LoggedEvent,
  RecordedAction,
  RecordedConfig,
  RecordedServer,
  Recording,
} from './recording.ts';
import {
  anything,
  boolean,
  byKey,
  checked,
  integer,
  listOf,
  object,
  orNull,
  text,
  type ValueOf,
  word,
} from '../../scenarios/story/shape/typed.ts';
import { seconds, secondsToUs } from './seconds.ts';
import { CaptureMistake, parsedCase } from './mistake.ts';
import { captureMessage } from './texts.ts';

/** ZooKeeper's own limit for a sid. */
const SID_MAX = 255;
const TICK_MS_MAX = 3_600_000;
const TICKS_MAX = 10_000;
const EPOCH_MAX = 2_097_151;
const NODES_MAX = 100_000;
/** Each session is a client, and a process of the kernel. */
export const SESSIONS_MAX = 3_000;

const configShape = object({
  servers: listOf(integer(1, SID_MAX), 1, SID_MAX),
  observers: listOf(anything),
  java: listOf(text),
  tickTime: integer(1, TICK_MS_MAX),
  initLimit: integer(1, TICKS_MAX),
  syncLimit: integer(1, TICKS_MAX),
});
const actionShape = object({
  t: seconds,
  do: word('start', 'kill', 'sigstop', 'sigcont', 'write', 'write-no-answer', 'exists'),
});
const epoch = orNull(integer(0, EPOCH_MAX));
const serverShape = object(
  { up: boolean, acceptedEpoch: epoch, currentEpoch: epoch },
  { state: orNull(text), zxid: orNull(text) },
);
const eventShape = object({ t: seconds, sid: anything, ev: text });
const caseShape = object({
  case: text,
  kind: text,
  config: anything,
  actions: listOf(actionShape),
  snapshots: listOf(object({ servers: byKey(serverShape), label: text, t: seconds }), 1),
  events: listOf(eventShape),
});

/**
 * @param json - One line of the file.
 * @param line - Its number, counted from 1.
 * @throws ScenarioError with its position.
 */
export const readRecording = (json: string, line: number): Recording =>
  parsedCase({ text: json, line }, (value) => {
    const found = checked(caseShape, value);
    const config = configOf(found.config);
    const { servers } = config;
    settingsOf(config.java, ['config', 'java']);
    const actions = found.actions.map((action, index) => actionOf(action, index, servers));
    requireSessions(actions);
    const snapshots = found.snapshots.map((snapshot, index) => ({
      index,
      label: snapshot.label,
      atUs: secondsToUs(snapshot.t),
      servers: Object.entries(snapshot.servers)
        .map(([key, server]) => serverAt(server, ['snapshots', index, 'servers', key], servers))
        .sort((a, b) => a.sid - b.sid),
    }));
    const events = found.events
      .flatMap((event, index) => eventAt(event, ['events', index], servers) ?? [])
      .sort((a, b) => a.atUs - b.atUs);
    return { name: found.case, kind: found.kind, config, actions, snapshots, events };
  });

export function configOf(value: unknown): RecordedConfig {
  const config = checked(configShape, value, ['config']);
  const { servers, tickTime, initLimit, syncLimit, java } = config;
  const twice = servers.findIndex((sid, index) => servers.indexOf(sid) < index);
  if (twice >= 0) {
    const params = { server: servers[twice] as number };
    throw new ScenarioError(['config', 'servers', twice], { id: 'error.duplicateServer', params });
  }
  const observers = config.observers.map((sid, index) => sidAt(sid, ['config', 'observers', index], servers));
  if (servers.every((sid) => observers.includes(sid)))
    throw new ScenarioError(['config', 'observers'], { id: 'error.noVoters', params: {} });
  return { servers: servers.toSorted((a, b) => a - b), observers, tickTime, initLimit, syncLimit, java };
}

function requireSessions(actions: readonly RecordedAction[]): void {
  let found = 0;
  for (const action of actions) {
    if (action.do === 'exists') found += action.result.length;
    else if (action.do === 'write' || action.do === 'write-no-answer') found++;
  }
  if (found > SESSIONS_MAX)
    throw new CaptureMistake(
      ['actions'],
      captureMessage('capture.tooManySessions', { found, max: SESSIONS_MAX }),
    );
}

function actionOf(
  action: ValueOf<typeof actionShape>,
  index: number,
  servers: readonly number[],
): RecordedAction {
  const path = ['actions', index];
  const at = { index, atUs: secondsToUs(action.t) };
  const verb = action.do;
  if (verb === 'exists') {
    const found = checked(object({ path: text, result: byKey(text) }), action, path);
    const result = Object.entries(found.result).map(
      ([key, reply]): FoundOn => ({
        sid: sidAt(key, [...path, 'result', key], servers),
        found: reply === 'OK' ? true : reply === 'NONODE' ? false : null,
      }),
    );
    result.sort((a, b) => a.sid - b.sid);
    return { ...at, do: verb, path: znodeAt(found.path, [...path, 'path']), result };
  }
  const sid = sidAt(checked(object({ sid: anything }), action, path).sid, [...path, 'sid'], servers);
  if (verb !== 'write' && verb !== 'write-no-answer') return { ...at, do: verb, sid };
  const { count, first } = checked(object({ count: integer(1, NODES_MAX), first: text }), action, path);
  return { ...at, do: verb, sid, count, first: znodeAt(first, [...path, 'first']) };
}

function serverAt(
  server: ValueOf<typeof serverShape>,
  path: Path,
  servers: readonly number[],
): RecordedServer {
  const { up, state = null, zxid: hex = null, acceptedEpoch, currentEpoch } = server;
  const zxid = hex === null ? null : zxidAt(hex, [...path, 'zxid']);
  return { sid: sidAt(path.at(-1), path, servers), up, state, zxid, acceptedEpoch, currentEpoch };
}

/** @returns Null for a line of the log that is not compared. */
function eventAt(
  event: ValueOf<typeof eventShape>,
  path: Path,
  servers: readonly number[],
): LoggedEvent | null {
  const textAt = (key: string): string => checked(object({ [key]: text }), event, path)[key] as string;
  const at = { atUs: secondsToUs(event.t), sid: sidAt(event.sid, [...path, 'sid'], servers) };
  const { ev } = event;
  switch (ev) {
    case 'elect.start':
    case 'sync.trunc':
      return { ...at, ev };
    case 'state':
      return { ...at, ev, state: textAt('state') };
    case 'newleader':
      return { ...at, ev, zxid: zxidAt(textAt('zxid'), [...path, 'zxid']) };
    case 'sync.with': {
      const found = checked(object({ learner: anything, peer: text }), event, path);
      const learner = sidAt(found.learner, [...path, 'learner'], servers);
      return { ...at, ev, learner, peer: zxidAt(found.peer, [...path, 'peer']) };
    }
    case 'sync.send':
      return { ...at, ev, what: textAt('what'), rest: textAt('rest') };
    case 'newleader.ack.refused':
    case 'leader.lost':
      return { ...at, ev, what: textAt('what') };
    default:
      return null;
  }
}

function znodeAt(found: string, path: Path): string {
  if (found.startsWith('/') && found.length > 1) return found;
  throw new CaptureMistake(path, captureMessage('capture.badPath', { found: found.slice(0, 40) }));
}

/** Hexadecimal digits, with or without `0x`: ZooKeeper's log has both. −1 has all bits set. */
export function zxidAt(hex: string, path: Path): Zxid {
  const digits = hex.replace(/^0x/, '');
  const zxid = readZxid(digits === 'ffffffffffffffff' ? UNTRUSTED_ZXID : `0x${digits}`);
  if (typeof zxid === 'number') return zxid;
  throw new CaptureMistake(path, captureMessage('capture.badZxid', { found: clip(hex) }));
}

/** @returns The sid of one of these servers, given as a number or as text. */
function sidAt(value: unknown, path: Path, servers: readonly number[]): number {
  const isDigits = typeof value === 'string' && /^\d{1,15}$/.test(value);
  const server = checked(integer(Number.MIN_SAFE_INTEGER), isDigits ? Number(value) : value, path);
  if (servers.includes(server)) return server;
  throw new ScenarioError(path, { id: 'error.noSuchServer', params: { server, servers } });
}
