/** Words about failures and their bugs: English. */
import type { LossReason } from '../../api/index.ts';
import { moment } from '../../scenarios/text/format.ts';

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
  causes: 'Causes',
  kinds: { step: '', event: '', harm: '', own: 'Your step:', wait: '', added: 'Added:', bug: 'The bug:' },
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
