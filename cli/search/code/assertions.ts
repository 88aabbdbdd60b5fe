/** Whether a function that returns nothing could fail. A run cannot show that, so its source decides; in doubt it could. */

/** `should` begins an assertion of chai that may have no call. */
const FAILING = /\b(?:throw|return|false|null|should)\b(?<![=!]=\s*\w+)|\[native code\]/;
const HEAD = /^[\w$\s]*\(/;
const KEYWORD = /(?<![.\w$])(?:if|else|for|of|while|switch|function)\s*\(/g;
/** A function that is passed by its name may have assertions. */
const LIST_METHOD =
  /\.(?:every|some|forEach|map|flatMap|filter|find|findLast)\((?=\s*(?:function\b|(?:[\w$]+|\([^()]*\))\s*=>))/g;
/** `assert.exists(…)` is none: the server is an item of a list, or a variable of the function. */
const SERVER_METHOD = /(\]|[\w$]+)\??\.(?:read|exists|children|has)\(/g;
const VARIABLE = /([\w$]+)(?=\)?\s*=>|\s+of\b)/g;
const CALL = /[\w$)\].]\s*[(`]/;

export function mayAssert(code: (...values: never[]) => unknown): boolean {
  const source = String(code);
  const variables = new Set([']', ...(source.match(VARIABLE) ?? [])]);
  const rest = source
    .replace(HEAD, '')
    .replaceAll(LIST_METHOD, ';')
    .replaceAll(KEYWORD, ';')
    .replaceAll(SERVER_METHOD, (call, owner: string) => (variables.has(owner) ? ';' : call));
  return FAILING.test(source) || CALL.test(rest);
}
