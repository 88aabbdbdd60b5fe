/** What a teacher poses in the terminal: last zxids, rounds, and the three timeouts. */
import { expect, it } from 'vitest';
import { english } from '../../cli/arguments/settingPage.ts';
import { zablab } from './terminal.ts';

async function printed(command: string) {
  const { code, out } = await zablab(command.split(' '));
  return { code, text: out.replaceAll(/\s+/g, ' ') };
}

const posed = (settings: string) => printed(`run ${settings.replaceAll(/(?:^| )(?=\w+\.\d=)/g, '$&--set ')}`);

it.each([
  ['1.5', '2.1', '2.3'],
  ['1.5', '2.0', '2.0'],
  ['1.5', '2.3', '2.5000'],
  ['1.4000', '1.5000', '1.3'],
])('with %s, %s and %s, no server loses a transaction', async (...zxids) => {
  const { code, text } = await posed(`${zxids.map((zxid, at) => `zxid.${at + 1}=${zxid}`).join(' ')} --long`);
  expect(code).toBe(0);
  expect(text).toMatch(/sends 1 a/);
  expect(text).not.toMatch(/gone|truncates/);
});

it('a log says that a server has lost transactions', async () => {
  const { text } = await posed('zxid.1=1.5 zxid.2=2.1 log.3=1.1-1.3,2.1-2.3');
  expect(text).toContain('2 transactions of its own are gone');
});

it('each server that adopts a posed round has a line, also on a full screen', async () => {
  const { text } = await posed(
    '--servers 5 round.3=7 zxid.1=1.9 zxid.2=1.4 zxid.3=1.3 zxid.4=1.5 zxid.5=1.2',
  );
  const lines = text.matchAll(
    /(\d) hears of round 7 .*? vote count(?:; the (?:higher.*?server; the )?same for ([\d, and]+) 0\.)?/g,
  );
  const adopters = [...lines].flatMap(([, first = '', others = '']) => (first + others).match(/\d/g));
  expect(text).toMatch(/--long shows \d+ more/);
  expect(adopters.toSorted((a, b) => Number(a) - Number(b))).toEqual(['1', '2', '4', '5']);
});

it.each([
  ['zxid.1=1.6 zxid.2=1.4 epoch.2=2 zxid.3=1.2 epoch.3=2', /larger epoch than 1 .*larger zxid than 3/],
  ['zxid.1=1.2 zxid.2=3.1 zxid.3=2.4', /larger epoch than 1 and 3 \(3 > 1 and 2\)/],
  ['zxid.1=1.4 zxid.2=1.9 zxid.3=1.2', /larger zxid than 1 and 3 \(1\.9 > 1\.4 and 1\.2\)/],
  ['zxid.1=1.4 zxid.2=1.9 zxid.3=1.4', /larger zxid than 1 and 3 \(1\.9 > 1\.4\)/],
  ['zxid.1=1.2 zxid.2=1.3 zxid.3=1.5 start.3=2s', /; 3 had newer data, but had not started/],
  ['weight.3=0', /largest id; 3 cannot be elected with weight 0/],
  [
    '--servers 7 --seed 6 round.2=7 zxid.1=3 zxid.2=3 zxid.3=4 zxid.4=4 zxid.5=3 zxid.6=3 zxid.7=4',
    /; 3, 4 and 7 voted in an older round/,
  ],
])('the reason for %s names each loser', async (settings, reason) => {
  expect(/ leader server .*? checks /.exec((await posed(settings)).text)?.[0]).toMatch(reason);
});

const shown: Readonly<Record<string, RegExp>> = {
  'failover-time': /for 10s \(syncLimit\)/,
  'failover-time --set tickTime=1800': /for 9s \(syncLimit\)/,
  'failover-time --set syncLimit=6': /for 12s \(syncLimit\)/,
  'slow-snapshot': /takes 3s.*gives up leading: within 2s \(initLimit\)/,
  'slow-snapshot --set initLimit=8': /^(?!.*gives up).*2 leads epoch 3/,
  'slow-fsync': /takes 4s.*3 steps down/,
};

it.each(['tickTime', 'initLimit', 'syncLimit'] as const)(
  'help %s names stories that show it',
  async (setting) => {
    for (const language of ['en', 'zh-CN']) {
      const { code, text } = await printed(`help ${setting} --lang ${language}`);
      expect([code, text]).toEqual([0, expect.stringMatching(`^${setting} – .* --set ${setting}=`)]);
    }
    for (const command of Object.keys(english[setting].stories)) {
      const story = command.replace('zablab run ', '');
      const { code, text } = await printed(`run ${story}`);
      expect(code).toBe(0);
      expect(text).toMatch(shown[story] ?? /^$/);
    }
  },
);
