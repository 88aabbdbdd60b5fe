/** A failure: a short title, the bug, its causes, and the details for those who ask. */
import type { JSX } from 'preact';
import { bugText, wordsIn } from '../../search/damage/damageView.ts';
import type { Fix } from '../../search/damage/fix.ts';
import { mistakeOf } from '../../scenarios/text/bugs.ts';
import { moment } from '../../scenarios/text/format.ts';
import { Toggle } from '../parts/Toggle.tsx';
import { Logs } from '../picture/Logs.tsx';
import { countDrawing } from '../state/counters.ts';
import type { Lab, OfLab } from '../state/lab.ts';
import type { RunSummary } from '../trace/protocol.ts';
import { clientText } from '../trace/clientText.ts';
import { breachTexts } from '../words/breachTexts.ts';
import './bugs.css';
import { CauseList } from './CauseList.tsx';
import { EvidenceTable, Trees } from './EvidenceTable.tsx';
import { exhibitOf } from './museum/exhibitOf.ts';
import { troubleOf } from '../trace/trouble.ts';
import { playWithFix } from './withFix.ts';
import { quorumKeyAt } from '../picture/quorumKey.ts';
import { isOwn } from '../../scenarios/run/failure.ts';

interface Props extends OfLab {
  readonly summary: RunSummary;
}

/** `harm` is the title, `evidence` stands beside the picture. `violation` is for a story that teaches: one line, once it has happened. */
export function FailureCard({
  lab,
  part,
}: OfLab & { readonly part: 'harm' | 'cause' | 'evidence' | 'violation' }): JSX.Element | null {
  countDrawing('breach');
  const summary = lab.replay.value?.summary ?? null;
  if (summary === null) return null;
  if (part === 'evidence') return <Evidence lab={lab} />;
  if (part === 'cause') return <Cause lab={lab} summary={summary} />;
  const { row = null } = troubleOf(summary) ?? {};
  if (part === 'violation' && (lab.shown.value?.i ?? 0) < (row ?? 0)) return null;
  const [title, ...others] = part === 'harm' ? titleOf(lab, summary) : violationOf(lab, summary);
  return (
    <section class={`breach ${part}${row === null ? ' holds' : ''}`} aria-labelledby="breachTitle">
      <h2 id="breachTitle" aria-busy={summary.breach !== null && lab.explained.value === null}>
        {title}
      </h2>
      {others.map((text) => (
        <p key={text}>{text}</p>
      ))}
    </section>
  );
}

/** @returns The title, and for a lost session the reason. The last causes say the rest. */
function titleOf(lab: Lab, summary: RunSummary): readonly string[] {
  const { tell, words } = lab.speech.value;
  const { museum, cluster } = words.rooms;
  const { breach, lostSession: lost } = summary;
  if (breach === null && lost !== null) {
    const client = lost.client === null ? lost.session : clientText(lost.client, cluster.client);
    return [museum.lostSession({ client, time: moment(lost.atUs) }), museum.whyLost(lost.why)];
  }
  const { unmet = null } = troubleOf(summary) ?? {};
  const title = unmet === null ? lab.explained.value?.title : exhibitOf(lab.request.value)?.title;
  if (title) return [tell(title)];
  if (unmet !== null) return [unmet.id === 'line.stopped' ? museum.stopped : museum.unmet];
  if (breach === null || !lab.isFailure.value)
    return [breachTexts(summary, null, lab.speech.value)?.title ?? ''];
  // The name of a user's own invariant says best what has gone wrong.
  if (isOwn(breach.failure)) return [words.broken({ property: breach.property })];
  const harm = lab.explained.value?.damage.harm;
  return [harm === undefined ? museum.failure : museum.dangers[harm]];
}

function violationOf(lab: Lab, summary: RunSummary): readonly string[] {
  const explained = lab.explained.value;
  const texts = explained
    ? [explained.damage.headline, ...explained.harms]
    : [troubleOf(summary)?.unmet ?? []].flat();
  return texts.length === 0 ? titleOf(lab, summary) : texts.map(lab.speech.value.tell);
}

/** The logs, or else the znodes or values that show the failure. The tables have a panel for the logs. */
function Evidence({ lab }: OfLab): JSX.Element {
  const { focus, evidence } = lab.explained.value?.damage ?? {};
  const hasLogs = lab.layers.value.has('logs') && lab.screen.value !== 'tables';
  // Only the test of its user can ask an invariant about another moment.
  const isRead = evidence?.kind === 'values' && lab.shown.value?.i === lab.replay.value?.summary.breach?.row;
  return (
    <div class="evidenceBox">
      <QuorumKey lab={lab} />
      {isRead ? (
        <EvidenceTable lab={lab} evidence={evidence} />
      ) : focus?.kind === 'trees' ? (
        <Trees lab={lab} focus={focus} />
      ) : hasLogs ? (
        <Logs lab={lab} />
      ) : null}
    </div>
  );
}

