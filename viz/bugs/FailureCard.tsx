/** A failure, from its damage to its cause: what was lost, where that is seen, the bug, and the steps that led there. */
import type { JSX } from 'preact';
import { bugNote, bugText, wordsIn } from '../../scenarios/analysis/damage/damageView.ts';
import { mistakeOf } from '../../scenarios/text/bugs.ts';
import type { Fix } from '../../scenarios/analysis/damage/fix.ts';
import type { Line } from '../../scenarios/index.ts';
import { moment } from '../../scenarios/text/format.ts';
import { countDrawing } from '../app/counters.ts';
import type { Lab } from '../app/lab.ts';
import type { Explained, RunSummary } from '../app/protocol.ts';
import { clientText } from '../app/words/clientText.ts';
import { MomentList } from '../tables/why/MomentList.tsx';
import { firstRowAt } from '../trace/instants.ts';
import { breachTexts, stepBackIn } from './breachTexts.ts';
import './bugs.css';
import { EvidenceTable, useEvidence } from './EvidenceTable.tsx';
import { exhibitOf } from './museum/exhibitOf.ts';
import { troubleOf } from './trouble.ts';

interface Props {
  readonly lab: Lab;
  readonly summary: RunSummary;
}

export function FailureCard({ lab }: Pick<Props, 'lab'>): JSX.Element | null {
  countDrawing('breach');
  const summary = lab.replay.value?.summary ?? null;
  if (summary === null) return null;
  const unmet = troubleOf(summary)?.unmet ?? null;
  const isBroken = summary.breach !== null || summary.lostSession !== null || unmet !== null;
  return (
    <section class={isBroken ? 'breach' : 'breach holds'} aria-labelledby="breachTitle">
      {summary.breach === null && summary.lostSession !== null ? (
        <LostSession lab={lab} lost={summary.lostSession} />
      ) : unmet === null ? (
        <Violation lab={lab} summary={summary} />
      ) : (
        <Unmet lab={lab} summary={summary} line={unmet} />
      )}
      <Answer lab={lab} summary={summary} />
    </section>
  );
}

/** The story of a bug opens on its damage, so its question and answer stand here. */
function Answer({ lab, summary: { showsBug, asks, answer } }: Props): JSX.Element | null {
  if (showsBug === undefined || asks === null || answer === null) return null;
  const { tell } = lab.speech.value;
  return (
    <p>
      <b>{tell(asks)}</b> {tell(answer)}
    </p>
  );
}

function Violation({ lab, summary }: Props): JSX.Element | null {
  const { speech, words, act } = lab;
  const explained = lab.explained.value;
  const texts = breachTexts(summary, explained, speech.value);
  if (texts === null) return null;
  const { breach } = summary;
  const isWaiting = breach !== null && explained === null;
  return (
    <>
      <h2 id="breachTitle" aria-busy={isWaiting}>
        {explained === null ? texts.title : speech.value.tell(explained.damage.headline)}
      </h2>
      {explained?.harms.map((harm) => (
        <h3 key={harm.en}>{speech.value.tell(harm)}</h3>
      ))}
      {breach === null ? null : <EvidenceTable lab={lab} evidence={explained?.damage.evidence ?? null} />}
      <p class="quiet rule">
        {explained === null ? null : <b id="breachRule">{words.value.oneAfterTheOther([texts.title])} </b>}
        <span id="breachSentence">{texts.sentence}</span>
      </p>
      {breach === null ? null : <Bug lab={lab} fix={explained?.fix ?? null} />}
      {explained === null ? null : <Story lab={lab} explained={explained} />}
      {explained === null ? null : <Chain lab={lab} chain={explained.chain} bug={explained.bug} />}
      <p class="breachWhen">
        <span id="breachWhen">{texts.when}</span>
        {breach === null ? null : (
          <button type="button" id="goToBreach" onClick={() => act.goTo(breach.row)}>
            {words.value.rooms.properties.goToBreach}
          </button>
        )}
      </p>
      {texts.provenance === '' ? null : (
        <p class="quiet" id="provenance">
          {texts.provenance}
        </p>
      )}
    </>
  );
}

