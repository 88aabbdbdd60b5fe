/** What only `zablab diagnose` says. */
import { count, duration, grouped } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

const topics = {
  losses: 'lost data',
  exits: 'exited',
  leaders: 'leaders',
  elections: 'elections',
  outages: 'outages',
  troubles: 'problems',
  knownBugs: 'known bugs',
  unknown: 'not known',
  notes: 'notes',
};

export const english = {
  'label.note': () => 'note',
  'label.advice': () => 'to do',
  'label.story': () => 'story',
  'logs.label': (p: { topic: keyof typeof topics }): string => topics[p.topic],
  'logs.heading': (p: {
    files: number;
    lines: number;
    servers: readonly number[];
    release: string | null;
    day: string | null;
  }) =>
    [
      `${count(p.files, 'log')}, ${grouped(p.lines)} lines`,
      p.servers.length > 0 && `${p.servers.length === 1 ? 'server' : 'servers'} ${p.servers.join(', ')}`,
      p.release && `ZooKeeper ${p.release}`,
      p.day,
    ]
      .filter(Boolean)
      .join(' · '),
  'logs.cited': (p: { basis: 'shown' | 'inferred'; places: string }) => `[${p.basis}: ${p.places}]`,
  'logs.more': (p: { more: number }) => `${p.more} more before these (--json has all)`,
  'logs.written': (p: { path: string; agrees: boolean }) =>
    p.agrees
      ? `${p.path} is a reconstruction: its run gives the leaders and outages of the logs`
      : `${p.path} is written, but its run does not give the leaders and outages of the logs, so no what-if is offered. Correct its steps by hand`,
  'logs.whatIf': (p: { change: string; price: string }) => `What if: ${p.change}. ${p.price}`,
  'logs.noStory': (p: { path: string }) =>
    `--out ${p.path}: these logs are not enough for a story: pass the logs of all servers, with an election in them`,
  'wrong.optionFor': (p: { option: string; input: string }) =>
    `${p.option} changes a story or a configuration, and does not apply to ${p.input}`,
  'configuration.verdict': (p: { isSound: boolean; risks: number }) =>
    p.isSound
      ? `This configuration is sound${p.risks === 0 ? '' : ', but its disks will fill'}`
      : p.risks === 0
        ? 'This configuration does not work as it should'
        : `This configuration has ${count(p.risks, 'risk')}`,
  'configuration.notKnown': () => 'It is not known whether this configuration is sound',
  'configuration.unknown': () => 'not known',
  'configuration.fetchLabel': () => 'to fetch',
  'configuration.fetch': () =>
    'The zoo.cfg and myid of each running server ("docker exec" or "kubectl exec" with cat; the log names the file after "Reading configuration from"), or their logs',
  'configuration.fetchLogs': () => 'The logs of all servers, from their start',
  'configuration.failures': () => 'failed',
  'configuration.risks': () => 'risks',
  'configuration.faults': () => 'if',
  'configuration.trialLabel': () => 'what if',
  'configuration.trial': () => "The rows below describe zablab's own experiment, not an incident",
  'configuration.tradeOffLabel': () => 'trade-off',
  'configuration.tradeOff': (p: { limitMs: number }) =>
    `syncLimit × tickTime is ${duration(p.limitMs * 1_000)}. A lower value replaces a lost leader sooner, but lets shorter pauses cause elections; a higher value does the reverse`,
  'configuration.listOnly': () =>
    "This file lists only servers, so the limits of ZooKeeper's sample file were used. Pass zoo.cfg, too",
  'configuration.noRelease': () => 'The file names no release that zablab knows: choose yours with --release',
  'wrong.mixed': (p: { one: string; other: string }) =>
    `${p.one} and ${p.other} cannot be diagnosed together: pass one story, or configuration files, or logs, or data directories`,
};

export const diagnoseMessage = messagesOf(english, chinese);
