/** A console with the words of `zablab shell`. Each command acts at the cursor, and the run continues until it is quiet again. */
import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { correctionAtPrompt } from '../../../scenarios/story/intervention/corrections.ts';
import { ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';
import type { Lab } from '../../state/lab.ts';
import { newClientName, requestWords } from '../faults/clientRequests.ts';
import { stateWord } from '../faults/stateWord.ts';
import { aclText } from '../../tables/data/nodeTexts.ts';
import { timeAt } from '../../trace/columns.ts';
import { lastRowOfEvent } from '../../trace/instants.ts';
import type { Replay } from '../../trace/replay.ts';
import { mistakeText } from '../../words/speech.ts';
import { type Command, commandIn, type Speaker } from './command.ts';
import { caught } from '../../../sim/data/thrown.ts';
import './console.css';

interface Entry {
  readonly line: string;
  readonly answers: readonly string[];
}

export function Console({ lab }: { readonly lab: Lab }): JSX.Element {
  const own = lab.words.value.rooms.console;
  const entries = useSignal<readonly Entry[]>([]);
  const speaker = useSignal<Speaker | null>(null);
  const output = useRef<HTMLDivElement>(null);
  useEffect(() => output.current?.scrollTo(0, output.current.scrollHeight), [entries.value]);
  const answer = (line: string, ...answers: readonly string[]): void => {
    entries.value = [...entries.value, { line, answers }];
  };
  const run = (line: string): void => {
    const now = speaker.value ?? {
      client: newClientName(lab.shown.value?.state.clients ?? []),
      through: null,
    };
    speaker.value = now;
    const command = caught(ScenarioError, () => commandIn(line, now));
    if (command instanceof ScenarioError) {
      void refusalOf(lab, line, command).then((text) => answer(line, text));
    } else obey(command, line, now);
  };
  const obey = (command: Command, line: string, now: Speaker): void => {
    switch (command.kind) {
      case 'getAcl':
      case 'listAll':
      case 'deleteAll':
        return void walk(lab, command, now).then((lines) => answer(line, ...lines));
      case 'help':
        return answer(line, ...command.usages, ...(command.verbs.length > 0 ? [own.verbs(command)] : []));
      case 'status':
        return answer(line, statusOf(lab));
      case 'sessions':
        return answer(line, ...sessionsOf(lab));
      case 'undo':
        lab.act.undo();
        return answer(line);
      case 'speak':
        speaker.value = command.speaker;
        return answer(line, own.speaks(command.speaker));
      case 'do':
        void perform(lab, command.words).then((lines) => answer(line, ...(lines ?? [])));
    }
  };
  return (
    <div class="console">
      <div class="output" ref={output} role="log" aria-label={own.title} tabIndex={0}>
        <ol>
          {entries.value.map(({ line, answers }, place) => (
            <li key={place}>
              <code>&gt; {line}</code>
              {answers.map((text) => (
                <p key={text}>{text}</p>
              ))}
            </li>
          ))}
        </ol>
      </div>
      <Prompt lab={lab} lines={entries.value.map(({ line }) => line)} run={run} />
    </div>
  );
}

interface PromptProps {
  readonly lab: Lab;
  /** What was typed before: the arrow keys bring it back. */
  readonly lines: readonly string[];
  readonly run: (line: string) => void;
}

function Prompt({ lab, lines, run }: PromptProps): JSX.Element {
  const own = lab.words.value.rooms.console;
  const typed = useSignal('');
  /** How far back the arrow key has gone in what was typed before. */
  const back = useSignal(0);
  const recall = (step: number): void => {
    back.value = Math.max(0, Math.min(lines.length, back.value + step));
    typed.value = lines.at(-back.value || lines.length) ?? '';
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        const line = typed.value.trim();
        if (line === '' || lab.progress.value !== null) return;
        typed.value = '';
        back.value = 0;
        run(line);
      }}
    >
      <label class="field">
        <span aria-hidden="true">&gt;</span> <span class="unseen">{own.title}</span>
        <input
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
          placeholder={own.hint}
          value={typed.value}
          onInput={({ currentTarget }) => {
            typed.value = currentTarget.value;
          }}
          onKeyDown={(event) => {
            const step = { ArrowUp: 1, ArrowDown: -1 }[event.key];
            if (step === undefined) return;
            event.preventDefault();
            recall(step);
          }}
        />
      </label>
    </form>
  );
}

const LISTED_MAX = 200;
const DELETED_MAX = 20;

