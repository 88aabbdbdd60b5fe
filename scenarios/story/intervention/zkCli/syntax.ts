/** The commands of zkCli, and `client`, with their options and arguments. Source: the subclasses of `CliCommand`. */

export interface Syntax {
  /** What follows the name, as the list of commands shows it. */
  readonly usage: string;
  /** Letters, a colon after those with a value: `sv:`. */
  readonly options?: string;
  /** Options of several letters, each with a value. */
  readonly longOptions?: readonly string[];
  /** How many arguments it needs. */
  readonly needs?: number;
  /** How many it takes at most; by default as many as it needs. */
  readonly takes?: number;
  /** The options that a step of a story can express. Absent: no step does what the command does. */
  readonly inSteps?: string;
}

const MEMBER = 'id=host:port1:port2;port3[,...]';

const table = {
  addWatch: {
    usage:
      '[-m mode] path # optional mode is one of [PERSISTENT, PERSISTENT_RECURSIVE] - default is PERSISTENT_RECURSIVE',
    options: 'm:',
    needs: 1,
    inSteps: 'm',
  },
  addauth: { usage: 'scheme auth', needs: 1, takes: 2 },
  client: { usage: 'number [host:port]', needs: 1, takes: 2 },
  close: { usage: '', inSteps: '' },
  config: { usage: '[-c] [-w] [-s]', options: 'cws' },
  connect: { usage: 'host:port', takes: 1 },
  create: {
    usage: '[-s] [-e] [-c] [-t ttl] path [data] [acl]',
    options: 'sect:',
    needs: 1,
    takes: 3,
    inSteps: 'sect',
  },
  delete: { usage: '[-v version] path', options: 'v:', needs: 1, takes: 2, inSteps: 'v' },
  deleteall: { usage: 'path [-b batch size]', options: 'b:', needs: 1 },
  delquota: { usage: '[-n|-b|-N|-B] path', options: 'nbNB', needs: 1 },
  exit: { usage: '' },
  get: { usage: '[-s] [-w] [-b] [-x] path', options: 'swbx', needs: 1, takes: 2, inSteps: 'w' },
  getAcl: { usage: '[-s] path', options: 's', needs: 1 },
  getAllChildrenNumber: { usage: 'path', needs: 1 },
  getEphemerals: { usage: '[path]', takes: 1 },
  help: { usage: '[command]', takes: 1 },
  history: { usage: '' },
  listquota: { usage: 'path', needs: 1 },
  ls: { usage: '[-s] [-w] [-R] path', options: 'swR', needs: 1, takes: 2, inSteps: 'w' },
  printwatches: { usage: 'on|off', takes: 1 },
  quit: { usage: '' },
  reconfig: {
    usage: `[-s] [-v version] [-file path] | [-members ${MEMBER}] | [-add ${MEMBER}] [-remove serverId[,...]]`,
    options: 'sv:',
    longOptions: ['file', 'members', 'add', 'remove'],
    inSteps: 'v',
  },
  redo: { usage: 'cmdno', needs: 1 },
  removewatches: { usage: 'path [-c|-d|-a] [-l]', options: 'cdpral', needs: 1 },
  set: { usage: 'path data [-s] [-v version] [-b]', options: 'sv:b', needs: 2, takes: 3, inSteps: 'vb' },
  setAcl: { usage: '[-s] [-v version] [-R] path acl', options: 'sv:R', needs: 2 },
  setquota: { usage: '-n|-b|-N|-B val path', options: 'n:b:N:B:', needs: 1 },
  stat: { usage: '[-w] path', options: 'w', needs: 1, takes: 2, inSteps: 'w' },
  sync: { usage: 'path', needs: 1, inSteps: '' },
  version: { usage: '' },
  whoami: { usage: '' },
} satisfies Record<string, Syntax>;

export type CommandName = keyof typeof table;
export type StepCommandName = {
  [Name in CommandName]: (typeof table)[Name] extends { inSteps: string } ? Name : never;
}[CommandName];

export const zkCliSyntax: Readonly<Record<CommandName, Syntax>> = table;

/** Until 3.7.0. */
export const oldNames: ReadonlyMap<string, readonly [CommandName, ...string[]]> = new Map([
  ['rmr', ['deleteall']],
  ['ls2', ['ls', '-s']],
]);

/** @returns The command that a word stands for; null if zkCli has none. */
export const commandNamed = (word: string): CommandName | null =>
  Object.hasOwn(table, word) ? (word as CommandName) : (oldNames.get(word)?.[0] ?? null);

export const usageOf = (name: CommandName): string => `${name} ${table[name].usage}`.trimEnd();
