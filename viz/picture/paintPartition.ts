/** Draws the sides of a partition and the wall between them. */
import { placed } from './lane.ts';
import { attr, keyed, type Layer, text } from './attributes.ts';
import type { PictureWords } from '../words/picture.ts';
import type { SideMark } from './sideMarks.ts';
import type { WallMark } from './wallMarks.ts';

interface Marks {
  readonly sides: readonly SideMark[];
  readonly wall: WallMark | null;
}

export function paintPartition(
  layer: Readonly<Record<'sides' | 'labels' | 'walls', Layer>>,
  scene: Marks,
  words: PictureWords,
): void {
  paintSides(layer.sides, layer.labels, scene, words);
  paintWall(layer.walls, scene);
}

function paintSides(backdrops: Layer, labels: Layer, { sides }: Marks, words: PictureWords): void {
  const hulls = keyed(backdrops, 'path', sides).join('path');
  attr(hulls, 'class', ({ hasQuorum }) => `side ${hasQuorum ? 'quorum' : 'minority'}`);
  attr(hulls, 'd', ({ path }) => path);
  const texts = keyed(labels, 'text', sides).join('text');
  attr(texts, 'class', ({ hasQuorum }) => `sideLabel ${hasQuorum ? 'quorum' : 'minority'}`);
  attr(texts, 'transform', ({ label }) => placed(label));
  const lines = texts
    .selectAll<SVGTSpanElement, string>('tspan')
    .data((side) => words.side(side))
    .join('tspan')
    .attr('x', 0)
    .attr('y', (_line, index) => 22 * (index - 0.5));
  text(lines, (line) => line);
}

function paintWall(layer: Layer, { wall }: Marks): void {
  const walls = keyed(layer, 'path', wall === null ? [] : [wall])
    .join('path')
    .attr('class', 'wall');
  attr(walls, 'd', ({ path }) => path);
}
