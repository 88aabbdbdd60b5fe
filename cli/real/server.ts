/** A real server over all its starts: it is brought to rest before each input, and its clock and disk move only when it is told. */
import { join } from 'node:path';
import { setImmediate, setTimeout } from 'node:timers/promises';
import type { EnsembleConfig, EnsembleServer, Zxid } from '../../model/index.ts';
import { type DiskCue, type Kept, type Thread, threads } from '../../apps/conform/lockstep/cue.ts';
import { syncText } from '../../apps/conform/lockstep/durable.ts';
import { firstDiskOf } from '../../apps/conform/lockstep/firstDisk.ts';
import { pair } from '../../apps/conform/lockstep/packets.ts';
import { adjustClock, readClock, trueClock } from '../../sim/kernel/clock.ts';
import { ConfigFiles } from './configFiles.ts';
import { DataFiles } from './dataFiles.ts';
import { ANSWER_WITHIN_MS, Jvm, type Order } from './jvm.ts';
import { ServerLog } from './serverLog.ts';
import { configOf, propertiesOf } from './settings.ts';
import { type Stage, Stuck } from './stage.ts';

/** Java waits this often for 10 ms before it exits. */
const EXIT_WAITS = 100;
const LOOK_MS_MAX = 10;
/** A server that logs this much without a rest is in a loop. If it must go on, it logs `TURN_BYTES` after each input. */
const [SPIN_BYTES, TURN_BYTES] = [2_000_000, 20_000];
const NEVER = -1;
const APPEND = 'log.append';
const BITS: Readonly<Record<string, number>> = { append: 1, write: 2, save: 4, sync: 8, truncate: 16 };

export class RealServer {
  readonly id: number;
  readonly files: DataFiles;
  readonly settings: ConfigFiles;
  readonly log: ServerLog;
  /** How often it was started. */
  life = 0;
  isPaused = false;
  private held = 0;
  /** It wrote errors without end, and was stopped for that. */
  hasSpun = false;
  /** Its process while it is stopped. */
  private spinning: Jvm | null = null;
  /** The code with which its last process has ended by itself. */
  exitCode: number | null = null;
  /** What must be done whenever it has come to rest. @returns Whether that has woken it. */
  whenAtRest: () => Promise<boolean> = async () => await Promise.resolve(false);
  private readonly stage: Stage;
  private readonly folder: string;
  private readonly skipsAcl: boolean;
  private readonly configWith: (zooCfg: EnsembleServer['zooCfg']) => ConfigFiles['config'];
  private clock = trueClock;
  private jvm: Jvm | null = null;
  private isDiskFree = false;
  private isAwake = false;
  private isStarting = false;
  private clockMs = 0;
  /** Operations of the model's disk that are under way. */
  private diskWork = 0;
  private isAppending = false;
  /** Of files other than the log, which the model has yet to finish. */
  private earlySyncs = 0;
  /** The player has finished a sync of the log before the model, which can lose those records while its disk works. */
  private isLogEarly = false;
  private failing: readonly [bits: number, isFull: number] = [0, 0];

  constructor(
    member: EnsembleServer,
    ensemble: EnsembleConfig,
    folder: string,
    stage: Stage,
    skipsAcl: boolean,
  ) {
    const config = configOf(ensemble, member);
    this.id = member.id;
    this.stage = stage;
    this.skipsAcl = skipsAcl;
    this.configWith = (zooCfg) => configOf(ensemble, member, zooCfg);
    this.folder = join(folder, String(member.id));
    this.settings = new ConfigFiles(this.id, config, this.folder, stage.network);
    this.files = new DataFiles(this.id, this.folder, firstDiskOf(member, ensemble));
    this.log = new ServerLog(this.folder);
    stage.files.set(this.id, this.files);
    if (config.isNewEnsemble && !config.dbAutocreate) this.files.markAsNew();
  }

  get isRunning(): boolean {
    return this.jvm?.isRunning === true;
  }

  /** By itself. */
  get hasEnded(): boolean {
    return this.jvm?.isRunning === false;
  }

  get isStopped(): boolean {
    return this.spinning !== null;
  }

  get isDiskFailing(): boolean {
    return this.failing[0] !== 0;
  }

  /** Whether the model has had the time to do all that this server has done. */
  get isInStep(): boolean {
    return this.isRunning && !this.isPaused && this.diskWork === 0 && this.held === 0;
  }

