/** Texts of `zablab shell`: English. Errors of ZooKeeper's own commands stay as zkCli words them. */
import type { CommandName } from '../../../scenarios/story/intervention/zkCli/syntax.ts';

const shellCommands: Readonly<Record<CommandName, string>> = {
  addWatch:
    'Watches a znode, and everything below it, until removewatches. -m PERSISTENT: only the znode and the names of its children.',
  addauth:
    'Adds an identity to this session, such as addauth digest user:password. Znodes can be restricted to it.',
  client: 'Switches to another client with its own session; client 1 switches back.',
  close: 'Ends the session: its ephemeral znodes are deleted.',
  config: 'Prints the members of the ensemble. -c: their addresses for clients.',
  connect: 'Ends the session, and opens a new one, at this server if one is given.',
  create:
    'Creates a znode. -s adds a number to its name; -e deletes it with the session; -c deletes it after its last child; -t deletes it after this many milliseconds without a change.',
  delete: 'Deletes a znode without children. -v: only if its data has this version.',
  deleteall: 'Deletes a znode and everything below it.',
  delquota: 'Removes the quota of a path, or one limit of it.',
  exit: 'Ends the shell.',
  get: 'Prints the data of a znode. -s: also print its stat; -w: set a watch; -b, -x: as base64, as hexadecimal numbers.',
  getAcl:
    'Prints who may do what with a znode: c create children, d delete children, r read, w write, a set this list.',
  getAllChildrenNumber: 'Counts all znodes below a path.',
  getEphemerals: 'Lists the ephemeral znodes of this session.',
  help: 'Lists the commands, or explains one: help create.',
  history: 'Prints the last commands with their numbers.',
  listquota: 'Prints the quota of a path, and its usage.',
  ls: 'Lists the children of a znode. -s: also print its stat; -w: set a watch; -R: list recursively.',
  printwatches: 'Whether events of watches and sessions are printed.',
  quit: 'Ends the shell.',
  reconfig: 'Changes the members of the ensemble.',
  redo: 'Repeats the command with this number; history prints the numbers.',
  removewatches: 'Removes the watches of this client on a path. -c: on its children; -d: on its data.',
  set: 'Replaces the data of a znode. -v: only if it has this version; -s: prints the stat; -b: the data is base64.',
  setAcl: 'Sets the ACL of a znode: setAcl /a world:anyone:r,digest:user:hash:cdrwa. -R: recursively.',
  setquota: 'Limits a path to this many znodes (-n, -N) or bytes (-b, -B). Lower-case limits only warn.',
  stat: 'Prints the stat of a znode. -w: set a watch, even if it does not exist yet.',
  sync: 'Waits until the server of this session has everything that was committed before.',
  version: 'Prints the version of the shell.',
  whoami: 'Prints the identities of this session.',
};

export const shellInEnglish = {
  'shell.explain': (p: { name: CommandName }) => shellCommands[p.name],
  'shell.welcomeSimulated': (p: { servers: number; release: string }) =>
    `${p.servers === 1 ? 'One simulated server' : `${p.servers} simulated servers`}, ZooKeeper ${p.release}. "help" lists the commands; Tab completes them.`,
  'shell.welcomeReal': (p: { server: string }) =>
    `Connected to ${p.server}. "help" lists the commands; Tab completes them.`,
  'shell.verbs': () =>
    [
      '',
      'For the simulated servers:',
      '\tstatus                                state of each server',
      '\tkill 3, start 3, pause 2, resume 2    crash, start, pause or resume a server',
      '\tpartition 1,2|3, heal                 split the network between servers, and repair it',
      '\tslow 1 200ms                          delay everything between server 1 and the others',
      '\texpire all                            expire all sessions',
      '\tsessions, disconnect 1, loseReply 1   list clients; close a connection; lose the reply to a write',
      '\ttick 10s                              advance virtual time instantly',
      '\treset                                 empty tree, new servers',
      '\tconnect 2                             a new session at server 2',
      '\tclient 2                              switch to a second client; "client 1" switches back',
    ].join('\n'),
  'shell.allVerbs': (p: { verbs: readonly string[] }) =>
    `All verbs ("help cut" prints the arguments of one): ${p.verbs.join(', ')}`,
  'shell.noVerbs': () =>
    '\nSimulated servers can also be killed, paused and partitioned: zablab shell --servers 3',
  'shell.unknown': (p: { name: string; suggestion: string | null }) =>
    `Command not found: ${p.name}${p.suggestion === null ? ' ("help" lists the commands)' : `: did you mean "${p.suggestion}"?`}`,
  'shell.realServers': (p: { name: string }) =>
    `${p.name}: only for simulated servers (zablab shell --servers 3)`,
  'shell.server': (p: { found: string }) =>
    `"${p.found}" is not a server: expected a number such as 2, or HOST:PORT of a real one`,
  'shell.address': (p: { found: string }) =>
    `--connect ${p.found}: expected HOST:PORT[,HOST:PORT…][/PATH], such as localhost:2181`,
  'shell.noServer': (p: { servers: string; reason: string }) =>
    `${p.servers}: could not connect to any server${p.reason === '' ? '' : ` (${p.reason})`}`,
};
