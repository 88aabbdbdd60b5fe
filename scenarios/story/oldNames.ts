/** The names that stored files have for what is called otherwise today. Only the readers of files and links use this table. */

export const oldNames = {
  events: new Map([
    ['roundStart', 'roundStarted'],
    ['finalizeWaitStart', 'finalizeWaitStarted'],
    ['backOff', 'backedOff'],
    ['recovered', 'diskLoaded'],
    ['bootRefused', 'startRefused'],
    ['epochAccepted', 'ackEpochSent'],
    ['epochAcked', 'ackEpochReceived'],
    ['newLeaderAccepted', 'newLeaderAckSent'],
    ['newLeaderAcked', 'newLeaderAckReceived'],
    ['leaderActive', 'leaderEstablished'],
    ['learnerActive', 'learnerReady'],
    ['acked', 'ackSent'],
    ['delivered', 'applied'],
    ['badState', 'protocolViolation'],
  ]),
  properties: new Map([
    ['one payload a zxid', 'one transaction per zxid'],
    ['restart equals memory', 'restart preserves acknowledged state'],
    ['new epoch is later', 'a new epoch is higher'],
    ['acknowledged is synced', 'proposals are synced before their ACK'],
    ['history before NEWLEADER', 'history is synced before the ACK of NEWLEADER'],
    ['no bad state', 'no protocol violation'],
    ['one backed leader', 'one elected leader per round'],
    ['honest tally', 'counted votes were cast'],
    ['order of votes', 'vote order is consistent'],
    ['a write is answered', 'a request is answered'],
    ['a write reaches everybody', 'a write reaches every server'],
    ['finalize wait renewed', 'last wait restarted'],
    ['finalize wait broken', 'last wait interrupted'],
    ['challenge lost', 'connection left to the higher id'],
    ['elected in vain', 'elected but not established'],
    ['counter rolled over', 'zxid counter used up'],
    ['two are LEADING', 'two servers are LEADING'],
    ['two are established', 'two leaders are established'],
    ['learner ahead', 'server ahead of its leader'],
    ['ACK of NEWLEADER mistaken', 'late NEWLEADER ACK not counted'],
    ['delivered before synced', 'applied before synced'],
    ['snapshot by count', 'snapshot after snapCount transactions'],
  ]),
  bugs: new Map([['ZOOKEEPER-4541', 'ZOOKEEPER-4882']]),
  stories: new Map([
    ['gap-in-diff-visible', 'zookeeper-2099'],
    ['snap-keeps-log-visible', 'snap-keeps-log'],
    ['snapshot-after-trunc-visible', 'zookeeper-1549'],
    ['log-writer-dies', 'zookeeper-4409'],
    ['empty-log-after-full-disk', 'zookeeper-2332'],
  ]),
};

export const currentName = (kind: keyof typeof oldNames, name: string): string =>
  oldNames[kind].get(name) ?? name;

type Rename = (text: string) => string;

const ofEvent: Rename = (name) => currentName('events', name);
const ofProperty: Rename = (name) => currentName('properties', name);

/** The keys under which a file has a name, or a list of names. */
const renamesByKey = new Map<string, Rename>([
  // The event is the first word of `2nd acked by 1` that begins with a letter.
  ['after', (occurrence) => occurrence.replace(/\b[a-zA-Z]+/, ofEvent)],
  ['event', ofEvent],
  ['observed', ofEvent],
  // The sentence about an event has its name.
  ['id', (id) => id.replace(/(?<=^line\.)\w+$/, ofEvent)],
  ['name', ofProperty],
  ['names', ofProperty],
  ['property', ofProperty],
  ['properties', ofProperty],
  ['breaks', ofProperty],
  ['holds', ofProperty],
  ['reached', ofProperty],
  ['variants', (name) => currentName('bugs', name)],
]);

/** No format of zablab has a name further down, and a story that a program passes may contain itself. */
const DEPTH_MAX = 8;

function renamed(value: unknown, rename: Rename | undefined, depth: number): unknown {
  if (typeof value === 'string') return rename?.(value) ?? value;
  if (typeof value !== 'object' || value === null || depth > DEPTH_MAX) return value;
  const isList = Array.isArray(value);
  let copy: Record<string, unknown> | undefined;
  for (const [key, part] of Object.entries(value)) {
    const currentPart = renamed(part, isList ? rename : renamesByKey.get(key), depth + 1);
    // Results count their runs by the names of properties.
    const currentKey = isList ? key : ofProperty(key);
    if (currentKey === key && Object.is(currentPart, part)) continue;
    copy ??= Object.assign(isList ? [] : {}, value) as Record<string, unknown>;
    if (currentKey !== key) delete copy[key];
    copy[currentKey] = currentPart;
  }
  return copy ?? value;
}

/**
 * @param data - A story, a capsule or another file, before its shape is checked.
 * @returns The data with today's names. Each part that has no old name is the same object as before.
 */
export const withCurrentNames = <Data>(data: Data): Data => renamed(data, undefined, 0) as Data;
