/** Programs that change no file: what they print, where that can be known. */
import { isKnown, sequence, UNKNOWN } from './words.ts';

/** They change nothing that ZooKeeper reads. */
export const HARMLESS: ReadonlySet<string> = new Set(
  'set mkdir chown chgrp chmod sleep ulimit umask sync trap true : sysctl'.split(' '),
);

/** What they print may depend on the machine. */
export const READERS: ReadonlySet<string> = new Set(
  `awk basename cut date df dig dirname egrep env expr getent grep head host hostname id ls nc nslookup ping printenv printf pwd
   rev seq stat tail tr uname wc whoami`.split(/\s+/),
);

export const MAY_FAIL = /^(?:dig|e?grep|expr|getent|host|ls|nc|nslookup|ping|printenv|stat)$/;

/** @returns What `s/TEXT/OTHER/` of sed does to a line, if TEXT has at most one `.*` or `[^:]*`; null for any other script. */
export function substitutionOf(script: string): ((line: string) => string) | null {
  const [command, pattern = '', other = '', flags, more] = script.split(
    /^s[/|#,]/.test(script) ? (script[1] ?? '') : '/',
  );
  const isPlain =
    /^\^?(?:[\w.:=#;@ -]|\\\.)+$/.test(
      pattern.replace(/(?:\.|\[\^[\w:;, ]\])\*|\$$/, '').replace(/\$$/, ''),
    ) &&
    !/[\\&]/.test(other) &&
    other.length < 300;
  if (command !== 's' || !isPlain || more !== undefined || (flags !== '' && flags !== 'g')) return null;
  return (line) => (line.length > 3_000 ? UNKNOWN : line.replace(new RegExp(pattern, flags), () => other));
}

const unescaped = (text: string): string => text.replaceAll('\\n', '\n').replaceAll('\\t', '\t');

/** @param host - Its full name. @returns Without the last line feed; null if it is not known. */
export function printedBy(
  name: string,
  words: readonly string[],
  input: string,
  host: string,
): string | null {
  const line = words.join(' ');
  const [first = '', ...others] = words;
  if (name === 'echo') return first === '-e' ? unescaped(others.join(' ')) : first === '-n' ? UNKNOWN : line;
  if (name === 'printf') {
    const text = unescaped(first).replaceAll(/%[sd]/g, () => others.shift() ?? '');
    return others.length > 0 || first.replaceAll(/%[sd]/g, '').includes('%') ? null : text.replace(/\n$/, '');
  }
  if (name === 'hostname') {
    const [short = '', ...domain] = host.split('.');
    if (line === '' || line === '-s') return short;
    return line === '-d' ? domain.join('.') : line === '-f' ? host : null;
  }
  if (name === 'seq' && words.length <= 2)
    return sequence(words.length === 1 ? 1 : Number(first), Number(words.at(-1))).join('\n');
  if (name === 'expr' && /^\d+ [+-] \d+$/.test(line)) return String(Number(first) + Number(others.join('')));
  if (!isKnown(input) || input.includes('\n')) return null;
  if (name === 'rev' && line === '') return input.split('').toReversed().join('');
  const [, separator, field] =
    /^(?:cut -d|awk -F) ?(\S) (?:-f ?|\{ ?print \$)(\d+|NF)(?: ?\})?$/.exec(`${name} ${line}`) ?? [];
  if (separator === undefined) return null;
  return input.split(separator).at(field === 'NF' ? -1 : Number(field) - 1) ?? null;
}
