/** What people do on the page, from end to end; what they should see is computed in Node, from the trace. */
import { beforeAll, describe, expect, it } from 'vitest';
import { containsQuorum } from '../../../model/index.ts';
import { readAddress } from '../../../viz/state/address.ts';
import { motionsIn } from '../../../viz/state/motionsShown.ts';
import { layerNamesOf } from '../../../viz/state/screens.ts';
import { leadershipAt } from '../../../viz/trace/leadership.ts';
import { chinese } from '../../../tools/generate/gallery/allWords.ts';
import { english } from '../../../tools/generate/gallery/allWords.ts';
import { finish } from '../../../viz/worker/executeWith.ts';
import { findAlternatives } from '../../../viz/worker/whatIf.ts';
import { digestOf, doneAt, replayAt, requestIn, stepsFrom, verdictIn } from '../../browser/inNode.ts';
import {
  addressWith,
  captionOn,
  digestOn,
  focusIn,
  goTo,
  headline,
  leaderOn,
  chooseStory,
  Opener,
  openMenu,
  openTab,
  fittedPictureOn,
  press,
  pressByKeyboard,
  rowOn,
  shown,
  tabTo,
  WITH_TABLES,
  TODAY,
} from '../../browser/opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

const { faults, branches } = english.rooms;

const freshFive = replayAt('');

/** The first row at which 3 is established. */
const establishedRow = (): number => {
  for (let i = 0; i <= freshFive.lastRow; i++) if (verdictIn(freshFive, i).isEstablished) return i;
  throw new Error('no established leader');
};

describe('the keyboard alone', () => {
  it('leads from the start to the first leader, and stays on the button that it presses', async () => {
    const layers = layerNamesOf('run', freshFive.summary, { staging: null, hasTraffic: false });
    const ends = motionsIn(freshFive, layers, null, []).map(({ to }) => to);
    await opener.onPage(
      `#story=fresh-five&at=${freshFive.lastRow}`,
      async (page) => {
        await tabTo(page, english.fromStart);
        await page.keyboard.press('Enter');
        expect([await rowOn(page), await focusIn(page)]).toEqual([0, english.next]);
        const heard: (string | null)[] = [];
        for (const row of ends) {
          await page.keyboard.press('Enter');
          const { headline: said, leader, isEstablished } = verdictIn(freshFive, row);
          expect([await rowOn(page), await headline(page)]).toEqual([row, said]);
          expect(await leaderOn(page)).toBe(leader === null ? '' : String(leader));
          expect(await focusIn(page)).toBe(english.next);
          heard.push(said);
          if (isEstablished) break;
        }
        expect([...new Set(heard)]).toEqual([
          english.noLeader,
          english.elected({ leader: 3 }),
          english.leads({ leader: 3, epoch: 1 }),
        ]);
      },
      { isMotionReduced: true },
    );
  });

  it('with all traffic, also stops where the leader is elected and not yet established', async () => {
    await opener.onPage('#story=fresh-five&at=0&traffic=1', async (page) => {
      const heard: (string | null)[] = [];
      for (const row of stepsFrom(freshFive, 'key').slice(1)) {
        await page.keyboard.press('Shift+ArrowRight');
        const { headline: said, isEstablished } = verdictIn(freshFive, row);
        expect([await rowOn(page), await headline(page)]).toEqual([row, said]);
        if (heard.at(-1) !== said) heard.push(said);
        if (isEstablished) break;
      }
      expect(heard).toEqual([
        english.noLeader,
        english.elected({ leader: 3 }),
        english.leads({ leader: 3, epoch: 1 }),
      ]);
    });
  });

  it('steps by events, by one server, along a message, and to either end', async () => {
    const { steps, lastRow } = freshFive;
    await opener.onPage('#story=fresh-five&at=0&traffic=1', async (page) => {
      const walk = async (key: string, next: (i: number) => number, times: number): Promise<void> => {
        for (let k = 0; k < times; k++) {
          const expected = next(await rowOn(page));
          await page.keyboard.press(key);
          expect(await rowOn(page), `${key}, the ${k + 1}. time`).toBe(expected);
        }
      };
      await walk('ArrowRight', (i) => steps.next(i, 'detail'), 8);
      await walk('ArrowLeft', (i) => steps.previous(i, 'detail'), 3);
      await walk('Shift+ArrowRight', (i) => steps.next(i, 'key'), 4);
      await walk('Shift+ArrowLeft', (i) => steps.previous(i, 'key'), 2);
      await page.keyboard.press('2');
      await walk('Alt+ArrowRight', (i) => steps.nextOf(2, i), 6);
      await walk('Alt+ArrowLeft', (i) => steps.previousOf(2, i), 3);
      const send = [...freshFive.columns.ends].findIndex((end, i) => end > i && i > 100);
      await goTo(page, send);
      await walk('m', (i) => steps.alongMessage(i), 2);
      expect(await rowOn(page)).toBe(send);
      await page.keyboard.press('End');
      expect(await rowOn(page)).toBe(lastRow);
      await page.keyboard.press('Home');
      expect(await rowOn(page)).toBe(0);
    });
  });
});

