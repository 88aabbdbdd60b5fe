/** Files that the page makes of what it shows: the picture, and the page itself with its address. */
import { withAddress } from '../../../scenarios/story/link/pageFile.ts';
import type { Lab } from '../../state/lab.ts';
import { pictureIn } from '../../picture/painter.ts';
import sheet from '../../picture/picture.css?raw';
import { plain, stageOf } from '../../picture/scene.ts';
import { svgFile } from '../../picture/standalone.ts';
import { cursorAtRow } from '../../trace/replay.ts';
import { drawWhole, sceneAt } from '../../picture/traffic.ts';

/** @returns The picture at the cursor, without its buttons; null if no run is shown. */
export function pictureFile({ shown, us, layers, words, screen }: Lab): Blob | null {
  const at = shown.peek();
  if (at === null) return null;
  const own = words.peek();
  const stage = stageOf(
    at.replay,
    own.rooms.cluster,
    new Set([...layers.peek()].filter((name) => name !== 'actions')),
  );
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  // The workbench is saved as the leader is elected: then each server still has the data that was posed.
  const elected = screen.peek() === 'election' ? (at.state.lastElection?.row ?? -1) : -1;
  const isElection = elected >= 0 && at.replay.store.has(elected);
  const cursor = isElection ? cursorAtRow(at.replay, elected) : { i: at.i, us: us.peek() };
  const scene = sceneAt(stage, cursor, plain);
  drawWhole(
    pictureIn(svg),
    stage.layers.has('traffic') ? scene : { ...scene, focus: null, timers: [], messages: [] },
    stage.words,
  );
  const title = document.querySelector('#headline > span:last-child')?.textContent ?? own.picture;
  return new Blob([svgFile(svg, { title, theme: 'light', sheets: [sheet] })], { type: 'image/svg+xml' });
}

/** @returns The page in one file, which opens this link; null if that file cannot be loaded. */
export async function pageFile(link: string): Promise<Blob | null> {
  const html = isOneFile()
    ? ownSource()
    : await fetch('./zablab.html').then(
        (reply) => (reply.ok ? reply.text() : null),
        () => null,
      );
  return html === null
    ? null
    : new Blob([withAddress(html, link.replace(/^[^#]*/, ''))], { type: 'text/html' });
}

export const isOneFile = (): boolean => document.querySelector('#packed') !== null;

/** A page from a disk cannot read its own file, but it still has all that the file had. */
function ownSource(): string {
  const root = document.documentElement.cloneNode(true) as HTMLElement;
  root.querySelector('#lab')?.replaceChildren();
  for (const added of root.querySelectorAll('script[src], #palette')) added.remove();
  for (const name of ['class', 'data-theme']) root.removeAttribute(name);
  return `<!doctype html>\n${root.outerHTML}\n`;
}
