/** Errors in the text of an intervention: English. */
import { list } from '../format.ts';
import { known } from './errors.ts';

/** What the parser can expect at a word of an intervention. */
export type InterventionThing =
  | 'server'
  | 'servers'
  | 'ids'
  | 'link'
  | 'pair'
  | 'pairOrAll'
  | 'direction'
  | 'sides'
  | 'time'
  | 'latency'
  | 'integer'
  | 'number'
  | 'name'
  | 'word'
  | 'release'
  | 'operations'
  | 'message'
  | 'nth'
  | 'znode'
  | 'session'
  | 'client'
  | 'assignment';

const things: Readonly<Record<InterventionThing, (targets: readonly string[]) => string>> = {
  server: (targets) => `a server (an id, ${known(targets)})`,
  servers: (targets) => `servers (an id, ids such as 1,2, all, ${known(targets)})`,
  ids: () => 'ids (4,5)',
  link: () => 'a link (1-3, or 1>3 for one way)',
  pair: () => 'two servers (1-3)',
  pairOrAll: () => 'two servers (1-3), or all',
  direction: () => 'one way of a link (1>3)',
  sides: () => 'the sides (1,2|3,4,5)',
  time: () => 'a time (500us, 20ms, 1.5s)',
  latency: () => 'a latency (2ms, 1ms..3ms, normal)',
  integer: () => 'an integer',
  number: () => 'a number (1.5)',
  name: () => 'a name',
  word: (words) => (words.length > 1 ? `one of ${known(words)}` : 'a word'),
  release: () => 'a release (3.8.0)',
  operations: () => 'operations (append,sync)',
  message: () => 'a type of message (commit)',
  nth: () => 'a number of messages (#2)',
  session: () => 'a session (0x100000000000001), a client, or all',
  client: () => 'a client (its number, name or session), or all',
  znode: () => 'the path of a znode (/a)',
  assignment: () => 'a path and a value (/a=1)',
};

/** Where verbs are typed. `serve`: its standard input, its control port and `zablab/serve`. */
export type FrontEnd = 'do' | 'serve' | 'shell' | 'console';

const frontEnds: Readonly<Record<FrontEnd, string>> = {
  do: '--do',
  serve: 'zablab serve',
  shell: 'zablab shell',
  console: "the page's console",
};

const meant = (suggestion: string | null): string =>
  suggestion === null ? '' : `: did you mean "${suggestion}"?`;

export const interventionsInEnglish = {
  'intervention.empty': () => 'expected a step, such as "1.24s kill 3"',
  'intervention.tooLong': (p: { lengthMax: number }) =>
    `this step is too long: at most ${p.lengthMax} characters are read`,
  'intervention.openQuote': () => 'this quotation mark is not closed',
  'intervention.moment': (p: { found: string }) =>
    `expected a time (1.24s, or 1.24s/2 for after two events of that time), found "${p.found}"`,
  'intervention.behind': (p: { found: string }) =>
    `expected the number of events of that time to wait for (0 to 1000000), found "${p.found}"`,
  'intervention.noVerb': (p: { known: readonly string[] }) =>
    `expected a verb after the time: ${known(p.known)}`,
  'intervention.usage': (p: { usage: string; example: string }) =>
    `expected "${p.usage}", for example "${p.example}"`,
  'intervention.elsewhere': (p: { what: string; frontEnds: readonly FrontEnd[] }) =>
    `"${p.what}" works only in ${list(
      p.frontEnds.map((one) => frontEnds[one]),
      'en',
    )}`,
  'intervention.noClients': (p: { verb: string }) =>
    `"${p.verb}" needs a client of a story (--story), and there is none: use --do, the page's console, or zkCli's commands in zablab shell`,
  'intervention.resetAlone': () =>
    'expected two servers (reset 1-3): "reset" alone works only in zablab serve and zablab shell',
  'intervention.zkCli': (p: { reason: string; usage: string }) =>
    `${p.reason || 'an argument is missing or wrong'}${p.usage && `; usage: ${p.usage}`}`,
  'intervention.base64': (p: { found: string }) => `-b: expected base64, found "${p.found}"`,
  'intervention.binary': () => 'data that is not UTF-8 works only in zablab shell',
  'intervention.noSession': (p: { session: string }) => `there is no session ${p.session}`,
  'intervention.noLeader': () => 'no session can end while there is no leader',
  'intervention.notCommitted': () =>
    'the leader has not committed the end of the session yet: it lacks a quorum, or disks are slow',
  'intervention.needsLeader': () => 'there is no leader: start a quorum, and let time pass with tick',
  'intervention.noneRuns': (p: { through: string }) => `no running server is "${p.through}"`,
  'intervention.changeNotCommitted': () =>
    'the leader has not committed the change, which may still happen: it lacks a quorum, or disks are slow',
  'intervention.refused': (p: { path: string; error: string }) => `${p.path}: ${p.error}`,
  'intervention.portCount': (p: { ports: number; servers: number }) =>
    `expected a port for each of the ${p.servers} servers, found ${p.ports}`,
  'intervention.portInUse': (p: { server: number; port: number }) =>
    `clients cannot reach server ${p.server}: another process uses its port ${p.port}`,
  'intervention.unknownVerb': (p: { word: string; suggestion: string | null; known: readonly string[] }) =>
    ['roll', 'waitFor'].includes(p.word)
      ? `"${p.word}" is a step of a story file, as in { at: 10s, ${p.word}: all }: see "Procedures" in docs/reference/stories.md`
      : p.suggestion === null
        ? `unknown verb "${p.word}" (${p.known.includes('help') ? 'help lists the verbs' : `known: ${known(p.known)}`})`
        : `unknown verb "${p.word}"${meant(p.suggestion)}`,
  'intervention.expected': (p: {
    thing: InterventionThing;
    found: string | null;
    targets: readonly string[];
    usage: string;
  }) =>
    `expected ${things[p.thing](p.targets)}, found ${p.found === null ? 'the end' : `"${p.found}"`}; usage: ${p.usage}`,
  'intervention.tooMuch': (p: { found: string; suggestion: string | null; usage: string }) =>
    p.suggestion === null
      ? `unexpected "${p.found}"; usage: ${p.usage}`
      : `unknown word "${p.found}"${meant(p.suggestion)}`,
  'intervention.try': (p: { refusal: string; line: string }) =>
    `${p.refusal}${/[.?]$/.test(p.refusal) ? '' : '.'} Try: ${p.line}`,
  'intervention.twice': (p: { found: string; usage: string }) =>
    `"${p.found}" repeats an earlier option; usage: ${p.usage}`,
};
