/**
 * The search for rows: `node=3 kind=vote* t>=2s quorum`. Terms with an operator compare the columns of a row; other words are searched in its
 * sentence and its kind. A row must match all terms.
 */
import { readTimeFrom } from '../../../scenarios/story/syntax/time.ts';
import { type Columns, type Weight, weightNames } from '../../trace/columns.ts';
import { fits } from '../../../scenarios/text/glob.ts';

type Sign = '=' | '!=' | '>=' | '<=' | '>' | '<';

/** Columns that can be compared, by the names that are typed. */
export const queryKeys = ['node', 'peer', 'kind', 't', 'row', 'event', 'weight'] as const;
type QueryKey = (typeof queryKeys)[number];

export type Condition =
  | { readonly key: Exclude<QueryKey, 'kind'>; readonly sign: Sign; readonly values: readonly number[] }
  | { readonly key: 'kind'; readonly sign: '=' | '!='; readonly globs: readonly string[] };

export interface Query {
  readonly conditions: readonly Condition[];
  /** Lower case. */
  readonly words: readonly string[];
}

/** Why a term cannot be read. */
export interface QueryMistake {
  readonly term: string;
  readonly problem: 'unknownKey' | 'noNumber' | 'noTime' | 'noWeight' | 'noOrder' | 'noValue';
}

export const emptyQuery: Query = { conditions: [], words: [] };

/** @returns The query, or the first mistake in it. */
export function readQuery(text: string): Query | QueryMistake {
  const conditions: Condition[] = [];
  const words: string[] = [];
  for (const [term] of text.matchAll(/"[^"]*"?|[^\s&]+/g)) {
    const [, key, sign, value = ''] = /^([a-zA-Z]+)(!=|>=|<=|=|>|<)(.*)$/.exec(term) ?? [];
    if (key === undefined) {
      const word = term.replaceAll('"', '').toLowerCase();
      if (word !== '') words.push(word);
      continue;
    }
    const condition = readCondition(key.toLowerCase(), sign as Sign, value);
    if (typeof condition === 'string') return { term, problem: condition };
    conditions.push(condition);
  }
  return { conditions, words };
}

export const isMistake = (query: Query | QueryMistake): query is QueryMistake => 'problem' in query;

const otherNames: Readonly<Record<string, QueryKey>> = { server: 'node', time: 't' };

function readCondition(typed: string, sign: Sign, value: string): Condition | QueryMistake['problem'] {
  const key = otherNames[typed] ?? queryKeys.find((known) => known === typed);
  if (key === undefined) return 'unknownKey';
  const values = value.split(',').filter((one) => one !== '');
  if (values.length === 0) return 'noValue';
  const isOrder = sign !== '=' && sign !== '!=';
  if (isOrder && (values.length > 1 || key === 'kind')) return 'noOrder';
  if (key === 'kind') {
    const globs = values.map((one) => one.toLowerCase());
    return isOrder ? 'noOrder' : { key, sign, globs };
  }
  const numbers = values.map((one) => numberOf(key, one));
  if (numbers.includes(null)) return key === 't' ? 'noTime' : key === 'weight' ? 'noWeight' : 'noNumber';
  return { key, sign, values: numbers.filter((one) => one !== null) };
}

function numberOf(key: Exclude<QueryKey, 'kind'>, text: string): number | null {
  if (key === 'weight') {
    const place = weightNames.indexOf(text.toLowerCase() as Weight);
    return place < 0 ? null : place;
  }
  if (key === 't') {
    const us = readTimeFrom(text, 0);
    return typeof us === 'number' ? us : null;
  }
  return /^\d{1,9}$/.test(text) ? Number(text) : null;
}

/** @returns Whether a row meets a condition, by its number. */
export function testOf(condition: Condition, columns: Columns): (row: number) => boolean {
  if (condition.key === 'kind') {
    const { kinds, kindNames } = columns;
    const isMeant = kindNames.map((name) => condition.globs.some((glob) => fits(glob, name.toLowerCase())));
    const wanted = condition.sign === '=';
    return (row) => isMeant[kinds[row] ?? 0] === wanted;
  }
  const { sign, values } = condition;
  const numbers = numbersOf(condition.key, columns);
  const [value = 0] = values;
  switch (sign) {
    case '=':
      return (row) => values.includes(numbers(row));
    case '!=':
      return (row) => !values.includes(numbers(row));
    case '>=':
      return (row) => numbers(row) >= value;
    case '<=':
      return (row) => numbers(row) <= value;
    case '>':
      return (row) => numbers(row) > value;
    case '<':
      return (row) => numbers(row) < value;
  }
}

function numbersOf(key: Exclude<QueryKey, 'kind'>, columns: Columns): (row: number) => number {
  const { nodes, peers, times, events, weights } = columns;
  switch (key) {
    case 'node':
      return (row) => nodes[row] ?? 0;
    case 'peer':
      return (row) => peers[row] ?? 0;
    case 't':
      return (row) => times[row] ?? 0;
    case 'row':
      return (row) => row;
    case 'event':
      return (row) => events[row] ?? 0;
    case 'weight':
      return (row) => weights[row] ?? 0;
  }
}