describe('the scrubber', () => {
  it('goes back to the first vote, and before it, and forth to the same picture', async () => {
    const { store, lastRow } = freshFive;
    const rows = Array.from({ length: lastRow + 1 }, (_, i) => i);
    const first = rows.find((i) => store.stateAfter(i).servers.some(({ vote }) => vote !== null)) ?? -1;
    const voter = store.stateAfter(first).servers.find(({ vote }) => vote !== null);
    await opener.onPage('#tab=servers', async (page) => {
      const votes = () => page.locator('.serverTable tbody td:nth-of-type(5)').allTextContents();
      const atEnd = await fittedPictureOn(page);
      await goTo(page, first - 1);
      expect((await votes()).join('')).toBe('');
      await goTo(page, first);
      const { leader = 0 } = voter?.vote ?? {};
      expect((await votes()).filter((text) => text !== '')).toEqual([String(leader)]);
      expect(await page.locator(`#picture [data-process="${voter?.id}"]`).getAttribute('aria-label')).toMatch(
        new RegExp(`votes for ${leader}`),
      );
      await goTo(page, lastRow);
      expect((await fittedPictureOn(page)) === atEnd).toBe(true);
    });
  });
});

describe('playing', () => {
  const options = { width: 1280, height: 800 };

  it('goes at the pace of the run, pauses where it is, and stops at its end', async () => {
    const { pace } = freshFive;
    await opener.onPage(
      '#story=fresh-five&at=0&traffic=1',
      async (page) => {
        await opener.pauseClock(page);
        await page.keyboard.press('Space');
        await page.clock.runFor(3_000);
        await page.keyboard.press('Space');
        const paused = await rowOn(page);
        // One frame early or late, at most.
        const between = [2_960, 3_040].map((ms) => pace.cursorAt(ms).i);
        expect(paused).toBeGreaterThanOrEqual(between[0] ?? 0);
        expect(paused).toBeLessThanOrEqual(between[1] ?? 0);
        await page.clock.runFor(2_000);
        expect(await rowOn(page)).toBe(paused);
        await page.locator('#scrubber').fill(String(freshFive.lastRow - 5));
        await page.keyboard.press('Space');
        expect(await page.getByRole('button', { name: english.pause, exact: true }).count()).toBe(1);
        await page.clock.runFor(10_000);
        expect(await rowOn(page)).toBe(freshFive.lastRow);
        expect(await page.getByRole('button', { name: english.pause, exact: true }).count()).toBe(0);
      },
      options,
    );
  });

  it('goes in steps where less motion is asked for', async () => {
    const rows = stepsFrom(freshFive, 'detail');
    await opener.onPage(
      '#story=fresh-five&at=0&speed=2&tables=1',
      async (page) => {
        await opener.pauseClock(page);
        await page.keyboard.press('Space');
        await page.clock.runFor(400);
        expect(await rowOn(page)).toBe(0);
        for (const row of rows.slice(1, 4)) {
          await page.clock.runFor(520);
          expect(await rowOn(page)).toBe(row);
          const { us } = pageTime(row);
          expect(await page.locator('#when').textContent()).toContain(us);
        }
      },
      { isMotionReduced: true },
    );
  });

  const pageTime = (row: number) => ({
    us: `${((freshFive.columns.times[row] ?? 0) / 1_000_000).toFixed(4)} s`,
  });
});

