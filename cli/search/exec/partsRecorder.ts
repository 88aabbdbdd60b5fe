/** Keeps what happens in each part of a run of a command. */
import type { Account } from '../../../scenarios/run/account/account.ts';
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { expectationsIn } from '../../../clients/host/expectationsIn.ts';
import { Judge } from '../../../clients/host/judge.ts';
import type { LiveEnsemble } from '../../../clients/host/liveEnsemble.ts';
import { RequestLog } from '../../../scenarios/run/requestLog.ts';
import { RunRecorder } from '../../../search/programs/runRecorder.ts';
import type { InputRecorder } from '../../../scenarios/story/inputs/liveInput.ts';
import { faultsAmong, type Part } from './commandRun.ts';

interface Setting {
  readonly lastServer: number;
  /** The added steps, and how many steps of the story come before them. */
  readonly steps: readonly AuthoredStep[];
  readonly kept: number;
  readonly judgesExpectations: boolean;
}

export class PartsRecorder implements InputRecorder {
  /** Those that have ended. */
  readonly parts: Part[] = [];
  readonly judge: Judge;
  /** Of the part that goes on. */
  log: RequestLog;
  /** The test of the next part. */
  nextTest: string | null = null;
  private test: string | null = null;
  private recorder = new RunRecorder();
  private readonly setting: Setting;

  constructor(setting: Setting) {
    this.setting = setting;
    this.log = new RequestLog(setting.lastServer);
    this.judge = new Judge({
      replayedMax: Number.POSITIVE_INFINITY,
      watchers: () => [this.log.watcher],
      onRunEnd: (account, ensemble) => this.keepPart(account, ensemble),
      ...(setting.judgesExpectations && { expectationsIn }),
    });
  }

  begin: InputRecorder['begin'] = (story) => {
    // A test that resets the ensemble by itself is still the same test.
    [this.test, this.nextTest] = [this.nextTest ?? this.test, null];
    this.log = new RequestLog(this.setting.lastServer);
    this.recorder = new RunRecorder();
    this.recorder.begin(story);
  };

  add: InputRecorder['add'] = (input, place) => this.recorder.add(input, place);

  end: InputRecorder['end'] = (end) => this.recorder.end(end);

  keep(): void {}

  close(): void {}

  private keepPart(account: Account, { failure, armedTriggers: armed }: LiveEnsemble): void {
    const { test, log, recorder } = this;
    const { steps, kept } = this.setting;
    if (recorder.run === null) throw new Error('a host completes the recording of a run before its account');
    const taken = steps.filter((_step, index) =>
      account.some(
        ({ kind, path, outcome }) => kind === 'step' && path?.[1] === kept + index && outcome === 'seen',
      ),
    );
    this.parts.push({
      test,
      log,
      recorded: recorder.run,
      account,
      failure,
      armed,
      happened: faultsAmong(taken, log),
    });
  }
}
