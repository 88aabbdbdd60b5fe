/** Reads a recording of what an operator and some clients did to an ensemble: reconfigurations, restarts, read-only mode. */
import { fourLetterWords } from '../../../apps/serve/fourLetterWords/words.ts';
import type { RecordedLine } from '../../../scenarios/story/syntax/json.ts';
import { SERVER_ID_MAX } from '../../../scenarios/story/words/vocabulary.ts';
import type { Path } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { zxidAt } from '../readRecording.ts';
import {
  anything,
  boolean,
  byKey,
  checked,
  integer,
  type Keyed,
  listOf,
  object,
  orNull,
  text,
  type ValueOf,
  word,
} from '../../../scenarios/story/shape/typed.ts';
import { ownListOf } from './ownList.ts';
import { requestOf, sentZxidAt } from './requests.ts';
import { parsedCase } from '../mistake.ts';

const server = integer(1, SERVER_ID_MAX);
const servers = listOf(server, 1);
const ms = integer(1, 86_400_000);

const config = object(
  {
    release: word('3.8.0', '3.9.5'),
    tickTime: ms,
    initLimit: integer(1, 1_000),
    syncLimit: integer(1, 1_000),
    reconfigEnabled: boolean,
  },
  {
    maxSessionTimeout: ms,
    leaderConnectDelayDuringRetryMs: ms,
    maxNotificationInterval: ms,
    standaloneEnabled: boolean,
    readOnlyMode: boolean,
    localSessionsEnabled: boolean,
    localSessionsUpgradingEnabled: boolean,
  },
);

const kinds = [
  'start',
  'kill',
  'pause',
  'resume',
  'settle',
  'logged',
  'connect',
  'call',
  'send',
  'receive',
  'poll',
  'word',
  'learners',
] as const;

function inputOf(kind: (typeof kinds)[number], action: unknown, path: Path) {
  switch (kind) {
    case 'start': {
      const given = checked(object({ servers }, { members: orNull(listOf(text, 1)) }), action, path);
      const { members = null } = given;
      return {
        kind,
        servers: given.servers,
        list: members === null ? null : ownListOf(members, [...path, 'members']),
      };
    }
    case 'kill':
    case 'pause':
    case 'resume':
      return { kind, servers: checked(object({ servers }), action, path).servers };
    case 'settle':
      return { kind };
    case 'logged': {
      const given = checked(object({ servers, zxid: text }), action, path);
      return { kind, servers: given.servers, zxid: zxidAt(given.zxid, [...path, 'zxid']) };
    }
    case 'connect': {
      const optional = { readOnly: boolean, superuser: boolean, resume: orNull(text), lastZxid: text };
      const { lastZxid = '0x0', ...given } = checked(
        object({ client: text, server }, optional),
        action,
        path,
      );
      return { ...given, kind, lastZxidSeen: sentZxidAt(lastZxid, [...path, 'lastZxid']) };
    }
    case 'call':
    case 'send':
      return {
        kind,
        client: checked(object({ client: text }), action, path).client,
        request: requestOf(action, path),
      };
    case 'receive':
    case 'poll':
      return { kind, client: checked(object({ client: text }), action, path).client };
    case 'word':
      return { ...checked(object({ server, word: word(...fourLetterWords) }), action, path), kind };
    case 'learners':
      return { kind, server: checked(object({ server }), action, path).server };
  }
}

export type Input = ReturnType<typeof inputOf>;

export interface RecordedOperations {
  readonly name: string;
  readonly config: ValueOf<typeof config>;
  /** Runs of 3.8.0 were left out in which an ACK overtook that of NEWLEADER. */
  readonly ackRace: boolean;
  readonly actions: readonly {
    readonly input: Input;
    readonly recorded: Keyed;
    /** Dotted paths that are not compared. */
    readonly timing: readonly string[];
  }[];
}

/** @throws ScenarioError with its position. */
export const readOperations = (line: RecordedLine): RecordedOperations =>
  parsedCase(line, (value) => {
    const read = checked(
      object({ case: text, config, actions: listOf(byKey(anything), 1, 10_000) }, { ackRace: boolean }),
      value,
    );
    const actions = read.actions.map((recorded, index) => {
      const path = ['actions', index];
      const { do: kind, timing = [] } = checked(
        object({ do: word(...kinds) }, { timing: listOf(text) }),
        recorded,
        path,
      );
      return { input: inputOf(kind, recorded, path), recorded, timing };
    });
    return { name: read.case, config: read.config, ackRace: read.ackRace ?? false, actions };
  });

/** Recordings of elections have actions too, but not this setting. */
export const isOfOperations = ({ config: settings }: Keyed): boolean =>
  typeof settings === 'object' && settings !== null && Object.hasOwn(settings, 'reconfigEnabled');
