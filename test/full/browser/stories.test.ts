/** Every story on the page is the story in Node. */
import { isDeepStrictEqual } from 'node:util';
import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { zxidAsPair } from '../../../model/index.ts';
import {
  beginRun,
  resolveScenario,
  type RunResult,
  type ServerResult,
  type Story,
} from '../../../api/index.ts';
import { resultOf } from '../../../scenarios/run/run.ts';
import { stories } from '../../../scenarios/story/builtIn/stories.ts';
import { Trace } from '../../../sim/index.ts';
import { oneIn } from '../../support/amount.ts';
import { digestOn, follow, goTo, headline, leaderOn, Opener, TODAY } from '../../browser/opener.ts';

let opener: Opener;
beforeAll(async () => {
  opener = await Opener.start();
});

/** At this many moments of its virtual time a story is compared. */
const MOMENTS = 5;

/** The same story in Node: its result, and what its servers were at some rows on the way. */
function inNode(story: Story) {
  const scenario = resolveScenario(story);
  const run = beginRun(scenario);
  const trace = new Trace();
  run.world.trace = trace;
  const moments: { readonly row: number; readonly servers: readonly ServerResult[] }[] = [];
  for (let part = 1; part <= MOMENTS; part++) {
    run.advance((scenario.run.untilUs * part) / MOMENTS);
    const { servers } = resultOf(scenario, run);
    if (trace.length > 0) moments.push({ row: trace.length - 1, servers });
  }
  return { result: resultOf(scenario, run), lastRow: trace.length - 1, moments };
}

/** What the table of the page should say of a server: state, phase, current epoch, last zxid. */
function cellsOf(server: ServerResult): string {
  const { up, paused, state, mode, phase, currentEpoch, lastProcessedZxid, lastLoggedZxid } = server;
  if (!up) return 'down';
  const name = mode === 'standalone' ? 'standalone' : `${state}${paused ? ', paused' : ''}`;
  const shown = mode === 'standalone' ? '' : (phase ?? '').replace('synchronization', 'synchronisation');
  const last = Math.max(lastProcessedZxid ?? 0, lastLoggedZxid ?? 0);
  // A vote has the zxid of the tree, which a bug can leave behind the log.
  const zxid = state === 'LOOKING' ? (lastProcessedZxid ?? last) : last;
  return [name, shown, currentEpoch, zxidAsPair(zxid)].join(' | ');
}

interface Look {
  /** State, phase, epoch and zxid of each server, as the table has them. */
  readonly cells: readonly (readonly string[])[];
  readonly picture: string;
}

/** Scrubs to one row after the other, within the page, for speed. */
const lookAt = (page: Page, rows: readonly number[]): Promise<readonly Look[]> =>
  page.evaluate(async (wanted) => {
    const scrubber = document.querySelector<HTMLInputElement>('#scrubber') as HTMLInputElement;
    const looks: Look[] = [];
    for (const row of wanted) {
      scrubber.value = String(row);
      scrubber.dispatchEvent(new Event('input', { bubbles: true }));
      // Rows far away come with their window, and what draws partitions comes with the first one.
      while (
        !scrubber.ariaValueText?.startsWith(`entry ${row} `) ||
        document.querySelector('svg[aria-busy="true"]') !== null
      )
        await new Promise((drawn) => setTimeout(drawn));
      const lines = [...document.querySelectorAll('.serverTable tbody tr')];
      looks.push({
        cells: lines.map((line) => [...line.querySelectorAll('td')].map((cell) => cell.textContent ?? '')),
        picture: document.querySelector('#picture')?.innerHTML ?? '',
      });
    }
    return looks;
  }, rows);

/** The table without disk faults and without the leader that a server follows. */
function saidIn([state = '', phase = '', epoch = '', zxid = '']: readonly string[]): string {
  const [name = ''] = state.split(', disk');
  if (name === 'down' || name === 'not started') return 'down';
  // A result has the phase that a server leaves.
  return [name, phase.split(',')[0]?.replace('leaves its role', 'broadcast'), epoch.split(',')[0], zxid].join(
    ' | ',
  );
}

it('every story has the leader, digest, rows and servers that it has in Node, whichever way one scrubs', async () => {
  await opener.onPage(`#story=standalone&tab=servers&${TODAY}`, async (page) => {
    for (const story of oneIn(6, stories)) {
      const following = follow(page, `#story=${story.name}&tab=servers&${TODAY}`);
      const { result, lastRow, moments } = inNode(story);
      await following;
      await goTo(page, lastRow);
      expect([await digestOn(page), await leaderOn(page)], story.name).toEqual([
        result.digest,
        result.leader === null || isSplit(result) ? '' : String(result.leader),
      ]);
      // A story about data or locks says who leads below its headline.
      const lines = [await headline(page), await page.locator('#because').textContent()];
      expect(lines.join('\n').replaceAll('. ', '\n').replace(/\.$/, ''), story.name).toMatch(
        new RegExp(headlineOf(result), 'm'),
      );
      expect(await page.locator('#scrubber').getAttribute('max')).toBe(String(lastRow));
      const there = await lookAt(
        page,
        moments.map(({ row }) => row),
      );
      for (const [index, { row, servers }] of moments.entries())
        expect(there[index]?.cells.map(saidIn), `${story.name}, row ${row}`).toEqual(servers.map(cellsOf));
      const back = await lookAt(page, moments.map(({ row }) => row).toReversed());
      expect(isDeepStrictEqual(back.toReversed(), there), `${story.name}, backwards`).toBe(true);
    }
  });
});

/** The result names one of two leaders of an epoch, and the page both. */
function isSplit({ servers }: RunResult): boolean {
  const epochs = servers.flatMap(({ mode, currentEpoch }) => (mode === 'leader' ? [currentEpoch] : []));
  return new Set(epochs).size < epochs.length;
}

function headlineOf(result: RunResult): RegExp {
  const { leader, servers } = result;
  const led = servers.find(({ id }) => id === leader);
  const leading = servers.filter(({ mode }) => mode === 'leader').map(({ id }) => id);
  if ((led === undefined || isSplit(result)) && leading.length > 1)
    return new RegExp(`^Split brain: ${leading.join(' and ')} both lead$`);
  if (led === undefined) return /without a quorum|No leader|runs alone/;
  return led.mode === 'leader'
    ? new RegExp(`^Server ${leader} leads epoch ${led.currentEpoch}$`)
    : new RegExp(`^Server ${leader} is elected, not yet established$`);
}