  /** By its monotonic clock. */
  private get nowMs(): number {
    return Math.floor((readClock(this.clock, this.stage.nowUs) - this.clock.jumpedUs) / 1_000);
  }

  async changeClock(ratePpm: number, jumpUs: number): Promise<void> {
    this.clock = adjustClock(this.clock, this.stage.nowUs, ratePpm, jumpUs);
    await this.tell('jump', Math.round(this.clock.jumpedUs / 1_000));
  }

  /** Does not wait, so that several servers start side by side. */
  start(zooCfg: EnsembleServer['zooCfg']): void {
    const [{ installation, network, signal }, { nowMs }] = [this.stage, this];
    this.settings.replace(this.configWith(zooCfg));
    this.stage.write(`start ${this.id}`);
    this.jvm = new Jvm(
      installation,
      this.folder,
      propertiesOf(this.id, this.settings.config, network, this.skipsAcl),
      [nowMs, ...this.failing, Math.round(this.clock.jumpedUs / 1_000)],
      () => network.activity++,
      signal,
    );
    this.life++;
    this.clockMs = nowMs;
    [this.exitCode, this.hasSpun] = [null, false];
    [this.isAwake, this.isStarting] = [true, true];
  }

  async kill(): Promise<void> {
    const jvm = this.jvm ?? this.spinning;
    jvm?.kill();
    await jvm?.ended;
    [this.jvm, this.spinning] = [null, null];
    this.isLogEarly &&= this.diskWork > 0;
    [this.isPaused, this.isAppending, this.held, this.diskWork, this.earlySyncs] = [false, false, 0, 0, 0];
  }

  /** @returns Whether its process ends by itself. */
  async exits(): Promise<boolean> {
    await this.until(() => !this.isRunning, 'disk');
    for (let waits = 1; waits <= EXIT_WAITS && this.isRunning; waits++) {
      const ms = this.clockMs + 10 * waits;
      await this.tell('time', ms, ms, NEVER, 0);
      await this.rest();
    }
    if (this.isRunning) return false;
    this.exitCode = this.jvm?.exitCode ?? null;
    this.stage.note('real', this.id, `${this.id} exits with ${this.exitCode}`);
    return true;
  }

  /** The file for which its first waiting thread waits. */
  get waitsFor(): string | undefined {
    return this.jvm?.waitsFor[0];
  }

  /** Something has been sent to it. */
  wake(): void {
    this.isAwake = true;
  }

  /** Waits until all its threads sleep, twice in a row, and all that it has sent has arrived. */
  async rest(): Promise<void> {
    const { network, signal } = this.stage;
    const limit = performance.now() + ANSWER_WITHIN_MS;
    let logBytes: number | undefined;
    for (let calm = 0, looks = 0; this.isAwake && this.jvm !== null;) {
      signal.throwIfAborted();
      this.jvm.resume();
      const before = network.activity;
      const isAsleep = !this.jvm.isRunning || this.jvm.isAsleep();
      await (isAsleep
        ? setImmediate().then(setImmediate)
        : setTimeout(Math.min(1 + looks++ / 8, LOOK_MS_MAX)));
      const mayLoop = this.hasSpun || looks > 50;
      if (
        mayLoop &&
        this.log.bytes - (logBytes ??= this.log.bytes) > (this.hasSpun ? TURN_BYTES : SPIN_BYTES)
      )
        return await this.stopLoop(logBytes);
      if (performance.now() > limit) throw new Stuck(this.id, null);
      calm = isAsleep && before === network.activity ? calm + 1 : 0;
      if (calm < 2) continue;
      calm = 0;
      // What a start writes takes no time in the model.
      const isFinished = (this.isStarting || this.isDiskFree) && (await this.release(0));
      this.isAwake = isFinished || (await this.whenAtRest());
    }
    if (this.isStarting) this.started();
  }

  /** Brings it to rest, and sets its clock. No timer fires. */
  async catchUp(): Promise<void> {
    await this.rest();
    if (this.clockMs === this.nowMs) return;
    this.clockMs = this.nowMs;
    if ((await this.jvm?.tell('time', this.clockMs, NEVER, NEVER, 0)) === false)
      throw new Stuck(this.id, null);
  }

