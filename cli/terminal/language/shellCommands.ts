/** What each command of the shell does, for `help create`: English. */
import type { CommandName } from '../../../scenarios/story/intervention/zkCli/syntax.ts';

export const shellCommands: Readonly<Record<CommandName, string>> = {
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
