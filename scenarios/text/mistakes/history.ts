/** Errors in histories of clients: English. */
import { alternatives } from '../format.ts';

/** What a reader of EDN can expect. */
export type EdnPart = 'value' | 'quote' | 'bracket';

const parts: Readonly<Record<EdnPart, string>> = {
  value: 'a value',
  quote: 'a closing double quote',
  bracket: 'a closing bracket',
};

export const historyInEnglish = {
  'history.empty': () => 'expected a client history with at least one operation, found none',
  'history.notRegisters': () =>
    'an initial value and the meaning of a failed :cas apply to the registers of Jepsen, and this is a history of znodes',
  'history.notOfOperation': (p: { key: string; op: string }) => `a "${p.op}" has no "${p.key}"`,
  'history.badTimes': (p: { from: number; to: number }) =>
    `the reply comes before the request: expected at least ${p.from}, found ${p.to}`,
  'history.notEdn': (p: { expected: EdnPart; found: string | null }) =>
    `this is not EDN: expected ${parts[p.expected]}, found ${p.found === null ? 'the end of the file' : `"${p.found}"`}`,
  'history.notLog': () => 'expected a process, a type, a function and a value, such as "0 :invoke :write 3"',
  'history.noEntry': () => 'expected only maps, such as {:process 0, :type :invoke, :f :read, :value nil}',
  'history.noKeyword': (p: { key: string }) => `expected a keyword as :${p.key}, such as ${exampleOf[p.key]}`,
  'history.badType': (p: { found: string }) =>
    `unknown type ":${p.found}": expected :invoke, :ok, :fail or :info`,
  'history.badFunction': (p: { found: string; known: readonly string[] }) => {
    const known = p.known.map((name) => `:${name}`);
    return `cannot check the operation ":${p.found}": expected ${alternatives(known, 'en')}`;
  },
  'history.badCas': () => 'expected two values for :cas, the expected and the new one: [1 2]',
  'history.order': (p: { process: string; expected: 'request' | 'reply' }) =>
    p.expected === 'reply'
      ? `process ${p.process} begins an operation before its last one is over: expected :ok, :fail or :info`
      : `process ${p.process} has no operation that this could end: expected :invoke`,
};

const exampleOf: Readonly<Record<string, string>> = { type: ':invoke', f: ':read' };
