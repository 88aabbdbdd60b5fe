/** Inputs that were once refused or answered in a confusing way. */
import { expect, it } from 'vitest';
import { readIntervention } from '../../scenarios/story/intervention/readIntervention.ts';
import { folderWith, zablab } from './terminal.ts';

it.each(['3s kill an observer for 1s', '3s cut leader>a follower', '3s pause the last to sync'])(
  '--do takes the words of a story: %s',
  (text) => {
    const joined = text.replace(/an observer|a follower|the last to sync/, (name) =>
      name.replaceAll(/ (.)/g, (_, letter: string) => letter.toUpperCase()),
    );
    expect(readIntervention(text)).toEqual(readIntervention(joined));
  },
);

it('a version in quotes is a value of the wrong type', async () => {
  const folder = folderWith({ 's.yaml': 'zablab: "1"\nensemble: { servers: 1 }\nsteps: []\n' });
  const { err } = await zablab(['run', 's.yaml'], { directory: folder.path });
  folder.remove();
  expect(err).toMatch(/^s\.yaml:1:9: zablab: expected an integer/);
});

it('a single server has no negative number of rounds', async () => {
  expect((await zablab(['measure', '--servers', '1', '--runs', '1'])).out).not.toContain(' -1 ');
});
