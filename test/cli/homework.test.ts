/** Homework: the case of a student, and `zablab check` on the links that a class hands in. */
import { afterAll, expect, it } from 'vitest';
import { answerTo, caseOf } from '../../scenarios/story/homework.ts';
import { withAddress } from '../../scenarios/story/link/pageFile.ts';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';
import { electionLadder } from '../../viz/experiment/election.ts';
import { given } from '../support/given.ts';
import { folderWith, zablab } from './terminal.ts';
import { isFull } from '../support/amount.ts';

const answerOf = (student: string) => answerTo(caseOf({ homework: '1', student }));

it('the answer to each case is what its run shows', () => {
  const students = Array.from({ length: isFull ? 40 : 8 }, (_, at) => `student ${at}`);
  const seen = students.map((student) => {
    const { store, summary } = replayOfStory('all-at-once', caseOf({ homework: '1', student }).settings);
    const { row, leader } = given(summary.last.lastElection);
    const { rungs } = given(electionLadder(store.stateAfter(row), summary, leader));
    return { leader, rung: rungs.find(({ standing }) => standing === 'decides')?.name };
  });
  expect(students.map(answerOf)).toEqual(seen);
  expect(new Set(seen.map(({ rung }) => rung)).size).toBe(3);
});

it('a case depends on the homework and the name, but not on how that is typed', () => {
  const ada = caseOf({ homework: '1', student: 'Ada Lovelace' });
  expect(caseOf({ homework: '1', student: ' ada  LOVELACE' })).toEqual(ada);
  expect(caseOf({ homework: '2', student: 'Ada Lovelace' })).not.toEqual(ada);
  // Links of earlier releases depend on these.
  expect(ada.settings).toMatchInlineSnapshot(`
    {
      "start.4": "never",
      "zxid.1": "2.5",
      "zxid.2": "2.5",
      "zxid.3": "2.4",
      "zxid.4": "2.5",
      "zxid.5": "2.4",
    }
  `);
});

const link = (student: string, { leader, rung } = answerOf(student)): string =>
  `https://example.org/zab/#${new URLSearchParams({ homework: '1', student, leader: String(leader), rung }).toString()}`;

const rows = [
  'time,link',
  `10:00,"${link('Ada Lovelace')}"`,
  `10:01,${link('李雷')}。谢谢`,
  `10:02,${link('Bob', { ...answerOf('Bob'), rung: answerOf('Bob').rung === 'sid' ? 'zxid' : 'sid' })}`,
  `10:03,https://mail.example.org/?url=${encodeURIComponent(link('Bob'))}&data=1`,
  `10:03,${link('Ada Lovelace')}`,
  '10:04,https://example.org/zab/#homework=1&student=Eve&lea',
];
const folder = folderWith({
  'form.csv': rows.join('\r\n'),
  'notepad.txt': Buffer.from(`\ufeffMy answer is ${link('Ada Lovelace')}.\r\n`, 'utf16le'),
});
afterAll(() => folder.remove());

it.each(['form.csv', '. --exclude notepad.txt'])(
  'check %s marks each link, and runs nothing else',
  async (path) => {
    const { code, out, err } = await zablab(['check', ...path.split(' ')], { directory: folder.path });
    expect([code, err]).toEqual([1, '']);
    expect(out.split('\n').filter((line) => !line.startsWith('-'))).toEqual([
      expect.stringMatching(/^✓ Ada Lovelace +homework 1: \d by its \w+ · \S*form.csv:2$/),
      expect.stringMatching(/^✓ 李雷 /),
      expect.stringMatching(/^✗ Bob +homework 1: (\d) by its \w+; right is \1 by its \w+ · \S*form.csv:4$/),
      expect.stringMatching(/^✗ Bob +homework 1: a second answer/),
      expect.stringMatching(/^✗ Eve +this link has no answer/),
      '',
      expect.stringMatching(/ with zablab's fixes\.$/),
      expect.stringMatching(/^5 answers: 2 passed, 3 failed/),
      '',
    ]);
  },
);

it('reads a link in a sentence that Notepad has saved, and gives the marks as JSON', async () => {
  const { code, out } = await zablab(['check', 'notepad.txt', '--json'], { directory: folder.path });
  expect([code, JSON.parse(out)]).toMatchObject([
    0,
    { homework: [{ file: 'Ada Lovelace', ok: true }], stories: [] },
  ]);
});

interface Marked {
  readonly homework: readonly { path: string; line: number; ok: boolean; details: string }[];
  readonly skipped: readonly { file: string }[];
}

async function marksOf(content: string, name = 'list.txt'): Promise<readonly string[]> {
  const own = folderWith({ [name]: content });
  const { out } = await zablab(['check', '.', '--json'], { directory: own.path });
  own.remove();
  const { homework, skipped } = JSON.parse(out) as Marked;
  expect(new Set(homework.map(({ path }) => path))).toEqual(new Set([`./${name}`]));
  return [
    ...skipped.map(({ file }) => `${file.split(':')[1]} -`),
    ...homework.map(
      ({ line, ok, details }) => `${line} ${ok ? '✓' : '✗'} ${details.replace(/^homework.*/, 'homework')}`,
    ),
  ];
}

it.each([',', ';', '\t'])('names each row of a table whose separator is %j', async (separator) => {
  const table = [
    ['Class 3', ''],
    ['Name', 'Link'],
    ['Dan', ''],
    ['Ben', link('Ada Lovelace')],
    ['"Lovelace, Ada"', `"Here it is:\n${link('Ada Lovelace')}"`],
    ['', ''],
    ['Cy', 'https://example.org/#story=all-at-once&view=election'],
    ['Eve'],
  ];
  expect(await marksOf(table.map((cells) => cells.join(separator)).join('\r\n'))).toEqual([
    '1 -',
    '2 -',
    '3 ✗ no link to an answer',
    '4 ✗ repeats the link of Ada Lovelace from ./list.txt:5',
    '5 ✓ homework',
    expect.stringMatching(/^8 ✗ a link to a run/),
    '9 ✗ no link to an answer',
  ]);
});

it('names the other lines of a mail and a quoted link, and does not fail them', async () => {
  const mail = `Hello,\nas promised, my answer: ${link('Ada')}\n\n> ${link('Ada')}\nBest, Ada`;
  expect(await marksOf(mail)).toEqual(['1 -', '4 -', '5 -', '2 ✓ homework']);
});

const attempt = (changes: string): string => `#story=fresh-five&${changes}&lesson=try-four&view=election`;

it('marks the links of exercises by their runs', async () => {
  const changes = [
    'start.4=0.5s',
    'start.4=0.5s&at=7',
    'start.5=0.5s',
    'start.4=0.5s&seed=2',
    'start.4=so',
    'file=x',
  ];
  expect(await marksOf(changes.map((one) => `https://example.org/${attempt(one)}`).join('\n'))).toEqual([
    '1 ✓ "Make 4 lead": solved',
    '2 ✓ "Make 4 lead": solved (the same changes as ./list.txt:1)',
    '3 ✗ "Make 4 lead": not met: 4 leads at the end',
    '4 ✗ "Make 4 lead": 2 changes, but the exercise allows 1',
    expect.stringMatching(/^5 ✗ .* damaged: .*"so"/),
    expect.stringMatching(/^6 ✗ .* does not have the story/),
  ]);
  const saved = withAddress('<head></head>\n<p>text</p>', attempt('start.4=0.5s'));
  expect(await marksOf(saved, 'ada.html')).toEqual(['1 ✓ "Make 4 lead": solved']);
});
