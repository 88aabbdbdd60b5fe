/** Text of SVG and HTML, and the scales of charts. */

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&apos;',
};

/**
 * Characters that XML 1.0 cannot contain, even as entities: control characters, lone surrogates, two
 * noncharacters.
 */
const IMPOSSIBLE = /[^\t\n\r\u0020-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu;

/** @returns Text that stays text in XML and HTML, also in attributes. */
export const escapeMarkup = (text: string): string =>
  text
    .replaceAll(IMPOSSIBLE, '\uFFFD')
    .replaceAll(/[&<>"']/g, (character) => ENTITIES[character] ?? character);

type Attributes = Readonly<Record<string, string | number>>;

/** @param inside - Markup. */
export function element(name: string, attributes: Attributes, inside = ''): string {
  const written = Object.entries(attributes).map(([key, value]) => {
    const text = typeof value === 'number' ? String(Math.round(value * 100) / 100) : value;
    return ` ${key}="${escapeMarkup(text)}"`;
  });
  return `<${name}${written.join('')}>${inside}</${name}>`;
}

export const label = (
  text: string,
  x: number,
  y: number,
  anchor: 'start' | 'middle' | 'end' = 'start',
): string => element('text', { x, y, 'text-anchor': anchor }, escapeMarkup(text));

const STEPS = [1, 2, 5, 10];

/** @returns About `count` round, whole numbers from 0 to `max`. */
export function ticks(max: number, count: number): readonly number[] {
  const rough = Math.max(max / count, 1);
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * (STEPS.find((one) => one * power >= rough) ?? 10);
  return Array.from({ length: Math.floor(max / step) + 1 }, (_, index) => index * step);
}

/** A whole page without scripts. Its colours follow the reader's choice of light or dark. */
export const page = (title: string, language: string, body: readonly string[]): string =>
  [
    '<!doctype html>',
    `<html lang="${language}">`,
    '<meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width">',
    `<title>${escapeMarkup(title)}</title>`,
    `<style>${STYLE}</style>`,
    `<h1>${escapeMarkup(title)}</h1>`,
    ...body,
    '</html>',
    '',
  ].join('\n');

const STYLE = `
:root { color-scheme: light dark; --a: #2563a8; --b: #c2571a; --line: #8886; }
@media (prefers-color-scheme: dark) { :root { --a: #7db4ee; --b: #f0a06a; } }
body { font: 16px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem; }
h1 { font-size: 1.5rem } h2 { font-size: 1.2rem; margin-top: 2rem } h3 { font-size: 1rem }
svg { width: 100%; height: auto; } svg text { font-size: 13px; fill: currentColor; }
.a { fill: var(--a) } .b { fill: var(--b) } .grid { stroke: var(--line) }
path.a { fill: none; stroke: var(--a); stroke-width: 2 }
table { border-collapse: collapse } th, td { text-align: left; padding: .2rem 1rem .2rem 0; vertical-align: top }
td.n, th.n { text-align: right; font-variant-numeric: tabular-nums }
pre, code { font: 14px/1.5 ui-monospace, monospace } pre { overflow-x: auto }
`;
