/** The verbs of interventions and their arguments, in the order of menus and help. Reader, writer and help use this table. */
import { type VerbName, verbNames, verbRecords } from '../verbs/all.ts';
import type { VerbGroup, Written } from '../verbs/record.ts';
import { answeredVerbs } from '../words/replies.ts';
import { errors, type Part, time } from './parts.ts';
import { serviceVerbs } from '../verbs/znodes.ts';

/** A `multi` has a list of changes, for which there are no words. */
export type InterventionName = Exclude<VerbName, 'multi'>;

/** The subject of a verb, for menus. */
type InterventionGroup = VerbGroup;

export interface InterventionVerb {
  readonly verb: InterventionName;
  readonly group: InterventionGroup;
  /** Whether the verb stands for an object even where no word follows. */
  readonly isObject: boolean;
  /** The required words, in their order. */
  readonly needs: readonly Part[];
  /** They follow the required words in any order. */
  readonly options: readonly Pick<Written, 'key' | 'part'>[];
  /** The whole intervention as the help shows it: `cut A-B A>B [for TIME]`. */
  readonly usage: string;
}

/** In the order of menus and help. */
export const interventionVerbs: readonly InterventionVerb[] = verbNames.flatMap((verb) => {
  const { group, takes, fields, end } = verbRecords[verb];
  if (takes.written === null) return [];
  const written: readonly Written[] = [
    ...takes.written(verb),
    ...Object.entries(fields).flatMap(([key, field]) => field.written(key)),
    ...(end === null ? [] : [{ key: 'for', part: time('for') }]),
  ];
  const needs = written.filter(({ isPlaced }) => isPlaced).map(({ part }) => part);
  const options = written.filter(({ isPlaced }) => isPlaced !== true);
  const usage = [
    verb,
    ...needs.map((part) => part.usage),
    ...options.map(({ key, part }) => `[${key === null ? '' : `${key} `}${part.usage}]`),
  ].join(' ');
  return [
    {
      verb: verb as InterventionName,
      group,
      isObject: Object.hasOwn(serviceVerbs, verb),
      needs,
      options: answeredVerbs.includes(verb) ? [...options, { key: 'error', part: errors }] : options,
      usage,
    },
  ];
});
