/** Runs the examples of `docs/reference/api.md` and prints what each of them prints, as JSON. */
import { readdirSync } from 'node:fs';

const folder = new URL('examples/', import.meta.url);
const outputs: Record<string, string> = {};
const print = console.log;
for (const name of readdirSync(folder).toSorted()) {
  const lines: string[] = [];
  console.log = (...values: readonly unknown[]) => lines.push(values.map(String).join(' '));
  await import(new URL(name, folder).href);
  outputs[name.replace('.ts', '')] = lines.join('\n').trimEnd();
}
print(JSON.stringify(outputs));
