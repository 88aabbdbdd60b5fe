/** Recipes under faults, each with what must hold. */
import { describe, expect, it } from 'vitest';
import { subjectOf } from '../../../cli/search/subjects.ts';
import type { Scenario } from '../../../api/index.ts';
import { drawFaults } from '../../../search/programs/drawFaults.ts';
import { playProgram } from '../../../cli/live/programs/playProgram.ts';
import type { ProgramClient } from '../../../clients/program/programClient.ts';
import { acquireLock, AtMostOne, Fenced, OnlyOnce, Together } from '../../../clients/recipes/index.ts';
import { again, isError } from '../../../clients/recipes/client.ts';
import { trials } from '../../../clients/recipes/trials/all.ts';

const playClients = async (program: string, story: Scenario) =>
  await (await subjectOf({ profile: 'clients' })).play({ story, program, kept: 1 });

it.each(Object.keys(trials))('%s: holds under faults', async (name) => {
  expect(await playClients(name, drawFaults(`${name}/1`))).toMatchObject({ failure: null });
});

/** Zxids: a leader that has lost its quorum answers `sync`, and the next leader still creates the znode of the first request. */
it('a client has one place in line although the reply to its create was lost', async () => {
  const steps = [
    { at: '0s', start: 'all' },
    { when: { event: 'proposed', nth: 8 }, kill: 1, for: '3976ms' },
    { when: { event: 'proposed', nth: 5 }, wait: '1241us', kill: 2, for: '7479ms' },
  ] as const;
  expect(await playClients('read/write lock', { ...drawFaults('1/1285'), steps })).toMatchObject({
    failure: null,
  });
});

it('random faults often lose the reply to a write that has happened', async () => {
  const main = async (client: ProgramClient): Promise<void> => {
    const zk = await client.connect({ timeout: 30_000 });
    for (let count = 0; count < 10; count++) await again(zk, () => zk.create(`/${count}`));
  };
  let repeated = 0;
  for (let run = 1; run <= 30; run++) {
    const { end } = await playProgram(main, drawFaults(`1/${run}`));
    if (end.type === 'failed' && isError(end.error, 'NODEEXISTS')) repeated++;
  }
  expect(repeated).toBeGreaterThanOrEqual(5);
});

describe('two holders of a lock', () => {
  const pause = { at: '800ms', pauseClient: { by: 2 }, for: '6s' } as const;
  const story = { ...drawFaults('1'), steps: [{ at: '0s', start: 'all' } as const, pause] };
  const printing =
    (turns: AtMostOne | null, printer: Fenced, printed: string[]) =>
    async (client: ProgramClient): Promise<void> => {
      await (await client.connect()).create('/lock');
      const worker = async (name: string): Promise<void> => {
        const zk = await client.connect();
        const lock = await acquireLock(zk, '/lock', name);
        turns?.begins(name);
        for (const part of ['begin', 'end']) {
          if (printer.accepts(lock.token)) printed.push(`${name} ${part}`);
          await zk.sleep(1_000);
        }
        turns?.ends(name);
        await lock.release().catch(() => {});
      };
      await Promise.all(['a', 'b'].map(worker));
    };

  it('happen if one is paused longer than its session', async () => {
    const main = printing(new AtMostOne('the lock'), new Fenced(), []);
    const { end } = await playProgram(main, story);
    expect(String(end.type === 'failed' && end.error)).toMatch(
      /[ab] and [ab] have the lock at the same time/,
    );
  });

  it('are harmless where the lock protects something that refuses old tokens', async () => {
    const printed: string[] = [];
    const { end } = await playProgram(printing(null, new Fenced(), printed), story);
    expect(end.type).toBe('finished');
    const [first = '', ...others] = printed;
    const other = first.startsWith('a') ? 'b' : 'a';
    expect(others).toEqual([`${other} begin`, `${other} end`]);
  });
});

it('conditions say what is wrong', () => {
  const taken = new OnlyOnce('is taken');
  taken.happens(7);
  expect(() => taken.happens(7)).toThrow('7 is taken twice');
  const all = new Together(2);
  all.enters('a');
  expect(() => all.passes('a')).toThrow('a passes when 1 of 2 are there');
});
