/** Under which added faults a story of the user fails: English. */
import { consequences } from '../../model/properties/catalogue.ts';
import { propertyTitle } from '../../model/properties/titles.ts';
import { list } from './format.ts';

export interface AddedCause {
  readonly verb: string;
  readonly servers: readonly string[];
  /** Numbers of the user's steps before and after its beginning. */
  readonly after: number | null;
  readonly before: number | null;
}

function whatOf({ verb, servers }: AddedCause): string {
  const who = list(servers, 'en');
  const [is, s] = servers.length === 1 && who !== 'all' ? ['is', 's'] : ['are', ''];
  const texts: Readonly<Record<string, string>> = {
    partition: `${who} ${is} cut off`,
    kill: `${who} ${s === '' ? 'crash' : 'crashes'}`,
    powerOff: `${who} lose${s} power`,
    restart: `${who} restart${s}`,
    start: `${who} start${s}`,
    pause: `${who} ${is} paused`,
    clock: `the clock of ${who} is wrong`,
    slowDisk: `the disk of ${who} is slow`,
    failDisk: `the disk of ${who} fails`,
    fillDisk: `the disk of ${who} is full`,
    bridge: `only ${who} reaches all servers`,
    majoritiesRing: 'each server reaches another majority',
    cut: `the link between ${who} is cut`,
    flap: `the link between ${who} flaps`,
    reset: `the connections between ${who} are reset`,
    delay: `the link between ${who} is slow`,
    hold: `a message between ${who} is late`,
    dropPackets: `packets between ${who} are lost`,
    disconnect: `client ${who} loses its connection`,
    isolate: `client ${who} is cut off`,
    loseRequest: `a request of client ${who} is lost`,
    loseReply: `a reply to client ${who} is lost`,
  };
  return texts[verb] ?? `"${verb} ${who}" happens`;
}

function whenOf({ after, before }: AddedCause): string {
  if (after !== null && before !== null) return ` between your steps ${after} and ${before}`;
  if (after !== null) return ` after your step ${after}`;
  return before === null ? '' : ` before your step ${before}`;
}

/** @returns Each text once, with how often it occurs. */
export const counted = (texts: readonly string[], timesText: (times: number) => string): readonly string[] =>
  [...new Set(texts)].map((text) => {
    const times = texts.filter((other) => other === text).length;
    return times === 1 ? text : text + timesText(times);
  });

export const answerInEnglish = {
  'answer.if': (p: { property: string; causes: readonly AddedCause[]; hasRequests: boolean }) => {
    const harm = consequences[p.property] ?? `"${propertyTitle(p.property)}" is violated`;
    if (p.causes.length > 0)
      return `${harm} if ${counted(
        p.causes.map((one) => whatOf(one) + whenOf(one)),
        (times) => (times === 2 ? ', twice' : `, ${times} times`),
      ).join(', and ')}`;
    return `${harm} ${p.hasRequests ? 'as soon as clients make requests' : 'in the story as it is'}, without any added fault`;
  },
};
