/**
 * The verbs of interventions and their arguments, in the order of menus and help. Reader, writer and help use
 * this table, so they always know the same verbs.
 */
import { passingFaults, type verbs } from '../words/vocabulary.ts';
import {
  assignment,
  client,
  clientName,
  decimal,
  direction,
  flag,
  integer,
  latency,
  link,
  memberList,
  messageFields,
  messageType,
  name,
  newData,
  nth,
  oneOf,
  operations,
  pair,
  pairOrAll,
  type Part,
  quotable,
  server,
  servers,
  sides,
  time,
  within,
  word,
  znodeWithData,
} from './parts.ts';
import { faultCatalogue, type FaultGroup, isFaultVerb } from '../words/faults.ts';

/** A `multi` has a list of changes, for which there are no words. */
export type InterventionName = Exclude<(typeof verbs)[number], 'expect' | 'multi'>;

/** The subject of a verb, for menus. */
export type InterventionGroup = FaultGroup;

/** An optional part, which follows the required words in any order. */
interface Option {
  /** The word before its value; null if the value needs none. */
  readonly key: string | null;
  readonly part: Part;
}

export interface InterventionVerb {
  readonly verb: InterventionName;
  readonly group: InterventionGroup;
  /** Whether the verb stands for an object even where no word follows. */
  readonly isObject: boolean;
  /** The required words, in their order. */
  readonly needs: readonly Part[];
  readonly options: readonly Option[];
  /** The whole intervention as the help shows it: `cut A-B A>B [for TIME]`. */
  readonly usage: string;
}

/** `apart 100ms`. */
const key = (word: string, part: Part): Option => ({ key: word, part });
const bare = (part: Part): Option => ({ key: null, part });

const commandLine = [
  key('release', word('release', 'RELEASE', 'release')),
  key('startup', time('startup')),
  key('listening', time('listening')),
  key('myid', integer('myid')),
  key('members', memberList('members')),
];

const port = oneOf('port', ['election', 'quorum']);

/** A place on a disk, by the word before it. */
const places = [
  key('record', within('of', integer('record'))),
  key('cell', within('of', word('cell', 'CELL', 'word'))),
  key('file', within('of', name('file'))),
];

interface Entry {
  readonly isObject?: boolean;
  readonly needs: readonly Part[];
  readonly options?: readonly Option[];
}

/** Requests of clients are an object below the verb. */
const asked = (verb: InterventionName, needs: readonly Part[], ...options: readonly Option[]): Entry => ({
  needs: [server('through'), ...needs].map((part) => within(verb, part)),
  options: [key('client', integer('client')), ...options].map((option) => ({
    ...option,
    part: within(verb, option.part),
  })),
});

/** What a client does with znodes, watches and its session. It needs no word: without any, client 1 does it. */
const done = (verb: InterventionName, needs: readonly Part[], ...options: readonly Option[]): Entry => ({
  isObject: true,
  needs: needs.map((part) => within(verb, part)),
  options: [...options, key('by', clientName)].map((option) => ({
    ...option,
    part: within(verb, option.part),
  })),
});

const connecting = [
  key('through', server('through')),
  key('timeout', time('timeout')),
  key('host', name('host')),
];
const znode = quotable('path', 'PATH', 'znode');
const reading = [bare(flag('watch')), bare(flag('sync')), ...connecting];
const version = key('version', integer('version'));

const session = key('session', word('session', 'own|kept', 'word'));

const anyClient = (verb: InterventionName): Part => ({ ...client(verb, '[CLIENT]'), otherwise: 'any' });

