/**
 * Whether the source of `always` proves that it only returns undefined and throws nothing, as with a forgotten `return`. A run cannot show
 * that. The proof knows a few words; a function with any other word, such as the name of an assertion, may fail.
 */

/** Texts and comments, and the sign that begins a template, a pattern or a division. */
const LITERAL = /'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|\/\/.*|\/\*[^]*?\*\/|[`/]/g;
/** Parameters with a default value do not match. */
const HEAD = /^(?:[\w$\s]*\(([\w$\s,:{}[\]]*)\)\s*(?:=>)?|([\w$]+)\s*=>)\s*/;
const DECLARATION =
  /\([\w$\s,:{}[\]]*\)\s*=>|[\w$]+\s*=>|\bfunction\s*\([\w$\s,:{}[\]]*\)|\b(?:const|let|var)\b\s*(?:[\w$]+|[{[][\w$\s,:]*[}\]])/g;
/** With the dot of a field, and the parenthesis of a call. */
const WORD = /((?<!\.\.)\.\s*)?(?<![\w$])([A-Za-z_$][\w$]*)(\s*(?:\?\.)?\()?/g;
/** An expression whose value is undefined, a server or a write. */
const WITHOUT_RESULT = /^(?:[\w$]+\.)?(?:servers|answered)(?:\.filter\(\))*\.(?:forEach|find|findLast)\(\)$/;

const HARMLESS = new Set(
  `const let var if else for of in while break continue function new typeof void true false null undefined
  console Math Number String Boolean Array Object Set Map`.split(/\s+/),
);
const OF_SERVER = new Set(['read', 'exists', 'children', 'has']);

export function cannotFail(code: (...values: never[]) => unknown): boolean {
  const source = String(code).replaceAll(LITERAL, (text) =>
    text.length === 1 ? '\0' : text.startsWith('/') ? ' ' : '0',
  );
  const head = HEAD.exec(source);
  if (head === null || /[^\s -~]|\\/.test(source)) return false;
  const body = source.slice(head[0].length).trim();
  if (!body.startsWith('{') && !WITHOUT_RESULT.test(withoutArguments(body))) return false;
  const own = new Set([head[1], head[2], ...(body.match(DECLARATION) ?? [])].join().match(/[\w$]+/g));
  return [...body.matchAll(WORD)].every(([, dot, word = '', call]) => {
    // Such as `should` of chai, which asserts without a call.
    if (word in Object.prototype) return false;
    return (
      dot !== undefined ||
      HARMLESS.has(word) ||
      (own.has(word) && (call === undefined || OF_SERVER.has(word)))
    );
  });
}

/** @returns `a.b()` for `a .b(c(d))`. */
function withoutArguments(expression: string): string {
  let [depth, outer] = [0, ''];
  for (const sign of expression.replaceAll(/\s/g, '')) {
    if (sign === ')') depth--;
    if (depth === 0) outer += sign;
    if (sign === '(') depth++;
  }
  return outer;
}
