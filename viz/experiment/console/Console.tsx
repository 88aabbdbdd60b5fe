/** A console with the words of `zablab shell`. Each command acts at the cursor, and the run continues until it is quiet again. */
import { effect, untracked, useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';
import type { Lab } from '../../app/lab.ts';
import { newClientName } from '../faults/clientRequests.ts';
import { stateWord } from '../faults/stateWord.ts';
import type { Replay } from '../../trace/replay.ts';
import { mistakeText } from '../../app/words/speech.ts';
import { type Command, commandIn, type Speaker } from './command.ts';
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
    const command = readLine(line, now);
    if (command instanceof ScenarioError) {
      const { problem } = command;
      void mistakeText({ path: [], problem, within: null, position: null }, lab.language.value).then((text) =>
        answer(line, text),
      );
    } else obey(command, line);
  };
  const obey = (command: Command, line: string): void => {
    switch (command.kind) {
      case 'help':
        return answer(line, ...command.usages, ...(command.verbs.length > 0 ? [own.verbs(command)] : []));
      case 'status':
        return answer(line, statusOf(lab));
      case 'undo':
        lab.act.undo();
        return answer(line);
      case 'speak':
        speaker.value = command.speaker;
        return answer(line, own.speaks(command.speaker));
      case 'do':
        void lab.act.interveneHere(command.words);
        whenRun(lab, (replay) => answer(line, ...(replay === null ? [] : answersIn(lab, replay))));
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

function readLine(line: string, speaker: Speaker): Command | ScenarioError {
  try {
    return commandIn(line, speaker);
  } catch (error) {
    if (error instanceof ScenarioError) return error;
    throw error;
  }
}

/** Shows the end of the next run, so that the next command continues it. Null: it was refused, and the page says why. */
function whenRun(lab: Lab, tell: (replay: Replay | null) => void): void {
  const before = lab.replay.peek();
  let isAsked = false;
  const stop = effect(() => {
    const replay = lab.replay.value;
    isAsked ||= lab.progress.value !== null;
    if (!isAsked || lab.progress.value !== null || replay === null) return;
    queueMicrotask(() => {
      stop();
      if (replay !== before) lab.act.goTo(replay.lastRow);
      untracked(() => tell(replay === before ? null : replay));
    });
  });
}

/** What clients were answered since the last intervention; without an answer, also the state of the servers. */
function answersIn(lab: Lab, { summary, keys }: Replay): readonly string[] {
  const from = summary.interventions.at(-1) ?? 0;
  const { clients } = summary.cast;
  const heard = keys.filter(
    ({ id, node, row }) =>
      row >= from && clients.includes(node) && !/(?:clientAsks|sessionConnected)$/.test(id),
  );
  const isAnswered = heard.some(({ id }) => /(?:Answered|Fails)$/.test(id));
  const texts = heard.slice(0, ANSWERS_MAX).map((line) => lab.speech.value.tell(line));
  return isAnswered ? texts : [...texts, statusOf(lab)];
}

const ANSWERS_MAX = 6;

const statusOf = (lab: Lab): string =>
  (lab.shown.value?.state.servers ?? []).map((server) => `${server.id} ${stateWord(lab, server)}`).join(', ');
