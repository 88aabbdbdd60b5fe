/** Texts that only `zablab run` prints. */
import { count, grouped, list } from '../../scenarios/text/format.ts';
import { messagesOf } from '../terminal/language/message.ts';
import { chinese } from './zh-CN/runTexts.ts';

export const english = {
  'wrong.programOption': (p: { option: string }) =>
    `${p.option} is for stories: it does not apply to a program`,
  'run.variant': (p: { name: string; title: string }) => `Injected bug: ${p.title} (${p.name})`,
  'run.changed': (p: { settings: string }) => `Changed for this run: ${p.settings}`,
  'run.dropped': () => 'The expectations of the built-in story are not checked.',
  'run.otherLeaders': (p: { servers: readonly number[] }) =>
    `${list(p.servers.map(String), 'en')} also ${p.servers.length === 1 ? 'acts' : 'act'} as leader`,
  'run.repeats': (p: { lines: number; times: number }) =>
    `${p.lines === 1 ? 'The last line repeats' : `The last ${p.lines} lines repeat`} ${p.times === 1 ? 'once more' : `${grouped(p.times)} more times`}`,
  'run.repeatsAbove': (p: { lines: number }) =>
    `${grouped(p.lines)} more ${p.lines === 1 ? 'line repeats one' : 'lines repeat those'} above`,
  'next.explain': () => 'only the causes, and the story',
  'run.answer': () => 'answer',
  'run.leader': () => 'leader',
  'run.leaderIs': (p: { server: number }) => `server ${p.server}`,
  'run.epoch': (p: { epoch: number }) => `epoch ${p.epoch}`,
  'run.notEstablished': () => 'elected, but not yet established by a quorum',
  'run.standalone': (p: { servers: readonly number[] }) =>
    `none: ${p.servers.length === 1 ? 'server' : 'each of'} ${list(p.servers, 'en')} runs alone`,
  'run.zxid': () => 'zxid',
  'run.zxids': (p: { groups: readonly { readonly zxid: string; readonly servers: readonly number[] }[] }) =>
    p.groups.map(({ zxid, servers }) => `${zxid} on ${list(servers, 'en')}`).join('; '),
  'run.leadsAlone': (p: { servers: readonly number[] }) =>
    `${list(p.servers, 'en')} ${p.servers.length === 1 ? 'is' : 'are'} LEADING without the votes of a quorum`,
  'run.servers': () => 'servers',
  'run.down': () => 'down',
  'run.notServing': () => 'not serving',
  'run.paused': () => 'paused',
  'next.elections': () => 'why each leader won',
  'next.kill': () => 'what if the leader is killed?',
  'next.remedy': () => 'the same story with this remedy',
  'next.remedyFile': () => 'write a story with this remedy, to run it',
  'run.expectations': () => 'expected',
  'run.bugs': () => 'open bugs',
  'run.openBugs': (p: {
    mode: 'fixed' | 'as-released';
    names: readonly string[];
    release: string;
    option: string | null;
  }) =>
    p.mode === 'fixed'
      ? `ZooKeeper ${p.release} itself behaves differently here, because of ${list(p.names, 'en')}${p.option === null ? '' : `. To see that, add ${p.option}`}`
      : `the outcome depends on ${list(p.names, 'en')}, open in ZooKeeper ${p.release}. To run without ${p.names.length === 1 ? 'it' : 'them'}, add --bugs fixed`,
  'run.bugsUnknown': (p: { mode: 'fixed' | 'as-released' }) =>
    `replays need more events than their limit, so the outcome may depend on a known bug. To compare, add --bugs ${p.mode === 'fixed' ? 'as-released' : 'fixed'}`,
  'run.digest': () => 'digest',
  'run.size': (p: { events: number; ended: string }) => `${grouped(p.events)}, in ${p.ended} of virtual time`,
  'run.events': () => 'events',
  'run.broken': (p: { sentence: string }) => `violated. The property requires: ${p.sentence}`,
  'run.brokenAsExpected': () => 'violated, as this story expects',
  'run.held': (p: { held: number; notExercised: number; undecided: number }) =>
    `${p.held} held${p.undecided === 0 ? '' : `, ${p.undecided} undecided`}${p.notExercised === 0 ? '' : `, ${p.notExercised} had nothing to check`}`,
  'result.violated': () => 'violated',
  'result.held': (p: { cases: number }) => `held in ${grouped(p.cases)} ${p.cases === 1 ? 'case' : 'cases'}`,
  'result.excused': () => 'undecided, since faults at the end leave nothing to expect',
  'result.waiting': () => 'undecided, since the run ends before its deadline',
  'result.notExercised': () => 'nothing to check',
  'run.reached': (p: { names: string }) => `reached: ${p.names}`,
  'run.notReached': (p: { names: string }) => `not reached in this run: ${p.names}`,
  'run.unjudged': (p: { why: string }) => `does not apply (${p.why})`,
  'run.notJudged': (p: { why: string }) => `not checked (${p.why})`,
  'run.unmet': (p: { found: string | null }) => (p.found === null ? 'not met' : `not met; found: ${p.found}`),
  'run.interrupted': (p: { at: string }) => `Interrupted at ${p.at}. Results so far:`,
  'run.noVerdict': () => 'No verdict: nothing failed, but this run does not count as a pass.',
  'run.progress': (p: { at: string; until: string; events: number }) =>
    `${p.at} of ${p.until} · ${grouped(p.events)} events`,
  'next.earlier': (p: { server: number }) => `what if ${p.server} started earlier?`,
  'next.servers': (p: { servers: number }) => `the same story with ${p.servers} servers`,
  'next.seed': () => 'the same story with other delays',
  'next.leftOut': (p: { release: string; bugs: number }) =>
    `${p.release} has ${count(p.bugs, 'known bug')} that ${p.bugs === 1 ? 'was' : 'were'} not simulated`,
  'next.story': () => 'another story',
  'next.detail': () => 'all messages and decisions',
  'text.because': (p: { why: string }) => `: ${p.why}`,
  'serve.cutOff': () =>
    'warning: the recording has no end, as after a crash; it was read up to its last whole line',
  'serve.otherRun': (p: { zablab: string; own: string; digest: string }) =>
    `warning: this is not exactly the recorded run, which has the digest ${p.digest}: zablab ${p.zablab} recorded it, and this is ${p.own}`,
};

export const runMessage = messagesOf(english, chinese);
