/**
 * Phrases that no engineer would write, and what to write instead: the glossary of CONTRIBUTING.md, as a check.
 * `npx tsx test/repo/wording.ts PATH…` lists where they stand in catalogues, comments, documents and test titles.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

/** A phrase, and the plain words for it. */
interface Rule {
  readonly phrase: RegExp;
  readonly instead: string;
}

const rules: readonly Rule[] = [
  { phrase: /\b(?:told|tells)\b/i, instead: 'prints, reports, says, shows' },
  { phrase: /\bwhoever\b/i, instead: 'the user, the client, the server that …' },
  { phrase: /\bsomebody\b/i, instead: 'a user, a server, another process' },
  { phrase: /\bnobody\b/i, instead: 'no server, no one' },
  { phrase: /\beverybody\b/i, instead: 'each server, all servers' },
  { phrase: /\banew\b/i, instead: 'again' },
  { phrase: /\bmend(?:s|ed|ing)?\b/i, instead: 'fix' },
  { phrase: /\bany more\b/i, instead: 'no longer, not … now' },
  { phrase: /\bis none\b/i, instead: 'there is no …, it has no …' },
  { phrase: /\b(?:of|by) (?:ours|yours|theirs)\b/i, instead: 'built-in, our own, your own' },
  { phrase: /\bas often as (?:you|one) likes?\b/i, instead: 'repeatable' },
  { phrase: /\bc(?:ame|omes?) about\b/i, instead: 'happened, was reached' },
  { phrase: /\bfor ever\b/i, instead: 'forever, without end' },
  { phrase: /\ba (?:fault|request|server|line|message|run) more\b/i, instead: 'another …' },
  {
    // A server may lag behind another, and a request may wait behind one or behind a cut.
    phrase:
      /(?<!\b(?:is|are|lags?|stays?|waits?|waited|quorum|bugs?) )\bbehind (?!(?:a|the) (?:cut|same interface)\b)(?:an?|the|its?|them|their|th[eo]se|that|this|all|each|every|one|some|what|which|how|so|\d)\b/i,
    instead: 'after',
  },
  { phrase: /\b(?:right|just|directly|long) behind\b/i, instead: 'right after' },
  { phrase: /\bdials all\b/i, instead: 'redials' },
  { phrase: /\b(?:stands?|stood|standing) still\b/i, instead: 'is paused, stalls' },
  {
    phrase:
      /(?<=\w )(?<!\bthere )(?:is|are|was|were) no (?!(?:longer|more|less|better|worse|lower|higher|later)\b)\w+/i,
    instead: 'is not a …',
  },
  { phrase: /\basked and (?:was|were) answered\b/i, instead: 'requests and replies' },
  { phrase: /\b(?:happenings|(?:a|one|each|every|the) happening)\b/i, instead: 'event' },
  { phrase: /\bso (?:many|much|long|often)\b(?!(?: \w+)? (?:that|as)\b)/i, instead: 'this many, this long' },
  { phrase: /\b(?:go|goes|going|gone|went) on\b(?! the wire)/i, instead: 'continues, resumes' },
  { phrase: /\bbroken propert(?:y|ies)\b/i, instead: 'violated property' },
];

/** Lines that need such a word: names of files, messages and properties, and the glossary itself. */
const exceptions: readonly RegExp[] = [
  /that-the-model-mends\.md/,
  /'told[./]/,
  /'\/next', 'go on'/,
  /a write reaches everybody/,
  /command: { nobody: 'understands' }/,
  /^\| .* \| (?:tells|unless told|whoever|[a-z]*body|anew|mend,|dials all|goes on|so many|is no|broken)/,
];

/** @returns A line for each phrase found in the text of `file`: place, phrase, and what to write instead. */
export function phrasesIn(file: string, text: string): readonly string[] {
  return text.split('\n').flatMap((line, index) =>
    exceptions.some((exception) => exception.test(line))
      ? []
      : rules.flatMap(({ phrase, instead }) => {
          const found = phrase.exec(line);
          return found === null ? [] : [`${file}:${index + 1}: "${found[0]}" → ${instead}: ${line.trim()}`];
        }),
  );
}

/** @returns The files below `paths` that people read, as git knows them: source, tests, documents. */
export function writtenFiles(paths: readonly string[]): readonly string[] {
  const { stdout } = spawnSync('git', ['ls-files', '--cached', '--others', '--exclude-standard', ...paths], {
    encoding: 'utf8',
  });
  return stdout
    .split('\n')
    .filter(
      (name) =>
        /\.(?:tsx?|mjs|css|md)$/.test(name) &&
        !/^(?:test\/repo\/wording\.|test\/compat\/|CHANGELOG)/.test(name),
    );
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const files = writtenFiles(process.argv.slice(2));
  const found = files.flatMap((file) => phrasesIn(file, readFileSync(file, 'utf8')));
  for (const line of found) console.log(line);
  console.log(`${found.length} phrases in ${files.length} files`);
}
