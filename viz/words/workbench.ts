/** Words of the workbench and its ladder: English. */
import { list } from '../../scenarios/text/format.ts';

export interface VoteComparison {
  readonly best: number;
  readonly behind: readonly number[];
}

const names = (servers: readonly number[]): string => list(servers, 'en');

export const settingsInEnglish = {
  title: 'Set up an election',
  columns: { server: 'Running', start: 'Starts at (s)', round: 'Round', epoch: 'Epoch', zxid: 'Last zxid' },
  field: (p: { column: string; server: number }) => `Server ${p.server}: ${p.column}`,
  change: (p: { field: string; change: number }) => `${p.field}, ${p.change < 0 ? 'lower' : 'higher'}`,
  runs: (p: { server: number }) => `Server ${p.server}: running`,
  observer: 'observer',
  remove: (p: { server: number }) => `Remove server ${p.server}`,
  add: { voter: 'Add a server', observer: 'Add an observer' },
  asWritten: 'Reset',
  randomExample: 'Random example',
  decidedBy: 'about the',
  askClass: 'Ask the class',
  homework: 'Set as homework',
  homeworkHelp:
    'Each student gets an election of their own, generated from their name, and hands in a link. Put the links into a text file: "zablab check links.txt" grades them.',
  homeworkName: 'Name of this homework',
  homeworkLink: 'Link for students',
  homeworkFile: 'Save a file for students',
  save: 'Save',
  more: 'Seed and other settings',
  seedHelp: 'Each seed gives different network delays.',
  otherSettings: 'Other settings, one per line',
  apply: 'Run with these',

  compared: 'Server',
  rungs: { round: 'round', peerEpoch: 'epoch', zxid: 'zxid', sid: 'id' },
  deciding: 'decides',
  clocks: {
    joins: (p: { server: number; hasJoined: boolean }) => `${p.server} ${p.hasJoined ? '' : 'never '}joins`,
    stays: (p: { server: number; isDropped: boolean }) =>
      `${p.server} is ${p.isDropped ? '' : 'not '}dropped`,
    stops: (p: { time: string }) => `The frozen leader stops the writes for ${p.time}`,
    freeze: 'Freeze the leader',
  },
  levelling: 'first',
  bestSoFar: (p: { best: number }) =>
    `${p.best} has the best vote so far, but a leader needs the votes of more than half of all voters`,
  decides: {
    round: (p: { servers: readonly number[]; hasMoved: boolean }) =>
      `${names(p.servers)} ${p.hasMoved ? 'moved to a later round' : 'did not move to the highest round'}`,
    peerEpoch: (p: VoteComparison) => `${p.best} beats ${names(p.behind)} by its epoch, whatever the zxids`,
    zxid: (p: VoteComparison) => `${p.best} beats ${names(p.behind)} by its zxid, whatever the ids`,
    sid: (p: VoteComparison) =>
      `${names([...p.behind, p.best])} have the same epoch and zxid, so the largest id wins`,
  },
  out: 'out',
  absent: (p: { servers: readonly number[]; why: 'notStarted' | 'down' | 'cutOff' | 'late' }) => {
    const was = p.servers.length === 1 ? 'was' : 'were';
    const why = {
      notStarted: 'had not started',
      down: `${was} down`,
      cutOff: `${was} cut off`,
      late: 'came too late',
    };
    return `${names(p.servers)} ${why[p.why]}, and had no part in the election`;
  },
  notShown: (p: { count: number }) =>
    p.count === 1 ? '1 more server has a worse vote' : `${p.count} more servers have worse votes`,
};
