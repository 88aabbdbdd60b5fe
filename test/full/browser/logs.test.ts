/** Logs of servers that are dropped on the page. */
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { textOf } from '../../apps/diagnose/incidents/corpus.ts';
import { prepare, violationsHere } from '../../browser/access.ts';
import { digestOn, headline, Opener, shown } from '../../browser/opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

const drop = (page: Page, files: Readonly<Record<string, Buffer>>): Promise<void> =>
  page.evaluate(
    (all) => {
      const dataTransfer = new DataTransfer();
      for (const [name, base64] of all)
        dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (one) => one.charCodeAt(0))], name));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    Object.entries(files).map(([name, bytes]) => [name, bytes.toString('base64')] as const),
  );

it('logs are replayed as a reconstruction; without a story their roles are shown, and their text stays text', async () => {
  const log = (id: number): string => textOf(`incidents/partial-partition/zk${id}.log`);
  await opener.onPage('#story=one-write', async (page) => {
    await drop(page, {
      'zk1.log': Buffer.from(log(1)),
      'zk2.log.gz': gzipSync(log(2)),
      'zk3.out': Buffer.from(log(3)),
    });
    await page.waitForURL(/#file=/);
    await shown(page);
    await page.locator('.reconstruction', { hasText: 'Reconstruction from logs' }).waitFor();

    const name = '<img src=x onerror=stranger=1>.log';
    await drop(page, { [name]: Buffer.from(log(1).replaceAll(/myid([=:])1\b/g, 'myid$1300')) });
    await page.getByText(/Nothing here is simulated/).waitFor();
    await page.reload();
    await shown(page);
    expect(await page.getByRole('img', { name: /^LOOKING/ }).count()).toBeGreaterThan(0);
    expect(await page.locator('.logRoles').textContent()).toContain(name);
    await prepare(page);
    expect(await violationsHere(page)).toEqual([]);
  });
});

it('logs open on their outage, with the headline and advice of `diagnose` and the time of their clock', async () => {
  const logs = Object.fromEntries(
    [1, 2, 3].map((id) => [`zk${id}.log`, textOf(`incidents/quorum-port-never-open/zk${id}.log`)]),
  );
  await opener.onPage('', async (page) => {
    await drop(
      page,
      Object.fromEntries(Object.entries(logs).map(([name, text]) => [name, Buffer.from(text)])),
    );
    await page
      .locator('.diagnosis')
      .getByRole('heading', { name: /no write could succeed for 50\.5 s/i })
      .waitFor();
    await shown(page);
    expect(await page.locator('.diagnosis .advice').textContent()).toContain('Check the quorum port');
    expect(
      await page.locator('.verdict').getAttribute('data-established'),
      String(await headline(page)),
    ).toBe('false');
    const [, minute = 'no time'] =
      /now (.*\d\d:\d\d):\d\d\.\d\.$/.exec((await page.locator('#clock').textContent()) ?? '') ?? [];
    expect(logs['zk1.log']).toContain(minute);
    // The entries of a reconstruction are invented.
    expect(await page.locator('.logs').count()).toBe(0);
  });
});

it('an archive of logs is refused, and the run stays', async () => {
  const archive = readFileSync(new URL('../../apps/diagnose/incidents/incidents.tar.gz', import.meta.url));
  await opener.onPage('#story=one-write', async (page) => {
    const before = await digestOn(page);
    await drop(page, { 'incidents.tar.gz': archive });
    await page.getByText(/incidents\.tar\.gz.*this is a tar archive: unpack it/).waitFor();
    expect([await digestOn(page), await page.locator('.diagnosis').count()]).toEqual([before, 0]);
  });
});
