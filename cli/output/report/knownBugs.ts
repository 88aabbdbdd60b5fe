/** The known bugs that a search has met, and that have not failed it. */
import { type Account, badIn } from '../../../scenarios/run/account/account.ts';
import { type KnownBugRuns, knownBugsIn } from '../../../scenarios/run/account/knownBugRuns.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine, shellWords } from '../../terminal/oneLine.ts';
import { padEnd, widthOf } from '../../terminal/width.ts';
import { knownMessage } from './knownBugTexts.ts';

/** @param words - Those after `zablab` that play one run of the search. @returns The account, whose known bugs have commands. */
export const withCommands = (
  account: Account,
  words: (run: number, laterBug?: string) => readonly string[],
): Account =>
  account.map((entry) => {
    if (entry.known === undefined) return entry;
    const { run = null, bug, isLater } = entry.known;
    const command =
      run === null ? null : shellWords(['zablab', ...words(run, isLater === true ? bug : undefined)]);
    return { ...entry, known: { ...entry.known, command } };
  });

/** @returns The value of `--only`. */
export const onlyWord = (run: number, bug?: string): string =>
  bug === undefined ? `${run}` : `${run}:${bug}`;

/** @param options - The words after `zablab fuzz` that determine the runs. Those of a command have no numbers, so its rows repeat the search. */
export const withFuzzCommands = (account: Account, options: readonly string[]): Account =>
  withCommands(account, (run, bug) => ['fuzz', ...options, '--only', onlyWord(run, bug)]).map((entry) =>
    entry.known?.command === null
      ? { ...entry, known: { ...entry.known, command: shellWords(['zablab', 'fuzz', ...options]) } }
      : entry,
  );

/** For the field `knownBugs` of JSON documents. */
export const knownBugEntries = (account: Account) =>
  knownBugsIn(account).map(({ bug, runs, harm, properties, run, command = null }) => ({
    bug,
    runs,
    harm,
    properties,
    run,
    command,
  }));

/** @returns One line for all of them; nothing if there is none. */
export function knownBugTexts(account: Account, context: Context): readonly string[] {
  const all = knownBugsIn(account);
  return all.length === 0
    ? []
    : [context.text(knownMessage('known.brief', { all, hasFailed: badIn(account).length > 0 }))];
}

/** @returns The heading and the rows of their table; nothing if there is none. */
export function knownBugRows(account: Account, context: Context): readonly (readonly string[])[] {
  const rowOf = ({ bug, runs, harm, command }: KnownBugRuns): readonly string[] => [
    oneLine(bug),
    String(runs),
    context.text(knownMessage('known.harm', { harm })),
    oneLine(command ?? ''),
  ];
  const heading = (['known.bug', 'known.runs', 'known.worst', 'known.command'] as const).map((id) =>
    context.text(knownMessage(id)),
  );
  const rows = knownBugsIn(account).map(rowOf);
  return rows.length === 0 ? [] : [heading, ...rows];
}

/** @returns What stands below the table, if a row has no harm. */
export const knownBugNotes = (account: Account, context: Context): readonly string[] =>
  knownBugsIn(account).some(({ harm }) => harm === null)
    ? [context.text(knownMessage('known.notPursued'))]
    : [];

/** Commands are never wrapped, so that they can be copied. */
export function knownBugLines(account: Account, context: Context): readonly string[] {
  const rows = knownBugRows(account, context);
  const widthAt = (column: number): number => Math.max(...rows.map((row) => widthOf(row[column] ?? '')));
  const lines = rows.map(([bug = '', runs = '', harm = '', command = '']) =>
    [
      padEnd(bug, widthAt(0)),
      ' '.repeat(widthAt(1) - widthOf(runs)) + runs,
      padEnd(harm, widthAt(2)),
      command,
    ]
      .join('  ')
      .trimEnd(),
  );
  return [...lines, ...knownBugNotes(account, context)];
}
