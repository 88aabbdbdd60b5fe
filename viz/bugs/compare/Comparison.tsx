/** Two runs side by side, on one clock: where they part, and what becomes of each. */
import { useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { releases } from '../../../model/release.ts';
import { moment } from '../../../scenarios/text/format.ts';
import type { Focus } from '../../../search/damage/evidence.ts';
import { FaultMenuButton } from '../../experiment/faults/FaultMenuButton.tsx';
import type { Lab } from '../../state/lab.ts';
import type { RunSummary } from '../../trace/protocol.ts';
import { isSameRun } from '../../state/requests.ts';
import { useMistake } from '../../parts/useMistake.ts';
import { shownIn } from '../../state/plan.ts';
import { Caption } from '../../picture/Caption.tsx';
import { Terms } from '../../parts/Terms.tsx';
import { markingServers } from '../../words/serverNames.ts';
import { ClusterPanel } from '../../picture/ClusterPanel.tsx';
import { changesIn } from '../../experiment/Changes.tsx';
import { verdictOf } from '../../picture/verdict.ts';
import { type Beside, besideIn, requestBeside } from './beside.ts';
import { Trees } from '../EvidenceTable.tsx';
import { harmIn, lastRowUntil } from '../withFix.ts';
import { exhibitOf } from '../museum/exhibitOf.ts';
import { troubleOf } from '../../trace/trouble.ts';
import { differenceOf, endsWithoutLeader, fails } from './difference.ts';
import type { Divergence } from './divergence.ts';
import { secondRunOf } from './secondRun.ts';
import { Logs } from '../../picture/Logs.tsx';
import { layout } from '../../state/layout.ts';
import { zxidOfFailure } from '../../trace/logGrid.ts';
import './compare.css';

export function Comparison({ lab }: { readonly lab: Lab }): JSX.Element {
  const own = lab.words.value.rooms.compare;
  const beside = besideIn(lab.beside.value ?? '');
  const second = useMemo(() => secondRunOf(lab), [lab]);
  useEffect(() => () => second.close(), [second]);
  const request = requestBeside(beside, lab.request.value, lab.plan.value);
  useEffect(() => second.ask(request), [JSON.stringify(request)]);
  const divergence = second.divergence.value;
  const mistake = useMistake(lab, second.refusal.value);
  const atUs = divergence?.atUs ?? null;
  useEffect(() => {
    lab.partingUs.value = atUs;
    return () => {
      lab.partingUs.value = null;
    };
  }, [lab, atUs]);
  const [left, right] = [second.lab.replay.value?.summary, lab.replay.value?.summary];
  const difference =
    left === undefined || right === undefined || lab.progress.value !== null
      ? null
      : differenceOf(left, right);
  const damage = (second.lab.explained.value ?? lab.explained.value)?.damage;
  const isFix = beside.kind === 'without';
  const [harm, fixed] = [harmIn(second.lab), lab.replay.value];
  const focus: Focus | null =
    damage?.focus ??
    (right === undefined ||
    difference === null ||
    (difference.servers.length === 0 && difference.failing === 'neither')
      ? null
      : { kind: 'logs', servers: right.cast.servers.map(({ id }) => id), marked: null });
  return (
    <section
      class={isFix ? 'comparison ofFix' : 'comparison'}
      data-harm={damage?.harm}
      aria-labelledby="comparisonTitle"
      aria-busy={difference === null && mistake === null}
    >
      <header>
        <h2
          id="comparisonTitle"
          class={isFix && difference?.failing === 'other' ? 'fixed' : ''}
          aria-live="polite"
        >
          {mistake ??
            (difference === null
              ? lab.words.value.computing
              : own.result({ ...difference, isFix, hasOtherEvents: divergence !== null }))}
        </h2>
        {isFix ? null : <Choice lab={lab} beside={beside} />}
        <button type="button" class="leave" onClick={() => lab.act.compare(null)}>
          {lab.words.value.close}
        </button>
        {isFix && harm && fixed ? (
          <p class="divergence">
            {lab.shown.value?.i === lastRowUntil(fixed, harm.atUs)
              ? own.atHarm({ time: moment(harm.atUs) })
              : own.sameTime}
          </p>
        ) : null}
        {isFix || divergence === null || difference === null ? null : (
          <p class="divergence">
            {own.divergence(sentenceOf(divergence, lab))}{' '}
            <button type="button" onClick={() => lab.act.goTo(divergence.row)}>
              {own.goThere}
            </button>
          </p>
        )}
      </header>
      <Side
        lab={second.lab}
        name={nameOf(beside, lab)}
        focus={focus}
        failure={second.lab.explained}
        picture="besidePicture"
      />
      <Side
        lab={lab}
        name={(isFix ? own.fixed : own.shown)({ changes: changesOf(lab) })}
        focus={focus}
        failure={second.lab.explained}
        picture="picture"
      />
      {isFix ? null : <FaultMenuButton lab={lab} />}
    </section>
  );
}

/** The first key moment that only one of the runs has. */
function sentenceOf({ atUs, only, isInBoth }: Divergence, { speech }: Lab) {
  const [line] = only.filter((one) => one !== null).toSorted((a, b) => a.atUs - b.atUs);
  return {
    isInBoth,
    time: atUs < START_US ? null : moment(atUs),
    first:
      line === undefined
        ? null
        : { what: speech.value.tell(line), time: moment(line.atUs), isShown: line === only[1] },
  };
}

const START_US = 1_000;

const changesOf = ({ request, words, replay }: Lab): readonly string[] =>
  changesIn(request.value, words.value, replay.value?.summary.idleSettings);

function nameOf(beside: Beside, { words, plan }: Lab): string {
  const own = words.value.rooms.compare;
  switch (beside.kind) {
    case 'story':
    case 'without':
      return own.asWritten;
    case 'branch':
      return own.branch({ name: plan.value.branches[beside.place]?.name ?? words.value.rooms.branches.main });
    case 'seed':
      return own.seed({ seed: beside.seed });
    case 'release':
      return own.release({ release: beside.release });
  }
}

interface SideProps {
  readonly lab: Lab;
  readonly name: string;
  /** What both sides show of their servers; null: nothing differs. */
  readonly focus: Focus | null;
  /** The id of its picture. */
  readonly picture: string;
  /** Of the run on the left. */
  readonly failure: Lab['explained'];
}

function Side({ lab: whole, name, focus, picture, failure }: SideProps): JSX.Element {
  // Both pictures must fit one screen.
  const layers = useComputed(() => {
    const left = [
      ...((failure.value?.damage.harm ?? 'clients') === 'clients' ? [] : ['clients']),
      ...(layout.value === 'narrow' ? ['epochs'] : []),
    ];
    return new Set([...whole.layers.value].filter((layer) => !left.includes(layer)));
  });
  const lab = useMemo(() => ({ ...whole, layers }), [whole]);
  const [replay, shown] = [lab.replay.value, lab.shown.value];
  return (
    <section class="compared" aria-label={name} tabIndex={0}>
      <h3>{name}</h3>
      {replay === null ? null : <Outcome lab={lab} summary={replay.summary} />}
      <p class="verdictLine">
        <Terms lab={lab} text={shown ? verdictOf(shown, markingServers(lab.words.value)).headline : '…'} />
      </p>
      <div class="pictured">
        <ClusterPanel lab={lab} id={picture} />
        {focus?.kind === 'trees' ? (
          <Trees lab={lab} focus={focus} />
        ) : (
          focus && <Logs lab={lab} about={zxidOfFailure(failure.value)} />
        )}
      </div>
      <Caption lab={lab} isBeside={picture !== 'picture'} />
    </section>
  );
}

function Outcome({ lab, summary }: { readonly lab: Lab; readonly summary: RunSummary }): JSX.Element {
  const { tell, words } = lab.speech.value;
  const own = words.rooms.compare;
  if (!fails(summary))
    return (
      <p>
        <b class="outcome">{own.holds}</b> {endsWithoutLeader(summary) ? own.endsEarly : ''}
      </p>
    );
  if (summary.breach !== null && lab.explained.value === null)
    return <p aria-busy="true">{words.computing}</p>;
  const what =
    lab.explained.value?.damage.headline ?? exhibitOf(lab.request.value)?.title ?? troubleOf(summary)?.unmet;
  return (
    <p class="outcome broken">
      <b>✗</b> {what === undefined || what === null ? '' : tell(what)}
    </p>
  );
}

const SEEDS = ['1', '2', '3', '4', '5'];

/** What is shown on the left. */
function Choice({ lab, beside }: { readonly lab: Lab; readonly beside: Beside }): JSX.Element {
  const own = lab.words.value.rooms.compare;
  const { branches, shown } = lab.plan.value;
  const request = lab.request.value;
  const main = lab.words.value.rooms.branches.main;
  const isAsWritten = isSameRun(request, requestBeside({ kind: 'story' }, request, lab.plan.value));
  const now = lab.beside.value ?? '';
  const seeds = beside.kind === 'seed' && !SEEDS.includes(beside.seed) ? [beside.seed, ...SEEDS] : SEEDS;
  return (
    <label class="field">
      <span class="unseen">{own.with}</span>
      <select value={now} onChange={({ currentTarget }) => lab.act.compare(currentTarget.value)}>
        {isAsWritten && beside.kind !== 'story' ? null : <option value="story">{own.asWritten}</option>}
        {branches.map((branch, place) =>
          place === shown || branch === shownIn(lab.plan.value) ? null : (
            <option value={`branch.${place}`} key={place}>
              {own.branch({ name: branch.name ?? main })}
            </option>
          ),
        )}
        <optgroup label={own.otherSeeds}>
          {seeds.map((seed) => (
            <option value={`seed.${seed}`} key={seed}>
              {own.seed({ seed })}
            </option>
          ))}
        </optgroup>
        <optgroup label={own.otherReleases}>
          {releases.toReversed().map((release) => (
            <option value={`release.${release}`} key={release}>
              {own.release({ release })}
            </option>
          ))}
        </optgroup>
      </select>
    </label>
  );
}