function QuorumKey({ lab }: OfLab): JSX.Element {
  const lines = quorumKeyAt(lab.shown.value?.i ?? 0, lab.explained.value, lab.words.value.rooms.museum);
  return (
    <ul class="quorumKey">
      {lines.map(({ key, text }) => (
        <li key={key} class={key}>
          {text}
        </li>
      ))}
    </ul>
  );
}

/** A figure has its own words on the bug, and its own buttons. */
function Cause({ lab, summary }: Props): JSX.Element {
  const own = lab.words.value.rooms.museum;
  const stake = lab.explained.value?.stake;
  const isWhole = !lab.isFigure.value && lab.screen.value !== 'embed';
  return (
    <section class="cause">
      <CauseList lab={lab} />
      {stake ? <p class="quiet stake">{lab.speech.value.tell(stake)}</p> : null}
      {isWhole ? (
        <p class="act">
          <FixButton lab={lab} />
          <Toggle of={lab.showsEachStep} text={own.showsEachStep} />
          {lab.screen.value === 'run' ? <Toggle of={lab.asksForTools} text={own.asksForTools} /> : null}
        </p>
      ) : null}
      {isWhole && troubleOf(summary)?.row !== null ? <Bug lab={lab} /> : null}
      {isWhole ? <Details lab={lab} summary={summary} /> : null}
    </section>
  );
}

function Details({ lab, summary }: Props): JSX.Element | null {
  const { tell, words } = lab.speech.value;
  const explained = lab.explained.value;
  const texts = breachTexts(summary, explained, lab.speech.value);
  const { showsBug, asks, answer } = summary;
  const { story, usual } = wordsIn(lab.language.value);
  if (texts === null && showsBug === undefined) return null;
  return (
    <details open={troubleOf(summary)?.row === null}>
      <summary>{words.rooms.museum.details}</summary>
      {showsBug && asks && answer ? (
        <p>
          <b>{tell(asks)}</b> {tell(answer)}
        </p>
      ) : null}
      {texts === null ? null : (
        <p class="quiet">
          <b id="breachRule">{words.oneAfterTheOther([texts.title])}</b>{' '}
          <span id="breachSentence">{texts.sentence}</span> <span id="breachWhen">{texts.when}</span>{' '}
          <span id="provenance">{texts.provenance}</span>
        </p>
      )}
      {explained?.story ? <pre>{`# ${story(explained.needs.map(usual))}\n${explained.story}`}</pre> : null}
    </details>
  );
}

/** The museum knows the bug of each of its stories; for any other, and for the release of an older link, the worker has looked for one. */
function fixOf({ request: { value }, explained }: Lab): Fix | null {
  const known = Object.keys(value.settings).length === 0 ? exhibitOf(value)?.fix : undefined;
  const found = explained.value?.fix ?? null;
  if (known === undefined) return found;
  return { ...known, bug: { ...known.bug, release: found?.bug.release ?? known.bug.release } };
}

function FixButton({ lab }: OfLab): JSX.Element | null {
  const [fix, { settings }] = [fixOf(lab), lab.request.value];
  if (fix === null || Object.keys(fix.settings).length === 0) return null;
  const before = new URLSearchParams(Object.keys(fix.settings).map((key) => [key, settings[key] ?? '-']));
  const runFixed = (): void => {
    lab.act.compare(`without.${before.toString()}`);
    playWithFix(lab, fix.settings);
  };
  return (
    <button type="button" class="strong" onClick={() => lab.act.together(runFixed)}>
      {lab.words.value.rooms.museum.withFix}
    </button>
  );
}

function Bug({ lab }: OfLab): JSX.Element | null {
  const [fix, reason] = [fixOf(lab), lab.explained.value?.reason ?? null];
  if (fix === null) return reason && <p class="bug">{lab.speech.value.tell(reason)}</p>;
  // A variant can have several JIRA ids.
  const named = fix.bug.fix === 'switchedOn' ? fix.bug.names.slice(0, 1) : fix.bug.names;
  const [issue] = named.filter((name) => /^ZOOKEEPER-\d+$/.test(name));
  const text = bugText({ ...fix.bug, names: named }, lab.language.value);
  const mistakes = new Set(named.flatMap((name) => mistakeOf(name, lab.language.value) ?? []));
  return (
    <p class="bug">
      {mistakes.size === 0 ? '' : lab.words.value.rooms.museum.inGeneral}
      {[...mistakes].join(' ')}{' '}
      {issue === undefined ? (
        <span class="quiet">{text}</span>
      ) : (
        <a href={`https://issues.apache.org/jira/browse/${issue}`} rel="noreferrer" target="_blank">
          {text}
        </a>
      )}
    </p>
  );
}
