/** YAML that was copied from a page or a chat is read, or the message names the character. */
import { describe, expect, it } from 'vitest';
import { readAccepted } from '../../cli/commands/fuzz/execAccepted.ts';
import { readStory, writeStory } from '../../api/index.ts';
import { documentsOf } from '../../apps/diagnose/configuration/containers/yamlFields.ts';
import { kindByContent } from '../../scenarios/story/syntax/fileKinds.ts';
import { folderWith, zablab } from '../cli/terminal.ts';
import { errorOf, good, withLine } from './errorOf.ts';

const story = `# Two writes
zablab: 3
title: Two writes, one after another
answer: |
  first
    second
ensemble:
  servers: 3 # the default
steps:
  - { at: 0s, start: [1, 2, 3] }

  - at: 1s
    write: { path: "/a", value: two words }
until: 3s
`;
const accepted = `accepted: 1
failures:
  - result: wrongResult
    message: "lost"
    faults:
      - loseReply at create /a
`;
const serviceOf = (id: number): string => `  zk${id}:
    image: zookeeper:3.9
    environment:
      - ZOO_MY_ID=${id}
      - ZOO_SERVERS=server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181
`;
const compose = `---\nservices:\n${serviceOf(1)}${serviceOf(2)}`;

const indented = (text: string): string => text.replaceAll(/^(?=.)/gm, '   ');
const pastes: Readonly<Record<string, (text: string) => string>> = {
  'no-break spaces as indentation': (text) => text.replaceAll(/^ {2}/gm, '\u00a0\u00a0'),
  'every other space of the indentation': (text) => text.replaceAll(/^ {2}/gm, '\u00a0 '),
  'a thin space after each colon': (text) => text.replaceAll(': ', ':\u2009'),
  'a wide space after each dash': (text) => text.replaceAll('- ', '-\u3000'),
  'no-break spaces within brackets': (text) => text.replaceAll(/(?<=[{,]) (?=.*\})| (?=\})/g, '\u202f'),
  'a no-break space at the ends of lines': (text) => text.replaceAll(/(?<!first|second)\n/g, '\u00a0\n'),
  'only no-break spaces': (text) =>
    text.replaceAll(/(?<!^ {2,3}(?= ?second)|^ {2,3}(?= {1,2}second)) /gm, '\u00a0'),
  'a zero-width space before each line': (text) => text.replaceAll(/^/gm, '\u200b'),
  'soft hyphens in keys': (text) => text.replaceAll(/(ser|fail)(?=v[ei][rc]e?s:|ures)/g, '$1\u00ad'),
  'two byte order marks': (text) => `\ufeff\ufeff${text}`,
  CR: (text) => text.replaceAll('\n', '\r'),
  CRLF: (text) => text.replaceAll('\n', '\r\n'),
  'CR before CRLF': (text) => text.replaceAll('\n', '\r\r\n'),
  'line separators': (text) => text.replaceAll('\n', '\u2028'),
  'a fence': (text) => `\`\`\`yaml\n${text}\`\`\`\n`,
  'a fence on the lines of the content': (text) => `\`\`\`${text.replace('---\n', '').trimEnd()}\`\`\`\n`,
  'a fence of tildes, not closed': (text) => `\n~~~\n${text}`,
  'an indented fence, with CR': (text) => indented(`\`\`\` yml\n${text}\`\`\``).replaceAll('\n', '\r'),
};

function entriesIn(text: string) {
  const folder = folderWith({ 'known.yaml': text });
  try {
    const io = { directory: folder.path } as Parameters<typeof readAccepted>[1];
    return readAccepted('known.yaml', io).map(({ line: _line, ...entry }) => entry);
  } finally {
    folder.remove();
  }
}

async function answerTo(text: string, ...words: readonly string[]) {
  const folder = folderWith({ file: text });
  const answer = await zablab([...words, 'file'], { directory: folder.path });
  folder.remove();
  return answer;
}

const valuesIn = (text: string): readonly unknown[] =>
  documentsOf({ name: 'compose.yaml', text }).map(({ value }) => value);

it.each(Object.entries(pastes))('reads %s', (_name, paste) => {
  expect(readStory(paste(story)).scenario).toEqual(readStory(story).scenario);
  expect(entriesIn(paste(accepted))).toEqual(entriesIn(accepted));
  expect(valuesIn(paste(compose))).toEqual(valuesIn(compose));
  expect([story, accepted, compose].map((text) => kindByContent(paste(text)))).toEqual([
    'story',
    'accepted',
    'configuration',
  ]);
});

it('diagnose finds the servers of a pasted Compose file', async () => {
  const pasted = indented(`~~~\n${compose}~~~`).replaceAll(' ', '\u00a0').replaceAll('\n', '\r');
  expect((await answerTo(pasted, 'diagnose')).out).toContain('2 servers');
});

it('a file without any ordinary space has them back, also within texts', () => {
  const text = withLine('  - { at: 9s, write: { path: /a, value: "a b" } }');
  expect(readStory(text.replaceAll(' ', '\u2003')).scenario).toEqual(readStory(text).scenario);
});

it('diagnose names the hidden character for which ZooKeeper ignores a key', async () => {
  const servers = 'server.1=a:2888:3888\nserver.2=b:2888:3888\n\u200bserver.3=c:2888:3888\n';
  const { out } = await answerTo(
    `initLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n${servers}`,
    'diagnose',
  );
  expect(out.replaceAll(/\s+/g, ' ')).toContain('write server.3 for <U+200B>server.3');
});

