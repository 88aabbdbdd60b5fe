/** Texts of `zablab shell`: English. Errors of ZooKeeper's own commands stay as zkCli words them. */
import type { CommandName } from '../../../scenarios/story/intervention/zkCli/syntax.ts';
import { shellCommands } from './shellCommands.ts';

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
  'shell.either': (p: { option: string }) =>
    `${p.option} describes simulated servers, and --connect names real ones: use one of them`,
};
