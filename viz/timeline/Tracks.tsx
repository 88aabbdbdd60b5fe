/** The time axis and the tracks as SVG. Equal bars share one path. */
import type { JSX } from 'preact';
import { moment } from '../../scenarios/text/format.ts';
import { Hatch } from '../parts/Hatch.tsx';
import { signPaths } from './signs.ts';
import type { Bar, Track } from './timelineScene.ts';
import type { TimeScale } from './timeScale.ts';

interface TracksProps {
  readonly scale: TimeScale;
  readonly tracks: readonly Track[];
  /** The size of the text in pixels; each track is a little higher. */
  readonly letter: number;
  readonly id: string;
}

const trackHeight = (letter: number): number => Math.round(1.25 * letter);

/** Of the axis and this many tracks. */
export const heightOf = (tracks: number, letter: number): number => (tracks + 1) * trackHeight(letter) + 3;

export function Tracks({ scale, tracks, letter, id }: TracksProps): JSX.Element {
  const step = trackHeight(letter);
  const height = heightOf(tracks.length, letter);
  return (
    <g class="tracks" font-size={letter} style={`--outage:url(#${id}outage);--overlap:url(#${id}overlap)`}>
      <defs>
        <Hatch id={`${id}overlap`} name="mapHatch overlap" size={7} turn={-45} />
        <Hatch id={`${id}outage`} name="mapHatch outage" size={4} turn={0} />
      </defs>
      <path
        class="mapAxis"
        d={`M0,${step}H${scale.width}${scale.ticks.map(({ x }) => `M${Math.round(x)},2V${step}`).join('')}`}
      />
      {scale.ticks.map(({ x, label }) => (
        <text class="mapTime" key={x} x={Math.round(x) + 3} y={step / 2}>
          {label}
        </text>
      ))}
      {scale.stretches
        .filter(({ isCompressed }) => isCompressed)
        .map(({ x, width, fromUs, toUs }) => (
          <g class="mapCompressed" key={x} transform={`translate(${Math.round(x + width / 2)},0)`}>
            <path d={zigzag(step, height)} />
            <text y={step / 2}>{`+${moment(toUs - fromUs, 0)}`}</text>
          </g>
        ))}
      {/* Last, so that no break cuts a label. */}
      {tracks.map((track, place) => (
        <g key={track.key} data-track={track.key} transform={`translate(0,${(place + 1.5) * step + 2})`}>
          <OneTrack track={track} letter={letter} />
        </g>
      ))}
    </g>
  );
}

/** A band with two jagged edges, as on a broken axis. */
function zigzag(top: number, bottom: number): string {
  const points = Array.from(
    { length: Math.ceil((bottom - top) / 5) + 2 },
    (_, k) => [k % 2 === 0 ? -2 : 2, top + 5 * k] as const,
  );
  const edge = (shift: number): readonly string[] => points.map(([x, y]) => `${x + shift},${y}`);
  return `M${[...edge(-4), ...edge(4).toReversed()].join('L')}Z`;
}

/** The height of a bar says what its colour says. */
const shares: readonly (readonly [RegExp, number])[] = [
  [/^(?:leads|outage|overlap|LEADING|STANDALONE)/, 0.9],
  [/^(?:FOLLOWING|OBSERVING|connected)/, 0.5],
  [/^(?:LOOKING|PAUSED|away)/, 0.28],
];

function OneTrack({
  track: { name, bars, signs },
  letter,
}: {
  readonly track: Track;
  readonly letter: number;
}): JSX.Element {
  const step = trackHeight(letter);
  const pathOf = (look: string): string => {
    const height = Math.round(step * (shares.find(([pattern]) => pattern.test(look))?.[1] ?? 0.14));
    return bars
      .flatMap(({ x, width, look: own }) =>
        own === look ? `M${x},${-height / 2}h${width}v${height}h${-width}Z` : [],
      )
      .join('');
  };
  const labelOf = ({ labels, width }: Bar): string | undefined =>
    labels.find(
      (label) => (label.length + (label.match(/[\u2e80-\uffff]/g)?.length ?? 0)) * 0.62 * letter + 4 <= width,
    );
  return (
    <>
      <text class="mapName" x={-8}>
        {name}
      </text>
      {[...new Set(bars.map(({ look }) => look))].map((look) => (
        <path class={`mapBar ${look}`} key={look} d={pathOf(look)} />
      ))}
      {bars.map((bar) =>
        labelOf(bar) === undefined ? null : (
          <text class={`mapLabel ${bar.look}`} key={bar.x} x={bar.x + bar.width / 2}>
            {labelOf(bar)}
          </text>
        ),
      )}
      {signs.map(({ x, kind }) => (
        <path
          class={`mapSign ${kind}`}
          key={`${kind}${x}`}
          d={signPaths[kind]}
          transform={`translate(${x},0)scale(${letter / 10})`}
        />
      ))}
    </>
  );
}
