/** An invalid capsule gives one line with the place and what was expected. */
import { strToU8 } from 'fflate';
import { describe, expect, it } from 'vitest';
import { type Language, readCapsule, ScenarioError, tellError } from '../../../api/index.ts';
import { capsuleFromLink, capsuleToLink } from '../../../search/capsule/link.ts';
import { CAPSULE_BYTES_MAX } from '../../../search/capsule/read.ts';
import { capsuleNamed, textOf } from './capsules.ts';

function lineOf(read: () => unknown, language: Language = 'en'): string {
  try {
    read();
    return 'no error';
  } catch (error) {
    if (error instanceof ScenarioError) return tellError(error, language, 'a.zsim');
    throw error;
  }
}

const name = 'half-is-a-quorum';
const good = textOf(name);
const document = JSON.parse(good) as Record<string, unknown>;
const withKey = (key: string, value: unknown): string =>
  JSON.stringify({ ...document, [key]: value }, null, 1);
const without = (key: string): string =>
  JSON.stringify(Object.fromEntries(Object.entries(document).filter(([other]) => other !== key)));
const nested = `${'['.repeat(100_000)}${']'.repeat(100_000)}`;

const bad: Readonly<Record<string, readonly [string | Uint8Array, RegExp]>> = {
  'an empty file': ['', /^a\.zsim: expected a capsule, found an empty file/u],
  'no text': [
    new Uint8Array([0x1f, 0x8b, 0xff, 0xfe]),
    /^a\.zsim: expected a capsule, found a file that is not UTF-8 text/u,
  ],
  'another format': ['zablab: 3\n', /^a\.zsim:1:1: this is not JSON: Unexpected token$/u],
  'a story': [
    '{"zablab":3,"ensemble":{"servers":3},"steps":[]}',
    /^a\.zsim:1:1: expected a capsule, found a story/u,
  ],
  'a list': ['[]', /^a\.zsim:1:1: expected an object/u],
  'no version': [without('capsule'), /the version is missing: expected "capsule": 1/u],
  'a newer version': [
    withKey('capsule', 2),
    /^a\.zsim:2:\d+: capsule: this capsule has version 2 \(written by zablab 0\.1\.0\); this version of zablab reads version 1/u,
  ],
  'not a version': [withKey('capsule', null), /capsule: expected an integer, found nothing/u],
  'a key that is missing': [without('failure'), /"failure" is missing/u],
  'a key that is misspelt': [
    withKey('decision', []),
    /decision: unknown key "decision": did you mean "decisions"\?/u,
  ],
  'not a digest': [withKey('digest', 'x'), /^a\.zsim:\d+:\d+: digest: "x" is not a digest/u],
  'not a leaf': [withKey('leaves', ['G']), /leaves\[0\]: "G" is not a digest/u],
  'not a property': [
    withKey('failure', { ...(document['failure'] as object), property: 'agreemnt' }),
    /failure\.property: unknown property "agreemnt": did you mean "agreement"\?/u,
  ],
  'a failure of another type': [withKey('failure', 7), /failure: expected an object/u],
  'a count below zero': [withKey('events', -1), /events: -1 is too small/u],
  'a fault of another type': [
    withKey('faults', [{ step: 'x' }]),
    /faults\[0\]\.step: expected an integer, found text/u,
  ],
  'a decision without its time': [
    withKey('decisions', ['1→3 PROPOSAL #2: 40ms']),
    /decisions\[0\]: "1→3 PROPOSAL #2: 40ms" is not a recorded decision: expected a decision and its time/u,
  ],
  'a decision with a misspelt word': [
    withKey('decisions', ['1→3 PROPOSSAL #2: 40ms @1s']),
    /decisions\[0\]: unknown message type "PROPOSSAL": did you mean "PROPOSAL"\?/u,
  ],
  'a mistake in the story': [
    withKey('story', { ...(document['story'] as object), steps: [{ at: '1s', kil: 3 }] }),
    /^a\.zsim:\d+:\d+: story\.steps\[0\]\.kil: unknown key "kil": did you mean "kill"\?/u,
  ],
  'a run without servers': [
    withKey('run', { ensemble: { servers: [null] } }),
    /run\.ensemble\.servers\[0\]: expected/u,
  ],
  'a run of another type': [withKey('run', []), /run: expected an object/u],
  'a run nested too deeply': [
    `${without('run').slice(0, -1)},"run":{"a":${nested}}}`,
    /run: this is nested too deeply/u,
  ],
  'only brackets': [nested, /^a\.zsim:1:1: expected an object/u],
  'too much': ['x'.repeat(CAPSULE_BYTES_MAX + 1), /^a\.zsim: this capsule is too large/u],
};

describe('a file that is not a capsule', () => {
  it.each(Object.entries(bad))('%s', (_what, [source, says]) => {
    const line = lineOf(() => readCapsule(source));
    expect(line).toMatch(says);
    expect(line.split('\n')).toHaveLength(1);
    expect(lineOf(() => readCapsule(source), 'zh-CN')).toMatch(/\p{Script=Han}/u);
  });

  it('cut off anywhere, gives one line with its place', () => {
    for (let length = 1; length < good.length - 2; length += 97) {
      const line = lineOf(() => readCapsule(good.slice(0, length)));
      expect(line).toMatch(/^a\.zsim:\d+:\d+: this is not JSON: it ends too early$/u);
    }
  });

  it('may be bytes', () => {
    expect(readCapsule(strToU8(good))).toEqual(readCapsule(good));
  });
});

describe('a link without a capsule', () => {
  const link = capsuleToLink(capsuleNamed(name));

  it.each([
    ['nothing', ''],
    ['other letters', 'a+b/c=='],
    ['half of it', link.slice(0, link.length / 2)],
    ['no deflated data', 'AAAA'],
    ['too long', 'A'.repeat(1_000_001)],
  ])('%s', (_what, text) => {
    const line = lineOf(() => capsuleFromLink(text));
    expect(line).toContain('this link is incomplete or does not contain a capsule');
    expect(line.split('\n')).toHaveLength(1);
  });

  it('with one letter changed, gives one line or is still a valid capsule', () => {
    for (let at = 0; at < link.length; at += 7) {
      const other = link[at] === 'A' ? 'B' : 'A';
      const line = lineOf(() => capsuleFromLink(link.slice(0, at) + other + link.slice(at + 1)));
      expect(line.split('\n')).toHaveLength(1);
    }
  });
});