describe('text stays text', () => {
  const titles = [
    ['"\u00a0a\u200bb\u00a0"', '\u00a0a\u200bb\u00a0'],
    ["'a:\u00a0“b”'", 'a:\u00a0“b”'],
    ['|\n  a\u00a0b\u00a0\n  \u00a0c\u200b\n  ```', 'a\u00a0b\u00a0\n\u00a0c\u200b\n```\n'],
    ['10\u00a0ms, in case\u00a0#1', '10\u00a0ms, in case\u00a0#1'],
    ['👩\u200d💻 ❤\ufe0f', '👩\u200d💻 ❤\ufe0f'],
    ['“Two leaders”', '“Two leaders”'],
    ['\n  “Two leaders”', '“Two leaders”'],
  ];
  const asWritten = [
    ['note:\u3000wide', 'note:\u3000wide'],
    ['|\n  \u3000a\n  b', '\u3000a\nb\n'],
  ];

  it.each([...titles, ...asWritten])('%j', (written, title) => {
    expect(readStory(withLine(`title: ${written}`)).scenario.title).toBe(title);
  });

  it.each(titles)('%j, in a pasted file', (written, title) => {
    const text = `\`\`\`\n${withLine(`title: ${written}`).replace('  - ', '\u00a0 - ')}\`\`\``;
    expect(readStory(text).scenario.title).toBe(title);
  });

  it.each(['a\u00a0', '\u200ba', '“a”'])('%j needs no quotes in a story that is valid with it', (value) => {
    const { scenario } = readStory(withLine(`  - { at: 9s, write: { path: /a, value: ${value} } }`));
    expect(scenario.steps[1]).toMatchObject({ write: { value } });
  });

  it.each(['a\u00a0', '\u200ba', '“a”', 'a\u2028b', 'a\rb'])('%j is written in quotes', (value) => {
    const { scenario } = readStory(withLine(`  - { at: 9s, write: { path: /a, value: "${value}" } }`));
    expect(scenario.steps[1]).toMatchObject({ write: { value } });
    expect(readStory(writeStory(scenario)).scenario).toEqual(scenario);
  });
});

describe('a message', () => {
  it.each([
    ['  - { at: “9s”, kill: 1 }', '6:11: the character U+201C (“) is not syntax of YAML'],
    ['  - { at: 9s, write: { path: /a, value: ‘x, y’ } }', '6:41: the character U+2018 (‘)'],
    ['  – { at: 9s, kill: 1 }', '6:3: the character U+2013 (–)'],
    ['until：9s', '6:6: the character U+FF1A (：)'],
    ['  - { at: 9s，kill: 1 }', '6:13: the character U+FF0C (，)'],
    ['```\nThat is all.', '6:1: this code fence is not around the whole file'],
    ['until: 9\u00a0x', '9<U+00A0>x'],
    ['  - { at: 9s, kill: lea\u200bder }', 'lea<U+200B>der'],
  ])('names the cause in %j', (line, message) => {
    expect(errorOf(withLine(line))).toContain(message);
  });

  it("has the line and column of the user's file", () => {
    const text = indented(`\`\`\`\n${good}\u200b\u00a0 - { at: 9s,\u2060 kill: 9 }\n\`\`\``).replaceAll(
      '\n',
      '\r',
    );
    expect(errorOf(text)).toMatch(/^story\.yaml:7:26: steps\[1\]\.kill: there is no server 9/);
  });

  it('names the character in a Compose file, in both languages', async () => {
    const text = compose.replace('zookeeper:3.9', '“zookeeper:3.9”');
    for (const [language, words] of [
      ['en', 'the character'],
      ['zh-CN', '字符'],
    ] as const)
      expect(await answerTo(text, 'diagnose', '--lang', language)).toMatchObject({
        code: 2,
        err: expect.stringMatching(new RegExp(`file:4.*${words} U\\+201C`)) as string,
      });
  });
});

describe('aliases in a list of accepted failures', () => {
  it('stand for entries, lists and texts', () => {
    const entries = entriesIn(`accepted: 1
failures:
  - &first { result: hang, faults: &all [&one loseReply at create /a], reason: &why known }
  - { result: hang, faults: *all, reason: *why }
  - { result: hang, faults: [*one], reason: known }
  - *first
`);
    const entry = {
      result: 'hang',
      test: null,
      message: '',
      faults: ['loseReply at create /a'],
      reason: 'known',
    };
    expect(entries).toEqual([entry, entry, entry, entry]);
  });

  const levels = Array.from({ length: 9 }, (_, n) => `  - &a${n + 1} [${`*a${n}, `.repeat(9)}]\n`);
  it.each([
    [`  - &a0 x\n${levels.join('')}`, /file:3: too many values: at most 200000/],
    ['  - &a [*a]', /file:3:3: .*64/],
    ['  - *a', /file:3: not valid YAML: no anchor &a/],
  ])('have the limits of a story: %#', async (failures, message) => {
    expect(
      await answerTo(`accepted: 1\nfailures:\n${failures}`, 'fuzz', '--exec', 'exit 0', '--accept'),
    ).toMatchObject({
      code: 2,
      err: expect.stringMatching(message) as string,
    });
  });
});
