/** Links, at length: every failure that is kept opens at its harm, and a run of a thousand hours has an end. */
import { beforeAll, expect, it } from 'vitest';
import { storyToLink } from '../../../scenarios/story/link/storyLink.ts';
import { capsuleToLink } from '../../../search/capsule/link.ts';
import { packed } from '../../../scenarios/story/link/packed.ts';
import { english } from '../../../tools/generate/gallery/allWords.ts';
import { explainBreach } from '../../../viz/worker/explanation.ts';
import { runStory } from '../../../viz/worker/runStory.ts';
import { capsuleNamed, capsuleNames } from '../../search/capsules/capsules.ts';
import { requestIn } from '../../browser/inNode.ts';
import { digestOn, follow, Opener, rowOn, shown } from '../../browser/opener.ts';
import { oneIn } from '../../support/amount.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

/** A server that is alone sends no messages, so its events take the least time. */
const story = {
  zablab: 3,
  ensemble: { servers: 1, tickTime: 100 },
  steps: [{ at: '0s', start: 'all' }],
  until: '1000h',
} as const;

it('every failure that is kept opens at its harm', async () => {
  await opener.onPage('', async (page) => {
    for (const name of oneIn(6, capsuleNames)) {
      const hash = `#run=${capsuleToLink(capsuleNamed(name))}`;
      await follow(page, hash);
      const executed = runStory(requestIn(hash));
      const { breach, digest } = executed.summary;
      if (breach === null) throw new Error(`nothing breaks in ${name}`);
      const { harm } = explainBreach(executed, breach);
      await page.locator('.causeList button').first().waitFor();
      await expect.poll(() => rowOn(page), { message: name, timeout: 20_000 }).toBe((harm ?? breach).row);
      expect(await digestOn(page), name).toBe(digest);
    }
  });
});

it('a failure that says it is millions of events long is given up in time', async () => {
  const { capsule, zablab, failure, digest } = capsuleNamed('half-is-a-quorum');
  const hash = `#run=${packed({ capsule, zablab, failure, digest, events: 4_000_000, story })}`;
  await opener.onPage('#story=fresh-five', async (page) => {
    await page.evaluate((to) => {
      location.hash = to;
    }, hash);
    await page.locator('.lab[aria-busy="true"]').waitFor();
    await page.locator('.lab[aria-busy="false"]').waitFor({ timeout: 600_000 });
    expect(await page.locator('#provenance').textContent()).toMatch(
      /This version runs the story differently/,
    );
  });
});

it('a run of a thousand hours is shown as far as a page can hold it, and says so', async () => {
  await opener.onPage('#story=fresh-five', async (page) => {
    await page.evaluate((link) => {
      location.hash = `#file=${link}&traffic=1`;
    }, storyToLink(story));
    await page.locator('.lab[aria-busy="true"]').waitFor();
    await page.locator('.lab[aria-busy="false"]').waitFor({ timeout: 600_000 });
    await shown(page);
    expect(Number(await page.locator('#scrubber').getAttribute('max'))).toBeGreaterThan(2_000_000);
    const notice = await page.locator('.notice[role="alert"] p').first().textContent();
    const time = /[\d.,]+ s\b/.exec(notice ?? '')?.[0] ?? '';
    expect([notice, time]).toEqual([english.tooLong({ time }), expect.stringMatching(/\d/)]);
    await page.keyboard.press('Home');
    await page.waitForFunction(() => document.querySelector<HTMLInputElement>('#scrubber')?.value === '0');
  });
});