  /** @param port - Of the peer whose read times out; 0: of any. */
  async fire(what: 'waits' | 'reads' | 'all', { port = 0, overdueMs = 0 } = {}): Promise<void> {
    const dueMs = this.nowMs - overdueMs;
    await this.rest();
    this.clockMs = this.nowMs;
    await this.tell(
      'time',
      this.clockMs,
      what === 'reads' ? NEVER : dueMs,
      what === 'waits' ? NEVER : dueMs,
      port,
    );
  }

  /** Waits for what the model has done, and helps if it must. @param helps - Which help it may get. @returns Whether it has happened. */
  async until(hasHappened: () => boolean, helps: 'all' | 'disk' | 'none' = 'all'): Promise<boolean> {
    const holds = async (): Promise<boolean> => {
      // A thread that was woken may not have run yet when all seem to sleep.
      for (let looks = 0; looks < 4 && !hasHappened(); looks++) {
        if (looks > 1) await setTimeout(1);
        this.wake();
        await this.rest();
      }
      return hasHappened();
    };
    if (await holds()) return true;
    if (helps === 'none' || this.isPaused) return false;
    while (await this.syncEarly()) if (await holds()) return true;
    if (helps === 'disk' || !this.isRunning) return false;
    if (this.held !== 0) {
      this.stage.help(this.id, 'threadEarly');
      await this.hold([]);
      if (await holds()) return true;
    }
    await this.fire('waits');
    if (!(await holds())) return false;
    this.stage.help(this.id, 'timerEarly');
    return true;
  }

  /** @returns Whether a thread has waited for the disk. */
  async syncEarly(): Promise<boolean> {
    if (this.waitsFor?.startsWith('log.') === false) this.earlySyncs++;
    else this.isLogEarly ||= this.waitsFor !== undefined;
    const hasWaited = await this.finishOne();
    if (hasWaited) this.stage.help(this.id, 'syncEarly');
    return hasWaited;
  }

  async hold(wanted: readonly Thread[]): Promise<void> {
    const bits = wanted.reduce((sum, thread) => sum | (1 << threads.indexOf(thread)), 0);
    if (bits === this.held) return;
    await this.catchUp();
    this.held = bits;
    this.stage.write(`hold  ${this.id} ${wanted.join(' ') || 'nothing'}`);
    await this.tell('holdThreads', bits);
  }

  async onDisk(cue: DiskCue): Promise<void> {
    switch (cue.do) {
      case 'wipe':
        this.failing = [0, 0];
        this.settings.wipe();
        return this.files.wipe();
      case 'flip':
        await this.finishAppend();
        await this.rest();
        return this.stage.write(`flip  ${this.id} ${pair(this.files.flip(cue.record))}`);
      case 'diskBegins':
        this.diskWork++;
        this.isAppending ||= cue.operation === 'append';
        return;
      case 'diskFails': {
        const all = [...cue.operations, ...(cue.isFull ? ['append', 'write', 'save'] : [])];
        this.failing = [all.reduce((bits, name) => bits | (BITS[name] ?? 0), 0), Number(cue.isFull)];
        await this.rest();
        return await this.tell('fail', ...this.failing);
      }
      case 'diskEnds':
        return await this.finishAsModel(cue);
    }
  }

  /** Before a crash. What the model appends is in its file at once, and a real server may still have it in a buffer. */
  async writeUpTo(zxid: Zxid): Promise<void> {
    while ((this.files.zxids().at(-1) ?? 0) < zxid && (await this.finishOne(true)))
      this.stage.help(this.id, 'syncEarly');
  }

  /** Before an input that may end its role: it then reads its log, in which the model has what it is appending. */
  async finishAppend(): Promise<void> {
    if (!this.isAppending) return;
    await this.rest();
    if (this.jvm?.waitsFor.includes(APPEND) === true) await this.finishOne(true);
  }

  losePower(kept: Kept): void {
    for (const lost of this.files.losePower(kept, this.isLogEarly && !this.stage.isFree))
      this.stage.write(`lost  ${this.id} ${typeof lost === 'number' ? pair(lost) : lost}`);
  }

  /** From now on its disk and its threads take no time. If it was stopped in a loop, it runs for a while after each input. */
  async setFree(): Promise<void> {
    if (this.spinning !== null) {
      [this.jvm, this.spinning] = [this.spinning, null];
      await this.tell('fail', ...this.failing);
    }
    await this.hold([]);
    this.isDiskFree = true;
    this.wake();
    await this.rest();
  }

