/** Appends what `fuzz --exec` has found to a file of results, for `zablab report`. Another process is not deterministic, so no search continues from one. */
import { randomBytes } from 'node:crypto';
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Language } from '../../../scenarios/text/language.ts';
import { releaseAndBugsOf } from '../../../scenarios/story/resolve/releaseAndBugs.ts';
import { inEachLanguage } from '../../../scenarios/text/translated.ts';
import { openOutput, type OutputFile } from '../../files/files.ts';
import type { Judged } from '../../output/report/record.ts';
import { BUILD } from '../../../scenarios/run/version.ts';
import {
  type KnownFailure,
  placeField,
  placesOf,
  type ResultLine,
  RESULTS_VERSION,
} from '../../search/resultLines.ts';
import { contextOf, ownVersion } from '../../terminal/context.ts';
import type { Io } from '../../terminal/io.ts';
import { shellWords } from '../../terminal/oneLine.ts';
import { entryText } from './execDocuments.ts';
import type { ExecSetting } from './execOptions.ts';
import type { Cost, ExecReport, ListedEntry } from './execReport.ts';
import { emptyChunk } from '../../search/fuzzTask.ts';
import { ifPossible } from '../../../sim/data/thrown.ts';

export class ExecResults {
  private readonly file: OutputFile;
  private readonly setting: ExecSetting;
  private readonly io: Io;
  /** Each search has a name of its own, so that none is taken for the repetition of another. */
  private readonly campaign = randomBytes(8).toString('hex');

  /** Writes the first line at once: a search that does not come to its end is reported as incomplete. @throws InputError about the file. */
  constructor(shown: string, setting: ExecSetting, io: Io) {
    this.setting = setting;
    this.io = io;
    const { directory } = io;
    const stats = statOf(resolve(directory, shown));
    const isUsed = stats?.isFile() === true && stats.size > 0;
    this.file = openOutput(shown, '--results', io, 'append');
    // The last line may be incomplete.
    if (isUsed) this.file.write('\n');
    const about = { results: RESULTS_VERSION, zablab: ownVersion(), build: BUILD };
    const plan = { from: 0, runs: null, shard: { index: 1, count: 1 } };
    this.add({
      type: 'campaign',
      campaign: this.campaign,
      ...about,
      options: setting.words,
      ...releaseAndBugsOf(setting.story),
      plan,
    });
  }

  /** One chunk has the runs that the search counts. If it has ended before any of them, it has those without faults. */
  finish({ account, failures, warnings }: Judged, report: ExecReport & Cost): void {
    const { campaign, setting } = this;
    const { faults, runsWithFaults, requests, events } = report;
    const runs = report.runs > 0 ? report.runs : report.allRuns;
    const named = failures.map((failure, number) => ({
      failure,
      property: failure.kind === 'property' ? failure.name : failure.sentence,
      index: Math.min(number, runs - 1),
    }));
    this.add({
      type: 'chunk',
      campaign,
      at: new Date().toISOString(),
      ms: Math.round(report.elapsedMs),
      ...emptyChunk(0),
      runs,
      events,
      faults,
      runsWithFaults,
      requests,
      // `failures` has the others.
      account: account.filter(({ outcome }) => outcome !== 'bad'),
      places: placesOf(account, setting.file, setting.positionOf),
      known: report.known.map((entry) => this.knownOf(entry)),
      warnings,
      failures: named.map(({ failure: { kind, atUs = 0 }, property, index }) => ({
        index,
        failure: {
          property,
          event: 0,
          atUs,
          ...(kind === 'property' ? { message: null } : { own: true, message: property }),
        },
      })),
    });
    for (const { failure, property, index: run } of named) {
      const { steps = [], saved, commands } = failure;
      this.add({
        type: 'failure',
        campaign,
        property,
        run,
        steps,
        capsule: saved ?? '',
        again: commands?.repeat ?? '',
        replay: saved ? shellWords(['zablab', 'run', saved]) : '',
        link: null,
        ...placeField(failure, null),
      });
    }
  }

  private knownOf(entry: ListedEntry): KnownFailure {
    const textIn = (language: Language): string =>
      entryText({ ...entry, runs: 0 }, contextOf(this.io, language));
    const { line, runs } = entry;
    return {
      file: this.setting.accept ?? '',
      line,
      runs,
      text: inEachLanguage(textIn),
    };
  }

  private add(line: ResultLine): void {
    this.file.write(`${JSON.stringify(line)}\n`);
  }
}

/** `openOutput` reports a path that cannot be used. */
const statOf = (path: string) => ifPossible(() => statSync(path));
