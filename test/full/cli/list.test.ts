import { describe, expect, it } from 'vitest';
import { bugStories, stories } from '../../../scenarios/story/builtIn/stories.ts';
import { keywords } from '../../../cli/commands/list/keywords.ts';
import { zablab } from '../../cli/terminal.ts';

describe('zablab list', () => {
  it.each(['en', 'zh-CN'])('in %s fits on a screen, with each lesson', async (lang) => {
    const { code, out } = await zablab(['list', '--lang', lang]);
    expect(code).toBe(0);
    expect(out.split('\n').length).toBeLessThanOrEqual(45);
    expect(out.split(/[\s,]+/)).toEqual(expect.arrayContaining(stories.map(({ name }) => name)));
    expect(out).toMatch(/^fixedBugs: .*\d\d/m);
  });

  it('--all prints the name and title of every story, and where their files are', async () => {
    const { out } = await zablab(['list', '--all']);
    for (const { name } of [...stories, ...bugStories])
      expect(out).toMatch(new RegExp(`^  ${name} +\\S`, 'm'));
    expect(out).toMatch(/scenarios.stories\n$/);
  });

  const taughtOpenBug = stories.filter(({ name }) => name === 'ack-outlives-log');

  it.each([
    [[], 'en', stories],
    [[], 'zh-CN', stories],
    [['--all'], 'en', [...stories, ...bugStories]],
    [['bugs'], 'en', [...taughtOpenBug, ...bugStories]],
    [['open-bugs'], 'en', [...taughtOpenBug, ...bugStories.filter(({ group }) => group === 'openBugs')]],
    [['writes'], 'en', stories.filter(({ group }) => group === 'writes')],
  ] as const)('%j --json prints an array of {name, title, group} in %s', async (words, lang, listed) => {
    const { out } = await zablab(['list', ...words, '--json', '--lang', lang]);
    const releases: unknown = expect.arrayContaining([expect.stringMatching(/^3\./)]);
    expect(JSON.parse(out)).toEqual(
      listed.map(({ name, title, group }) => ({
        name,
        title: title[lang],
        group,
        ...(group === 'fixedBugs' && { fixedInReleases: releases }),
      })),
    );
  });
});

it.each([
  ['split brain', 'split-brain'],
  ['脑裂', 'split-brain'],
  ['集群节点数量为什么要是奇数个？', 'even-split'],
  ['选举leader真的要30到120秒吗？', 'failover-time'],
  ['磁盘满了会怎么样？', 'full-disk'],
  ['only one of three pods is started and it never becomes ready', 'two-of-five'],
  ['How long does it take to elect a new leader?', 'failover-time'],
  ['two of my three servers are down, can I still read?', 'last-server'],
  ['2 nodes', 'two-servers'],
  ['What happens when the leader has a long GC pause?', 'paused-leader'],
  ['ZK-2832', 'snap-keeps-log'],
  ['3.9.3 truncates', 'zookeeper-4925'],
  ['0.0.0.0', 'zookeeper-2164'],
  ['list of recent commits', 'zookeeper-4925'],
  ['readOnlyMode', 'read-only-mode'],
  ['partial partiton', 'partial-partition'],
  ['initLimit', 'slow-snapshot'],
  ['QuorumHierarchical', 'groups'],
  ['two datacenters', 'two-data-centres'],
  ['Unable to load database on disk', 'damaged-log'],
  [
    'My client was cut off for an hour and only ever got Disconnected. Has its session expired?',
    'cut-off-client',
  ],
])('zablab list %s finds %s first', async (words, name) => {
  expect((await zablab(['list', ...words.split(' ')])).out).toContain(`\n  zablab run ${name}\n`);
  expect(JSON.parse((await zablab(['list', words, '--json'])).out)).toHaveProperty('0.name', name);
});

it('shows the questions of the best stories, on one screen', async () => {
  const { out } = await zablab(['list', 'leader crash lost write']);
  expect(out).toContain('\n    The leader has logged a write, but');
  expect(out.trimEnd().split('\n').length).toBeLessThanOrEqual(40);
});

