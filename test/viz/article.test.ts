/** The article: what its text says about each figure happens in that figure's run. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readStory } from '../../api/index.ts';
import { storyToLink } from '../../scenarios/story/link/storyLink.ts';
import { replayOfRun } from '../../tools/generate/gallery/replays.ts';
import { clockResults } from '../../viz/experiment/clockResults.ts';
import { articles, cellsOf, sectionNamed, addressOf } from '../../viz/learn/article/article.ts';
import { articleHtml } from '../../viz/learn/article/html.ts';
import { sections } from '../../viz/learn/article/sections.ts';
import { readAddress, writeAddress } from '../../viz/state/address.ts';
import { motionsIn } from '../../viz/state/motionsShown.ts';
import { firstRowOf } from '../../viz/state/point.ts';
import { requestIn } from '../../viz/state/requests.ts';
import { layerNamesOf } from '../../viz/state/screens.ts';
import { hasOutageAt } from '../../viz/trace/leadership.ts';
import { settingsInEnglish } from '../../viz/words/workbench.ts';
import { runStory } from '../../viz/worker/runStory.ts';
import { falseNumbers } from './falseNumbers.mjs';
import { given } from '../support/given.ts';
import { motionFaults, textOf } from './motionFaults.ts';
import { oneIn } from '../support/amount.ts';

function play(figure: string) {
  const address = readAddress(addressOf(figure, {}), '');
  const executed = runStory(requestIn(address));
  const replay = replayOfRun(executed);
  const layers = layerNamesOf('embed', replay.summary, { ...address, staging: null, hasTraffic: false });
  const motions = motionsIn(replay, layers, null, []).filter(({ to }) => to > firstRowOf(replay, address));
  const text = motions.map((motion) => textOf(replay, motion, layers).replaceAll('#', '')).join('\n');
  return { executed, replay, layers, motions, text };
}

const plays = new Map<string, ReturnType<typeof play>>();

function played(figure: string) {
  const known = plays.get(figure) ?? play(figure);
  plays.set(figure, known);
  return known;
}

const figureOf = (name: string): string => given(sectionNamed(name, 'en')).figure;

it.each(
  oneIn(
    3,
    [
      ['quorum', '', /2 of 5: no quorum.*waits 200ms.*3 now leads.*4 follows 3.*5 follows 3/s],
      ['kill', '', /^5 is killed.*4 now leads.*3 now leads.*2 of 5, no quorum(?!.*now leads)/s],
      ['write', '', /passes "green" to its leader.*proposes.*commits "green".*\(3 of 5\).*Client 1 hears/s],
      ['newest', '', /larger zxid.*1 sends 2 and 3 the missing entries.*1 now leads/s],
      ['newest', '&zxid.2=1.4', /2 now leads/],
      ['epoch', '&zxid.2=1.6', /larger epoch.*2 removes 4 entries.*1 now leads/s],
      ['epoch', '&epoch.2=2', /2 now leads/],
      ['rounds', '&round.2=9', /moves? to that round.*1 now leads/s],
      [
        'cut',
        '',
        /^(?!.*commits "red").*only 2 of 5.*4 commits "blue".*heals.*1 replaces its data.*the same for 5/s,
      ],
      [
        'rounds',
        '',
        /A vote of round 1 reaches 1 and 2. They are in round 4, and ignore.*reaches 3. It moves.*1 now leads/s,
      ],
      ['epoch', '', /TRUNC.*2 removes 2 entries.*1 now leads/s],
      [
        'discovery',
        '',
        /^(?!.*now leads).*2 proposes epoch 2.*1 promises epoch 2.*2 is killed.*vote for 3 reaches 1.*1 refuses 3 as leader of epoch 1/s,
      ],
      ['reads', '', /^bob asks 2.*"red".*sync.*bob hears from server 2: get \/colour: "green"/s],
      ['clocks', '', /^(?!.*drops).*5 is paused.*read nothing for 10s.*4 now leads/s],
      ['clocks', '&syncLimit=1', /5 drops 2.*syncLimit/],
      ['clocks', '&initLimit=1', /5 drops 1.*initLimit.*5 drops 1/s],
      ['half', '&variants=', /^(?!.*commits).*4 proposes "red"/s],
      ['half', '', /4 commits "red".*2 commits "blue"/s],
      [
        'real-bug',
        '',
        /3 activates.*is cut.*is pending.*2 deletes.*start again.*2 now leads.*3 commits "x=1"/s,
      ],
    ],
    2,
  ),
)('the figure %s%s does what its section says', (name, change, said) => {
  expect(played(figureOf(name) + change).text).toMatch(said);
});

it.each(
  oneIn(2, [
    ['', /^1 joins,2 is not dropped,.* 9\.4\ss$/],
    ['&syncLimit=1', /^1 joins,2 is dropped,.* 1\.4\ss$/],
    ['&initLimit=1', /^1 never joins,2 is not dropped,.* 9\.4\ss$/],
    ['&tickTime=500&initLimit=1&syncLimit=1', /^1 never joins,2 is dropped,.* 0\.7\ss$/],
    ['&tickTime=3000&syncLimit=10', /^1 joins,2 is not dropped,.* 29\.9\ss$/],
  ]),
)('the clocks%s say what their run does', (change, said) => {
  const { replay } = played(figureOf('clocks') + change);
  expect(clockResults(replay, settingsInEnglish.clocks).sentences.join()).toMatch(said);
});

it('only the figure about reads has a read, and ids decide the elections after each Kill', () => {
  const reading = sections.filter(({ figure }) => / (?:read|get) /.test(figure));
  expect(reading.map(({ name }) => name)).toEqual(['reads']);
  expect(played(figureOf('kill')).text).not.toMatch(/zxid|newer data/);
});

it('takes 25 minutes, at 200 words a minute and 45 seconds for each figure', () => {
  const html = articleHtml('en', { script: '', styles: '', page: '' });
  const text = html.slice(html.indexOf('<main>')).replaceAll(/<[^>]*>/g, ' ');
  const minutes = given(text.match(/\S*\w\S*/g)).length / 200 + 0.75 * (sections.length + 1);
  expect(5 * Math.ceil(minutes / 5)).toBe(Number.parseInt(articles.en.about));
});

