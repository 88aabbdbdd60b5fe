/** The rollout job of the guide: what the manual and the reports advise is green, and what they warn of is not. */
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { folderWith, zablab } from '../../cli/terminal.ts';

const guide = readFileSync('docs/guides/ci.md', 'utf8');
const [, story = ''] = /<!-- file: rollout.yaml -->\n```yml\n([^`]*)```/.exec(guide) ?? [];
const [, job = ''] = /zablab (check rollout.yaml .*--fuzz.*)/.exec(guide) ?? [];

const cfg = (ids: readonly number[], more = ''): string =>
  `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n${ids.map((id) => `server.${id}=zk${id}:2888:3888\n`).join('')}${more}\n`;

const THREE = [1, 2, 3];

async function checked(old: string, next: string, text = story, line = job) {
  const folder = folderWith({
    'old.cfg': old,
    'zoo.cfg': next,
    'rollout.yaml': text.replace('conf/zoo.cfg', 'zoo.cfg'),
  });
  onTestFinished(() => folder.remove());
  return await zablab([...line.split(' '), '--workers', '1'], { directory: folder.path, columns: 400 });
}

it.each([
  ['adds a fourth server', cfg(THREE), cfg([1, 2, 3, 4])],
  ['adds a sixth server', cfg([1, 2, 3, 4, 5]), cfg([1, 2, 3, 4, 5, 6])],
  ['removes one server', cfg([1, 2, 3, 4]), cfg([2, 3, 4])],
])('a commit that %s passes', async (_, old, next) => {
  const { code, out } = await checked(old, next);
  expect([code, out]).toEqual([0, expect.stringContaining('the roll assumes any order and gate: port')]);
});

it('adding two servers is a split brain without any fault', async () => {
  const { code, out } = await checked(
    cfg(THREE),
    cfg([1, 2, 3, 4, 5]),
    story,
    'check rollout.yaml --no-built-in --fuzz 1',
  );
  expect([code, out]).toEqual([1, expect.stringMatching(/roll [\w ]+ · Split brain/)]);
});

it('a careful roll that an added fault stops is green, and the report says how to go on', async () => {
  const careful = story.replace('gate: port, ', '').replace('forEach: order\n', '');
  const { code, out } = await checked(cfg(THREE), cfg([1, 2, 3, 4]), careful);
  expect([code, out]).toEqual([
    0,
    expect.stringContaining('all servers serve again if you go on with the next step'),
  ]);
});

it('a careful roll that stops in some orders is told the order with which it passes', async () => {
  const { code, out } = await checked(
    cfg(THREE),
    cfg([1, 2, 3, 4]),
    story.replace('gate: port, ', ''),
    'check rollout.yaml --no-built-in --fuzz 1',
  );
  expect([code, out]).toEqual([1, expect.stringContaining('passes if the roll has order: followers first')]);
});
