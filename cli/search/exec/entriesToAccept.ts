/** The entries for `--accept` that cover the failures of a search. */
import { homedir, tmpdir } from 'node:os';
import {
  accepts,
  messagePattern,
  pathPattern,
  type Signature,
  steady,
} from '../../../search/exec/accepted.ts';
import { type CommandRun, requestsIn } from './commandRun.ts';
import { type Ending, signatureOf } from './endings.ts';

export class EntriesToAccept {
  /** By the name of the failure. Runs are large, so only this much is kept of them. */
  private readonly cases = new Map<
    string,
    { readonly seen: Signature; readonly faults: readonly string[] }[]
  >();
  private readonly repeated = new Map<string, readonly string[]>();
  private readonly clean: readonly CommandRun[];
  private readonly folders: readonly string[];

  constructor(clean: readonly CommandRun[], directory: string) {
    this.clean = clean;
    this.folders = [directory, tmpdir(), homedir()].filter(({ length }) => length > 3);
  }

  add(ending: Ending, run: CommandRun): void {
    const requests = this.clean.map(requestsIn);
    const { faults } = signatureOf(ending, run, (path) => pathPattern(path, requests));
    const cases = this.cases.get(ending.name) ?? [];
    this.cases.set(ending.name, [...cases, { seen: signatureOf(ending, run), faults }]);
  }

  /** @param messages - Of runs with the same faults. What differs between them is left open. */
  addRepeated({ name }: Ending, messages: readonly string[]): void {
    this.repeated.set(name, messages);
  }

  /** @returns As few as accept each run with one of these failures, in an order that does not depend on the search. */
  of(endings: readonly Ending[]): readonly Signature[] {
    const entries: Signature[] = [];
    for (const { name } of endings) {
      const repeated = this.repeated.get(name) ?? [];
      const varies = new Set(repeated.map(steady)).size > 1;
      const cases = (this.cases.get(name) ?? []).toSorted((a, b) => a.faults.length - b.faults.length);
      for (const { seen, faults } of cases) {
        if (entries.some((entry) => accepts(entry, seen))) continue;
        const message = messagePattern(seen.message, varies ? repeated : [], this.folders);
        entries.push({ ...seen, test: seen.test && steady(seen.test), message, faults });
      }
    }
    return entries.toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1));
  }
}