it.each(['en', 'zh-CN'] as const)(
  'in %s, both epochs are named, and Raft has at most eight rows',
  (language) => {
    const own = articles[language];
    expect(own.sections.map(({ before }) => before).join()).toMatch(/currentEpoch.*acceptedEpoch/s);
    expect(cellsOf(own.comparison).map((row) => row.length)).toEqual(Array(1 + 8).fill(3));
    expect(articleHtml(language, { script: '', styles: '', page: '' }).match(/<td>/g)).toHaveLength(2 * 8);
  },
);

it('the real bug is the story of the tutorial, with the command of the README', () => {
  const readme = readFileSync('README.md', 'utf8');
  const { figure, command } = given(sectionNamed('real-bug', 'en'));
  const { scenario: story } = readStory(
    given(/^zablab: 3[^`]*/m.exec(readFileSync('docs/tutorials/split-brain.md', 'utf8')))[0],
  );
  const { replay, motions, text } = played(figure);
  expect(text).toBe(played(`file=${storyToLink(story)}${figure.slice(figure.indexOf('&from='))}`).text);
  expect(readme).toContain(`\`npx ${command}\``);
  expect(motions.filter(({ to }) => hasOutageAt(replay, to))).toEqual([]);
});

it('the plan for a class has the sections with their questions', () => {
  const plan = readFileSync('docs/reference/lessons.md', 'utf8').matchAll(
    /^\| \d \| (.*) \| `#lesson=(.*)` \| (.*) \|$/gm,
  );
  expect([...plan].map((row) => row.slice(1))).toEqual(
    sections.map(({ title, name, question }) => [title, name, question]),
  );
});

it.each(oneIn(6, sections, 2).map(({ figure }) => figure))(
  '%s has true captions, and survives its address',
  (figure) => {
    const { replay, layers } = played(figure);
    expect(motionFaults(replay, { width: 540, height: 460 }, layers)).toEqual([]);
    const address = readAddress(addressOf(figure, {}), '');
    expect(readAddress(writeAddress(address), '')).toEqual(address);
  },
);

it.each([
  // The playground has no steps until the reader acts.
  ...oneIn(2, sections).map(({ name, figure }) => figure + (name === 'playground' ? '&do=2s kill 5' : '')),
  'story=fresh-five&from=4.26&layers=votes,plain,kill&do=4.3s kill 3&format=3',
  // A server that steps down was once drawn with the zxid of its first vote.
  'story=all-at-once&servers=3&tickTime=500&do=1.5s open 3&do=2s pause 3&do=6s resume 3&do=6s write 3 /a=1 session kept&format=3&layers=votes,epochs',
])('each number that %s draws is that of the simulated server', (figure) => {
  const { compared, wrong } = falseNumbers(played(figure));
  expect([wrong, compared > 0]).toEqual([[], true]);
});

it.each(['en', 'zh-CN'] as const)(
  'in %s, no term is used in a section before the one that defines it',
  (language) => {
    const texts = articles[language].sections.map(({ title, before, task, after }) =>
      [title, before, task, after].join(' '),
    );
    const early = texts.flatMap((text, place) =>
      [...text.matchAll(/\*\*(.+?)\*\*/g)]
        .map(([, term = '']) => term)
        .filter((term) =>
          new RegExp(/^\w/.test(term) ? `\\b${term}s?\\b` : term).test(texts.slice(0, place).join(' ')),
        ),
    );
    expect(early).toEqual([]);
  },
);

it.each(['en', 'zh-CN'] as const)(
  'the page in %s has all of the text, and a figure for each section',
  (language) => {
    const html = articleHtml(language, { script: 'a.js', styles: '', page: './' });
    const text = html.replaceAll(/<\/?dfn>/g, '').replaceAll('&#34;', '"');
    const paragraphs = articles[language].sections.flatMap(({ before, task, after }) =>
      [before, task, after].join('\n').split('\n'),
    );
    expect(paragraphs.filter((one) => !text.includes(one.replaceAll('**', '')))).toEqual([]);
    expect(html.match(/<iframe /g)).toHaveLength(sections.length + 1);
  },
);

it('a link to a lesson that was replaced leads to the section on its subject', () => {
  const links = [
    'one-server.1',
    'copies',
    'quorum.4.3-0',
    'newest.0',
    'rounds.0',
    'write.2',
    'split-brain',
    'half.0',
    'real-bug.1',
    'stale.1',
  ];
  expect(links.map((link) => sectionNamed(link, 'en')?.name)).toEqual([
    'quorum',
    'quorum',
    'quorum',
    'newest',
    'rounds',
    'write',
    'cut',
    'half',
    'real-bug',
    'reads',
  ]);
});
