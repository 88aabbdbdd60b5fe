/** `zablab check` gives each row of a class list the mark of its own student, or none. */
import { expect, it } from 'vitest';
import { fitOf } from '../../cli/commands/check/studentNames.ts';
import { answerTo, caseOf } from '../../scenarios/story/homework.ts';
import { folderWith, zablab } from './terminal.ts';

/** With the right answer, unless a leader is given. */
function link(student: string, homework = '1', leader?: number): string {
  const right = answerTo(caseOf({ homework, student }));
  const answer = { leader: String(leader ?? right.leader), rung: right.rung };
  return `https://example.org/#${new URLSearchParams({ homework, student, ...answer }).toString()}`;
}

async function check(files: Record<string, readonly string[]>, ...options: string[]) {
  const folder = folderWith(
    Object.fromEntries(Object.entries(files).map(([name, rows]) => [name, rows.join('\n')])),
  );
  const { code, out } = await zablab(['check', '.', ...options], { directory: folder.path });
  folder.remove();
  const rows = out.split('\n').filter((line) => /^[✓✗?] /.test(line));
  return { code, out, marks: rows.map((line) => line.split('  ')[0]) };
}

it.each([
  ['a table with a heading', 'class.csv', ['Name,Link', `Ada,${link('Ada')}`, `Ben,${link('Cy')}`]],
  ['a table without one', 'class.csv', [`Ada,${link('Ada')}`, `Ben,${link('Cy')}`]],
  ['a text', 'class.txt', [`Ada: ${link('Ada')}`, `2. Ben - ${link('Cy')}`]],
])('in %s, the link of a student without a row fails', async (_, name, rows) => {
  const { code, marks, out } = await check({ [name]: rows });
  expect([code, marks]).toEqual([1, ['✓ Ada', '✗ Ben']]);
  expect(out).toContain('belongs to another student: Cy');
  expect(JSON.parse((await check({ [name]: rows }, '--json')).out)).toMatchObject({
    homework: [{ ok: true }, { file: 'Ben', ok: false }],
  });
});

it('a mark has the name of its row, and other columns are not taken for names', async () => {
  const rows = [
    'Timestamp,Surname,First name,Group,Link,Comments',
    `2027-01-09 10:00,Lovelace,Ada,B,${link('ada')},Cy helped me`,
    `2027-01-09 10:01,Müller,Ben,B,${link('Ben Muller', '1', 9)},`,
    `2027-01-09 10:02,Young,Dan,B,${link('Cy')},Cy helped me`,
  ];
  expect((await check({ 'form.csv': rows })).marks).toEqual([
    '✓ Lovelace, Ada',
    '✗ Müller, Ben',
    '✗ Young, Dan',
  ]);
});

it.each(['Hello,', 'This is mine, ', 'Answer: ', '这是我做的题目：'])('%j is not a name', async (words) => {
  expect((await check({ 'mail.txt': [words + link('Ada')] })).marks).toEqual(['✓ Ada']);
});

it('students who have typed the same name get no verdict', async () => {
  const rows = [`Ada Byron,${link('Ada')}`, `Ada King,${link('Ada')}`, `Ada Yonath,${link('ada', '1', 9)}`];
  const { code, marks, out } = await check({ 'class.csv': [...rows, `Ada Palmer,${link('Ada Palmer')}`] });
  expect([code, marks]).toEqual([3, ['? Ada Byron', '? Ada King', '? Ada Yonath', '✓ Ada Palmer']]);
  expect(out).toMatch(/Ada Yonath .*cannot tell this student from \S+:1 and \S+:2.*is wrong/);
});

it.each([
  ['Ben,', 'Ben.'],
  ['Ben Miller,', 'Miller Ben'],
  ['Ben Miller,', 'Ben Miller'],
  ['', 'Ben!'],
])('the row %j gets no second try as %j', async (row, name) => {
  const { marks, out } = await check({ 'class.csv': [row + link('Ben', '1', 9), row + link(name)] });
  expect(marks.map((mark) => mark?.[0])).toEqual(['✗', '✗']);
  expect(out).toContain('a second answer');
});

