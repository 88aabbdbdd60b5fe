/** Random runs, as `zablab fuzz` does them. */
import { type Evidence, isRed } from '../../output/report/record.ts';
import { recordMessage } from '../../output/report/texts.ts';
import { FailureFolder } from '../../search/failureFolder.ts';
import { originOf } from '../../search/failureReport.ts';
import type { FuzzSetting } from '../../search/fuzzOptions.ts';
import { tabledSearch, tableSubjectOf } from '../../search/guaranteeTable.ts';
import { searchRecord } from '../../search/searchRecord.ts';
import { subjectOf } from '../../search/subjects.ts';
import type { Context } from '../../terminal/context.ts';
import { unlessInterrupted } from '../../terminal/errors.ts';
import type { Candidate } from './checkResult.ts';
import { runSearch } from '../../search/runSearch.ts';
import { withCauseOfDelays } from './withCause.ts';
import { badIn } from '../../../scenarios/run/account/account.ts';
import { failureEntry } from '../../../scenarios/run/account/accountOf.ts';
import type { FailureGroup } from '../../../search/tally.ts';
import { tellRemark } from '../../stories/early.ts';
import { checkMessage } from './texts.ts';

/** The report of a search that has fewer runs left follows soon. */
const RUNS_WORTH_A_LINE = 200;

interface Searched extends Pick<Evidence, 'positionOf'> {
  /** Of the story that is searched; null: the model is. */
  readonly folder: string | null;
  /** Address of the page for links. */
  readonly page: string;
  readonly isDetailed: boolean;
  /** The settings of a new file that the search has from the start. */
  readonly repairs?: readonly string[];
}

export function searchCandidate(
  setting: FuzzSetting,
  { folder, page, isDetailed, repairs = [], ...places }: Searched,
  context: Context,
): Candidate {
  const shown = setting.file ?? context.text(recordMessage('record.search'));
  const about = { subject: 'search', shown, folder, changes: setting.drawOptions } as const;
  return {
    about,
    run: async (isInterrupted) => {
      const kept = { folder: new FailureFolder(undefined, context.io), page };
      const onIdle = (sentence: string): void => context.io.stderr.write(`${shown}: ${sentence}\n`);
      const onBroken = ({ property, first }: FailureGroup): void => {
        const remark = failureEntry({ property, event: 0, atUs: 0, message: null });
        tellRemark(shown, remark, setting.runs - first.index > RUNS_WORTH_A_LINE ? Infinity : 0, context);
      };
      const around = { origin: originOf(setting, kept), onIdle, onBroken, isInterrupted, isDetailed };
      const done = await runSearch(await subjectOf(setting.options), setting, around, context);
      if (done.summary.isInterrupted && badIn(done.summary.account).length === 0 && done.reports.length === 0)
        return null;
      const subject = await unlessInterrupted(() => tableSubjectOf(setting, context));
      const tabled = subject && (await tabledSearch(subject, setting, done, context));
      const record = searchRecord(about, { ...places, setting, tabled }, done, context);
      if (setting.story === null) return record;
      const repaired = context.text(checkMessage('check.repaired', { settings: repairs }));
      if (repairs.length > 0 && !isRed(record))
        return { ...record, summary: `${record.summary} · ${repaired}` };
      const label = badIn(done.summary.account)[0]?.label?.en;
      const { cases = [{ story: setting.story }] } = 'cases' in setting.options ? setting.options : {};
      const failing = cases.find((one) => one.label?.en === label);
      if (failing === undefined) return record;
      const searched = { ...setting, runs: done.summary.runs };
      return (
        (await unlessInterrupted(() => withCauseOfDelays(record, failing.story, searched, context))) ?? record
      );
    },
  };
}
