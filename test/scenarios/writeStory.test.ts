import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  readStory,
  resolveScenario,
  type Scenario,
  storyNamed,
  withInterventions,
  writeStory,
} from '../../api/index.ts';
import { stories } from '../../scenarios/story/builtIn/stories.ts';
import { writeSteps } from '../../scenarios/story/syntax/writeStory.ts';
import { drawStory } from '../../search/fuzz/drawStory.ts';
import { drawSwarm } from '../../search/fuzz/swarm.ts';
import { profileNames } from '../../search/fuzz/swarmSettings.ts';
import { everyKey } from './everyKey.ts';
import { isFull } from '../support/amount.ts';

/** What comes back from the text is the same story, and the same run. */
function expectSameAgain(story: Scenario): void {
  const { scenario } = readStory(writeStory(story));
  expect(scenario).toEqual(story);
  expect(resolveScenario(scenario)).toEqual(resolveScenario(story));
}

describe('a story as the text of a file', () => {
  it.each(stories.map((story) => [story.name, story] as const))(
    '%s is read back as it was',
    (_name, story) => {
      expectSameAgain(story);
    },
  );

  it('holds every key of the format, a zoo.cfg of many lines among them', () => {
    for (const story of everyKey) expectSameAgain(story);
  });

  it('holds interventions as steps', () => {
    const story = storyNamed('one-write') as Scenario;
    const changed = withInterventions(story, [
      '1.240003s/2 kill 3 for 2s',
      '4s write 1 /a="null" client 3',
      '4s hold 1>3 commit zxid=1.2 #2 as late',
      '5s clock 2 rate 1.5 jump -5s',
      '6s partition 1,2|3',
    ]);
    expectSameAgain(changed);
    expect(writeStory(changed)).toContain('\n  - { at: 1.240003s, behind: 2, kill: 3, for: 2s }\n');
    expect(writeSteps(changed).at(-1)).toBe('- { at: 6s, behind: 0, partition: [ [ 1, 2 ], [ 3 ] ] }');
  });

  it('keeps texts that YAML would read as something else', async () => {
    const value = fc.oneof(
      fc.constantFrom(
        'null',
        'true',
        '0x10',
        '1e3',
        '~',
        '- a',
        'a: b',
        '# no',
        ' ',
        '',
        '"',
        "'",
        '1.2',
        '2024-01-01',
        '&a',
        '*a',
        '!t',
        '中文',
      ),
      // Control characters are refused wherever they come from; the replacement character is what bytes become that are not text.
      fc.string({ maxLength: 40, unit: 'grapheme' }).filter((text) => !/[\p{Cc}\uFFFD\p{Cs}]/u.test(text)),
    );
    await fc.assert(
      fc.property(value, (text) => {
        expectSameAgain({
          zablab: 3,
          title: { en: `a${text}` },
          ensemble: { servers: 1 },
          network: { partitions: 'stall' },
          steps: [{ at: '1s', write: { path: '/a', value: text, through: 1 } }],
        });
      }),
      { numRuns: isFull ? 200 : 30 },
    );
  });

  it('whatever a campaign draws', () => {
    for (let seed = 0; seed < (isFull ? 20 : 4); seed++) {
      const drawn = drawStory(
        drawSwarm({ profile: profileNames[seed % profileNames.length] ?? 'everything' }, `w${seed}`),
        `w${seed}`,
      );
      expectSameAgain(drawn);
    }
  });
});