/** Reads the tree that the speaker's server has at the cursor. `deleteall` then sends a request for each znode, children first. */
async function walk(
  lab: Lab,
  { kind, path }: Extract<Command, { readonly path: string }>,
  speaker: Speaker,
): Promise<readonly string[]> {
  const at = lab.shown.peek();
  const { console: own, data } = lab.words.peek().rooms;
  const connected = at?.state.clients.find(({ label }) => label === speaker.client)?.link?.server;
  const server = speaker.through ?? connected ?? at?.state.servers.find(({ isServing }) => isServing)?.id;
  if (at === null || server === undefined) return [own.noServer];
  const reply = await lab.act.query('subtree', { digest: at.replay.summary.digest, row: at.i, server, path });
  const found = 'answer' in reply ? reply.answer : null;
  if (found === null) return [own.noServer];
  if (found.length === 0) return [`NONODE: ${path}`];
  if (kind === 'getAcl') return found[0]?.acl.map((entry) => aclText(entry, data)) ?? [];
  const paths = found.map((node) => node.path);
  if (kind === 'listAll') return paths.length > LISTED_MAX ? [...paths.slice(0, LISTED_MAX), '…'] : paths;
  if (paths.length > DELETED_MAX) return [own.tooMany({ count: paths.length, max: DELETED_MAX })];
  const answers: string[] = [];
  for (const one of paths.toReversed()) {
    const form = { client: speaker.client, path: one, data: '', isEphemeral: false };
    const lines = await perform(lab, requestWords('delete', form, speaker.through));
    if (lines === null) break;
    answers.push(...lines);
  }
  return answers;
}

/** It ends in a line that works, if one is near. */
async function refusalOf(lab: Lab, line: string, error: ScenarioError): Promise<string> {
  const said = (problem: ScenarioError['problem']): Promise<string> =>
    mistakeText({ path: [], problem, within: null, position: null }, lab.language.value);
  const refusal = await said(error.problem);
  const servers = lab.shown.value?.state.servers.map(({ id }) => id) ?? [];
  const meant = servers.length === 0 ? null : correctionAtPrompt(line, servers);
  return meant === null ? refusal : await said({ id: 'intervention.try', params: { refusal, line: meant } });
}

/** Shows the changed run where the command has had its effect. @returns Its answers; null: it was refused, and the page says why. */
async function perform(lab: Lab, words: string): Promise<readonly string[] | null> {
  const replay = await lab.act.interveneHere(words, { plays: false });
  if (replay === null) return null;
  lab.act.goTo(settledRow(replay));
  return answersIn(lab, replay);
}

/** Longer than the last wait of an election, and shorter than any session. */
const QUIET_US = 1_000_000;

/** @returns The first reply after the last intervention; without one, the last key moment before a quiet second. */
function settledRow({ summary, keys, columns }: Replay): number {
  let row = summary.interventions.at(-1) ?? 0;
  const later = keys.filter((line) => line.row >= row);
  const isAsked = later.some(
    (line) => summary.cast.clients.includes(line.node) && line.atUs - timeAt(columns, row) < QUIET_US,
  );
  const reply = isAsked ? later.find(({ id }) => /(?:Answered|Fails|requestLost)$/.test(id)) : undefined;
  row = reply?.row ?? row;
  for (const line of later) if (line.row > row && line.atUs - timeAt(columns, row) < QUIET_US) row = line.row;
  return lastRowOfEvent(columns, row);
}

/** What clients were answered since the last intervention; without an answer, also the state of the servers. */
function answersIn(lab: Lab, replay: Replay): readonly string[] {
  const { summary, keys } = replay;
  const until = settledRow(replay);
  const from = summary.interventions.at(-1) ?? 0;
  const { clients } = summary.cast;
  const heard = keys.filter(
    ({ id, node, row }) =>
      row >= from && row <= until && clients.includes(node) && !/(?:clientAsks|sessionConnected)$/.test(id),
  );
  const isAnswered = heard.some(({ id }) => /(?:Answered|Fails)$/.test(id));
  const texts = heard.slice(0, ANSWERS_MAX).map((line) => lab.speech.value.tell(line));
  return isAnswered ? texts : [...texts, statusOf(lab)];
}

const ANSWERS_MAX = 6;

const statusOf = (lab: Lab): string =>
  (lab.shown.value?.state.servers ?? []).map((server) => `${server.id} ${stateWord(lab, server)}`).join(', ');

/** As their clients know them. */
function sessionsOf(lab: Lab): readonly string[] {
  const own = lab.words.value.rooms.console;
  const lines = (lab.shown.value?.state.clients ?? []).flatMap(({ label, session, sessionIds, link }) => {
    const id = sessionIds.at(-1);
    if (id === undefined || session === null || session.state === 'expired' || session.state === 'closed')
      return [];
    const server = session.state === 'connected' ? (link?.server ?? null) : null;
    return [own.session({ client: label, session: id, server })];
  });
  return lines.length > 0 ? lines : [own.noSessions];
}
