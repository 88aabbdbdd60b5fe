/**
 * Whether it means anything when a function of the released forms returns nothing. A run cannot show that, so its source must: a function can
 * assert only if it has `throw`, or a word that is neither its own nor a harmless one.
 */

type Code = (...values: never[]) => unknown;

/** Texts and comments, and the sign that begins a template, a pattern or a division. */
const LITERAL = /'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|\/\/.*|\/\*[^]*?\*\/|[`/]/g;
/** Parameters with a default value do not match. */
const HEAD = /^(?:[\w$\s]*\(([\w$\s,:{}[\]]*)\)\s*(?:=>)?|([\w$]+)\s*=>)\s*/;
const DECLARATION =
  /\([\w$\s,:{}[\]]*\)\s*=>|[\w$]+\s*=>|\bfunction\s*\([\w$\s,:{}[\]]*\)|\b(?:const|let|var)\b\s*(?:[\w$]+|[{[][\w$\s,:]*[}\]])/g;
/** With the dot of a field, and the parenthesis of a call. */
const WORD = /((?<!\.\.)\.\s*)?(?<![\w$])([A-Za-z_$][\w$]*)(\s*(?:\?\.)?\()?/g;

const HARMLESS = new Set(
  `const let var if else for of in while break continue function new typeof void true false null undefined return
  console Math Number String Boolean Array Object Set Map`.split(/\s+/),
);
const OF_SERVER = new Set(['read', 'exists', 'children', 'has', 'version', 'owner']);

const sourceOf = (code: Code): string =>
  String(code).replaceAll(LITERAL, (text) => (text.length === 1 ? '\0' : text.startsWith('/') ? ' ' : '1'));

export function mayAssert(code: Code): boolean {
  const source = sourceOf(code);
  const head = HEAD.exec(source);
  if (head === null || /[^\s -~]|\\/.test(source)) return true;
  const body = source.slice(head[0].length);
  const own = new Set([head[1], head[2], ...(body.match(DECLARATION) ?? [])].join().match(/[\w$]+/g));
  return [...body.matchAll(WORD)].some(([, dot, word = '', call]) => {
    // Such as `should` of chai, which asserts without a call.
    if (word in Object.prototype) return true;
    const isOwn = own.has(word) && (call === undefined || OF_SERVER.has(word));
    return dot === undefined && !HARMLESS.has(word) && !isOwn;
  });
}

/** Whether it can fail although it returns nothing where it holds: it asserts, or it gives a false value or a finding in so many words. */
export function failsAloud(code: Code): boolean {
  const source = sourceOf(code);
  const hasResult = /\breturn\b/.test(source) || !source.trimEnd().endsWith('}');
  return mayAssert(code) || (hasResult && /(?:\breturn|[?:])\s*(?:false|null|0|!1|\{)/.test(source));
}

/** Whether `observe` has a way to say that a case holds. Then a call that returns this has had nothing to judge. */
export function saysHolds(observe: Code, silence: null | undefined): boolean {
  const source = sourceOf(observe);
  if (/(?:\breturn|[?:]|=>)\s*(?:true\b|!0|(?:[\w$]+\.)?HELD\b)/.test(source)) return true;
  // The first releases had only null and findings, which other code may make.
  return silence === undefined && /\breturn\b(?!\s*(?:false|null|undefined|void|!1|[{};]))/.test(source);
}
