/** The caption of any motion: the sentence that the terminal has for its line, unless the page has a shorter one. */
import type { Line } from '../../../scenarios/run/narration/line.ts';
import { zxidAsPair } from '../../../model/zxid.ts';
import { shortened, withoutZeros } from '../../../scenarios/run/logEntry.ts';
import { subjectOf } from '../../../scenarios/run/narration/routine.ts';
import { moment } from '../../../scenarios/text/format.ts';
import type { Layers } from '../../state/lab.ts';
import { clientText } from '../../trace/clientText.ts';
import { proposalAt } from '../../trace/entries.ts';
import type { Finding, Happening } from '../../trace/happening.ts';
import type { Motion } from '../../trace/motions.ts';
import type { RunSummary } from '../../trace/protocol.ts';
import { propertyLabel } from '../../words/propertyLabel.ts';
import { markingServers, withServers } from '../../words/serverNames.ts';
import type { Speech } from '../../words/speech.ts';
import { ascending, type Caption, type Context, named, saying } from './caption.ts';
import { electionCaption, ownVoteTexts } from './election.ts';
import { fitted, WORDS_MAX, wordsIn } from './fitted.ts';
import { LABEL_MAX, resultOf, writeCaption } from './write.ts';

export function captionOf(
  motion: Motion,
  summary: Pick<RunSummary, 'proposals' | 'last' | 'breach'>,
  speech: Speech,
  layers: Layers,
): Caption {
  const { kind, line, findings } = motion.parts[0];
  const caption = kind === 'line' && line === null ? NO_EVENT : eventCaption(motion, summary, speech, layers);
  if (findings === undefined) return caption;
  const { spelledOut, silentUntil } = speech.words.rooms.captions;
  const { breach } = summary;
  const warnings = warningsOf(findings, summary, speech);
  if (line === null) return { ...caption, warnings };
  // A time limit that runs out has no row of its own.
  if (breach !== null && line.atUs < breach.atUs && findings[0]?.role === 'violation')
    return { ...caption, outcome: [silentUntil(moment(breach.atUs))], warnings };
  // The page's shorter sentence may lack the very number that is wrong.
  return { ...caption, action: [spelledOut(withServers(speech.tell, line))], outcome: [], warnings };
}

export function warningsOf(
  findings: readonly Finding[],
  { breach }: Pick<RunSummary, 'breach'>,
  speech: Speech,
): readonly string[] {
  const { violated, spelledOut } = speech.words.rooms.captions;
  return findings.flatMap(({ role, texts }) => [
    ...texts.map((text) => spelledOut(speech.tell(text))),
    ...(role === 'violation' && breach !== null
      ? [violated(propertyLabel(breach.property, speech), moment(breach.atUs))]
      : []),
  ]);
}

const NO_EVENT: Caption = { action: [], outcome: [], messages: [] };

function eventCaption(
  motion: Motion,
  { proposals, last }: Pick<RunSummary, 'proposals' | 'last'>,
  speech: Pick<Speech, 'words' | 'tell'>,
  layers: Layers,
): Caption {
  const { captions, cluster } = speech.words.rooms;
  const context: Context = {
    words: { ...markingServers(captions), sync: markingServers(captions.sync) },
    tell: (line) => withServers(speech.tell, line),
    clientName(id) {
      const label = last.clients.find((client) => client.id === id)?.label;
      return label === undefined ? captions.aClient : clientText(label, cluster.client);
    },
    entryName(zxid, i) {
      const proposal = proposalAt({ proposals, i }, zxid);
      return proposal === null ? zxidAsPair(zxid) : proposal.label || captions.purposes[proposal.purpose];
    },
    isPlain: layers.has('plain') || !(layers.has('epochs') || layers.has('logs')),
  };
  const { kind, line } = motion.parts[0];
  const caption =
    kind !== 'line' || line === null
      ? writeCaption(motion.parts, context)
      : (electionCaption(motion.parts, line, context) ?? lineCaption(motion.parts, line, context));
  const outcome = [...caption.outcome, ...ownVoteTexts(motion, context)];
  const lengthOf = (sentences: number): number =>
    wordsIn([...caption.action, ...outcome.slice(0, sentences)].join(' '));
  return {
    ...caption,
    action: caption.action.map((text) => fitted(text)),
    outcome: outcome.filter((_, index) => lengthOf(index + 1) <= WORDS_MAX),
  };
}

/** @returns The numbers of the servers that a caption names. The picture draws them before any other. */
export function factsIn(
  { action, outcome, warnings = [] }: Caption,
  { words }: Pick<Speech, 'words'>,
): readonly string[] {
  const text = [...action, ...outcome, ...warnings].join(' ');
  return Object.entries(words.rooms.captions.facts).flatMap(([fact, word]) => (word.test(text) ? fact : []));
}

function lineCaption(parts: Motion['parts'], line: Line, context: Context): Caption {
  const { words, tell, entryName, isPlain } = context;
  const [first, ...others] = parts;
  const { shares = [], leaders } = parts.at(-1) ?? first;
  if (line.id === 'line.partitioned' && shares.length > 1) {
    const sides = shares.map(words.side);
    if (wordsIn([words.cut, ...sides].join(' ')) <= WORDS_MAX) return saying(words.cut, ...sides);
  }
  const servers = ascending(others.flatMap((one) => (one.line === null ? [] : [subjectOf(one.line)])));
  const likewise = servers.length === 0 ? '' : words.likewise({ servers });
  const messages = messagesOf(first, line);
  const isBrief = isPlain || messages.length > 0 || line.id === 'line.elected';
  let text = tell({ ...line, params: { ...line.params, isBrief } } as Line);
  if (line.id === 'line.truncated' && line.params.removed.length > 0) {
    const { server, removed } = line.params;
    const what =
      removed.length > 1
        ? words.entries(removed.length)
        : words.quoted(entryName(removed[0] ?? 0, first.row));
    text = words.remove({ server, what, wasCommitted: line.params.committed.length > 0 });
  } else if (line.id === 'line.databaseReplaced' && line.params.mode === 'SNAP')
    text = words.replace({ ...line.params, what: words.entries(line.params.before - line.params.common) });
  return {
    action: [fitted(text, WORDS_MAX - wordsIn(likewise)) + likewise],
    outcome: [
      ...(line.id === 'line.partitioned' ? [] : shares.map(words.stillRun)),
      ...(leaders === undefined ? [] : [words.stillSplit({ servers: leaders })]),
    ],
    messages,
  };
}

const messagesOf = (happening: Happening, line: Line): Caption['messages'] =>
  named(
    happening,
    line.id === 'told.watchFired'
      ? shortened(withoutZeros(line.params.event.path), LABEL_MAX)
      : resultOf(happening),
  );
