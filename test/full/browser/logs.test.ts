/** Logs of servers that are dropped on the page. */
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { textOf } from '../../incidents/corpus.ts';
import { prepare, violationsHere } from '../../browser/access.ts';
import { Opener, shown } from '../../browser/opener.ts';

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
