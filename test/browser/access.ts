/** What axe finds on the page, in one layout, theme, language and window after the other. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { AxeResults } from 'axe-core';
import type { Frame, Page } from 'playwright-core';
import { capsuleToLink } from '../../search/capsule/link.ts';
import { capsuleNamed } from '../search/capsules/capsules.ts';
import type { Combination } from '../support/pairwise.ts';
import { follow } from './opener.ts';

export const accessDimensions = {
  place: [
    'why',
    'votes',
    'log',
    'time',
    'servers',
    'data',
    'properties',
    'events',
    'about',
    'lab',
    'present',
    'embed',
    'compare',
    'run',
    'election',
  ],
  run: ['voting', 'split', 'broken'],
  theme: ['light', 'dark'],
  language: ['en', 'zh-CN'],
  width: ['1440', '768', '390'],
} as const;

export type Access = Combination<typeof accessDimensions>;

const runs: Readonly<Record<Access['run'], string>> = {
  voting: 'story=fresh-five&at=150&sel=s2',
  split: 'story=split-brain&at=900&sel=s5',
  broken: `run=${capsuleToLink(capsuleNamed('half-is-a-quorum'))}`,
};

function hashOf({ place, run, theme, language }: Access): string {
  const isPreset = place === 'lab' || place === 'present' || place === 'embed';
  const key = isPreset ? 'preset' : place === 'run' || place === 'election' ? 'view' : 'tab';
  const where = place === 'compare' ? 'beside=seed.2' : `${key}=${place}`;
  return `#${runs[run]}&${where}&theme=${theme}&lang=${language}`;
}

const HEIGHTS: Readonly<Record<Access['width'], number>> = { '1440': 900, '768': 1_024, '390': 844 };

const source = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** Makes axe ready on a page; once. */
export const prepare = async (page: Page | Frame): Promise<void> => {
  await page.evaluate(source);
  // What lies half under it is scrolled from there when it has the focus: `layouts.test.ts` looks at that.
  await page.addStyleTag({ content: '.transport { position: static !important; }' });
};

/** @returns Each violation in one line: the rule, and where. */
export async function violationsOn(page: Page, access: Access): Promise<readonly string[]> {
  await page.setViewportSize({ width: Number(access.width), height: HEIGHTS[access.width] });
  await follow(page, hashOf(access));
  await page.locator(`html[lang="${access.language}"]`).waitFor();
  return violationsHere(page);
}

/** @param withFrames - Each frame must be prepared, too. @returns The same of what is shown now. */
export async function violationsHere(page: Page | Frame, withFrames = false): Promise<readonly string[]> {
  const { violations } = await page.evaluate(async (iframes) => {
    const found = await (
      globalThis as unknown as { axe: { run(options: unknown): Promise<AxeResults> } }
    ).axe.run({
      runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'],
      iframes,
      resultTypes: ['violations'],
    });
    return {
      violations: found.violations.map(({ id, nodes }) => ({
        id,
        at: nodes.map(({ target }) => String(target)),
      })),
    };
  }, withFrames);
  return violations.map(({ id, at }) => `${id}: ${at.slice(0, 3).join(', ')}`);
}
