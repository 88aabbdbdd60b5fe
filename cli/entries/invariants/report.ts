/** What a test prints when it has not passed: the record of the commands, with the files that it saves. */
import { remarkText } from '../../../api/message.ts';
import { moment } from '../../../scenarios/text/format.ts';
import { capsuleToLink } from '../../../search/capsule/link.ts';
import { writeCapsule } from '../../../search/capsule/write.ts';
import type { Account } from '../../../scenarios/run/account/account.ts';
import { warningTexts } from '../../../scenarios/run/account/remarkText.ts';
import { type Failure, isOwn } from '../../../scenarios/run/failure.ts';
import type { Exhibit } from '../../../search/subject.ts';
import { LOCAL_PAGE, pageAddress, pageLink } from '../../files/link.ts';
import { fullName } from '../../output/propertyText.ts';
import { type FailureRecord, judged } from '../../output/report/record.ts';
import type { DrawnStories } from '../../../search/arbitraries/drawnStories.ts';
import { judgedTexts } from '../../output/report/judgedRuns.ts';
import { recordText } from '../../output/report/text.ts';
import { withoutCode } from '../../search/code/invariant.ts';
import { FailureFolder, fileWord } from '../../search/failureFolder.ts';
import { capsuleOfExhibit } from '../../search/failureReport.ts';
import { type Context, contextOf, languageFor, unwrittenLine } from '../../terminal/context.ts';
import { inputErrorLine } from '../../terminal/errors.ts';
import type { Output } from '../../terminal/io.ts';
import { commandOnFile } from '../../terminal/oneLine.ts';
import type { ReportOptions } from './options.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { bugModeOf } from '../../../scenarios/story/resolve/bugMode.ts';
import { testedText } from '../../output/releaseText.ts';

export class TestReport {
  readonly context: Context;
  private readonly name: string;
  /** What its notes begin with. */
  label: string;
  private readonly folder: FailureFolder;
  private readonly page: string;
  private readonly tested = new Map<string, string>();

  /** @param name - Of the test; its capsule is named after it. @throws InputError if the folder or the page cannot be used. */
  constructor(name: string, { folder, page }: ReportOptions, context: Context) {
    this.name = name;
    this.label = name;
    this.context = context;
    this.folder = new FailureFolder(folder, context.io, { option: 'folder' });
    this.page = pageAddress(page, process.env) ?? LOCAL_PAGE;
  }

  /** @param search - Which of how many runs has failed, if the test has several. */
  sentenceOf(
    failure: Failure,
    seed: string,
    search?: { readonly run: number; readonly runs: number },
  ): string {
    const { context, name } = this;
    const { property, reason, own, atUs } = failure;
    const message = reason?.[context.language] ?? failure.message;
    // The message of an expectation or a program says it all, and the runner prints the name of the test.
    const isNamed = property !== name && (own !== true || message === null);
    const claim = isOwn(failure)
      ? property
      : context.text({ id: 'invariant.builtIn', params: { property: fullName(property, context) } });
    const said = [...(isNamed ? [claim] : []), ...(message === null ? [] : [message])];
    const params = { seed, at: moment(atUs), message: said.length === 0 ? null : said.join(': ') };
    return context.text(
      search === undefined
        ? { id: 'invariant.violatedAlone', params }
        : { id: 'invariant.violated', params: { ...params, ...search } },
    );
  }

  /** Saves the capsule of a failure. @returns The commands and the link that open it. */
  save(exhibit: Exhibit, kept?: number): Pick<FailureRecord, 'saved' | 'commands' | 'link'> {
    const capsule = capsuleOfExhibit(withoutCode(exhibit), kept);
    const saved = this.folder.keep(fileWord(this.name), writeCapsule(capsule));
    return {
      saved,
      commands: { view: commandOnFile('view', saved), explain: commandOnFile('explain', saved) },
      link: pageLink(this.page, [['run', capsuleToLink(capsule)]]),
    };
  }

  note(text: string): void {
    this.context.io.stderr.write(`${this.label}: ${text}\n`);
  }

  /** Call it with each story that the test runs. */
  noteStory(story: Scenario): void {
    const { release, fixes, variants } = story.ensemble;
    // Hundreds of drawn stories have the same.
    const key = JSON.stringify([release, fixes, variants, bugModeOf(story)]);
    if (!this.tested.has(key)) this.tested.set(key, testedText(story, this.context));
  }

  private judgedText(runs: number, account: Account): readonly string[] {
    const judged = [...new Set(this.tested.values()), ...judgedTexts(account, this.context, this.name)];
    return judged.length === 0
      ? []
      : [this.context.text({ id: 'invariant.judged', params: { runs, judged } })];
  }

  /** A test that passes says how much that means. */
  noteJudged(runs: number, account: Account): void {
    for (const text of warningTexts(account, this.context.language)) this.note(text);
    for (const text of this.judgedText(runs, account)) this.note(text);
  }

  noteDrawn(drawn: DrawnStories): void {
    const { stories, dropped, reason: first } = drawn;
    const { context } = this;
    this.noteJudged(stories, drawn.accountOf(false));
    if (first === null) return;
    this.note(
      context.text({
        id: 'invariant.dropped',
        params: { dropped, stories, reason: remarkText(first, context.language) },
      }),
    );
  }

  /** @param runs - Of a search. */
  textOf(account: Account, failures: readonly FailureRecord[] = [], runs = 0): string {
    const about = { subject: 'invariant', shown: this.name, folder: null } as const;
    const { context } = this;
    const text = recordText(judged(about, { account, failures, summary: '', command: [] }, context), context);
    const warnings = warningTexts(account, context.language);
    return [text, warnings, runs > 1 ? this.judgedText(runs, account) : [], unwrittenLine(context) ?? []]
      .flat()
      .join('\n\n');
  }
}

/** A test runner handles signals and the terminal itself. */
export function testContext(): Context {
  const outputOf = (stream: NodeJS.WriteStream): Output => ({
    isTTY: false,
    columns: 100,
    write: (text) => {
      stream.write(text);
    },
  });
  const io = {
    stdout: outputOf(process.stdout),
    stderr: outputOf(process.stderr),
    env: process.env,
    directory: process.cwd(),
    onInterrupt: () => () => {},
  };
  return contextOf(io, languageFor([], process.env));
}

/** @returns An input error in the language of the user; any other error as it is. */
export function forUser(error: unknown, { language }: Context): unknown {
  const line = inputErrorLine(error, language);
  return line === null ? error : new Error(line);
}
