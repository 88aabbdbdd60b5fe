/** A story in a link is read back unchanged; any other text is an error of one line. */
import { deflateRawSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anyStory } from '../../../api/fastCheck.ts';
import { resolveScenario, type Scenario, ScenarioError, tellError } from '../../../api/index.ts';
import { stories } from '../../../scenarios/story/builtIn/stories.ts';
import { storyFromLink, storyToLink } from '../../../scenarios/story/link/storyLink.ts';
import { withReleaseAndBugs } from '../../../scenarios/story/resolve/releaseAndBugs.ts';
import { everyFault } from '../../scenarios/everyFault.ts';
import { everyKey } from '../../scenarios/everyKey.ts';

const builtIn: readonly Scenario[] = [...stories, everyFault, ...everyKey];

/** Any bytes, as a link has them. */
const linkOf = (text: string): string => deflateRawSync(text).toString('base64url');

/** @returns The error line in `language`, or null of a story. */
function lineOf(link: string, language: 'en' | 'zh-CN' = 'en'): string | null {
  try {
    storyFromLink(link);
    return null;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return tellError(error, language);
  }
}

function expectOneLine(link: string): void {
  const line = lineOf(link);
  expect(line ?? '').not.toMatch(/undefined|NaN|\[object|\n/);
}

describe('a story in a link', () => {
  it('comes out as it was written, with its release and its bugs, and resolves to the same', () => {
    for (const story of builtIn) {
      const link = storyToLink(story);
      expect(link, story.name).toMatch(/^[\w-]+$/u);
      const again = storyFromLink(link);
      expect(again, story.name).toEqual(JSON.parse(JSON.stringify(withReleaseAndBugs(story))));
      expect(resolveScenario(again).run, story.name).toEqual(resolveScenario(story).run);
    }
  });

  it('so does any story', async () => {
    await fc.assert(
      fc.property(anyStory(), (story) => {
        expect(resolveScenario(storyFromLink(storyToLink(story))).run).toEqual(resolveScenario(story).run);
      }),
      { numRuns: 30 },
    );
  });

  it('of a built-in story has fewer than 2,000 letters', () => {
    for (const story of stories) expect(storyToLink(story).length, story.name).toBeLessThan(2_000);
  });

  it('may be copied with spaces around it', () => {
    const link = storyToLink(stories[0] as Scenario);
    expect(storyFromLink(` ${link}\n`)).toEqual(storyFromLink(link));
  });

  it('is refused where it would be too long to be read again', () => {
    // Letters that deflate can do nothing with.
    const source = Array.from({ length: 1_400_000 }, (_, index) =>
      String.fromCharCode(
        33 + ((index * index * 7 + (index >> 3) * 31 + ((index * 2_654_435_761) >>> 13)) % 90),
      ),
    ).join('');
    const large = { ...(stories[0] as Scenario), source };
    expect(() => storyToLink(large)).toThrow(/^this link is too long: \d+ characters/u);
  });
});

const mistakes: Readonly<Record<string, readonly [link: string, says: RegExp]>> = {
  nothing: ['', /^this link is incomplete or does not contain a story/u],
  'other letters': ['a+b/c==', /^this link is incomplete or does not contain a story/u],
  'no deflated data': ['AAAA', /^this link is incomplete or does not contain a story/u],
  'too long': ['A'.repeat(1_000_001), /^this link is incomplete or does not contain a story/u],
  'a text': [linkOf('hello'), /^this link is incomplete or does not contain a story/u],
  'half a story': [
    linkOf('{"zablab": 3, "ensemble": {'),
    /^this link is incomplete or does not contain a story/u,
  ],
  null: [linkOf('null'), /^expected an object/u],
  'a list': [linkOf('[]'), /^expected an object/u],
  'no version': [linkOf('{}'), /version/u],
  'a later version': [linkOf('{"zablab": 4}'), /version 4/u],
  'a capsule': [linkOf('{"capsule": 1, "zablab": "0.1.0"}'), /version/u],
  'an unknown key': [
    linkOf('{"zablab": 3, "ensemble": {"servers": 3}, "steps": [], "__proto__": {"x": 1}}'),
    /unknown key/u,
  ],
  'a contradiction': [
    linkOf('{"zablab": 3, "ensemble": {"servers": 3}, "steps": [{"at": "0s", "kill": 9}]}'),
    /^steps\[0\]\.kill: there is no server 9/u,
  ],
  'a large integer': [
    linkOf('{"zablab": 3, "ensemble": {"servers": 9007199254740993}, "steps": []}'),
    /too large/u,
  ],
  'no number': [
    linkOf('{"zablab": 3, "ensemble": {"servers": 1e999}, "steps": []}'),
    /^ensemble\.servers: /u,
  ],
  'a hundred thousand brackets': [linkOf('{"a":'.repeat(100_000) + '1' + '}'.repeat(100_000)), /64 levels/u],
  'deep nesting': [
    linkOf(`{"zablab": 3, "ensemble": ${'{"zooCfg":'.repeat(500)}1${'}'.repeat(500)}, "steps": []}`),
    /64 levels/u,
  ],
  'too many values': [
    linkOf(
      `{"zablab": 3, "ensemble": {"servers": 3}, "steps": [${'{"at":"0s","kill":1},'.repeat(70_000)}1]}`,
    ),
    /200000/u,
  ],
  // Sixteen megabytes are read; this would be forty.
  'a bomb': [
    linkOf(`{"zablab": 3, "source": "${'x'.repeat(40_000_000)}"}`),
    /^this link is incomplete or does not contain a story/u,
  ],
};

describe('an invalid link', () => {
  it.each(Object.entries(mistakes))('%s', (_what, [link, says]) => {
    expect(lineOf(link)).toMatch(says);
    expect(lineOf(link, 'zh-CN')).toMatch(/\p{Script=Han}/u);
  });

  it('whatever it is, is a story or gets one line', async () => {
    const letters = fc.stringMatching(/^[\w-]{0,200}$/u);
    const data = fc.oneof(fc.json(), fc.string({ unit: 'binary' })).map(linkOf);
    await fc.assert(fc.property(fc.oneof(fc.string(), letters, data), expectOneLine), { numRuns: 500 });
  });

  it('a story with letters changed, or cut off, is a story or gets one line', async () => {
    const links = stories.map(storyToLink);
    const broken = fc
      .tuple(fc.constantFrom(...links), fc.nat(), fc.stringMatching(/^[\w-]{0,3}$/u), fc.nat(5))
      .map(([link, place, other, over]) => {
        const at = place % link.length;
        return link.slice(0, at) + other + (over === 0 ? '' : link.slice(at + over - 1));
      });
    await fc.assert(fc.property(broken, expectOneLine), { numRuns: 500 });
  });
});