it("another student's link does not use up the answer of either student", async () => {
  const rows = [`Ben,${link('Cy', '1', 9)}`, `Cy,${link('Cy')}`, `Ben,${link('Ben')}`];
  expect((await check({ 'class.csv': rows })).marks).toEqual(['✗ Ben', '✓ Cy', '✓ Ben']);
});

it('a link of another homework fails, in a list and among the files of single students', async () => {
  const links = { Ben: link('Ben', '1'), Ada: link('Ada', '2'), Cy: link('Cy', '2') };
  const rows = Object.entries(links).map((cells) => cells.join());
  const exercise = 'Dan,https://example.org/#story=fresh-five&start.4=0.5s&lesson=try-four&view=election';
  const { marks, out } = await check({ 'class.csv': [...rows, exercise] });
  expect(marks).toEqual(['✗ Ben', '✓ Ada', '✓ Cy', '✗ Dan']);
  expect(out).toContain('answers homework 1, not homework 2');
  const files = Object.fromEntries(Object.entries(links).map(([name, own]) => [`${name}.txt`, [own]]));
  expect((await check(files)).marks).toEqual(['✓ Ada', '✗ Ben', '✓ Cy']);
  expect((await check({ 'class.csv': rows }, '--homework', '1')).marks).toEqual(['✓ Ben', '✗ Ada', '✗ Cy']);
});

it('a list that is evenly split between two homeworks has no verdict', async () => {
  const { code, marks, out } = await check({ 'class.txt': [link('Ada', '1'), link('Ben', '2')] });
  expect([code, marks]).toEqual([3, ['? Ada', '? Ben']]);
  expect(out).toContain('--homework');
});

it('each file and each column may have its own homework', async () => {
  const rowsOf = (...homeworks: string[]) =>
    ['Ada', 'Ben'].map((name) => [name, ...homeworks.map((homework) => link(name, homework))].join());
  const { code, marks } = await check({ 'a.csv': rowsOf('1', '2'), 'b.csv': rowsOf('3') });
  expect([code, marks.length]).toEqual([0, 6]);
});

it.each([
  [['Lovelace', 'Ada'], 'ada lovelace', 'same'],
  [['Ada'], 'Ada Lovelace', 'same'],
  [["Zoë O'Neil", '4711'], 'Zoe ONeil', 'same'],
  [['李', '雷'], '李雷', 'same'],
  [['alovelace@uni.edu'], 'Ada Lovelace', 'same'],
  [['4711'], '4711', 'same'],
  [['4711'], 'Ada', 'unnamed'],
  [['s4711@uni.edu'], 'Ada', 'unnamed'],
  [['Benjamin Miller'], 'Ben Miller', 'similar'],
  [['Ada Lovelace'], 'Ada Lovelase', 'similar'],
  [['李雷'], 'Li Lei', 'similar'],
  [['Ada Byron'], 'Ada Lovelace', 'other'],
  [['Dan'], 'Jan', 'other'],
  [['李雷'], '李明', 'other'],
  [['ben@uni.edu'], 'Cy', 'other'],
  [['4711'], '4712', 'other'],
])('the row %j and the name %j: %s', (cells, typed, fit) => {
  expect(fitOf(cells, typed)).toBe(fit);
});

it.each([
  [
    'a first name that also fits a student without a link',
    [`Ann Lee,,${link('Ann')}`, 'Ann Wu,,'],
    '? Ann Lee',
  ],
  ['the same words in another order', [`Li Wei,,${link('Li Wei')}`, `Wei Li,,${link('Wei Li')}`], '? Wei Li'],
  [
    'the link of a partner',
    [`Bo Chen,Dan Roe,${link('Dan Roe')}`, `Eve Fox,Jo Kim,${link('Eve Fox')}`],
    '✗ Bo Chen',
  ],
])('%s does not pass', async (_, rows, mark) => {
  expect((await check({ 'class.csv': ['Name,Partner,Link', ...rows] })).marks).toContain(mark);
});
