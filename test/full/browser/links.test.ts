/** Links and files: those that are whole show what they hold; those that are not, or mean harm, are answered in one line, and the page lives on. */
import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { deflateRawSync as deflateSync, gzipSync } from 'node:zlib';
import { beforeAll, describe, expect, it } from 'vitest';
import { type Scenario, storyNamed } from '../../../api/index.ts';
import { storyToLink } from '../../../scenarios/story/link/storyLink.ts';
import { capsuleToLink } from '../../../search/capsule/link.ts';
import { toBase64Url } from '../../../scenarios/story/link/base64Url.ts';
import { readAddress } from '../../../viz/state/address.ts';
import { explainBreach } from '../../../viz/worker/explanation.ts';
import { runStory } from '../../../viz/worker/runStory.ts';
import { chinese } from '../../../tools/generate/gallery/allWords.ts';
import { english } from '../../../tools/generate/gallery/allWords.ts';
import { oneIn } from '../../support/amount.ts';
import { capsuleNamed, textOf } from '../../search/capsules/capsules.ts';
import { replayAt, requestIn } from '../../browser/inNode.ts';
import {
  addressWith,
  digestOn,
  follow,
  chooseStory,
  Opener,
  openMenu,
  openTab,
  fittedPictureOn,
  press,
  rowOn,
  shown,
  TODAY,
} from '../../browser/opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

const capsule = capsuleNamed('half-is-a-quorum');
const link = `#run=${capsuleToLink(capsule)}`;

/** What the page says of something that it does not show. */
const noticeOn = (page: Page) => page.locator('.notice[role="alert"]:not(.drift):not([hidden]) p');

describe('a link to a failure', () => {
  it('opens at the breach, says what broke, and leads back along the causes and forth again', async () => {
    const executed = runStory(requestIn(link));
    const { breach, digest } = executed.summary;
    if (breach === null) throw new Error('nothing breaks');
    const chain = explainBreach(executed, breach).causes.en;
    await opener.onPage(link, async (page) => {
      expect([await rowOn(page), await digestOn(page)]).toEqual([breach.row, digest]);
      const items = page.locator('.causeList button');
      await items.first().waitFor();
      expect(await items.last().textContent()).toMatch(/Server \d leads without the votes of a quorum/);
      expect(await page.locator('#breachRule').textContent()).toContain(
        '"quorum behind a decision" is violated',
      );
      expect(await items.count()).toBe(chain.length);
      expect(await items.allTextContents()).toEqual(
        chain.map(({ text }): unknown => expect.stringContaining(text)),
      );
      expect(
        await items.filter({ hasText: 'A server may lead only with the votes of a quorum' }).count(),
      ).toBe(1);
      expect(await page.locator('.cause pre').textContent()).toMatch(/^zablab: .*^steps:/ms);
      const picture = await fittedPictureOn(page);
      for (const [place, { row }] of [...chain.entries()].toReversed()) {
        await items.nth(place).click();
        expect(await rowOn(page)).toBeGreaterThanOrEqual(row);
        expect(await items.nth(place).getAttribute('aria-current')).toBe('step');
      }
      await items.last().click();
      expect([await rowOn(page), (await fittedPictureOn(page)) === picture]).toEqual([breach.row, true]);
      expect(await page.locator('#provenance').textContent()).toContain(
        english.rooms.properties.recorded({ zablab: capsule.zablab }),
      );
      await chooseStory(page, 'one-write');
      await addressWith(page, 'story=one-write');
      await shown(page);
      expect(await page.locator('.breach').count()).toBe(0);
      await chooseStory(page, 'no built-in story');
      await addressWith(page, 'run=');
      await shown(page);
      expect([await rowOn(page), await digestOn(page)]).toEqual([breach.row, digest]);
    });
  });

  it('that is incomplete gives one line, and the first story is shown', async () => {
    await opener.onPage(`${link.slice(0, 400)}&lang=zh-CN`, async (page) => {
      expect(await noticeOn(page).allTextContents()).toEqual([chinese.noLink]);
      expect(await digestOn(page)).toBe(replayAt('').summary.digest);
      await press(page, chinese.dismiss);
      expect(await noticeOn(page).count()).toBe(0);
    });
  });
});

describe('a link to a story file', () => {
  const story: Scenario = {
    ...(storyNamed('fresh-five') as Scenario),
    name: 'mine',
    title: 'Mine, of three',
    ensemble: { servers: 3 },
    seed: 'another',
  };

  it('shows that story, by its title', async () => {
    const hash = `#file=${storyToLink(story)}`;
    await opener.onPage(hash, async (page) => {
      expect(await digestOn(page)).toBe(replayAt(hash).summary.digest);
      expect(await page.locator('#picture [data-process]').count()).toBe(3);
      expect(await page.locator('button.opens.story').textContent()).toContain('Mine, of three');
    });
  });
});

