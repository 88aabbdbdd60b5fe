/** Under which added faults a story of the user fails: English. */
import { consequences } from '../../model/properties/catalogue.ts';
import { list } from '../../scenarios/text/format.ts';
import { causes as whatHappens, type FaultName } from '../../scenarios/text/narration/faults.ts';

export interface AddedCause {
  readonly verb: string;
  readonly servers: readonly string[];
  /** Numbers of the user's steps before and after its beginning. */
  readonly after: number | null;
  readonly before: number | null;
}

export function whatOf({ verb, servers }: Pick<AddedCause, 'verb' | 'servers'>): string {
  const who = list(servers, 'en');
  if (verb === 'pauseClient') return `client ${who} is paused`;
  if (!Object.hasOwn(whatHappens, verb)) return `"${verb} ${who}" happens`;
  const cause = whatHappens[verb as FaultName];
  return servers.length === 1 && who !== 'all' ? cause(who, 'is', 's') : cause(who, 'are', '');
}

function whenOf({ after, before }: AddedCause): string {
  if (after !== null && after === before) return ` during your step ${after}`;
  if (after !== null && before !== null) return ` between your steps ${after} and ${before}`;
  if (after !== null) return ` after your step ${after}`;
  return before === null ? '' : ` before your step ${before}`;
}

/** @returns For each place between the user's steps, its faults in their order. */
export function byPlace(
  causes: readonly AddedCause[],
  words: Readonly<Record<'what' | 'when', (cause: AddedCause) => string>>,
  timesText: (times: number) => string,
): readonly { readonly when: string; readonly faults: readonly string[] }[] {
  return inRows(causes, words.when).map(([when, some]) => ({
    when,
    faults: inRows(some, words.what).map(
      ([text, { length }]) => text + (length > 1 ? timesText(length) : ''),
    ),
  }));
}

/** Joins only neighbours that have the same text, so that the order stays. */
function inRows(causes: readonly AddedCause[], textOf: (cause: AddedCause) => string) {
  const texts = causes.map(textOf);
  const firsts = texts.flatMap((text, at) => (text === texts[at - 1] ? [] : { text, at }));
  return firsts.map(({ text, at }, row) => [text, causes.slice(at, firsts[row + 1]?.at)] as const);
}

export const answerInEnglish = {
  /** `hasMore`: the story fails as it is, and the one that is shown has added steps all the same. */
  'answer.if': (p: {
    property: string;
    causes: readonly AddedCause[];
    hasRequests: boolean;
    hasMore?: boolean;
  }) => {
    const harm = consequences[p.property] ?? `"${p.property}" is violated`;
    if (p.causes.length > 0)
      return `${harm} if ${byPlace(p.causes, { what: whatOf, when: whenOf }, (times) =>
        times === 2 ? ' twice' : ` ${times} times`,
      )
        .map(({ when, faults }) =>
          faults.length === 1
            ? faults[0] + when
            : `${faults.join(', and ')}${when === '' ? '' : `, ${faults.length === 2 ? 'both' : 'all'}${when}`}`,
        )
        .join('; and ')}`;
    return `${harm} ${p.hasRequests ? 'as soon as clients make requests' : 'in the story as it is'}, without any added fault${p.hasMore === true ? '; the added steps show what can follow' : ''}`;
  },
};
