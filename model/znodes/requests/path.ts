/** Which paths a client sends and a server takes. Source: `PathUtils.validatePath`. */

const NUL = 0;
const SLASH = 0x2f;
const DOT = 0x2e;

/** @returns What a real client's exception says; null where the path is valid. */
export function pathMistake(path: string): string | null {
  if (path === '') return 'Path length must be > 0';
  if (!path.startsWith('/')) return 'Path must start with / character';
  if (path === '/') return null;
  if (path.endsWith('/')) return 'Path must not end with / character';
  for (let index = 1; index < path.length; index++) {
    const reason = mistakeAt(path, index);
    if (reason !== null) return `Invalid path string "${path}" caused by ${reason} @${index}`;
  }
  return null;
}

/** @returns The same for a sequential create. Its number is still to come, so the path may end with a slash. */
export const sequentialPathMistake = (path: string): string | null => pathMistake(`${path}1`);

function mistakeAt(path: string, index: number): string | null {
  const code = path.charCodeAt(index);
  if (code === NUL) return 'null character not allowed';
  if (code === SLASH) return path.charCodeAt(index - 1) === SLASH ? 'empty node name specified' : null;
  if (code === DOT) return endsDots(path, index) ? 'relative paths not allowed' : null;
  return isRefused(code) ? 'invalid character' : null;
}

/** @returns Whether a component that is one dot or two ends here. */
function endsDots(path: string, index: number): boolean {
  if (index + 1 < path.length && path.charCodeAt(index + 1) !== SLASH) return false;
  const before = path.charCodeAt(index - 1) === DOT ? index - 2 : index - 1;
  return path.charCodeAt(before) === SLASH;
}

/** Control characters, surrogates (so all beyond the basic plane), the private use area, and the last 16 codes. */
const isRefused = (code: number): boolean =>
  code <= 0x1f ||
  (code >= 0x7f && code <= 0x9f) ||
  (code >= 0xd800 && code <= 0xf8ff) ||
  (code >= 0xfff0 && code <= 0xffff);
