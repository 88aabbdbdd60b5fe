/** The console takes the words of the shell, and does what the buttons do. */
import { describe, expect, it } from 'vitest';
import { commandIn } from '../../viz/experiment/console/command.ts';

const alice = { client: 'alice', through: null };

describe('a line of the console', () => {
  it.each([
    ['kill 3', 'kill 3'],
    ['partition 1,2|3', 'partition 1,2|3'],
    ['heal', 'heal'],
    ['heal 1-2', 'heal 1-2'],
    ['create /a x', 'create /a=x by alice'],
    ['create -e -s /a "two words"', 'create /a="two words" ephemeral sequential by alice'],
    ['get -w /a', 'get /a watch by alice'],
    ['set /a 1', 'set /a=1 by alice'],
    ['ls /', 'children / by alice'],
    ['close', 'closeSession by alice'],
  ])('%s', (line, words) => {
    expect(commandIn(line, alice)).toEqual({ kind: 'do', words });
  });

  it('speaks for another client, and through another server', () => {
    expect(commandIn('client bob', alice)).toEqual({
      kind: 'speak',
      speaker: { client: 'bob', through: null },
    });
    const speaker = { client: 'bob', through: 2 };
    expect(commandIn('connect 2', { client: 'bob', through: null })).toEqual({ kind: 'speak', speaker });
    expect(commandIn('get /a', speaker)).toEqual({ kind: 'do', words: 'get /a through 2 by bob' });
  });

  it('says what is missing or wrong', () => {
    expect(() => commandIn('set /a', alice)).toThrow('set path data');
    expect(() => commandIn('kil 3', alice)).toThrow(/kill/);
    expect(() => commandIn('get a', alice)).toThrow(/a/);
  });
});