describe('what is done to a run', () => {
  it('is done by a click, makes a branch with a name, and is undone; a reload brings all of it back', async () => {
    const at = establishedRow();
    await opener.onPage(`#story=fresh-five&at=${at}&tables=1&${TODAY}`, async (page) => {
      const before = await digestOn(page);
      await page.locator('#picture [data-process="3"]').click();
      await press(page, faults.kill);
      const hash = await addressWith(page, /do=\S+ kill 3/);
      await shown(page);
      const run = replayAt(hash);
      expect(await digestOn(page)).toBe(digestOf(hash));
      expect(await digestOn(page)).not.toBe(before);
      expect(await rowOn(page)).toBe(doneAt(run));
      expect(run.store.stateAfter(await rowOn(page)).servers[2]?.isUp).toBe(false);
      expect(await leaderOn(page)).toBe('');
      await page.keyboard.press('End');
      expect(await leaderOn(page)).toBe(String(leadershipAt(run.summary.leaders, run.lastRow).leader));

      const branch = page.locator('#branch');
      expect(await branch.locator('option').count()).toBe(2);
      await page.locator('button.opens.done').click();
      await page.getByLabel(branches.newName).fill('without 3: <b>why?</b>; \\');
      await page.keyboard.press('Enter');
      const named = await addressWith(page, 'name=without');

      await page.keyboard.press('z'); // the name
      await page.keyboard.press('z');
      await page.waitForFunction(
        (digest) => document.querySelector<HTMLElement>('.lab')?.dataset['digest'] === digest,
        before,
      );
      expect(readAddress(new URL(page.url()).hash, '').interventions).toEqual([]);
      await page.keyboard.press('Shift+Z');
      await expect.poll(() => digestOn(page), { timeout: 20_000 }).toBe(digestOf(hash));

      await page.goto(opener.url);
      await page.goto(opener.url + named);
      await page.reload();
      await shown(page);
      expect(await digestOn(page)).toBe(digestOf(named));
      expect(await rowOn(page)).toBe(run.lastRow);
      expect(await branch.locator('option:checked').textContent()).toContain('without 3: <b>why?</b>; \\');
      await branch.selectOption({ index: 0 });
      await page.waitForFunction(
        (digest) => document.querySelector<HTMLElement>('.lab')?.dataset['digest'] === digest,
        before,
      );
    });
  });

  it('can be a partition, made with the keyboard: who has a quorum is what the model says', async () => {
    const at = establishedRow();
    const { quorum } = freshFive.summary.cast;
    await opener.onPage(`#story=fresh-five&at=${at}&${TODAY}`, async (page) => {
      await page.keyboard.press('x');
      const sides = { A: [2, 3], B: [1, 4, 5] } as const;
      for (const id of sides.A) await pressByKeyboard(page, english.startOf({ server: id }));
      await pressByKeyboard(page, english.cut);
      const hash = await addressWith(page, /do=\S+ partition /);
      await shown(page);
      const run = replayAt(hash);
      expect(await digestOn(page)).toBe(digestOf(hash));
      await page.locator('#outcome', { hasText: 'quorum' }).waitFor();
      expect(await rowOn(page)).toBe(doneAt(run));
      const { servers } = run.store.stateAfter(doneAt(run));
      for (const members of Object.values(sides)) {
        const up = members.filter((id) => servers.some((one) => one.id === id && one.isUp));
        const standing = containsQuorum(quorum, up) ? 'a quorum' : 'no quorum';
        expect(await captionOn(page)).toContain(
          `${members.at(-1)}: ${up.length} of 5${up.length < members.length ? ' voters running' : ''}, ${standing}`,
        );
      }
      const cuts = run.store.stateAfter(await rowOn(page)).network.cuts;
      expect([...cuts].toSorted()).toEqual(
        sides.A.flatMap((a) => sides.B.flatMap((b) => [`${a}>${b}`, `${b}>${a}`])).toSorted(),
      );
      const caption = (await page.locator('figcaption').textContent()) ?? '';
      for (const members of Object.values(sides))
        expect(caption).toContain(members.join(', ').replace(/, (\d)$/, ' and $1'));
      await page.keyboard.press('End');
      expect(await leaderOn(page)).toBe(String(leadershipAt(run.summary.leaders, run.lastRow).leader ?? ''));
    });
  });

  it('is taken back by the Back button of the browser too, and so is another story', async () => {
    const at = establishedRow();
    await opener.onPage(`#story=fresh-five&at=${at}&sel=s3&tables=1&${TODAY}`, async (page) => {
      const before = await digestOn(page);
      await press(page, faults.pause);
      await addressWith(page, /do=\S+ pause 3/);
      await shown(page);
      await chooseStory(page, 'one-write');
      const hash = await addressWith(page, 'story=one-write');
      await shown(page);
      expect(await digestOn(page)).toBe(digestOf(hash));
      await page.goBack();
      await addressWith(page, /do=\S+ pause 3/);
      await shown(page);
      expect(await digestOn(page)).toBe(digestOf(new URL(page.url()).hash));
      await page.goBack();
      await page.waitForFunction(
        (digest) => document.querySelector<HTMLElement>('.lab')?.dataset['digest'] === digest,
        before,
      );
      expect(await rowOn(page)).toBe(at);
    });
  });
});