  private async finishAsModel(cue: DiskCue & { readonly do: 'diskEnds' }): Promise<void> {
    const { operation, synced, isIdle, hasFailed } = cue;
    this.diskWork = Math.max(0, this.diskWork - 1);
    this.isAppending &&= operation !== 'append';
    if (operation !== 'append' && operation !== 'sync') return;
    await this.catchUp();
    const append = async (): Promise<boolean> =>
      this.jvm?.waitsFor.includes(APPEND) === true && (await this.finishOne(true));
    // The model's thread learns of a failed append when its sync ends, if it has one.
    if (operation === 'append')
      return void ((hasFailed && this.settings.config.forceSync) || (await append()));
    await this.until(() => this.waitsFor !== undefined, 'none');
    // The model has one sync for a configuration and the file after it.
    while (synced !== null && synced.file !== 'log' && this.waitsFor?.startsWith('zoo.cfg') === true)
      await this.finishOne(false);
    const first = this.waitsFor ?? null;
    this.isLogEarly &&= synced?.file !== 'log';
    if (synced?.file === 'log') while (!this.files.isSynced(synced) && (await this.finishOne(true)));
    else if (synced === null ? this.earlySyncs > 0 : this.files.isSynced(synced))
      this.earlySyncs = Math.max(0, this.earlySyncs - 1);
    else if (!(await this.finishOne(false))) {
      await append();
      await this.finishOne(true);
    }
    // A thread that is held may have the record.
    const isSynced = (): boolean => synced === null || this.hasSpun || this.files.isSynced(synced);
    if (!isSynced() && synced?.file === 'log' && this.held !== 0) {
      this.stage.help(this.id, 'threadEarly');
      await this.hold([]);
      await this.until(isSynced, 'disk');
    }
    if (synced !== null && !isSynced()) {
      const found = first?.startsWith('log.') ? `log up to ${pair(this.files.durable.log)}` : first;
      throw this.stage.differs('sync', this.id, null, [found, syncText(synced)], synced.file);
    }
    if (cue.isOfConfig && !hasFailed && !this.isDiskFailing && this.files.configSyncs-- <= 0)
      throw this.stage.differs('sync', this.id, null, [first, 'zoo.cfg'], 'configuration');
    if (!isIdle || this.stage.busyThreads(this.id).includes('SyncRequestProcessor')) return;
    while (this.diskWork === 0 && (await this.finishOne())) this.stage.help(this.id, 'extraSync');
  }

  /** Lets the first thread go on that waits for the log, for another file, or for any. @returns Whether there was one. */
  async finishOne(isLog?: boolean): Promise<boolean> {
    await this.rest();
    const waitsFor = this.jvm?.waitsFor ?? [];
    const index = waitsFor.findIndex(
      (name) => (isLog ?? name.startsWith('log.')) === name.startsWith('log.'),
    );
    const hasWaited = index >= 0 && (await this.release(index));
    await this.rest();
    return hasWaited;
  }

  private async release(index: number): Promise<boolean> {
    const [name] = this.jvm?.waitsFor.splice(index, 1) ?? [];
    if (name === undefined) return false;
    this.stage.write(`disk  ${this.id} ${name === APPEND ? 'append' : `sync ${name}`}`);
    if (name !== APPEND) this.files.noteSync(name);
    await this.tell('finish', Number(name.startsWith('log.')));
    return true;
  }

  /** @param logBytes - Its log is cut back to this size. */
  private async stopLoop(logBytes: number): Promise<void> {
    this.jvm?.stop();
    this.log.cutTo(logBytes);
    this.isAwake = this.hasSpun && ((await this.release(0)) || (await this.whenAtRest()));
    if (this.hasSpun) return;
    this.stage.help(this.id, 'spinEnded');
    [this.jvm, this.spinning, this.hasSpun] = [null, this.jvm, true];
  }

  private async tell(...order: Order): Promise<void> {
    if ((await this.jvm?.tell(...order)) === false) throw new Stuck(this.id, null);
    this.wake();
  }

  private started(): void {
    this.isStarting = false;
    const error = this.life > 1 ? null : this.log.failedStart();
    if (error !== null) throw new Stuck(this.id, error);
  }
}
