/** "Find a failure" in the browser. */
import { beforeAll, expect, it } from 'vitest';
import { prepare, violationsHere } from '../../browser/access.ts';
import { digestOn, follow, Opener, press, shown } from '../../browser/opener.ts';
import { zablab } from '../../cli/terminal.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

const FIGURE = '#story=one-write&layers=search,votes,logs,epochs&preset=embed';

it('plays what it finds, also with the rule restored; link and command give the same digest', async () => {
  await opener.onPage(FIGURE, async (page) => {
    const digests = new Map<string, string | null>();
    const repeats = async (text: RegExp, exitCodes: readonly number[]): Promise<void> => {
      await page.locator('.fuzzer').getByText(text).waitFor({ timeout: 120_000 });
      const command = await page.getByLabel('Command for this run').inputValue();
      const { code, out } = await zablab([...command.replaceAll(/["']/g, '').split(' ').slice(1), '--json']);
      expect(exitCodes).toContain(code);
      expect(JSON.parse(out)).toMatchObject({ digest: await digestOn(page) });
      digests.set(await page.getByLabel('Link to this run').inputValue(), await digestOn(page));
    };
    await page.getByLabel('I predict').selectOption('split-brain');
    await press(page, 'Find a failure');
    await repeats(/^You predicted this harm\.$/, [1]);
    // The title names the property until the worker has found the harm.
    expect(await page.locator('#breachTitle[aria-busy="false"]').textContent()).toMatch(/^Split brain/);
    await page.getByRole('button', { name: /^Pause/ }).waitFor();
    await press(page, 'Restore the rule');
    // If the story writes while neither half has a leader, that write is never done, and there is no verdict.
    await repeats(/no property is violated/, [0, 3]);
    expect(await page.locator('.notice').isHidden()).toBe(true);
    await page.getByText('Link and command').click();
    await prepare(page);
    expect(await violationsHere(page)).toEqual([]);
    expect(new Set(digests.values()).size).toBe(2);
    for (const [link, digest] of digests) {
      await follow(page, new URL(link).hash);
      expect(await digestOn(page)).toBe(digest);
    }
  });
});

it('a prediction is right only if the title has its harm', async () => {
  await opener.onPage(FIGURE, async (page) => {
    await page.getByLabel('Switch off').selectOption('epoch-is-round');
    await page.getByLabel('I predict').selectOption('split-brain');
    await press(page, 'Find a failure');
    const verdict = page.locator('.fuzzer').getByText(/predicted/);
    await verdict.waitFor({ timeout: 120_000 });
    const title = await page.locator('#breachTitle[aria-busy="false"]').textContent();
    expect((await verdict.textContent()) === 'You predicted this harm.').toBe(
      /split brain/i.test(title ?? ''),
    );
  });
});

it('in the page that is one file, Stop or another story ends the worker of a search', async () => {
  await opener.onPage('zablab.html#story=half-is-a-quorum', async (page) => {
    await page.getByText('Break a rule, and run the fuzzer').click();
    await page.getByLabel('Switch off').selectOption('');
    const ends = async (end: () => Promise<void>): Promise<void> => {
      const [worker] = await Promise.all([page.waitForEvent('worker'), press(page, 'Find a failure')]);
      await page.getByText(/^[1-9]\d* runs with/).waitFor();
      await Promise.all([new Promise((closed) => worker.once('close', closed)), end()]);
    };
    await ends(() => press(page, 'Stop'));
    await page.getByText(/^Stopped\. All properties held in \d+ runs/).waitFor();
    await ends(() => follow(page, '#story=one-write'));
    await follow(page, '#story=half-is-a-quorum');
    await shown(page);
    expect(await page.locator('.fuzzer > [role="status"]').textContent()).toBe('');
  });
});
