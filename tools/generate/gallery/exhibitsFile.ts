/** The gallery of bugs in the page: a short story for each bug that ZooKeeper had, and for some invented ones. */
import { readdirSync, readFileSync } from 'node:fs';
import {
  bugNamed,
  bugRecords,
  DEFAULT_RELEASE,
  fixedIn,
  openBugs,
  type Release,
} from '../../../model/index.ts';
import { variants } from '../../../model/bugs/texts.ts';
import { damageOf } from '../../../scenarios/analysis/damage/damage.ts';
import { applySettings, readStory, type Scenario, storyToLink } from '../../../scenarios/index.ts';
import { variantsInEnglish } from '../../../scenarios/text/variants.ts';
import { variantsInChinese } from '../../../scenarios/text/zh-CN/variants.ts';
import type { Exhibit } from '../../../viz/bugs/museum/exhibit.ts';
import { runStory } from '../../../viz/worker/runStory.ts';

interface Source extends Pick<Exhibit, 'name' | 'title'> {
  readonly story: Scenario;
  /** The release that has the fix; null: the fix is to switch the variant off. */
  readonly fixedIn: string | null;
  /** Of a story that only misses an expectation. */
  readonly unmet?: Pick<Exhibit, 'harm' | 'damage'>;
}

/** What breaks is left out: the page reports it as the run finds it. */
function storyAt(path: string): Scenario {
  const { breaks: _, ...story } = readStory(readFileSync(new URL(path, import.meta.url), 'utf8')).scenario;
  return story;
}

function ofVariant(name: string, story: Scenario, fixed: string | null = null): Source {
  const ids = bugRecords.find((bug) => bug.name === name)?.jiraIds ?? [];
  const title = {
    en: variantsInEnglish['variant.title']({ name }),
    'zh-CN': variantsInChinese['variant.title']({ name }),
  };
  return { name: ids.join(', ') || name, title, fixedIn: fixed, story };
}

const storyOfRelease = (id: number): Scenario => ({
  ...storyAt(`../../../test/fuzz/releases/zookeeper-${id}.yaml`),
  bugs: 'fixed',
});

const unmet: Readonly<Record<number, Source['unmet']>> = {
  1653: {
    harm: 'stuck',
    damage: { en: 'Server 3 refuses to start again', 'zh-CN': '服务器 3 拒绝再次启动' },
  },
  2872: {
    harm: 'lost',
    damage: { en: 'Server 1 loses the transactions of its snapshot', 'zh-CN': '服务器 1 丢失了快照中的事务' },
  },
  3756: {
    harm: 'stuck',
    damage: { en: 'The election takes seconds longer than it must', 'zh-CN': '选举比必要的时间多花了好几秒' },
  },
};

/** A bug without a variant: its fix is a later release. */
const ofRelease = (id: number, en: string, chinese: string, story = storyOfRelease(id)): Source => ({
  name: `ZOOKEEPER-${id}`,
  title: { en, 'zh-CN': chinese },
  fixedIn: fixedIn([`ZOOKEEPER-${id}`], bugNamed(String(id))?.release ?? DEFAULT_RELEASE) ?? DEFAULT_RELEASE,
  ...(unmet[id] === undefined ? {} : { unmet: unmet[id] }),
  story,
});

