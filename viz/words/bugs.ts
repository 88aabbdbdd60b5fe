/** Words about failures and their bugs: English. */
import type { LossReason } from '../../search/explain/lostSessions.ts';
import { zxidAsPair } from '../../model/zxid.ts';
import { list, moment } from '../../scenarios/text/format.ts';
import type { Cause, Counted } from '../trace/protocol.ts';

export const museumInEnglish = {
  title: 'Bugs',
  intro:
    'Real bugs of ZooKeeper, and invented bugs that leave out a rule of the protocol. Open a bug to see what goes wrong, then run the same story with the fix.',
  byHarm: 'Filter by effect',
  all: 'All',
  harms: {
    splitBrain: 'Split brain',
    lost: 'Data is lost, or can be',
    disagree: 'Servers disagree',
    election: 'A wrong leader or epoch',
    stuck: 'Servers cannot serve',
    clients: 'Clients see something wrong',
  },
  standings: { open: 'Open in ZooKeeper', fixed: 'Fixed', invented: 'Invented: ZooKeeper never had it' },
  inGeneral: 'The bug in general: ',
  withFix: 'Run with the fix',
  showsEachStep: 'All steps',
  asksForTools: 'Add faults',
  details: 'Details',
  unmet: 'An expectation is not met',
  stopped: 'The procedure does not finish',
  failure: 'A failure',
  /** The titles of failures whose stories end before a harm. */
  dangers: {
    splitBrain: 'Risk of split brain',
    lost: 'Risk of a lost write',
    disagree: 'Risk of different data',
    election: 'A leader or an election breaks a rule',
    stuck: 'Risk of an outage',
    clients: 'Clients are treated wrongly',
  },
  causes: 'Causes',
  kinds: { own: 'Your step:', added: 'Added:', bug: 'The bug:' } as Partial<Record<Cause['kind'], string>>,
  counted: ({ subject, servers }: Counted) =>
    `${'zxid' in subject ? `ACKs of ${zxidAsPair(subject.zxid)} from` : `Epoch ${subject.epoch} with`} ${list(
      servers.toSorted((a, b) => a - b),
      'en',
    )}`,
  inBoth: (servers: readonly number[]): string =>
    servers.length === 0 ? 'No server is in both' : `In both: ${list(servers, 'en')}`,
  lostSession: (p: { client: string; time: string }) => `${p.client} lost its session at ${p.time}`,
  whyLost(why: LossReason): string {
    switch (why.kind) {
      case 'expired':
        return 'The test ended the session.';
      case 'left':
        return `The client closed its connection at ${moment(why.sinceUs)}, and did not connect again within its session timeout of ${why.timeoutMs} ms.`;
      case 'silent':
        return `No server received anything from the client after ${moment(why.sinceUs)}. The session timeout is ${why.timeoutMs} ms.`;
      case 'unheard':
        return `The client was connected to server ${why.server}, but leader ${why.leader} heard nothing of the client for ${why.timeoutMs} ms.`;
    }
  },
};
