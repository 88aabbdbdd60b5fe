/** What a command says about a stored file, as far as each later release must say the same. Digests and times may change. */

export interface Outcome {
  readonly code: number;
  /** The names of the violated properties and guarantees, and of all other failures. */
  readonly violations: readonly string[];
  readonly [fact: string]: unknown;
}

interface Named {
  readonly name: string;
}

interface Document {
  readonly properties?: readonly (Named & { readonly mood: string; readonly held: boolean })[];
  /** Those of a client history have a `verdict`, and the rows of a search's table have a `result`. */
  readonly guarantees?: readonly (Named & { readonly verdict?: string; readonly result?: string })[];
  readonly checked?: readonly { readonly failures: readonly (Named & { readonly kind: string })[] }[];
  /** Of a replay. */
  readonly failure?: { readonly property: string } | null;
  readonly [field: string]: unknown;
}

/** These fields of a JSON document give the verdict, or show that the whole file was read. */
const FACTS = ['verdict', 'breaks', 'equal', 'leader', 'operations', 'runs', 'damaged', 'states', 'passed'];

/** @param json - The output of `--json`. A command that refuses its input has none. */
export function outcomeOf(code: number, json: string): Outcome {
  if (code === 2) return { code, violations: [] };
  const document = JSON.parse(json) as Document;
  const { properties = [], guarantees = [], checked = [], failure } = document;
  const violations = new Set([
    ...properties.filter(({ mood, held }) => mood !== 'sometimes' && !held).map(({ name }) => name),
    ...guarantees.filter(({ verdict }) => verdict === 'broken').map(({ name }) => name),
    // Other failures are named by sentences, whose wording may change.
    ...checked.flatMap(({ failures }) =>
      failures.map(({ kind, name }) => (kind === 'property' ? name : kind)),
    ),
    ...(failure ? [failure.property] : []),
  ]);
  const facts = FACTS.filter((field) => field in document && !Array.isArray(document[field]));
  const brokenRows = guarantees.filter(({ result }) => result === 'broken').map(({ name }) => name);
  return {
    code,
    violations: [...violations].toSorted(),
    ...(brokenRows.length > 0 && { brokenRows }),
    ...Object.fromEntries(facts.map((field) => [field, document[field]])),
  };
}

/** @returns The words of a command line. A word with spaces stands in double quotes. */
export const wordsOf = (line: string): readonly string[] =>
  (line.match(/"[^"]*"|\S+/g) ?? []).map((word) => word.replaceAll('"', ''));
