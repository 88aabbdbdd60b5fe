/** What a server reads beside its `zoo.cfg`: its id, and the scripts that give Java its options. */
import { parseDecimal } from '../../../model/configuration/zooCfg/javaText.ts';
import { javaLines, javaNotices } from './containers/java.ts';
import { JAVA_SCRIPTS, withJavaScripts } from './javaScripts.ts';
import { type Notice, notice } from './notices.ts';
import {
  type Beside,
  idsIn,
  linesOf,
  type Settings,
  type SourcedLine,
  type TextFile,
  valueIn,
  votersIn,
} from './sourced.ts';
import { PLACEHOLDER } from './templates.ts';

/** Whether a file is read with the `zoo.cfg` beside it, and means nothing alone. */
export const isReadBeside = (name: string): boolean =>
  ['myid', ...JAVA_SCRIPTS].includes(name.replace(/^.*[\\/]/, ''));

interface OwnFile extends Settings {
  readonly myid: TextFile | null;
  readonly notices: readonly Notice[];
}

function myidBeside(name: string, lines: readonly SourcedLine[], beside: Beside): TextFile | null {
  const dataDir = valueIn(lines, 'dataDir');
  const folders = [
    ...(/^[\w.][^:]*$/.test(dataDir) ? [`${dataDir}/`] : []),
    '',
    'data/',
    ...(/(?:^|[\\/])conf[\\/][^\\/]*$/.test(name) ? ['../data/'] : []),
  ];
  return (
    folders
      .values()
      .map((folder) => beside(name, `${folder}myid`))
      .find((file) => file !== null) ?? null
  );
}

/** ZooKeeper reads the first line, and trims nothing. */
const idIn = ({ text }: TextFile): number | null => parseDecimal(text.split(/\r\n?|\n/, 1)[0] ?? '', 'int32');

/** @returns Each `zoo.cfg` with its id, and with the properties that its Java gets. */
export function withFilesBeside(files: readonly TextFile[], beside: Beside): readonly OwnFile[] {
  const myids = files.map((file) => myidBeside(file.name, linesOf(file), beside));
  return files.map((file, at) => {
    // One myid beside the files of several servers does not say whose it is.
    const isShared = myids.filter((other) => other?.name === myids[at]?.name).length > 1;
    const myid = isShared ? null : (myids[at] ?? null);
    const scripts = withJavaScripts(new Map(), (path) => {
      const script = beside(file.name, path);
      return script && linesOf(script);
    });
    const lines = linesOf(file);
    return {
      lines: [...javaLines(undefined, scripts.env, lines), ...lines],
      id: myid && idIn(myid),
      myid,
      notices: [...scripts.notices, ...javaNotices(null, scripts.env, null)],
    };
  });
}

/** @param files - With their lists of servers. @returns The ids with which a server does not start, or does not join. */
export const myidNotices = (files: readonly Omit<OwnFile, 'notices'>[]): readonly Notice[] =>
  files.flatMap(({ lines, id, myid }): readonly Notice[] => {
    if (myid === null) return [];
    const place = { file: myid.name, line: 1 };
    if (id === null)
      return PLACEHOLDER.test(myid.text)
        ? [notice('doubt', place, 'myidTemplate', { key: 'myid' })]
        : [notice('failure', place, 'myidNotANumber')];
    const isStandalone = votersIn(lines).length < 2 && !/^false$/i.test(valueIn(lines, 'standaloneEnabled'));
    if (isStandalone) return [];
    const ids = idsIn(lines);
    if (!ids.includes(id)) return [notice('failure', place, 'idNotListed', { name: myid.name, id, ids })];
    const names = files.flatMap((other) => (other.id === id ? (other.myid?.name ?? []) : []));
    return names.length > 1 ? [notice('failure', place, 'sameId', { names, id, variable: null })] : [];
  });
