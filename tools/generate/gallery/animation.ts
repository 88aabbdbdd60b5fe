/** A run in motion, as one SVG without a script. Each layer is drawn once for each look that it has, and CSS shows it at the right times. */
import { captionOf } from '../../../viz/picture/caption/captionOf.ts';
import { namedMarks, obstaclesIn, routesOf } from '../../../viz/picture/namedMarks.ts';
import { pictureIn } from '../../../viz/picture/painter.ts';
import { paintNamed } from '../../../viz/picture/paintNamed.ts';
import { plain, stageOf, stillAt, timersAt } from '../../../viz/picture/scene.ts';
import { drawAround } from '../../../viz/picture/slide.ts';
import { verdictOf } from '../../../viz/picture/verdict.ts';
import type { Layers } from '../../../viz/state/lab.ts';
import { motionsIn } from '../../../viz/state/motionsShown.ts';
import { firstRowOf } from '../../../viz/state/point.ts';
import { timeAt } from '../../../viz/trace/columns.ts';
import { type Motion, usOfMotion } from '../../../viz/trace/motions.ts';
import type { Replay } from '../../../viz/trace/replay.ts';
import { SERVER_MARK } from '../../../viz/words/serverNames.ts';
import type { Speech } from '../../../viz/words/speech.ts';

const SVG = 'http://www.w3.org/2000/svg';
const FLIGHT = { frames: 12, ms: 60 };
const REST_MS = 1_700;
const LAYERS: Layers = new Set(['votes', 'plain']);
const ROOM = { width: 760, height: 400 };

interface Frame {
  readonly ms: number;
  readonly i: number;
  readonly motion: Motion | null;
  /** From 0 to 1. */
  readonly flown: number;
}

/** @param from - The second at which it begins. Without motion, it shows the last vote that arrives. */
export function drawAnimation(svg: SVGSVGElement, replay: Replay, from: number, speech: Speech): void {
  const first = firstRowOf(replay, { from });
  const motions = motionsIn(replay, LAYERS, null, []).filter(({ to }) => to > first);
  const rest = (i: number): Frame => ({ ms: REST_MS, i, motion: null, flown: 1 });
  const frames = [rest(first), ...motions.flatMap(framesOf), rest(replay.lastRow)];
  const still = frames.findLast(({ motion }) => motion?.parts[0].line?.id === 'line.voteChanged');
  const draw = drawerOf(svg, replay, speech);
  const drawn = frames.map(draw);
  const totalMs = frames.reduce((sum, { ms }) => sum + ms, 0);
  const percentAt = (at: number): string =>
    ((100 * frames.slice(0, at).reduce((sum, { ms }) => sum + ms, 0)) / totalMs).toFixed(2);
  const keyframes = new Map<string, number>();
  const layers = (drawn[0] ?? []).flatMap((_, layer) => {
    const looks = drawn.map((all) => all[layer]?.outerHTML ?? '');
    return [...new Set(looks)].flatMap((look) => {
      const element = drawn[looks.indexOf(look)]?.[layer];
      if (element === undefined || element.children.length === 0) return [];
      const changes = looks.flatMap((one, at) =>
        at > 0 && (one === look) === (looks[at - 1] === look)
          ? []
          : `${percentAt(at)}%{opacity:${one === look ? 1 : 0}}`,
      );
      const rule = `${changes.join('')}100%{opacity:${looks.at(-1) === look ? 1 : 0}}`;
      if (!keyframes.has(rule)) keyframes.set(rule, keyframes.size);
      const group = svg.ownerDocument.createElementNS(SVG, 'g');
      group.setAttribute('class', 'frame');
      group.setAttribute('opacity', look === looks[frames.indexOf(still as Frame)] ? '1' : '0');
      group.setAttribute('style', `--name:f${keyframes.get(rule)}`);
      group.append(element);
      return group;
    });
  });
  const rules = [...keyframes].map(([rule, number]) => `@keyframes f${number}{${rule}}`).join('');
  const moving = `.frame{animation:var(--name) ${totalMs}ms step-end infinite}`;
  const style = svg.ownerDocument.createElementNS(SVG, 'style');
  style.textContent = `@media (prefers-reduced-motion:no-preference){${moving}}${rules}`;
  svg.firstElementChild?.replaceChildren(style, ...layers);
}

function framesOf(motion: Motion): readonly Frame[] {
  const isMoving = motion.wait !== null || motion.parts.some(({ sent }) => sent.length > 0);
  const flight = Array.from({ length: isMoving ? FLIGHT.frames : 0 }, (_, at) => ({
    ms: FLIGHT.ms,
    i: motion.at,
    motion,
    flown: at / FLIGHT.frames,
  }));
  return [...flight, { ms: REST_MS, i: motion.to, motion, flown: 1 }];
}

/** @returns A function that draws a frame, and gives a copy of each layer. */
function drawerOf(svg: SVGSVGElement, replay: Replay, speech: Speech): (frame: Frame) => readonly Element[] {
  const { words } = speech;
  const { store, columns, summary } = replay;
  const [picture, stage] = [pictureIn(svg), stageOf(replay, words.rooms.cluster, LAYERS, ROOM)];
  return ({ i, motion, flown }) => {
    const [scene, state, us] = [stillAt(stage, i, plain), store.stateAfter(i), timeAt(columns, i)];
    const told = motion && captionOf(motion, summary, speech, LAYERS);
    const routes = motion && told ? routesOf(told.messages, scene, { columns, state, to: motion.to }) : [];
    const sentences = told
      ? [...told.action, ...(flown < 1 ? [] : told.outcome)]
      : [verdictOf({ replay, i, state }, { ...words, leads: words.leadsPlainly }).headline];
    picture.draw(scene, stage.words);
    picture.drawTimers(timersAt(stage, scene, state, motion ? usOfMotion(motion, us, flown) : us));
    paintNamed(picture, namedMarks(routes, obstaclesIn(scene), flown));
    const caption = words.oneAfterTheOther(sentences).replaceAll(SERVER_MARK, '');
    const around = { caption, logs: null, words: words.rooms.captions };
    const { x, y, width, height } = drawAround(picture, scene.frame, around);
    svg.setAttribute('viewBox', [x, y, width, height].map(Math.round).join(' '));
    return [...picture.content.children].map((one) => one.cloneNode(true) as Element);
  };
}