const table: Readonly<Record<InterventionName, Entry>> = {
  kill: { needs: [servers('kill')] },
  powerOff: {
    needs: [servers('powerOff')],
    options: [bare(oneOf('unsynced', ['lost', 'prefix', 'torn']))],
  },
  restart: { needs: [servers('restart')], options: commandLine },
  start: {
    needs: [servers('start')],
    options: [key('apart', time('apart')), ...commandLine],
  },
  pause: { needs: [servers('pause')] },
  resume: { needs: [servers('resume')] },
  clock: {
    needs: [servers('clock')],
    options: [key('rate', decimal('rate')), key('jump', time('jump'))],
  },
  newAddress: { needs: [servers('newAddress')] },
  settle: { needs: [servers('settle')] },
  cut: { needs: [link('cut')], options: [key('port', port), bare(flag('refuse'))] },
  heal: { needs: [pairOrAll('heal')] },
  partition: { needs: [sides('partition')] },
  delay: { needs: [link('delay'), latency('latency')] },
  slow: { needs: [{ ...servers('slow'), usage: 'IDS' }, latency('latency')] },
  flap: {
    needs: [pair('flap')],
    options: [key('down', time('down')), key('up', time('up'))],
  },
  bridge: { needs: [server('bridge')], options: [key('among', servers('among'))] },
  ring: { needs: [servers('ring')] },
  majoritiesRing: { needs: [servers('majoritiesRing')] },
  reset: { needs: [pair('reset')] },
  forget: { needs: [pair('forget')] },
  dropPackets: { needs: [link('dropPackets'), decimal('percent')] },
  blockPort: { needs: [{ ...servers('blockPort'), usage: 'IDS' }, port], options: [bare(flag('refuse'))] },
  loseName: { needs: [{ ...servers('loseName'), usage: 'IDS' }] },
  restoreName: { needs: [{ ...servers('restoreName'), usage: 'IDS' }] },
  hold: {
    needs: [direction('hold')],
    options: [bare(messageType), bare(messageFields), bare(nth), key('as', name('as'))],
  },
  letGo: { needs: [name('letGo')] },
  slowDisk: {
    needs: [servers('slowDisk'), latency('latency')],
    options: [key('operations', operations)],
  },
  failDisk: {
    needs: [servers('failDisk')],
    options: [key('operations', operations), key('failures', integer('failures'))],
  },
  repairDisk: { needs: [servers('repairDisk')] },
  fillDisk: { needs: [servers('fillDisk')] },
  freeDisk: { needs: [servers('freeDisk')] },
  flipByte: { needs: [servers('flipByte')], options: places },
  loseDisk: { needs: [servers('loseDisk')] },
  write: asked(
    'write',
    [assignment],
    session,
    key('count', integer('count')),
    key('window', integer('window')),
  ),
  read: asked('read', [znode], session),
  sync: asked('sync', [], session),
  open: asked('open', []),
  close: asked('close', []),
  create: done(
    'create',
    [znodeWithData],
    bare(flag('ephemeral')),
    bare(flag('sequential')),
    bare(flag('container')),
    key('ttl', time('ttl')),
    key('acl', quotable('acl', 'ACL', 'word')),
    key('nextSequence', integer('nextSequence')),
    key('firstVersion', integer('firstVersion')),
    ...connecting,
  ),
  set: done('set', [newData], version, ...connecting),
  delete: done('delete', [znode], version, ...connecting),
  get: done('get', [znode], ...reading),
  children: done('children', [znode], ...reading),
  exists: done('exists', [znode], ...reading),
  watch: done('watch', [znode], bare(flag('below')), ...connecting),
  expire: { needs: [{ ...client('expire', 'SESSION|CLIENT|all'), thing: 'session' }] },
  disconnect: { needs: [anyClient('disconnect')] },
  isolate: {
    needs: [client('isolate')],
    options: [key('with', { ...servers('with'), usage: 'IDS' }), bare(flag('refuse')), bare(flag('expires'))],
  },
  moveClient: { needs: [client('moveClient'), servers('to')] },
  loseRequest: { needs: [anyClient('loseRequest')] },
  loseReply: { needs: [anyClient('loseReply')] },
  commitLate: { needs: [anyClient('commitLate')] },
  lag: { needs: [servers('lag'), time('upTo')] },
  reconfig: done(
    'reconfig',
    [],
    ...['add', 'remove', 'members', 'observers'].map((list) => key(list, memberList(list))),
    key('version', word('version', 'HEX', 'word')),
    ...connecting,
  ),
  closeSession: done('closeSession', []),
  killClient: done('killClient', []),
  pauseClient: done('pauseClient', []),
};

const FOR: Option = key('for', time('for'));

/** In the order of menus and help. */
export const interventionVerbs: readonly InterventionVerb[] = Object.entries(table).map(
  ([verb, { needs, options: own = [], isObject = false }]) => {
    const options = passingFaults.includes(verb as InterventionName) ? [...own, FOR] : own;
    return {
      verb: verb as InterventionName,
      group: isFaultVerb(verb) ? faultCatalogue[verb].group : 'client',
      isObject,
      needs,
      options,
      usage: [
        verb,
        ...needs.map(({ usage }) => usage),
        ...options.map(({ key: word, part }) => `[${word === null ? '' : `${word} `}${part.usage}]`),
      ].join(' '),
    };
  },
);