const sources = (): readonly Source[] => [
  ...['../../../test/shrink/golden/', 'exhibits/'].flatMap((folder) =>
    readdirSync(new URL(folder, import.meta.url)).map((file) =>
      ofVariant(file.replace('.yaml', ''), storyAt(folder + file)),
    ),
  ),
  ofVariant('log-writer-first', storyOfRelease(4685), '3.9.3'),
  // It shows only after a TRUNC that another bug sends.
  ofVariant(
    'ZOOKEEPER-5094',
    applySettings(storyAt('../../../test/releases/trunc-interrupted-5094.yaml'), [
      'variants=trunc-of-committed,ZOOKEEPER-5094',
    ]),
  ),
  ofRelease(1366, 'a clock that is set back delays the leader', '时钟回拨使领导者迟迟无法确立'),
  ofRelease(
    1653,
    'a crash between snapshot and epoch prevents the next start',
    '在快照与纪元之间崩溃后无法再启动',
    {
      ...storyOfRelease(1653),
      expect: [{ state: { 3: 'FOLLOWING' } }],
    },
  ),
  ofRelease(1732, 'a server cannot join a running ensemble', '服务器无法加入运行中的集群'),
  ofRelease(2418, 'a DIFF skips a gap in the log', 'DIFF 跳过了日志中的缺口'),
  ofRelease(2872, 'a power failure loses the snapshot of a SNAP', '断电使 SNAP 的快照丢失', {
    ...storyAt('../../../test/releases/snap-unsynced-359.yaml'),
    expect: [{ zxid: { 1: '1.3' } }],
  }),
  ofRelease(
    3756,
    'a dial to a silent host delays all votes',
    '连接无响应的主机会拖延所有投票',
    applySettings(storyAt('../../../test/faults/stories/dead-machine-395.yaml'), ['release=3.5.7']),
  ),
  {
    ...ofRelease(3829, 'an added server is elected and commits nothing', '新加入的服务器当选后什么也不提交'),
    name: 'ZOOKEEPER-3829, ZOOKEEPER-3814, ZOOKEEPER-3830, ZOOKEEPER-3842',
  },
  ofRelease(3104, 'transactions are applied again after a SNAP', 'SNAP 之后事务被再次应用'),
  ofRelease(4925, 'the committed log has a hole after a DIFF', 'DIFF 之后已提交日志出现空洞'),
];

function exhibitOf(source: Source): Exhibit {
  const { name, title, fixedIn: release, story } = source;
  const link = storyToLink({ ...story, title });
  const { summary, scenario } = runStory({
    source: { kind: 'file', link },
    seed: null,
    settings: {},
    interventions: [],
  });
  const found = summary.breach === null ? null : damageOf(scenario, summary.breach.failure);
  const harmed = found === null ? source.unmet : { harm: found.harm, damage: found.headline };
  if (harmed === undefined) throw new Error(`nothing goes wrong in the story of ${name}`);
  const bug = { names: name.split(', '), release: scenario.run.ensemble.release };
  const fix: Exhibit['fix'] =
    release === null
      ? { bug: { ...bug, fix: 'switchedOn' }, settings: { variants: '' } }
      : { bug: { ...bug, fix: { release } }, settings: { release } };
  return { name, title, link, ...harmed, affects: affectedBy(source, bug.release), fix };
}

/** The modelled releases without the fix; for an older bug, those that its description names. */
function affectedBy({ name, fixedIn: release, story }: Source, ranIn: Release): string | null {
  if (openBugs.some((bug) => name.split(', ').includes(bug))) return `≤ ${DEFAULT_RELEASE}`;
  const [first = ''] = name.split(', ');
  const fixed = release ?? fixedIn([first], bugRecords.find((bug) => bug.name === first)?.release ?? ranIn);
  const sentence =
    variants.find((variant) => story.ensemble.variants?.includes(variant.name))?.sentence ?? '';
  return /\((3\.[^)]*)\)\.$/.exec(sentence)?.[1] ?? (fixed === null ? null : `< ${fixed}`);
}

const numberOf = ({ name }: Source): number => Number(/^ZOOKEEPER-(\d+)/.exec(name)?.[1] ?? Infinity);

/** Real bugs first, by number. */
const currentExhibits = (): readonly Exhibit[] =>
  sources()
    .toSorted((a, b) => numberOf(a) - numberOf(b) || (a.name < b.name ? -1 : 1))
    .map(exhibitOf);

export const exhibitsFile = (): string => `/** Written by \`npm run gallery\`. */
import type { Exhibit } from './exhibit.ts';

// biome-ignore format: one line for each
export const exhibits: readonly Exhibit[] = [
${currentExhibits()
  .map((exhibit) => `  ${JSON.stringify(exhibit)},\n`)
  .join('')}];
`;
