/** A step as a picture that stands alone: the ensemble with the messages of the step, the logs beside it, and the caption below. */
import { sum } from 'd3';
import { zxidAsPair } from '../../model/zxid.ts';
import { shortened } from '../../scenarios/run/logEntry.ts';
import { colourOf } from '../look/palette.ts';
import type { LogGrid } from '../trace/logGrid.ts';
import type { Motion } from '../trace/motions.ts';
import type { CaptionWords } from '../words/captions.ts';
import type { NamedMessage } from './caption/caption.ts';
import { namedMarks, obstaclesIn, routesOf } from './namedMarks.ts';
import type { Picture } from './painter.ts';
import { paintNamed } from './paintNamed.ts';
import { paintCells } from './paintPlates.ts';
import type { Cell } from './cell.ts';
import type { QuorumKeyLine } from './quorumKey.ts';
import { type Frame, widthOf } from './ring.ts';
import { type Stage, type StillScene, timersAt } from './scene.ts';

/** Draws the end of a motion, or a row without one. */
export function drawStep(
  picture: Picture,
  { stage, scene, i }: { readonly stage: Stage; readonly scene: StillScene; readonly i: number },
  step: (Pick<Motion, 'to'> & { readonly messages: readonly NamedMessage[] }) | null,
): void {
  const { store, columns } = stage.replay;
  const state = store.stateAfter(i);
  picture.draw(scene, stage.words);
  picture.drawTimers(timersAt(stage, scene, state, columns.times[i] ?? 0));
  const routes = step === null ? [] : routesOf(step.messages, scene, { columns, state, to: step.to });
  paintNamed(picture, namedMarks(routes, obstaclesIn(scene), 1));
}

export const LOG_COLUMNS = 4;
const [COLUMN, ROW, NAME, LINE, MARGIN] = [104, 36, 56, 34, 20];
const CAPTION_SCALE = 24 / 18;

const note = (key: string, text: string, x: number, y: number, width: number, look = 'note'): Cell => ({
  key,
  look,
  text,
  x,
  y,
  width,
  height: ROW - 6,
  action: null,
});

interface Around {
  readonly caption: string;
  /** Null: the run has none. */
  readonly logs: LogGrid | null;
  readonly quorums?: readonly QuorumKeyLine[];
  readonly words: CaptionWords;
}

/** @returns The frame of it all. It is the same for each step whose text has at most three lines. */
export function drawAround(
  { layers }: Picture,
  frame: Frame,
  { caption, logs, quorums = [], words }: Around,
): Frame {
  const width = frame.width + (logs === null ? 0 : NAME + LOG_COLUMNS * COLUMN + 2 * MARGIN);
  const key = keyCells(quorums, frame, width);
  const above = frame.y + frame.height + (key.length === 0 ? 0 : LINE * 1.5);
  const lines = wrapped(caption, (width - 2 * MARGIN) / CAPTION_SCALE).map((line, at) =>
    note(`line ${at}`, line, frame.x, above + LINE * (at + 1), width, 'said'),
  );
  paintCells(layers.around, () => [...lines, ...key, ...(logs === null ? [] : logCells(logs, frame, words))]);
  return { ...frame, width, height: above - frame.y + LINE * (Math.max(3, lines.length) + 1) };
}

/** In one line below the picture, each text in a frame that looks like its outline. */
function keyCells(quorums: readonly QuorumKeyLine[], frame: Frame, width: number): readonly Cell[] {
  const widths = quorums.map(({ text }) => widthOf(text) + 2 * MARGIN);
  const left = frame.x + (width - sum(widths)) / 2;
  return quorums.map(({ key, text }, at) =>
    note(
      key,
      text,
      left + sum(widths.slice(0, at)),
      frame.y + frame.height + LINE,
      (widths[at] ?? 0) - MARGIN / 2,
      `outline ${key}`,
    ),
  );
}

function logCells({ columns, rows }: LogGrid, frame: Frame, words: CaptionWords): readonly Cell[] {
  if (columns.length === 0) return [];
  const [left, top] = [
    frame.x + frame.width + MARGIN,
    frame.y + Math.max(ROW, (frame.height - ROW * rows.length) / 2),
  ];
  const xOf = (place: number): number => left + NAME + place * COLUMN;
  return [
    note('logs', words.logs, left, top, NAME),
    ...columns.map(({ zxid }, place) => note(`zxid ${zxid}`, zxidAsPair(zxid), xOf(place), top, COLUMN - 6)),
    ...rows.flatMap(({ server, cells }, row) => {
      const y = top + ROW * (row + 1);
      const entries = cells.flatMap(({ standing, proposal, isMarked }, place): readonly Cell[] => {
        if (standing === null && !isMarked) return [];
        const label =
          standing === null ? words.missing : proposal?.label || zxidAsPair(columns[place]?.zxid ?? 0);
        const colour = colourOf(label);
        const look = standing === null ? 'harmed' : `entry ${standing}${isMarked ? ' marked' : ''}`;
        const cell = note(`${server} ${place}`, shortened(label, 9), xOf(place), y, COLUMN - 6, look);
        return [{ ...cell, ...(colour !== undefined && { colour: `var(--${colour})` }) }];
      });
      return [note(`server ${server}`, String(server), left, y, NAME), ...entries];
    }),
  ];
}

/** A line can break after a space, or after a Chinese sign that no punctuation follows. */
function wrapped(text: string, room: number): readonly string[] {
  const lines = [''];
  for (const word of text.split(/(?<= )|(?<=[\u2e80-\uffef])(?!\p{P})/u)) {
    if (widthOf(`${lines.at(-1)}${word}`) > room) lines.push('');
    lines[lines.length - 1] += word;
  }
  return lines.map((line) => line.trim());
}
