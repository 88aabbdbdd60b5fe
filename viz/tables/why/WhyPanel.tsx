/** What happened at the cursor, why, and what comes next; then the key moments of the run. */
import type { JSX } from 'preact';
import { zxidAsPair } from '../../../model/zxid.ts';
import { moment } from '../../../scenarios/text/format.ts';
import type { Lab, Move, OfShown } from '../../state/lab.ts';
import { Panel } from '../../parts/Panel.tsx';
import { clientText } from '../../trace/clientText.ts';
import { MomentButton, MomentList } from './MomentList.tsx';
import { RowButton } from './RowButton.tsx';
import { brokenAt } from '../../words/propertyLabel.ts';
import { type SyncBounds, type Why, whyAt } from './why.ts';
import { Waiting } from './Waiting.tsx';
import './why.css';
import { useEffect, useState } from 'preact/hooks';
import { lazy } from '../../parts/lazy.tsx';
import type { ElectionProps } from './ElectionDetails.tsx';
import { leadingAt } from '../../trace/leadership.ts';

export function WhyPanel({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const shown = lab.shown.value;
  const { words, arrivals } = lab;
  void arrivals.value; // Causes may lie in windows that are still to come.
  return (
    <Panel name="why" title={words.value.tabs.why} isTitleHidden>
      {shown === null ? null : <Blocks lab={lab} shown={shown} />}
    </Panel>
  );
}

function Blocks({ lab, shown }: OfShown): JSX.Element {
  const why = whyAt(shown.replay, shown.i);
  const { moments } = lab.words.value.rooms.why;
  return (
    <>
      <Happened lab={lab} shown={shown} why={why} />
      <Reasons lab={lab} shown={shown} why={why} />
      <Waiting lab={lab} shown={shown} />
      <ElectionBlock lab={lab} shown={shown} />
      <Next lab={lab} shown={shown} why={why} />
      <section class="block">
        <h3>{moments}</h3>
        <MomentList lab={lab} lines={shown.replay.keys} i={shown.i} label={moments} />
      </section>
    </>
  );
}

interface WhyProps extends OfShown {
  readonly why: Why;
}

function Happened({ lab, shown, why }: WhyProps): JSX.Element {
  const { line, isHere } = why;
  const own = lab.words.value;
  const text = line === null ? own.beforeAll : lab.speech.value.tell(line);
  const broken = brokenAt(shown, lab.speech.value);
  return (
    <section class="block happened">
      <h3>
        {own.rooms.why.happened}{' '}
        {line === null ? null : (
          <span class="quiet">
            <span class="time">{moment(line.atUs, 4)}</span>{' '}
            {isHere ? own.rooms.why.atThisRow : own.rooms.why.lastEvent}
          </span>
        )}
      </h3>
      <p id="happened">{text}</p>
      {broken === null ? null : <p class="brokenHere">{broken}</p>}
    </section>
  );
}

function Reasons({ lab, shown, why }: WhyProps): JSX.Element | null {
  const { line, causes, rung, sync } = why;
  const own = lab.words.value.rooms.why;
  if (line === null) return null;
  return (
    <section class="block reasons">
      <h3>{own.why}</h3>
      {rung === null ? null : <p>{own.decidedBy[rung]}</p>}
      {sync === null ? null : <Bounds lab={lab} sync={sync} />}
      {causes.length === 0 ? (
        <p class="quiet">{own.comesFrom[why.origin]}</p>
      ) : (
        <ol class="momentList causes" aria-label={own.causes}>
          {causes.map((row) => (
            <li key={row}>
              <RowButton lab={lab} shown={shown} row={row} />
            </li>
          ))}
        </ol>
      )}
    </section>
  );
}

function Bounds({ lab, sync }: { readonly lab: Lab; readonly sync: SyncBounds }): JSX.Element {
  const own = lab.words.value.rooms.why;
  const { learner, rule, peerZxid, minCommittedLog, maxCommittedLog, lastProcessedZxid } = sync;
  const bounds = { from: zxidAsPair(minCommittedLog), to: zxidAsPair(maxCommittedLog) };
  return (
    <>
      <p>{own.syncRule[rule]}</p>
      <dl class="bounds" aria-label={own.syncBounds}>
        <dt>{own.peerZxid({ learner })}</dt>
        <dd>{zxidAsPair(peerZxid)}</dd>
        <dt>{own.committedLog}</dt>
        <dd>{own.bounds(bounds)}</dd>
        <dt>{own.lastProcessed}</dt>
        <dd>{zxidAsPair(lastProcessedZxid)}</dd>
      </dl>
    </>
  );
}

function Next({ lab, shown, why }: WhyProps): JSX.Element {
  const { next, nextOfServer } = why;
  const own = lab.words.value.rooms.why;
  return (
    <section class="block next">
      <h3>{own.next}</h3>
      {next === null ? (
        <p class="quiet">{own.nothingNext}</p>
      ) : (
        <div class="momentList">
          <span class="quiet">{own.nextKey}</span>
          <MomentButton lab={lab} line={next} />
          {nextOfServer === null ? null : (
            <>
              <span class="quiet">{own.nextOf(nextOfServer)}</span>
              <MomentButton lab={lab} line={nextOfServer.line} />
            </>
          )}
        </div>
      )}
      <p class="quiet">{lab.words.value.inFlight({ messages: shown.state.network.inFlight.length })}</p>
      <Ways lab={lab} shown={shown} />
    </section>
  );
}

/** For those who have no keyboard: along the rows of one server, and along the message that the row is about. */
function Ways({ lab, shown }: Pick<WhyProps, 'lab' | 'shown'>): JSX.Element {
  const { selection, words, act } = lab;
  const own = words.value.rooms.why;
  const picked = selection.value;
  const server = picked?.kind === 'process' ? picked.id : shown.row.node;
  const { i, replay } = shown;
  const { steps } = replay;
  const { clients, clientLabels } = replay.summary.cast;
  const name = clients.includes(server)
    ? clientText(clientLabels[clients.indexOf(server)] ?? server, words.value.rooms.cluster.client)
    : words.value.startOf({ server });
  const way = (label: string, move: Move, to: number): JSX.Element => (
    <button type="button" aria-disabled={to === i} onClick={() => act.move(move)}>
      {label}
    </button>
  );
  return (
    <div class="ways">
      {server === 0 ? null : (
        <>
          {way(own.backOf({ name }), 'previousOfServer', steps.previousOf(server, i))}
          {way(own.onOf({ name }), 'nextOfServer', steps.nextOf(server, i))}
        </>
      )}
      {way(own.alongMessage, 'alongMessage', steps.alongMessage(i))}
    </div>
  );
}

const Details = lazy<ElectionProps>(() =>
  import('./ElectionDetails.tsx').then((room) => room.ElectionDetails),
);

/** Why did 3 win? The answer is loaded when it is opened. */
function ElectionBlock({ lab, shown }: OfShown): JSX.Element | null {
  const span = leadingAt(shown.replay.summary, shown.i);
  const [isOpen, setOpen] = useState(false);
  const isDecision = span?.from === shown.i;
  useEffect(() => {
    // Opens at the decision; only the user closes it.
    if (isDecision) setOpen(true);
  }, [isDecision]);
  if (span === null) return null;
  return (
    <details
      class="block election"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{lab.words.value.rooms.why.whyDidWin({ leader: span.server })}</summary>
      {isOpen ? <Details lab={lab} shown={shown} span={span} /> : null}
    </details>
  );
}
