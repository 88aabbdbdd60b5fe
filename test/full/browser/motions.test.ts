/** What the browser draws while a motion plays, frame by frame. */
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { sectionNamed } from '../../../viz/learn/article/article.ts';
import { captionOn, follow, Opener, pictureOn, press, rowOn, TODAY } from '../../browser/opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

/** A motion takes 1.3 s. */
const FRAMES = { count: 8, everyMs: 150, restMs: 200 };

const frameOn = (page: Page) =>
  page.evaluate(() => {
    // A vote passes over others on its way to its place.
    const texts = [...document.querySelectorAll('#picture text:not(.votes text)')]
      .filter(
        (one) =>
          one.textContent !== '' && one.checkVisibility({ opacityProperty: true, visibilityProperty: true }),
      )
      .map((one) => ({ one, box: one.getBoundingClientRect() }))
      .filter(({ box }) => box.width > 0);
    // The box of a text is higher than its letters, so the lines of one label touch.
    const overlaps = texts.flatMap((a, at) =>
      texts
        .slice(at + 1)
        .filter(
          (b) =>
            a.one.parentElement !== b.one.parentElement &&
            Math.min(a.box.right, b.box.right) > Math.max(a.box.left, b.box.left) &&
            Math.min(a.box.bottom, b.box.bottom) > Math.max(a.box.top, b.box.top),
        )
        .map((b) => `"${a.one.textContent}" and "${b.one.textContent}"`),
    );
    const labels = [...document.querySelectorAll<SVGGElement>('#picture .named > g[data-way]')];
    const action = document.querySelector('#action');
    return {
      overlaps,
      action: action?.textContent ?? '',
      servers: [...(action?.querySelectorAll('.serverName') ?? [])].map((one) => one.textContent),
      outcome: document.querySelector('#outcome')?.textContent ?? '',
      drawn: document.querySelector('#picture .ways .line')?.getAttribute('stroke-dasharray'),
      labels: labels.map((one) => ({
        way: one.dataset['way'] ?? '',
        text: one.querySelector('text')?.textContent ?? '',
      })),
    };
  });

/** @returns What the labels of the next motion said, and its outcome. */
async function watchMotion(page: Page): Promise<string> {
  await press(page, 'Next');
  const frames = [];
  for (let count = 0; count < FRAMES.count; count++) {
    await page.clock.runFor(FRAMES.everyMs);
    frames.push(await frameOn(page));
  }
  await page.clock.runFor(FRAMES.restMs);
  const end = await frameOn(page);
  for (const { overlaps, action, servers, labels } of [...frames, end]) {
    expect(overlaps, action).toEqual([]);
    for (const { way, text } of labels) {
      // Clients have no number in a caption, a vote is named by its candidate, and a proposal goes to all followers.
      const ends = way.split('>').filter((id) => Number(id) <= 5 && !/^A vote|its followers/.test(action));
      expect(servers, `${way} under "${action}"`).toEqual(expect.arrayContaining(ends));
      expect(action).toContain(/^vote for \d+$/.exec(text)?.[0] ?? '');
    }
  }
  const flying = frames.filter(({ labels }) => labels.length > 0);
  expect(flying.map(({ outcome }) => outcome).join(''), end.action).toBe('');
  expect(new Set(flying.map(({ drawn }) => drawn)).size, 'each frame is another').toBe(flying.length);
  const said = flying.at(-1)?.labels.map(({ way, text }) => `${way} ${text}`) ?? [];
  return `${said.toSorted().join(', ')}: ${end.outcome}`;
}

it.each([
  { stop: 'half', steps: 4, seen: /4>3 red.*\n3>4 ACK: 4 commits "red"/m },
  { stop: 'epoch', steps: 5, seen: /^1>2 vote for 1: It adopts it: larger epoch(?:.*\n)+1>2 TRUNC: /m },
])(
  'in $stop, each message is named by the caption, no texts overlap, and the outcome waits for the arrival',
  async ({ stop, steps, seen }) => {
    await opener.onPage(
      `#${sectionNamed(stop, 'en')?.figure.replace(',brief', '')}&${TODAY}`,
      async (page) => {
        await page.keyboard.press('Home');
        await opener.pauseClock(page);
        const motions = [];
        for (let step = 0; step < steps; step++) motions.push(await watchMotion(page));
        expect(motions.join('\n')).toMatch(seen);
      },
    );
  },
);

it('Back returns to the motion before, and Next plays the same one again', async () => {
  await opener.onPage('#story=fresh-five&at=0', async (page) => {
    await opener.pauseClock(page);
    const after = async (button: string, ms = 1_500) => {
      await press(page, button);
      await page.clock.runFor(ms);
      return { row: await rowOn(page), caption: await captionOn(page), picture: await pictureOn(page) };
    };
    const [, second, third] = [await after('Next'), await after('Next'), await after('Next')];
    await after('Back');
    expect((await after('Next', 500)).row).toBeLessThan(third.row);
    const again = await frameOn(page);
    expect([again.labels.length > 0, again.outcome]).toEqual([true, '']);
    expect(third.caption).toContain(again.action);
    await page.clock.runFor(1_000);
    expect([await rowOn(page), await captionOn(page)]).toEqual([third.row, third.caption]);
    expect(await after('Back')).toEqual(second);
    // Back also leaves a motion that still plays.
    await after('Next', 500);
    expect(await after('Back')).toEqual(second);
  });
});

it.each([
  ['a phone', '', { width: 360, height: 640 }],
  ['Present', '&preset=present', { width: 1_280, height: 720 }],
  ['an embedded figure', '&preset=embed', { width: 720, height: 420 }],
])('no caption is cut off on %s', async (_, preset, size) => {
  await opener.onPage(
    `#story=split-brain${preset}`,
    async (page) => {
      for (const language of ['en', 'zh-CN']) {
        await follow(page, `#story=split-brain&lang=${language}${preset}`);
        await page.locator(`html[lang="${language}"]`).waitFor();
        await page.keyboard.press('Home');
        const cut = [];
        for (let before = -1, row = await rowOn(page); row > before; row = await rowOn(page)) {
          before = row;
          await page.keyboard.press('ArrowRight');
          cut.push(
            await page.locator('.caption').evaluate((caption) => {
              const bottom = caption.lastElementChild?.getBoundingClientRect().bottom ?? 0;
              const controls =
                document.querySelector('.transport')?.getBoundingClientRect().top ?? innerHeight;
              const isWhole =
                caption.scrollHeight <= caption.clientHeight + 1 &&
                bottom <= Math.min(controls, innerHeight) + 1;
              return isWhole ? '' : caption.textContent;
            }),
          );
        }
        expect([cut.length > 15, cut.filter(Boolean)]).toEqual([true, []]);
      }
    },
    { ...size, isMotionReduced: true },
  );
});