it.each([
  ['Unable to load database on disk EOFException FileHeader.deserialize', 'zookeeper-2332', 'fixed in 3.9.3'],
  ['Kubernetes leader pod shut down, election takes very long', 'zookeeper-3756', 'fixed in 3.5.8'],
])('for the incident "%s" shows the answer of %s, and its releases', async (words, name, releases) => {
  const { out } = await zablab(['list', words]);
  const text = out.replaceAll(/\s+/g, ' ');
  expect(text).toContain(bugStories.find((story) => story.name === name)?.answer?.en);
  expect(text).toContain(releases);
  expect(text).toContain(`zablab run ${name}`);
  expect(out.trimEnd().split('\n').length).toBeLessThanOrEqual(40);
});

it.each([
  ['Cannot open channel', false],
  ['Read timed out', false],
  ['disk full', true],
])('for "%s" suggests a verb: %s', async (words, isSuggested) => {
  expect((await zablab(['list', words])).out.includes('zablab help')).toBe(isSuggested);
});

it('has symptoms for each story of a real bug', () => {
  const real = bugStories.filter(({ group }) => group !== 'inventedBugs');
  expect(real.map(({ name }) => name).filter((name) => !(name in keywords))).toEqual([]);
});

it.each([
  'kerberos ticket leader',
  'first of three pods does not answer ruok, NullPointerException',
  'How do I remove a server from the cluster?',
  'Why is my ephemeral node still there after the client crashed?',
  'Why does the leader change so often?',
  '如何不停机升级集群？',
  'NewConfigNoQuorum',
])('suggests no story for "%s"', async (words) => {
  const { out } = await zablab(['list', words]);
  expect(out).toMatch(/^No story fits well/m);
  expect(out).not.toContain('zablab run');
});

it.each(['kill', 'blockPort', 'loseDisk'])('help %s names only stories with that verb', async (verb) => {
  const names = (await zablab(['help', verb])).out.match(/(?<=zablab run )\w\S+$/gm) ?? [];
  const using = [...stories, ...bugStories].filter(({ steps }) => steps.some((step) => verb in step));
  expect(names).not.toEqual([]);
  expect(using.map(({ name }) => name)).toEqual(expect.arrayContaining([...names]));
});

it('has keywords only for stories that exist', () => {
  const names = [...stories, ...bugStories].map(({ name }) => name);
  expect(Object.keys(keywords).filter((name) => !names.includes(name))).toEqual([]);
});

it.each([
  ['no leader', 'en'],
  ['why is there no leader', 'en'],
  ['cannot join', 'en'],
  ['since Tuesday our billing ensemble does not form a quorum behind haproxy', 'en'],
  ['无法加入', 'zh-CN'],
])('answers the symptom "%s" with the usual causes and their stories', async (words, lang) => {
  const { out } = await zablab(['list', words, '--lang', lang]);
  const named = out.match(/(?<=\()\w+-[\w-]+(?=\))/g) ?? [];
  expect(named).toHaveLength(13);
  expect(out).not.toContain('--all');
  expect([...stories, ...bugStories].map(({ name }) => name)).toEqual(expect.arrayContaining([...named]));
  expect(out.trimEnd().split('\n').length).toBeLessThanOrEqual(40);
});

it.each([
  ['NoRouteToHostException', /one possible cause/],
  [
    'the quorum is broken since our Ansible job wrote 0.0.0.0',
    /usual causes.*Nearest to your words: .*zookeeper-2164/s,
  ],
  ['TLS', /"TLS" is outside the simulation/],
  ['leader SaslException', /^"SaslException" is outside/],
  ['NewConfigNoQuorum', /^A leader refuses.*help reconfig/s],
  ['RECONFIGDISABLED', /^A leader refuses.*help reconfig/s],
])('explains "%s"', async (words, said) => {
  const { out, err } = await zablab(['list', words]);
  expect(out + err).toMatch(said);
});
