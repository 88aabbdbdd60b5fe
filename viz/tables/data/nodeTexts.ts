/** The fields of a node as texts, and where servers have different ones. */
import { zxidAsPair } from '../../../model/zxid.ts';
import { duration, moment } from '../../../scenarios/text/format.ts';
import type { Acl } from '../../../model/znodes/tree/znode.ts';
import type { ProcessId } from '../../../sim/index.ts';
import { dataText } from './dataText.ts';
import type { Inspection, NodeFields } from '../../trace/inspection.ts';
import type { DataWords } from '../../words/data.ts';

export interface FieldText {
  readonly name: keyof DataWords['fields'];
  /** Each value with the servers that have it; one value where all agree. */
  readonly values: readonly { readonly text: string; readonly servers: readonly ProcessId[] }[];
}

/** @param nameOf - How the client of a session is called; null: unknown. */
export function nodeTexts(
  { servers, picked }: Pick<Inspection, 'servers' | 'picked'>,
  words: DataWords,
  nameOf: (session: string) => string | null,
): readonly FieldText[] {
  const rows = servers.flatMap(({ id, isUp }, index) => {
    const fields = picked?.nodes[index] ?? null;
    return isUp ? [{ id, texts: fields === null ? null : textsOf(fields, words, nameOf) }] : [];
  });
  const names = Object.keys(words.fields) as readonly FieldText['name'][];
  return names.flatMap((name) => {
    if (rows.every(({ texts }) => texts?.[name] === undefined)) return [];
    const byText = new Map<string, ProcessId[]>();
    for (const { id, texts } of rows) {
      const text = texts === null ? words.notThere : (texts[name] ?? '');
      byText.set(text, [...(byText.get(text) ?? []), id]);
    }
    return [{ name, values: [...byText].map(([text, ids]) => ({ text, servers: ids })) }];
  });
}

type Texts = Readonly<Partial<Record<FieldText['name'], string>>>;

/** The clock of a story begins at 0; that of a recording is the real one. */
const timeText = (ms: number): string =>
  ms < YEAR_MS ? moment(ms * 1_000) : new Date(ms).toISOString().replace('T', ' ').replace('Z', ' UTC');

const YEAR_MS = 365 * 24 * 3_600_000;

function textsOf(
  { data, stat, acl, lifetime }: NodeFields,
  words: DataWords,
  nameOf: (session: string) => string | null,
): Texts {
  const text = data === null || data === '' ? words.noData : dataText(data);
  const at = (zxid: number, ms: number): string =>
    zxid === 0 ? words.fromTheStart : words.zxidAt({ zxid: zxidAsPair(zxid), time: timeText(ms) });
  const isCut = (data?.length ?? 0) < stat.dataLength;
  return {
    data: isCut ? words.cutData({ text, bytes: stat.dataLength }) : text,
    kind:
      lifetime.type === 'ephemeral'
        ? words.ephemeralOf({ session: lifetime.session, client: nameOf(lifetime.session) })
        : lifetime.type === 'ttl'
          ? words.ttlOf({ time: duration(lifetime.ttlMs * 1_000) })
          : words.lifetimes[lifetime.type],
    acl: acl.map((entry) => aclText(entry, words)).join('\n'),
    version: String(stat.version),
    created: at(stat.czxid, stat.ctimeMs),
    written: at(stat.mzxid, stat.mtimeMs),
    children: words.childCount({ count: stat.numChildren, changes: stat.cversion }),
    childrenChanged: stat.pzxid === 0 ? words.fromTheStart : zxidAsPair(stat.pzxid),
    aclVersion: String(stat.aversion),
  };
}

/** As `getAcl` of `zkCli` prints them: `cdrwa`. */
const letters = [
  ['c', 4],
  ['d', 8],
  ['r', 1],
  ['w', 2],
  ['a', 16],
] as const;

export function aclText({ scheme, id, perms }: Acl, words: DataWords): string {
  const held = letters.filter(([, bit]) => (perms & bit) !== 0).map(([letter]) => letter);
  const who = scheme === 'world' && id === 'anyone' ? words.anyone : `${scheme}:${id}`;
  return words.mayDo({
    who,
    permissions: held.map((letter) => words.permissions[letter]),
    letters: held.join(''),
  });
}
