/** Each harm in a sentence, with its values: English. */
import { type Stat, zxidAsPair } from '../../model/index.ts';
import type {
  DifferentData,
  LostWrite,
  LastingOutage,
  SplitBrain,
  ZnodeView,
} from '../../scenarios/run/harm/harm.ts';
import { shortened } from '../../scenarios/run/logEntry.ts';
import { txnText } from '../../scenarios/text/narration/phrases.ts';
import { dataText, list, moment } from '../../scenarios/text/format.ts';

const TEXT_MAX = 40;

/** A number or a word needs no quotes. */
export const valueText = (data: string | null): string =>
  /^[\w.-]{1,40}$/.test(data ?? '') ? String(data) : dataText(shortened(data ?? '', TEXT_MAX));

export const pathText = (path: string): string => shortened(path, 2 * TEXT_MAX);

/** @returns The children that only this one lists. */
export const ownChildren = (one: ZnodeView, other: ZnodeView): readonly string[] =>
  one.children
    .filter((child) => !other.children.includes(child))
    .slice(0, 3)
    .map((child) => dataText(pathText(child)));

/** By the names that clients see. */
const STAT_FIELDS = { ctimeMs: 'ctime', mtimeMs: 'mtime' } as Readonly<Record<string, string>>;

/** @returns The first field of the stat in which two znodes with the same children differ, and both values. */
export function statDifference(one: ZnodeView, other: ZnodeView): readonly [string, string, string] | null {
  if (ownChildren(one, other).length + ownChildren(other, one).length > 0) return null;
  const fields = Object.keys(one.stat) as (keyof Stat)[];
  const field = fields.find((each) => one.stat[each] !== other.stat[each]) ?? 'version';
  const shown = ({ stat }: ZnodeView): string =>
    field.endsWith('zxid') ? zxidAsPair(Number(stat[field])) : String(stat[field] ?? 0);
  return [STAT_FIELDS[field] ?? field, shown(one), shown(other)];
}

function differenceText({ path: whole, servers: [a, b], znodes: [atA, atB] }: DifferentData): string {
  const path = pathText(whole);
  if (atA === null || atB === null)
    return `${path} exists on server ${atA === null ? b : a} and not on server ${atA === null ? a : b}`;
  if (atA.data !== atB.data)
    return `${path} is ${valueText(atA.data)} on server ${a} and ${valueText(atB.data)} on server ${b}`;
  const stat = statDifference(atA, atB);
  if (stat !== null)
    return `the ${stat[0]} of ${path} is ${stat[1]} on server ${a} and ${stat[2]} on server ${b}`;
  const [has, lacks, children] =
    ownChildren(atA, atB).length > 0 ? [a, b, ownChildren(atA, atB)] : [b, a, ownChildren(atB, atA)];
  return `server ${has} lists ${list(children, 'en')} among the children of ${path}, and server ${lacks} does not`;
}

/** Whether the second leader of an epoch came after the first had ended. */
export const isInTurn = ({ leaders: [one, other], zxid, isAtOnce }: SplitBrain): boolean =>
  zxid === null && !isAtOnce && one.epoch === other.epoch;

export const harmsInEnglish = {
  names: {
    'split-brain': 'Split brain',
    'lost-write': 'Lost write',
    'different-data': 'Different data',
    outage: 'Outage',
    lostData: 'Lost data',
    epochTwice: 'Epoch used twice',
  },
  named: (name: string, text: string) => `${name}: ${text}`,
  splitBrain({ leaders: [one, other], zxid, isAtOnce, lacked }: SplitBrain, atUs: number): string {
    const what = lacked && `${zxidAsPair(lacked.zxid)} (${txnText(lacked.txn)})`;
    if (zxid !== null)
      return `at ${moment(atUs)} server ${one.server} commits ${what ?? zxidAsPair(zxid)} as leader of epoch ${one.epoch}, although server ${other.server} has begun epoch ${other.epoch} without it`;
    if (one.epoch === 0)
      return `at ${moment(atUs)} two servers take writes: ${one.server} runs standalone, and ${other.server} ${other.epoch === 0 ? 'does, too' : `leads epoch ${other.epoch}`}`;
    if (one.epoch !== other.epoch)
      return `at ${moment(atUs)} server ${one.server} leads epoch ${one.epoch} and server ${other.server} leads epoch ${other.epoch}, each by its own list`;
    return isAtOnce
      ? `at ${moment(atUs)} servers ${one.server} and ${other.server} both lead epoch ${one.epoch}`
      : `at ${moment(atUs)} server ${other.server} leads epoch ${other.epoch}, which server ${one.server} has led before${what === undefined ? '' : `, and lacks ${what}, which ${one.server} has committed`}`;
  },
  lostWrite({
    write: { type, path: whole, data, atMs },
    leader,
    found,
    keptBy,
    isBeforeRun,
  }: LostWrite): string {
    const path = pathText(whole);
    const answered = isBeforeRun
      ? 'was committed before the run'
      : `was answered at ${moment(Math.round(atMs * 1_000))}`;
    // Only a standalone server serves in epoch 0.
    const leads =
      leader.epoch === 0
        ? `standalone server ${leader.server}`
        : `leader ${leader.server} of epoch ${leader.epoch}`;
    const but = keptBy === undefined ? ', but' : `; leader ${keptBy} has it, but`;
    if (type === 'delete') return `the deletion of ${path} ${answered}${but} ${leads} has ${path}`;
    const what =
      type === 'create' && (data ?? '') === '' ? `the creation of ${path}` : `${path} = ${valueText(data)}`;
    return `${what} ${answered}${but} ${leads} ${found?.isLater ? 'lacks it in its history, and ' : ''}has ${found === null ? `no ${path}` : `${path} = ${valueText(found.data)}`}`;
  },
  differentData: (harm: DifferentData): string =>
    `at ${moment(harm.sinceUs)}, ${differenceText(harm)}, although both serve clients and are at zxid ${zxidAsPair(harm.zxid)}`,
  outage: ({ servers, sinceUs }: LastingOutage, atUs: number): string =>
    `no write can succeed at ${moment(atUs)}, although no fault has hindered ${servers.length === 0 ? 'a quorum' : `${servers.length === 1 ? 'server' : 'servers'} ${list(servers, 'en')}`} since ${moment(sinceUs)}`,
};
