/** The titles in `catalogue.ts`, so that the page can load them without the sentences. Written by `npm run properties`. */
const titles: Readonly<Record<string, string>> = {
  'one payload a zxid': 'one transaction per zxid',
  'restart equals memory': 'restart preserves acknowledged state',
  'new epoch is later': 'a new epoch is higher',
  'acknowledged is synced': 'proposals are synced before their ACK',
  'history before NEWLEADER': 'history is synced before the ACK of NEWLEADER',
  'no bad state': 'no protocol violation',
  'one backed leader': 'one elected leader per round',
  'honest tally': 'counted votes were cast',
  'order of votes': 'vote order is consistent',
  'a write reaches everybody': 'a write reaches every server',
  'finalize wait renewed': 'last wait restarted',
  'finalize wait broken': 'last wait interrupted',
  'challenge lost': 'connection left to the higher id',
  'elected in vain': 'elected but not established',
  'counter rolled over': 'zxid counter used up',
  'two are LEADING': 'two servers are LEADING',
  'two are established': 'two leaders are established',
  'learner ahead': 'server ahead of its leader',
  'ACK of NEWLEADER mistaken': 'late NEWLEADER ACK not counted',
  'delivered before synced': 'applied before synced',
  'snapshot by count': 'snapshot after snapCount transactions',
};

/** @returns What people call it; a name without a title is its own. */
export const propertyTitle = (name: string): string =>
  (Object.hasOwn(titles, name) ? titles[name] : undefined) ?? name;
