/** Describes the selected event, how many events are before and after it, and whether one event could have caused another. */
import type { JSX } from 'preact';
import { moment } from '../../../scenarios/text/format.ts';
import { nodeAt, timeAt } from '../../trace/columns.ts';
import { countsIn } from '../../trace/cones.ts';
import { mainRowOf } from '../../trace/processEvents.ts';
import { pickedAt, pinOn, type Place } from './diagramOptions.ts';
import { compare, eventIndexOfRow, hopsOf, eventTextOf, whoIs } from './eventText.ts';
import type { View } from './view.ts';

export function Relations(props: Place): JSX.Element | null {
  const { lab, diagramOptions, shown, view, id } = props;
  if (view === null) return null;
  const own = lab.words.value.rooms.spaceTime;
  const pins = diagramOptions.pins.value;
  const { folded } = view.scene;
  const candidate =
    diagramOptions.hovered.value ?? pickedAt(diagramOptions.focused.value, shown.i) ?? cursorRow(props, view);
  return (
    <div class="timeRelations">
      <p class="unseen" id={`${id}help`}>
        {own.diagramHelp}
      </p>
      <p>
        {pins.length === 2 ? <Compared {...props} /> : <Lit {...props} />}{' '}
        {folded === 0 ? null : <span class="quiet">{own.folded({ count: folded })}</span>}
      </p>
      <div class="timePins">
        <button type="button" onClick={() => pinOn(diagramOptions, candidate)}>
          {own.pin}
        </button>
        {pins.length === 0 ? null : (
          <button
            type="button"
            onClick={() => {
              diagramOptions.pins.value = [];
            }}
          >
            {own.unpin}
          </button>
        )}
      </div>
    </div>
  );
}

const cursorRow = ({ shown }: Place, { processEvents }: View): number =>
  mainRowOf(shown.replay.columns, processEvents, eventIndexOfRow(processEvents, shown.i));

/** What is pointed at, and its cones; for the cursor's row only its cones, because other panels describe the row. */
function Lit({ lab, diagramOptions, shown, view }: Place): JSX.Element | null {
  if (view === null) return null;
  const { replay, i } = shown;
  const speech = lab.speech.value;
  const own = speech.words.rooms.spaceTime;
  const picked = diagramOptions.hovered.value ?? pickedAt(diagramOptions.focused.value, i);
  const [pin] = diagramOptions.pins.value;
  const { processEvents } = view;
  const text =
    picked === null
      ? null
      : eventTextOf(replay, processEvents, eventIndexOfRow(processEvents, picked), picked, speech);
  return (
    <>
      {pin === undefined ? null : (
        <strong>
          {own.pinned({
            who: whoIs(own, replay.summary.cast, nodeAt(replay.columns, pin)),
            time: moment(timeAt(replay.columns, pin), 4),
          })}{' '}
        </strong>
      )}
      {text === null ? null : (
        <span class="hoveredEvent">{own.said({ ...text, more: text.others.length })}. </span>
      )}
      {conesText({ replay, view, own })}
    </>
  );
}

function conesText({
  replay,
  view,
  own,
}: {
  readonly replay: Place['shown']['replay'];
  readonly view: View;
  readonly own: Place['lab']['words']['value']['rooms']['spaceTime'];
}): string {
  const { cones, lit, processEvents, isComplete } = view;
  if (cones === null) return '';
  const counts = countsIn(cones, replay.columns, processEvents);
  if (!isComplete) return own.countsInPart(counts);
  return lit === replay.summary.breach?.row ? own.countsOfBreach(counts) : own.counts(counts);
}

function Compared({ lab, diagramOptions, shown }: Place): JSX.Element | null {
  const [one, other] = diagramOptions.pins.value;
  if (one === undefined || other === undefined) return null;
  const { replay } = shown;
  const own = lab.words.value.rooms.spaceTime;
  const { rows, chain } = compare(replay.columns, one, other);
  const a = whoIs(own, replay.summary.cast, nodeAt(replay.columns, rows[0]));
  const b = whoIs(own, replay.summary.cast, nodeAt(replay.columns, rows[1]));
  return (
    <strong>{chain === null ? own.separate : own.leads({ a, b, via: hopsOf(replay, chain, own) })}</strong>
  );
}
