/** The picture as an SVG or a PNG, and all steps of a run as a ZIP file for slides. */
import { captionAt, type CaptionTexts } from '../../picture/caption/captionAt.ts';
import { captionOf } from '../../picture/caption/captionOf.ts';
import { harmedIn } from '../../picture/harmed.ts';
import { pictureIn } from '../../picture/painter.ts';
import sheet from '../../picture/picture.css?raw';
import { quorumKeyAt } from '../../picture/quorumKey.ts';
import { plain, stageOf } from '../../picture/scene.ts';
import { factsNamedBy, sceneAt } from '../../picture/sceneAt.ts';
import slideSheet from '../../picture/slide.css?raw';
import { drawAround, drawStep, LOG_COLUMNS } from '../../picture/slide.ts';
import { svgFile } from '../../picture/standalone.ts';
import { movingAt, paintTraffic } from '../../picture/traffic.ts';
import type { Lab } from '../../state/lab.ts';
import { stepEnds } from '../../timeline/stepEnds.ts';
import { type LogGrid, logGridOf, suspectsAt, zxidOfFailure } from '../../trace/logGrid.ts';
import { type Motion, motionAt } from '../../trace/motions.ts';
import type { Replay } from '../../trace/replay.ts';
import { SERVER_MARK } from '../../words/serverNames.ts';

const PNG_WIDTH = 1_920;

/** @param said - Takes the place of the caption. */
function svgAt(lab: Lab, replay: Replay, i: number, motion: Motion | null, said?: string): string {
  const speech = lab.speech.peek();
  const { rooms, picture: title } = speech.words;
  const layers = new Set([...lab.layers.peek()].filter((name) => name !== 'actions' && name !== 'kill'));
  const stage = stageOf(replay, rooms.cluster, layers);
  const scene = sceneAt(lab, { stage, i }, { ...plain, named: factsNamedBy(motion, lab) }, { harmedIn });
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const picture = pictureIn(svg);
  const isSent = motion !== null && i <= motion.to;
  const step = isSent ? { ...motion, ...captionOf(motion, replay.summary, speech, layers) } : null;
  drawStep(picture, { stage, scene, i }, step);
  if (motion === null && layers.has('traffic'))
    paintTraffic(picture, movingAt(stage, { i, us: lab.us.peek() }, plain));
  const text = said ?? inOneText(captionAt(lab, { replay, i }, motion));
  const { x, y, width, height } = drawAround(picture, scene.frame, {
    caption: text,
    logs: logsAt(lab, replay, i),
    quorums: lab.isFailure.peek() ? quorumKeyAt(i, lab.explained.peek(), rooms.museum) : [],
    words: rooms.captions,
  });
  svg.setAttribute('viewBox', [x, y, width, height].map(Math.round).join(' '));
  return svgFile(svg, { title: text || title, theme: 'light', sheets: [sheet, slideSheet] });
}

const inOneText = ({ action, outcome, warnings, role }: CaptionTexts): string =>
  [action, outcome, warnings === '' || role === 'argument' ? warnings : `✗ ${warnings}`]
    .filter((text) => text !== '')
    .join(' ')
    .replaceAll(SERVER_MARK, '');

/** @returns Null if the run has no entries, or the screen shows none. */
function logsAt(lab: Lab, { summary, store }: Replay, i: number): LogGrid | null {
  const [layers, explained] = [lab.layers.peek(), lab.explained.peek()];
  const hasEntries = summary.proposals.size > 0 || summary.members.some(({ zxid }) => zxid > 0);
  if (!layers.has('logs') || !hasEntries) return null;
  const marks = layers.has('plain')
    ? { suspects: [] }
    : { suspects: suspectsAt(i, summary, explained), about: zxidOfFailure(explained) };
  const at = { state: store.stateAfter(i), i, proposals: summary.proposals };
  return logGridOf(at, { columnsMax: LOG_COLUMNS, hasSessions: false, ...marks });
}

const svgBlob = (text: string): Blob => new Blob([text], { type: 'image/svg+xml' });

/** @returns The picture at the cursor, without its buttons; null if no run is shown. */
export function pictureFile(lab: Lab): Blob | null {
  const at = lab.shown.peek();
  if (at === null) return null;
  const motion = lab.motion.peek();
  const { replay } = at;
  if (motion !== null && replay.store.has(motion.to))
    return svgBlob(svgAt(lab, replay, Math.max(at.i, motion.to), motion));
  // The workbench is saved as the leader is elected: then each server still has the data that was posed.
  const elected = lab.screen.peek() === 'election' ? (at.state.lastElection?.row ?? -1) : -1;
  const i = elected >= 0 && replay.store.has(elected) ? elected : at.i;
  // Where nothing happens, the caption only says what the reader can do.
  const headline = document.querySelector('#headline')?.textContent ?? '';
  return svgBlob(svgAt(lab, replay, i, null, lab.layers.peek().has('traffic') ? undefined : headline));
}

export async function pngOf(svg: Blob | null): Promise<Blob | null> {
  if (svg === null) return null;
  const image = Object.assign(new Image(), { src: URL.createObjectURL(svg) });
  await image.decode();
  const [, width = 1, height = 1] = (/viewBox="\S+ \S+ (\d+) (\d+)"/.exec(await svg.text()) ?? []).map(
    Number,
  );
  const canvas = Object.assign(document.createElement('canvas'), {
    width: PNG_WIDTH,
    height: (PNG_WIDTH * height) / width,
  });
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  URL.revokeObjectURL(image.src);
  return new Promise((done) => canvas.toBlob(done));
}

/** @param progress - Gets the number of steps that are drawn. @returns Each step as a PNG and an SVG; null if the run has changed meanwhile. */
export async function slidesFile(
  lab: Lab,
  progress: (step: number, steps: number) => void,
): Promise<Blob | null> {
  const [replay, motions, ends] = [lab.replay.peek(), lab.motions.peek(), stepEnds(lab)];
  if (replay === null || ends.length === 0) return null;
  const { zipSync, strToU8 } = await import('fflate');
  const files: Parameters<typeof zipSync>[0] = {};
  for (const [index, end] of ends.entries()) {
    progress(index + 1, ends.length);
    while (lab.replay.peek() === replay && !replay.store.has(end)) {
      lab.act.fetch(end);
      await new Promise((later) => setTimeout(later, 20));
    }
    if (lab.replay.peek() !== replay) return null;
    const name = String(index + 1).padStart(String(ends.length).length, '0');
    const svg = svgAt(lab, replay, end, motionAt(motions, end));
    const png = await pngOf(svgBlob(svg));
    files[`svg/${name}.svg`] = strToU8(svg);
    if (png !== null) files[`png/${name}.png`] = [new Uint8Array(await png.arrayBuffer()), { level: 0 }];
  }
  return new Blob([new Uint8Array(zipSync(files))], { type: 'application/zip' });
}
