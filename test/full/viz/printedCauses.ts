/** The list of a failure on the page, against what `zablab explain --json` prints. */
import { expect } from 'vitest';
import type { Cause } from '../../../viz/trace/protocol.ts';
import { SERVER_MARK } from '../../../viz/words/serverNames.ts';

interface Told {
  readonly atMs: number;
  readonly text: string;
}

export interface Printed {
  readonly atMs: number;
  readonly report: {
    readonly damage: string;
    readonly argument: readonly {
      readonly text: string;
      readonly name?: string;
      readonly stake?: string;
    }[];
    readonly harms: readonly (Told & { readonly name: string })[];
    readonly causes: readonly (Told & { readonly role: string })[];
  };
}

export const spaced = (text: string): string => text.replaceAll(SERVER_MARK, '').replaceAll('\u00a0', ' ');

export function expectCausesOf(report: Printed['report'], listed: readonly Cause[]): void {
  const causes = report.causes.map((cause) => ({ ...cause, text: spaced(cause.text) }));
  // Each cause of the page is one of the terminal's, and the bug and the harms are among them.
  const told = [...causes, ...report.harms, ...report.argument].map(({ text }) => text);
  const all = spaced([...told, report.damage].join('\n')).toLowerCase();
  const parts = listed.flatMap(({ text }) => spaced(text).split('\n'));
  const own = parts.map((text) => text.replace(/^\d+|; the same for .*/g, '').toLowerCase());
  const isDerived = /repeat the same steps|from here on, no write|^ leads epoch \d+$/;
  expect(own.filter((text) => !all.includes(text) && !isDerived.test(text))).toEqual([]);
  const textsOf = (...kinds: string[]) =>
    listed.filter(({ kind }) => kinds.includes(kind)).map(({ text }) => spaced(text));
  const argument = textsOf('held', 'broken', 'origin');
  // The whole argument is there, and takes the place of the step of the bug.
  const left = argument.reduce(
    (rest, text) => rest.replace(text, ''),
    spaced(report.argument.map(({ text }) => text).join('')),
  );
  expect(left.trim()).toBe('');
  const isOpen = report.argument.some(
    ({ name, stake }) => name === 'zxid' || (name === 'progress' && !stake),
  );
  const isArgued = argument.length > 0 && !isOpen;
  expect(textsOf('bug').map((text) => text.replace(/\n.*/, ''))).toEqual(
    causes.filter(({ role }) => role === 'bug' && !isArgued).map(({ text }) => text),
  );
  expect(listed.filter(({ kind }) => kind === 'harm')).toHaveLength(Math.max(1, report.harms.length));
}
