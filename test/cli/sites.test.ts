/* oxlint-disable unicorn/no-thenable -- `then` is a word of the format: text, never a function */
import { describe, expect, it } from 'vitest';
import { checkScenario } from '../../scenarios/story/shape/checkScenario.ts';
import { jsonSchema } from '../../tools/generate/source/jsonSchema.ts';
import { casesOf } from '../../scenarios/run/written/cases.ts';
import { linesWithIds } from '../../scenarios/story/sites/linesWithIds.ts';
import { isValid } from '../scenarios/schemaValidator.ts';

const sites = { east: [1, 2], 'us-west': [3, 4], north: 5 };
const start = { at: '0s', start: 'all' };
const base = { zablab: 3, ensemble: { servers: 5 }, sites, steps: [start] };
/** Without the origins of the steps. */
const read = (more: object) => structuredClone(casesOf({ ...base, ...more }));
const cut = (then: string, ...ends: number[]) => ({ then, cut: ends, optional: true });

describe('a site', () => {
  it('names the server of an event, if it has only one', () => {
    const stepOf = (after: string) => read({ steps: [start, { after, kill: 1 }] }).cases[0]?.story.steps[1];
    expect(stepOf('2nd appended by north')).toEqual({ after: '2nd appended by 5', kill: 1 });
    expect(() => stepOf('appended by east')).toThrow(/after: .*1.*2/);
  });

  it.each([
    [{ kill: ['east', 5] }, [{ kill: [1, 2, 5] }]],
    [
      { partition: [['east'], ['us-west', 'north']] },
      [
        {
          partition: [
            [1, 2],
            [3, 4, 5],
          ],
        },
      ],
    ],
    [{ cut: ['east', 'north'] }, [cut('1s', 1, 5), cut('0s', 2, 5)]],
    [
      { write: { path: '/a', value: 'east', through: 'east' } },
      [{ write: { path: '/a', value: 'east', through: 1 } }],
    ],
    [{ expect: { state: { east: 'down' } } }, [{ expect: { state: { 1: 'down', 2: 'down' } } }]],
    [{ reconfig: { remove: 'east' } }, [{ reconfig: { remove: [1, 2] } }]],
  ])('stands for its servers in %j', (step, steps) => {
    const [one] = read({ steps: [start, { then: '1s', ...step }] }).cases;
    expect(one?.story.steps.slice(1)).toEqual(steps.map((own) => ({ then: '1s', ...own })));
  });

  it.each([
    ['1s kill us-west,north', ['1s kill 3,4,5']],
    ['1s cut us-west>north', ['1s cut 3>5 optional', '1s cut 4>5 optional']],
    ['1s set /east east by east', ['1s set /east east by east']],
    ['1s set /a:b east', ['1s set /a:b east']],
    ['1s on create under /a: kill east', ['1s on create under /a: kill 1,2']],
    ['1s get /east through east', ['1s get /east through 1']],
  ])('stands for its servers in --do "%s"', (line, lines) => {
    expect(read({}).cases.flatMap(({ naming }) => linesWithIds(line, naming))).toEqual(lines);
  });

  it.each([
    [
      {
        steps: [
          { at: '1s', cut: ['east', 'rest'] },
          { at: '2s', kill: 'eest' },
        ],
      },
      /^steps\[1\].kill: .*"east"/,
    ],
    [{ steps: [{ at: '1s', kill: 'the site' }] }, /forEach: site/],
    [{ forEach: 'site' }, /a step with "the site"/],
    [{ expect: [{ leader: 'east' }] }, /only one server/],
    [{ sites: { a: [1, 2], b: 2 } }, /server 2 is already in site a/],
    [{ sites: { leader: 1 } }, /no role/],
    [{ sites: '*.{site}.org' }, /no site has a server/],
    [{ forEach: 'leader', steps: [{ ...start, apart: '1s' }] }, /elected in place of 4/],
    [{ ensemble: { zooCfg: '../conf/zoo.cfg' } }, /write "zooCfgFile"/],
  ])('is refused in %j', (more, message) => {
    expect(() => read(more)).toThrow(message);
  });

  it('is known to editors, and unknown to the readers of capsules and links, as a path is', () => {
    const withPath = { zablab: 3, ensemble: { zooCfgFile: 'zoo.cfg' }, steps: [] };
    for (const story of [withPath, { ...base, steps: [{ at: '1s', kill: 'east' }] }]) {
      expect(isValid(story, jsonSchema())).toBe(true);
      expect(() => checkScenario(story)).toThrow(/casesOf/);
    }
  });
});

it('a cut between sites must happen', () => {
  const cutAt = (moment: object) =>
    read({ steps: [start, { ...moment, cut: ['east', 'north'] }], until: '5s' }).cases[0]?.story.steps[1];
  expect(cutAt({ after: 'clientAnswered' })).toEqual({ after: 'clientAnswered', cut: [1, 5] });
  expect(() => cutAt({ at: '9s' })).toThrow(/^steps\[1\]/);
});

it('sites refuse another number of servers', () => {
  expect(() => casesOf(base, undefined, { settings: ['servers=7'] })).toThrow(
    /sites.*--servers|wrong.together/,
  );
});
