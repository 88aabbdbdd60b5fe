/** Texts of the command line alone: English, the original that every translation is typed by. */
import { alternatives, count, grouped, list } from '../../scenarios/index.ts';
import { checkInEnglish } from './check.ts';
import { conformInEnglish } from './conform.ts';
import { fuzzInEnglish } from './fuzz.ts';
import { historyInEnglish } from './history.ts';
import { invariantInEnglish } from './invariant.ts';
import { programInEnglish } from './program.ts';
import { queueInEnglish } from './queue.ts';
import { viewInEnglish } from './view.ts';
import { exploreInEnglish } from './explore.ts';
import { measureInEnglish } from './measure.ts';
import { lostSessionsInEnglish } from './lostSessions.ts';
import { serveInEnglish } from './serve.ts';
import { shellInEnglish } from './shell.ts';

/** Why a file cannot be written. */
export type WriteProblem = 'directory' | 'device' | 'noDirectory' | 'permission' | 'full' | 'other';

const meant = (suggestion: string | null, otherwise: string): string =>
  suggestion === null ? otherwise : `: did you mean "${suggestion}"?`;

export const english = {
  ...checkInEnglish,
  ...conformInEnglish,
  ...fuzzInEnglish,
  ...historyInEnglish,
  ...invariantInEnglish,
  ...programInEnglish,
  ...queueInEnglish,
  ...viewInEnglish,
  ...exploreInEnglish,
  ...measureInEnglish,
  ...lostSessionsInEnglish,
  ...serveInEnglish,
  ...shellInEnglish,

  // Wrong arguments
  'wrong.command': (p: { word: string; suggestion: string | null; known: readonly string[] }) =>
    `unknown command "${p.word}"${meant(p.suggestion, ` (known: ${p.known.join(', ')})`)}`,
  'wrong.commandIsStory': (p: { word: string }) =>
    `unknown command "${p.word}". It is a story: run it with "zablab run ${p.word}"`,
  'wrong.option': (p: { option: string; suggestion: string | null; help: string }) =>
    `unknown option "${p.option}"${meant(p.suggestion, ` (see "${p.help}")`)}`,
  'wrong.optionTooEarly': (p: { option: string; command: string }) =>
    `"${p.option}" must follow the command: zablab ${p.command} … ${p.option}`,
  'wrong.optionOfOthers': (p: { option: string; command: string; others: readonly string[] }) =>
    `${p.option} does not apply to "zablab ${p.command}": it is an option of ${list(p.others, 'en')}`,
  'wrong.programOption': (p: { option: string }) =>
    `${p.option} is for stories: it does not apply to a program`,
  'wrong.programFile': (p: { path: string }) =>
    `${p.path}: a client program must be a plain UTF-8 file whose name ends in .ts, .mjs or .js`,
  'wrong.storySetting': (p: { key: string }) =>
    `--set ${p.key} does not apply here: it is for a single story, as in "zablab run STORY"`,
  'wrong.changedRecord': (p: { option: string; path: string }) =>
    `${p.option}: ${p.path} is a recorded run, which cannot be changed: give its story instead`,
  'wrong.tooLarge': (p: { path: string; bytesMax: number }) =>
    `${p.path}:1:1: this file is too large: at most ${p.bytesMax} bytes are read`,
  'wrong.optionWithValue': (p: { option: string }) => `"${p.option}" takes no value`,
  'wrong.optionWithoutValue': (p: { option: string; example: string }) =>
    `"${p.option}" needs a value: ${p.option} ${p.example}`,
  'wrong.storyForgotten': () => 'missing story: give a name or a file ("zablab list" prints the names)',
  'wrong.sidesForgotten': () =>
    'missing runs: give two, each a trace file or STORY@SEED, such as zablab diff fresh-five@1 fresh-five@2',
  'wrong.outStory': (p: { path: string }) =>
    `--out ${p.path}: expected the name of a story file (….yaml, ….json)`,
  'wrong.seed': (p: { word: string; found: number }) =>
    `${p.word}: expected a seed of 1 to 64 characters after "@", found ${p.found}`,
  'wrong.tooManyArguments': (p: { command: string; argument: string; expected: number }) =>
    p.expected === 0
      ? `unexpected argument "${p.argument}": "zablab ${p.command}" takes only options`
      : `unexpected argument "${p.argument}": "zablab ${p.command}" takes ${count(p.expected, 'argument')}`,
  'wrong.language': (p: { word: string; known: readonly string[] }) =>
    `--lang: unknown language "${p.word}": expected ${alternatives(p.known, 'en')}`,
  'wrong.story': (p: { word: string; suggestion: string | null }) =>
    p.suggestion === null
      ? `no story and no file is named "${p.word}" ("zablab list" prints the stories)`
      : `no story is named "${p.word}": did you mean "${p.suggestion}"?`,

  // Files
  'wrong.noFile': (p: { path: string }) => `${p.path}: no such file`,
  'wrong.directory': (p: { path: string }) => `${p.path}: expected a file, found a directory`,
  'wrong.unreadable': (p: { path: string; code: string }) => `${p.path}: cannot read this file (${p.code})`,
  'wrong.target': (p: { option: string; path: string; why: WriteProblem; directory: string; code: string }) =>
    `${p.option} ${p.path}: cannot write this file: ${
      {
        directory: 'it is a directory',
        device: 'expected a regular file, found a device or a pipe',
        noDirectory: `no such directory: ${p.directory}`,
        permission: 'permission denied',
        full: 'no space left on the device',
        other: p.code,
      }[p.why]
    }`,
  'wrong.emptyPath': (p: { option: string }) => `${p.option}: expected a file name, found nothing`,
  'wrong.traceOverStory': (p: { path: string }) =>
    `--trace ${p.path}: this is the story file; the trace would overwrite it`,
  'wrong.traceEmpty': (p: { path: string }) => `${p.path}:1: expected a zablab trace, found an empty file`,
  'wrong.traceForeign': (p: { path: string }) =>
    `${p.path}:1: not a zablab trace: the first line must be {"version": …, "story": …, "seed": …, "digest": …}`,
  'wrong.traceFormat': (p: { path: string; found: string; known: number }) =>
    `${p.path}:1: this trace has format ${p.found}; this version of zablab reads format ${p.known}`,
  'wrong.traceRow': (p: { path: string; line: number; row: number }) =>
    `${p.path}:${p.line}: expected row ${p.row} of the trace`,
  'wrong.traceTruncated': (p: { path: string; line: number; found: number; rows: number }) =>
    `${p.path}:${p.line}: the trace is truncated: it ends after ${p.found} of ${count(p.rows, 'row')}`,
  'wrong.traceTooLong': (p: { path: string; line: number; rows: number }) =>
    `${p.path}:${p.line}: expected the end of the trace after ${count(p.rows, 'row')}, found more`,

  // A run
  'run.heading': (p: { story: string; seed: string }) => `${p.story} · seed ${p.seed}`,
  'run.ensemble': (p: { servers: number; observers: number; release: string; tickTime: number }) =>
    `${count(p.servers, 'server')}${p.observers === 0 ? '' : ` (${count(p.observers, 'observer')})`}` +
    ` · ZooKeeper\u00a0${p.release} · tickTime\u00a0${p.tickTime}\u00a0ms`,
  'run.variant': (p: { name: string; title: string }) => `Bug switched on: ${p.title} (${p.name})`,
  'run.changed': (p: { settings: string }) => `Changed for this run: ${p.settings}`,
  'run.repeats': (p: { lines: number; times: number }) =>
    `${p.lines === 1 ? 'The last line repeats' : `The last ${p.lines} lines repeat`} ${p.times === 1 ? 'once more' : `${grouped(p.times)} more times`}`,
  'run.quiet': (p: { lines: number }) =>
    `${grouped(p.lines)} ${p.lines === 1 ? 'line' : 'lines'} hidden; use --detail to show ${p.lines === 1 ? 'it' : 'them'}`,
  'run.answer': () => 'answer',
  'run.leader': () => 'leader',
  'run.leaderIs': (p: { server: number }) => `server ${p.server}`,
  'run.epoch': (p: { epoch: number }) => `epoch ${p.epoch}`,
  'run.notEstablished': () => 'elected, but not yet established by a quorum',
  'run.standalone': (p: { server: number }) => `none: server ${p.server} runs alone`,
  'run.zxid': () => 'zxid',
  'run.zxids': (p: { groups: readonly { readonly zxid: string; readonly servers: readonly number[] }[] }) =>
    p.groups.map(({ zxid, servers }) => `${zxid} on ${list(servers, 'en')}`).join('; '),
  'run.noLeader': (p: { alone: readonly number[] }) =>
    p.alone.length === 0
      ? 'none'
      : `none (${list(p.alone, 'en')} ${p.alone.length === 1 ? 'is' : 'are'} LEADING without the votes of a quorum)`,
  'run.servers': () => 'servers',
  'run.down': () => 'down',
  'run.notServing': () => 'not serving',
  'run.paused': () => 'paused',
  'run.outages': () => 'outages',
  'run.outagesTogether': (p: {
    times: number;
    lasted: string;
    from: string;
    until: string | null;
    reason: string;
  }) => `${p.lasted} in ${p.times} outages (${p.from} to ${p.until ?? 'the end'}): ${p.reason}`,
  'run.outage': (p: { from: string; until: string | null; lasted: string; reason: string }) =>
    `${p.lasted} (${p.from} to ${p.until ?? 'the end'}): ${p.reason}`,
  'run.noOutage': (p: { since: string }) => `none since the first leader (${p.since})`,
  'run.remedy': () => 'remedy',
  'diagnose.correctFiles': () => 'Correct the address or port in zoo.cfg',
  'diagnose.cause': () => 'cause',
  'diagnose.lateServer': (p: { server: number; from: string; lasted: string }) =>
    `server ${p.server} had a leader but did not serve for ${p.lasted}, from ${p.from}`,
  'next.see': () => 'try it',
  'next.remedy': () => 'the same story with this remedy',
  'next.remedyFile': () => 'write a story with this remedy, to run it',
  'run.expectations': () => 'expected',
  'run.properties': () => 'properties',
  'run.bugs': () => 'open bugs',
  'run.openBugs': (p: { mode: 'fixed' | 'as-released'; names: readonly string[]; release: string }) =>
    p.mode === 'fixed'
      ? `ZooKeeper ${p.release} itself ends differently, because of ${list(p.names, 'en')}. To see that, add --bugs as-released`
      : `the outcome depends on ${list(p.names, 'en')}, open in ZooKeeper ${p.release}. To run without it, add --bugs fixed`,
  'run.digest': () => 'digest',
  'run.size': (p: { events: number; ended: string }) => `${grouped(p.events)}, in ${p.ended} of virtual time`,
  'run.events': () => 'events',
  'run.broken': (p: { sentence: string }) => `violated. ${p.sentence}`,
  'run.brokenAsExpected': () => 'violated, as this story expects',
  'run.reached': (p: { names: string }) => `reached: ${p.names}`,
  'run.othersNotReached': (p: { count: number }) =>
    `${p.count} ${p.count === 1 ? 'other was' : 'others were'} not reached: use --detail to list ${p.count === 1 ? 'it' : 'them'}`,
  'run.notReached': (p: { names: string }) => `not reached in this run: ${p.names}`,
  'run.unjudged': (p: { why: string }) => `does not apply (${p.why})`,
  'run.unmet': (p: { found: string | null }) => (p.found === null ? 'not met' : `not met; found: ${p.found}`),
  'run.interrupted': (p: { at: string }) => `Interrupted at ${p.at}. Results so far:`,
  'run.progress': (p: { at: string; until: string; events: number }) =>
    `${p.at} of ${p.until} · ${grouped(p.events)} events`,
  'run.next': () => 'Try next',
  'next.earlier': (p: { server: number }) => `what if ${p.server} started earlier?`,
  'next.servers': (p: { servers: number }) => `the same story with ${p.servers} servers`,
  'next.seed': () => 'the same story with other delays',
  'next.story': () => 'another story',
  'next.detail': () => 'all messages and decisions',

  // Punctuation between parts
  'text.aside': (p: { text: string }) => ` (${p.text})`,
  'text.because': (p: { why: string }) => `: ${p.why}`,

  // A comparison of two runs
  'diff.run': (p: { story: string; seed: string }) => `${p.story}, seed ${p.seed}`,
  'diff.size': (p: { events: number }) => `${grouped(p.events)} events`,
  'diff.whole': () => 'the whole state',
  'diff.fromFile': (p: { path: string }) => `from ${p.path}`,
  'diff.equal': (p: { events: number }) => `Equal: the same ${grouped(p.events)} events and the same digest.`,
  'diff.sameEvents': (p: { events: number }) =>
    `The same ${grouped(p.events)} events. The digests differ because they include the story and the seed.`,
  'diff.sameRows': (p: { events: number }) =>
    `The same rows in ${grouped(p.events)} events, but the two traces state different digests.`,
  'diff.part': (p: { event: number; at: string }) =>
    `The runs diverge at event ${grouped(p.event)}, at ${p.at}.`,
  'diff.partRow': (p: { row: number; at: string }) =>
    `The runs diverge at row ${grouped(p.row)}, at ${p.at}.`,
  'diff.over': () => 'no more events: this run has ended',
  'diff.states': () => 'State after this event, where it differs',
  'diff.fields': () => 'Fields of this row that differ',
  'diff.noStates': () => 'After this event, every server has the same state in both runs.',
  'diff.server': (p: { server: number }) => `server ${p.server}`,
  'diff.client': (p: { client: number }) => `client ${p.client}`,
  'diff.absent': () => '(absent)',
  'diff.more': (p: { fields: number }) => `and ${count(p.fields, 'more field')}`,
  'diff.otherVersion': (p: { path: string; version: string; own: string }) =>
    `${p.path} was written by zablab ${p.version}; this is ${p.own}. Rows are compared, states are not.`,
  'diff.notAsWritten': (p: { path: string; isStory: boolean }) =>
    p.isStory
      ? `${p.path} was changed after it was written, so its run cannot be repeated. Rows are compared, states are not.`
      : `${p.path} contains no story that can run again. Rows are compared, states are not.`,

  // The list
  'list.next': () => 'Run one with "zablab run NAME".',

  // Internal errors
  'fault.ours': (p: { what: string }) => `internal error of zablab: ${p.what}`,
  'fault.reproduce': (p: { command: string; version: string }) =>
    `to reproduce it with zablab ${p.version}: ${p.command}`,
};