describe('a file', () => {
  it('that was saved of a run to which something was done is that run again', async () => {
    const { files } = english.rooms;
    const hash = `#story=fresh-five&do=${encodeURIComponent('2.5s kill 3')}`;
    await opener.onPage(hash, async (page) => {
      const before = await digestOn(page);
      await openMenu(page);
      const [download] = await Promise.all([page.waitForEvent('download'), press(page, files.saveStory)]);
      const saved = await readFile(await download.path());
      expect(download.suggestedFilename()).toBe('fresh-five.yaml');
      expect(saved.toString()).toContain('kill: 3');
      await follow(page, '#story=one-write');
      await openMenu(page);
      await page
        .locator('input[type="file"]')
        .setInputFiles({ name: 'mine.yaml', mimeType: 'application/yaml', buffer: saved });
      await addressWith(page, 'file=');
      await shown(page);
      expect(await digestOn(page)).toBe(before);
    });
  });
});

describe('a link of another version', () => {
  it('says from where its run is another, and becomes a link to this one when that is wanted', async () => {
    const { digest, trail } = replayAt('').summary;
    const [spacing = '', places = ''] = trail.split('-');
    const doctored = `${spacing}-${places.slice(0, 6)}fff${places.slice(9)}`;
    expect(doctored).not.toBe(trail);
    const hash = `#story=fresh-five&${TODAY}&v=0.0.9&digest=0123456789abcdef&trail=${doctored}`;
    await opener.onPage(hash, async (page) => {
      const alert = page.locator('.drift[role="alert"]');
      const divergence = { from: 2 * Number(spacing), to: 3 * Number(spacing) };
      expect(await alert.locator('p').textContent()).toBe(
        english.rooms.branches.drift({ zablab: '0.0.9', divergence }),
      );
      await page.keyboard.press('Home');
      expect(readAddress(await addressWith(page, 'at=0'), '').fingerprint).toMatchObject({ zablab: '0.0.9' });
      await press(page, english.rooms.branches.forget);
      expect(await alert.isVisible()).toBe(false);
      await addressWith(page, digest);
    });
  });
});

it('a link without the key `traffic` shows all traffic if it has a digest; one that the page writes shows what was shown', async () => {
  const { digest } = replayAt('').summary;
  const seen = async (page: Page) => [await rowOn(page), await page.locator('#scrubber').count()];
  await opener.onPage(`#story=fresh-five&at=150&tables=0&digest=${digest}&${TODAY}`, async (page) => {
    expect(await seen(page)).toEqual([150, 1]);
    await follow(page, `#story=fresh-five&at=151&${TODAY}`);
    await addressWith(page, 'digest=');
    await page.reload();
    await shown(page);
    expect(await seen(page)).toEqual([151, 0]);
  });
});

it('a link that is followed right after a step is followed', async () => {
  await opener.onPage('#story=fresh-five&at=5', async (page) => {
    await page.keyboard.press('ArrowRight');
    await page.evaluate(() => {
      const untilMs = performance.now() + 400;
      while (performance.now() < untilMs); // By now the page is due to write the address of that step.
      location.hash = '#story=one-write';
    });
    await addressWith(page, 'story=one-write');
    await shown(page);
    expect(await digestOn(page)).toBe(replayAt('#story=one-write').summary.digest);
  });
});

/** The page is alive: it can be moved, and shows who leads. */
async function expectAlive(page: Page, about: string): Promise<void> {
  await page.keyboard.press('Home');
  // A failure begins with its servers running.
  const first = await rowOn(page);
  await page.keyboard.press('End');
  expect(await rowOn(page), about).toBeGreaterThan(first);
}

const deflated = (text: string): string => toBase64Url(deflateSync(new TextEncoder().encode(text)));
/** A hundred megabytes of nothing, in a hundred kilobytes. */
const bomb = (): string => toBase64Url(deflateSync(new Uint8Array(100_000_000)));

const HARM = '<img src="x" onerror="globalThis.stranger = 1"><script>globalThis.stranger = 2</script>';

