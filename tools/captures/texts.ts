/** What `npm run captures` prints. */
import { count } from '../../scenarios/text/format.ts';
import { messagesOf } from '../../cli/terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

export const english = {
  'capture.heading': () => 'release 3.8.0, seeds 0 to 255',
  'capture.serviceHeading': (p: { isOfSessions: boolean }) =>
    `release 3.8.0 with Debian's read check of watch events, ${p.isOfSessions ? 'on a standalone server, a leader or a follower, as captured' : 'on a standalone server and through a follower'}`,
  'capture.operationsHeading': () => 'release 3.8.0 with its open bugs; 3.9.5 where a case has ackRace',
  'capture.throughFollower': (p: { field: string }) => `${p.field} (through a follower)`,
  'capture.progress': (p: { done: number; cases: number }) => `${p.done} of ${count(p.cases, 'case')}`,
  'capture.difference': (p: { field: string; recorded: string; simulated: string }) =>
    `${p.field}: captured ${p.recorded}, simulated ${p.simulated}`,
  'capture.serviceVerdict': (p: { sequences: number; steps: number; agreeing: number }) =>
    `${count(p.sequences, 'sequence')}, ${count(p.steps, 'step')}, ${p.agreeing} ${p.agreeing === 1 ? 'agrees' : 'agree'}`,
  'capture.verdict': (p: { cases: number; agreeing: number }) =>
    `${count(p.cases, 'case')}, ${p.agreeing} ${p.agreeing === 1 ? 'agrees' : 'agree'}`,
  'capture.empty': () => 'expected a capture with one JSON object per line, found no case',
  'capture.badMembers': () => 'expected lines that ZooKeeper can read as a list of servers',
  'capture.notText': () => 'expected a capture in UTF-8 text, gzipped or not',
  'capture.badZxid': (p: { found: string }) =>
    `"${p.found}" is not a zxid: expected hexadecimal digits, such as 0x100000007`,
  'capture.badPath': (p: { found: string }) =>
    `"${p.found}" is not the path of a node: expected a slash and a name, such as /a0`,
  'capture.tooManySessions': (p: { found: number; max: number }) =>
    `these requests open ${p.found} sessions: expected at most ${p.max}`,
  'capture.badProperty': (p: { name: string; found: string }) =>
    `"${p.found}" is not a value of ${p.name}: expected a number that ZooKeeper accepts`,
  'capture.missing': () =>
    'missing capture: give files, as in "npm run captures -- test/tools/captures/tree.ndjson.gz"',
  'capture.help': () => `npm run captures -- FILE… [--json] [--lang en|zh-CN]

Compares the model with captures: files of what real servers did, with one JSON object per line, gzipped or not.
--json prints one document for each file. docs/internals/test-driver.md says when a case agrees.
Exit codes: 0 everything agrees, 1 something differs, 2 bad input, 3 a file has nothing to compare.`,
};

export const captureMessage = messagesOf(english, chinese);