/** No property is violated, so there is no chain of causes: the last key moments take its place. */
function Unmet({ lab, summary, line }: Props & { readonly line: Line }): JSX.Element {
  const servers = summary.cast.servers.map(({ id }) => id);
  const evidence = useEvidence(lab, { row: line.row, focus: { kind: 'logs', servers, marked: null } });
  const exhibit = exhibitOf(lab.request.value);
  const before = summary.keys.filter(({ row, id }) => row < line.row && !/asExpected$/i.test(id));
  return (
    <>
      <h2 id="breachTitle">{lab.speech.value.tell(exhibit?.title ?? line)}</h2>
      {exhibit === undefined ? null : <p class="quiet">{lab.speech.value.tell(line)}</p>}
      <EvidenceTable lab={lab} evidence={evidence} />
      <Bug lab={lab} fix={null} />
      <Chain lab={lab} chain={before.slice(-LAST_MOMENTS)} title={lab.words.value.rooms.museum.before} />
    </>
  );
}

const LAST_MOMENTS = 8;

function LostSession({
  lab,
  lost,
}: Pick<Props, 'lab'> & { readonly lost: NonNullable<RunSummary['lostSession']> }): JSX.Element {
  const { museum: own, cluster } = lab.words.value.rooms;
  const client = lost.client === null ? lost.session : clientText(lost.client, cluster.client);
  return (
    <>
      <h2 id="breachTitle">{own.lostSession({ client, time: moment(lost.atUs) })}</h2>
      <p id="breachSentence">{own.whyLost(lost.why)}</p>
      <Chain lab={lab} chain={lost.lines} />
    </>
  );
}

/** The museum knows the bug of each of its stories; for any other the worker has looked for one. */
function Bug({ lab, fix: found }: Pick<Props, 'lab'> & { readonly fix: Fix | null }): JSX.Element | null {
  const { source, settings, ...run } = lab.request.value;
  const isAsWritten = Object.keys(settings).length === 0;
  const exhibit = isAsWritten ? exhibitOf({ source }) : undefined;
  const fix = exhibit?.fix ?? found;
  if (fix === null) return null;
  const own = lab.words.value.rooms.museum;
  const runFixed = (): void =>
    lab.act.together(() => {
      lab.act.compare(
        `without.${new URLSearchParams(Object.keys(fix.settings).map((key) => [key, settings[key] ?? '-'])).toString()}`,
      );
      const us = lab.us.peek();
      lab.act.ask({ ...run, source, settings: { ...settings, ...fix.settings } }, ({ columns }) =>
        Math.max(0, firstRowAt(columns.times, us + 1) - 1),
      );
    });
  const [issue] = fix.bug.names.filter((name) => /^ZOOKEEPER-\d+$/.test(name));
  const text = bugText(fix.bug, lab.language.value);
  // A variant can have several JIRA ids.
  const named = fix.bug.fix === 'switchedOn' ? fix.bug.names.slice(0, 1) : fix.bug.names;
  const mistakes = new Set(named.flatMap((name) => mistakeOf(name, lab.language.value) ?? []));
  return (
    <p class="bug">
      {[...mistakes].map((sentence) => (
        <span key={sentence}>{sentence}</span>
      ))}
      {issue === undefined ? (
        <span>{text}</span>
      ) : (
        <a href={`https://issues.apache.org/jira/browse/${issue}`} rel="noreferrer" target="_blank">
          {text}
        </a>
      )}
      <button type="button" class="strong" onClick={runFixed}>
        {own.withFix}
      </button>
    </p>
  );
}

function Story({
  lab,
  explained: { story, needs },
}: Pick<Props, 'lab'> & { readonly explained: Explained }): JSX.Element | null {
  if (story === null) return null;
  const words = wordsIn(lab.language.value);
  return (
    <details>
      <summary>{words.story(needs.map(words.usual))}</summary>
      <pre>{story}</pre>
    </details>
  );
}

/** The steps from fault to damage, and the way back along them. */
function Chain({
  lab,
  chain,
  title,
  bug = null,
}: Pick<Props, 'lab'> & {
  readonly chain: readonly Line[];
  readonly title?: string;
  readonly bug?: Explained['bug'];
}): JSX.Element | null {
  const own = lab.words.value.rooms.properties;
  if (chain.length === 0) return null;
  const i = lab.shown.value?.i ?? 0;
  const back = stepBackIn(chain, i);
  const noteOf = (line: Line): string => bugNote(bug, line, lab.language.value, lab.speech.value.tell);
  const label = title ?? own.chain({ count: chain.length });
  return (
    <div id="chainBox">
      <h3 id="chainTitle">{label}</h3>
      <MomentList lab={lab} lines={chain} i={i} label={label} noteOf={noteOf} />
      <button
        type="button"
        class="oneStepBack"
        aria-disabled={back === null}
        onClick={() => {
          if (back !== null) lab.act.goTo(back.row);
        }}
      >
        {own.stepBack}
      </button>
    </div>
  );
}