describe('what if', () => {
  it('shows what would have changed the leader, as Node computes it, and opens one of those runs', async () => {
    const request = requestIn('');
    const { starts } = finish(findAlternatives(request, { digest: freshFive.summary.digest, winner: 3 }));
    const [other] = starts.filter(({ leader }) => leader !== 3);
    if (other === undefined) throw new Error('no start of fresh-five changes its leader');
    await opener.onPage(WITH_TABLES, async (page) => {
      await page.getByText(english.rooms.why.whyDidWin({ leader: 3 })).click();
      await page.locator('.election .wonder').click();
      const { server } = other.start;
      await page
        .getByRole('button', { name: new RegExp(`^Had ${server} started at .* ${other.leader} would lead$`) })
        .click();
      await addressWith(page, `start.${server}=`);
      await shown(page);
      expect(await leaderOn(page)).toBe(String(other.leader));
      expect(await digestOn(page)).toBe(digestOf(new URL(page.url()).hash));
    });
  });
});

it('another language changes the words, and nothing else', async () => {
  await opener.onPage('#story=split-brain&at=900&sel=s5&tab=servers&speed=2', async (page) => {
    const state = async () => [
      await rowOn(page),
      await digestOn(page),
      await page.locator('#tab-servers').getAttribute('aria-selected'),
      await page.locator('#picture [data-process="5"]').getAttribute('aria-pressed'),
      await page.locator('.speed select').inputValue(),
    ];
    const before = [await state(), await fittedPictureOn(page)];
    await openMenu(page);
    await press(page, '中文');
    await page.locator('html[lang="zh-CN"]').waitFor();
    const hash = await addressWith(page, 'lang=zh-CN');
    expect(await state()).toEqual(before[0]);
    expect(await headline(page)).toBe(verdictIn(replayAt(hash), 900, chinese).headline);
    expect(await page.locator('.serverTable').textContent()).toContain('LOOKING');
    expect(await page.title()).toBe(chinese.title);
    await press(page, 'English');
    await page.locator('html[lang="en"]').waitFor();
    expect([await state(), await fittedPictureOn(page)]).toEqual(before);
    await page.keyboard.press('Escape');
    await openTab(page, 'votes');
  });
});
