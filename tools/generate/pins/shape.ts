/** The shape of a JSON document: each path in it, and the types of what stands there. */

/** `servers[].id` → `number`; several types in the order of the alphabet: `null|number`. */
export type Shape = Readonly<Record<string, string>>;

export function shapeOf(...documents: readonly unknown[]): Shape {
  const types = new Map<string, Set<string>>();
  for (const document of documents) note(document, '', types);
  return Object.fromEntries(
    [...types].map(([path, seen]) => [path, [...seen].toSorted((a, b) => (a < b ? -1 : 1)).join('|')]),
  );
}

function note(value: unknown, path: string, types: Map<string, Set<string>>): void {
  const seen = types.get(path) ?? new Set();
  types.set(path, seen.add(typeOf(value)));
  if (Array.isArray(value)) for (const item of value as readonly unknown[]) note(item, `${path}[]`, types);
  else if (typeof value === 'object' && value !== null)
    for (const [key, field] of Object.entries(value))
      note(field, path === '' ? key : `${path}.${key}`, types);
}

const typeOf = (value: unknown): string =>
  value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;

/** @returns What a reader of the recorded shape would miss, or not understand, in `shape`. More fields are no loss. */
export function lossesIn(shape: Shape, recorded: Shape): readonly string[] {
  return Object.entries(recorded).flatMap(([path, types]) => {
    const now = shape[path];
    if (now === undefined) return [`${path} is gone`];
    const known = types.split('|');
    return now.split('|').every((type) => known.includes(type)) ? [] : [`${path} was ${types}, is ${now}`];
  });
}
