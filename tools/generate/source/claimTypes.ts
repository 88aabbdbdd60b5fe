/** Derives a table from the types of all that a claim receives, so that a claim in JavaScript is held to the same types. */
import { fileURLToPath } from 'node:url';
import ts from 'typescript';

const file = fileURLToPath(new URL('../../../scenarios/run/claims/roots.ts', import.meta.url));
const ROOTS = `
import type { ClaimView } from '../ensembleView.ts';
import type { EventKind } from './eventTypes.ts';
import type { ClaimEvent } from './forms.ts';
declare const view: ClaimView<unknown>, word: EventKind, events: { [Kind in EventKind]: ClaimEvent<Kind> };
`;

const options = { strict: true, module: ts.ModuleKind.NodeNext, types: [] };
const host = ts.createCompilerHost(options);
host.readFile = (name) => (name.endsWith('/claims/roots.ts') ? ROOTS : ts.sys.readFile(name));
const program = ts.createProgram([file], options, host);
const checker = program.getTypeChecker();

const rows: string[] = [];
const places = new Map<ts.Type, number>();
const begun = new Set<ts.Type>();

/** @returns The place of the type in `rows`. Equal types share one, unless they contain themselves. */
function placeOf(type: ts.Type): number {
  const known = places.get(type);
  if (known !== undefined) return known;
  if (begun.has(type)) {
    places.set(type, rows.length);
    return rows.push('') - 1;
  }
  begun.add(type);
  const row = rowOf(type);
  const place = places.get(type) ?? (rows.includes(row) ? rows.indexOf(row) : rows.length);
  rows[place] = row;
  places.set(type, place);
  return place;
}

function kindOf(type: ts.Type): string {
  const { flags } = type;
  if (type.isStringLiteral()) return 'word';
  if (flags & ts.TypeFlags.StringLike) return 'string';
  if (flags & ts.TypeFlags.NumberLike) return 'number';
  if (flags & ts.TypeFlags.BooleanLike) return 'boolean';
  if (flags & ts.TypeFlags.Null) return 'null';
  if (flags & (ts.TypeFlags.Undefined | ts.TypeFlags.Never)) return 'undefined';
  if (checker.isArrayLikeType(type) && !(flags & ts.TypeFlags.Any)) return 'list';
  if (type.getCallSignatures().length > 0) return 'method';
  const isOpaque = type.isClass() && type.symbol.name !== 'ServerView';
  const hasFixedFields =
    flags & ts.TypeFlags.StructuredType && checker.getIndexInfosOfType(type).length === 0;
  return hasFixedFields && !isOpaque ? 'object' : 'unknown';
}

function fieldsOf(type: ts.Type): string {
  const fields = type.getProperties().filter(({ name }) => /^[a-z]\w*$/i.test(name));
  return `{ ${fields.map((field) => `${field.name}: ${placeOf(checker.getTypeOfSymbol(field))}`).join(', ')} }`;
}

function rowOf(type: ts.Type): string {
  const members = type.isUnion() ? type.types : [type];
  const ofKind = (kind: string) => members.filter((member) => kindOf(member) === kind);
  const quoted = (words: readonly string[]) => words.toSorted().map((word) => `'${word}'`);
  const placesOf = (types: readonly (ts.Type | undefined)[]) =>
    types.flatMap((inner) => (inner === undefined ? [] : String(placeOf(inner))));
  const parts = {
    words: quoted(members.flatMap((member) => (member.isStringLiteral() ? member.value : []))),
    plain: quoted(
      ['string', 'number', 'boolean', 'null', 'undefined', 'unknown'].filter(
        (kind) => ofKind(kind).length > 0,
      ),
    ),
    items: placesOf(ofKind('list').map((list) => list.getNumberIndexType())),
    results: placesOf(ofKind('method').map((method) => method.getCallSignatures()[0]?.getReturnType())),
    variants: ofKind('object').map(fieldsOf),
  };
  const filled = Object.entries(parts).filter(([, values]) => values.length > 0);
  return `{ ${filled.map(([name, values]) => `${name}: [${values.join(', ')}]`).join(', ')} }`;
}

const declarations = program.getSourceFile(file)?.statements.find(ts.isVariableStatement)?.declarationList;
const [view, word, events] = (declarations?.declarations ?? []).map((root) =>
  checker.getTypeAtLocation(root),
);
if (view === undefined || word === undefined || events === undefined) throw new Error('no types of claims');

// The names of all events get a row, too: a helper may be written for more events than one claim watches.
placeOf(word);
const placeOfView = placeOf(view);
const placesOfEvents = fieldsOf(events);

export const claimTypesSource = `// Written by \`npm run docs\` from the types of views and events (tools/generate/source/claimTypes.ts).
/* oxlint-disable max-lines -- one table */
import type { DeclaredType } from './declaredType.ts';

export const VIEW = ${placeOfView};

// biome-ignore format: generated
export const EVENTS: Readonly<Record<string, number>> = ${placesOfEvents};

// biome-ignore format: one line for each type
export const TYPES: readonly DeclaredType[] = [
${rows.map((row) => `  ${row},`).join('\n')}
];
`;