describe('what means harm', () => {
  it('is refused in one line when it stands in a link, and what was shown stays', async () => {
    const zeros = bomb();
    const bad: Readonly<Record<string, string>> = {
      'a story that there is not': `#story=${encodeURIComponent(HARM)}`,
      'a prototype as a setting': '#__proto__=1',
      'a constructor as a setting': '#constructor=1&prototype=2',
      'a setting called like markup': `#${encodeURIComponent(HARM)}=1`,
      'a bomb of zeros as a failure': `#run=${zeros}`,
      'a bomb of zeros as a story': `#file=${zeros}`,
      'a bomb of brackets': `#file=${deflated('['.repeat(2_000_000))}`,
      'a bomb of values': `#file=${deflated(`[${'0,'.repeat(1_000_000)}0]`)}`,
      'a prototype in a story': `#file=${deflated('{"zablab":3,"__proto__":{"steps":[]},"ensemble":{"servers":3},"steps":[]}')}`,
      'five megabytes of letters': `#run=${'A'.repeat(5_000_000)}`,
      'a scheme': '#file=javascript:globalThis.stranger=3',
      'no end': '#until=9e9s',
      'an endless end': '#until=1e308s',
      'beyond all time': '#until=99999999999s',
      'too many servers': '#servers=1000000000',
      'no tick': '#tickTime=0',
      'no seed': '#seed=',
      'a seed without end': `#seed=${'s'.repeat(100_000)}`,
      'unknown server': '#do=3s kill 99',
      'a time before time': '#do=-1s kill 3',
      'a time beyond all time': '#do=1e99s kill 3',
      'a deed that there is not': '#do=3s explode',
      'markup to do': `#do=${encodeURIComponent(`3s ${HARM}`)}`,
      'a deed without end': `#do=3s kill ${'3,'.repeat(50_000)}3`,
    };
    await opener.onPage('#story=fresh-five&at=5', async (page) => {
      const before = await digestOn(page);
      for (const [about, hash] of oneIn(5, Object.entries(bad))) {
        await follow(page, hash);
        await noticeOn(page).waitFor();
        const text = (await noticeOn(page).textContent()) ?? '';
        expect(text.trim(), about).not.toBe('');
        expect(text, about).not.toContain('\n');
        expect(text.length, about).toBeLessThan(600);
        expect(await digestOn(page), about).toBe(before);
        await expectAlive(page, about);
        expect(new URL(page.url()).hash, about).toMatch(/^#story=fresh-five/);
      }
      expect(await page.evaluate(() => Object.keys(Object.prototype))).toEqual([]);
    });
  }, 180_000);

  it('does nothing where it is a number without sense', async () => {
    await opener.onPage(`#story=fresh-five&${TODAY}`, async (page) => {
      const { lastRow, summary } = replayAt('');
      // Where the address says of no row, the cursor stays.
      const odd: Readonly<Record<string, number | null>> = {
        'at=1e308': null,
        'at=999999999999': lastRow,
        'at=-7': null,
        'at=0x1F&sel=s999999999': 31,
        'at=40&sel=m999999999': 40,
        'at=41&sel=s0': 41,
        'at=NaN&speed=1e9&place=77777': null,
        'at=12&branch=%3A%3B%5C&branch=&place=-1&name=%00%E2%80%AE': 12,
        'at=3&preset=%3Cb%3E&tab=__proto__&lang=../../x&theme=url(x)': 3,
        'at=4&digest=zzz&trail=1e9-x&v=%3Cb%3E': 4,
      };
      let at = await rowOn(page);
      for (const [hash, row] of Object.entries(odd)) {
        await follow(page, `#story=fresh-five&${TODAY}&${hash}`);
        at = row ?? at;
        expect([await rowOn(page), await digestOn(page)], hash).toEqual([at, summary.digest]);
        expect(await noticeOn(page).count(), hash).toBe(0);
        expect(await page.locator('.panelFailure').count(), hash).toBe(0);
      }
    });
  });

  it('is text wherever a story, a branch or a failure has words', async () => {
    const fresh = storyNamed('fresh-five') as Scenario;
    const story: Scenario = {
      ...fresh,
      name: 'harm',
      title: `Title ${HARM}`,
      asks: { en: `Asks ${HARM}`, 'zh-CN': HARM },
      source: `javascript:${HARM}`,
      seed: '<svg onload=globalThis.stranger=4>',
    };
    const branch = encodeURIComponent(`${HARM}: 3s kill 3`);
    const hash = `#file=${storyToLink(story)}&branch=${branch}&name=${encodeURIComponent(HARM)}&do=3s kill 2&tables=1`;
    await opener.onPage(hash, async (page) => {
      // Should a text ever come to the page as more than text, the browser still runs none of it.
      const policy = page.locator('meta[http-equiv="Content-Security-Policy"]');
      expect(await policy.getAttribute('content')).toMatch(/^default-src 'self'; (?!.*script-src)/);
      const alien = () =>
        page.evaluate(
          () =>
            document.querySelectorAll('img, [onerror], [onload], script:not([src]), a[href^="javascript"]')
              .length,
        );
      expect(await page.locator('button.opens.story').textContent()).toContain(HARM);
      expect(await page.locator('#branch option').allTextContents()).toEqual([
        expect.stringContaining('<img src="x"') as string,
        expect.stringContaining('<img src="x"') as string,
      ]);
      for (const tab of ['votes', 'log', 'servers', 'data', 'properties', 'events', 'about']) {
        await openTab(page, tab);
        await shown(page);
        expect(await alien(), tab).toBe(0);
      }
      expect(await page.locator('.panel.about').textContent()).toContain(HARM);
      await page.locator('button.opens.done').click();
      expect(await alien()).toBe(0);
    });
    const failing = { ...capsule, zablab: HARM.slice(0, 99), story: { ...capsule.story, title: HARM } };
    await opener.onPage(`#run=${capsuleToLink(failing)}`, async (page) => {
      expect(await page.locator('#provenance').textContent()).toContain('<img src="x"');
    });
  });

  it('is refused in one line when it stands in a file, and a file that is whole is shown', async () => {
    const files: readonly (readonly [about: string, name: string, content: string | Buffer])[] = [
      [
        'binary garbage as a story',
        'noise.yaml',
        Buffer.from(Uint8Array.from({ length: 5_000 }, (_, i) => (i * 7_919) % 256)),
      ],
      [
        'binary garbage as a failure',
        'noise.zsim',
        Buffer.from(Uint8Array.from({ length: 5_000 }, (_, i) => (i * 104_729) % 256)),
      ],
      ['zeros', 'zeros.json', Buffer.alloc(100_000)],
      ['too large a story', 'large.yaml', Buffer.alloc(1_048_577, 32)],
      ['a thousand laughs', 'laughs.yaml', laughs()],
      ['many brackets', 'deep.json', '['.repeat(500_000)],
      ['markup', 'markup.yaml', HARM],
      ['a name that is markup', `${HARM.replaceAll('/', '')}.yaml`, 'zablab: 3'],
      ['a tag of YAML', 'tag.yaml', 'zablab: !!js/function "function(){ globalThis.stranger = 5 }()"'],
      ['nothing', 'nothing.yaml', ''],
      ['another kind', 'history.yaml', '{"history": 3}\n'],
    ];
    await opener.onPage('#story=fresh-five', async (page) => {
      const before = await digestOn(page);
      await openMenu(page);
      const input = page.locator('input[type="file"]');
      const refusal = page.locator('.filesMenu [role="alert"]');
      for (const [about, name, content] of oneIn(3, files)) {
        await input.setInputFiles({
          name,
          mimeType: 'application/octet-stream',
          buffer: Buffer.from(content),
        });
        const base = name.split('.').at(0) ?? '';
        await refusal.filter({ hasText: base.slice(0, 40) }).waitFor();
        const text = (await refusal.textContent()) ?? '';
        expect(text, about).not.toContain('\n');
        expect(text.length, about).toBeLessThan(600);
        expect(await digestOn(page), about).toBe(before);
      }
      await input.setInputFiles({
        name: 'whole',
        mimeType: 'application/octet-stream',
        buffer: gzipSync(textOf('half-is-a-quorum')),
      });
      await page.locator('#breachTitle').waitFor();
      await shown(page);
      expect(await digestOn(page)).toBe(replayAt(link).summary.digest);
      await page.keyboard.press('Escape');
      await expectAlive(page, 'after a file');
    });
  }, 180_000);

  it('cannot keep the page from showing something else: a run of a thousand hours gives way', async () => {
    await opener.onPage('#story=fresh-five', async (page) => {
      await page.evaluate(() => {
        location.hash = '#until=1000h';
      });
      await page.locator('.lab[aria-busy="true"]').waitFor();
      await chooseStory(page, 'one-write');
      await addressWith(page, 'story=one-write');
      await shown(page);
      expect(await digestOn(page)).toBe(replayAt(`#story=one-write&${TODAY}`).summary.digest);
    });
  });
});

/** Each line is nine times the line before it. */
function laughs(): string {
  const names = 'abcdefghi'.split('');
  const lines = names.map((name, at) =>
    at === 0
      ? 'a: &a [ha, ha]'
      : `${name}: &${name} [${Array(9)
          .fill(`*${names[at - 1]}`)
          .join(', ')}]`,
  );
  return ['zablab: 3', ...lines].join('\n');
}
