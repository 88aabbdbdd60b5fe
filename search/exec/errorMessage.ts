/** Finds the error that ended a command in its output. Client libraries log errors that they have handled, so the last line is the last resort. */

export interface CommandError {
  /** Empty if the output has none. */
  readonly message: string;
  /** A client library raises it when its connection or session is lost. */
  readonly isOfConnection: boolean;
  /** As its runner names it; null if the output does not. */
  readonly test: string | null;
}

type Errors = readonly Pick<CommandError, 'message' | 'test'>[];

const ofTest = (test: string | undefined, messages: readonly string[]): Errors =>
  messages.map((message) => ({ message, test: test ?? null }));

/** Of Java, Curator, kazoo, Node, C and Go. */
const OF_CONNECTION =
  /Connection_?Loss|Session_?(?:Expired|Moved)|ConnectionClosedError|RetryFailedError|(?:connection loss|session expired)$|zk: (?:connection closed|could not connect|session (?:has been expired|moved))/i;
const ASSERTION = /^[\w.$]*Assertion\w*\b|^assert\b/;

export const isAssertion = (message: string): boolean => ASSERTION.test(message);
/** Other errors of kazoo and Node's client. */
const OF_LIBRARY = /^kazoo\.\w+\.|^[A-Z_]+: Exception|^Exception \{/;
/** It says only that a child process has failed. */
const OF_CHILD = /CalledProcessError|^Error: Command failed|^exit status \d|^g?make\S*: |^npm (?:ERR!|error)/;
const OF_SOCKET = /^(?:Connection\w*|BrokenPipe|OS|Timeout)Error\b/;
/** What kazoo and the C client log about their connections, possibly after the program's last line. */
const LIBRARY_LOG =
  /kazoo\.\w+:|^(?:Connection (?:dropped|closed|time-out)|Transition to CONNECTING|Session has expired|Failed connecting)|:ZOO_[A-Z]+@/;
const JS_FRAME = /^\s+at .*:\d+:\d+\)?(?: \{)?$/;
// oxlint-disable-next-line no-control-regex -- Colours.
const COLOUR = /\u001B\[[\d;]*[A-Za-z]/g;

type Lines = readonly string[];

const linesOf = (text: string): Lines => text.replace(COLOUR, '').split(/\r\n?|\n/);

const matches = (lines: Lines, pattern: RegExp): Lines =>
  lines.flatMap((line) => pattern.exec(line)?.[1] ?? []);

/** @returns The lines between those that match. */
function sections(lines: Lines, heading: RegExp): readonly Lines[] {
  const starts = lines.flatMap((line, index) => (heading.test(line) ? [index] : []));
  return starts.map((start, at) => lines.slice(start, starts[at + 1]));
}

/** The last exception of each failed test, and the assertions that failed before it. */
const ofPytest = (lines: Lines): Errors =>
  sections(lines, /^_+ \S.* _+$/).flatMap((section) => {
    const firsts = section.filter(
      (line, index) => /^E\s/.test(line) && !/^E\b/.test(section[index - 1] ?? ''),
    );
    const errors = matches(firsts, /^E\s+(\S.*)/)
      .toReversed()
      .filter((error, index) => index === 0 || ASSERTION.test(error));
    return ofTest(/^_+ (.*) _+$/.exec(section[0] ?? '')?.[1], errors);
  });

/** @returns The exception of each traceback; with the line that raised it, if it has no message. */
const tracebacks = (lines: Lines): Lines =>
  sections(lines, /^Traceback \(most recent call last\):/).flatMap((section) => {
    const end = section.findIndex((line, index) => index > 0 && /^[A-Za-z_][\w.]*(?::|$)/.test(line));
    const code = section.slice(0, end).findLast((line) => /^ {4}[^\s^~]/.test(line));
    if (end < 0) return [];
    return section[end] === 'AssertionError' ? `AssertionError: ${code?.trim() ?? ''}` : (section[end] ?? []);
  });

/** The failed tests of unittest, or threads and processes that have died. */
function ofPythonParts(lines: Lines): Errors {
  const tests = sections(lines, /^(?:FAIL|ERROR): \S+ \(/).flatMap((section) =>
    ofTest(section[0]?.split(' ')[1], tracebacks(section).slice(-1)),
  );
  // What the main thread asserts after a worker has died follows from that.
  const workers = sections(lines, /^(?:Exception in thread [^"].*|Process \S+):$/).flatMap((section) =>
    tracebacks(section).slice(0, 1),
  );
  return tests.length > 0 ? tests : ofTest(undefined, workers);
}

const ofPython = (lines: Lines): Lines =>
  tracebacks(lines)
    .filter((error) => !OF_CHILD.test(error))
    .slice(-1);

const JAVA_TEST = /^\d+\) ([^\s(]+)\(|methodName = '([^']+)'|^(?:\[ERROR\] )?([^\s(]+).*<<< /;

/** An uncaught exception, or the failed tests of JUnit 4, JUnit 5 and Maven; each with its last cause. */
const ofJava = (lines: Lines): Errors =>
  sections(
    lines,
    /^Exception in thread "|^\d+\) \S+\(|^\s+(?:=> |MethodSource \[)|<<< (?:FAILURE|ERROR)!$/,
  ).flatMap(([head = '', ...rest], index, all) => {
    const test = JAVA_TEST.exec(/^\s+=> /.test(head) ? (all[index - 1]?.[0] ?? '') : head)
      ?.slice(1)
      .find(Boolean);
    const own = /^(?:Exception in thread "[^"]*"|\s+=>) (.*)/.exec(head)?.[1];
    const [error = '', ...after] = own === undefined ? rest : [own, ...rest];
    const end = after.findIndex((line) => !/^(?:\s|Caused by: )/.test(line));
    const cause = matches(end < 0 ? after : after.slice(0, end), /^Caused by: (.*)/).at(-1);
    if (!/^[\w$]+\.[\w.$]+(?::|$)/.test(error)) return [];
    return ofTest(test, [cause === undefined || error.includes(cause) ? error : `${error} (${cause})`]);
  });

const ofGo = (lines: Lines): Errors => [
  ...ofTest(undefined, matches(lines, /^panic: (.*?)(?: \[recovered.*)?$/).slice(0, 1)),
  ...sections(lines, /^\s*--- FAIL: /).flatMap((section) =>
    ofTest(/FAIL: (\S+)/.exec(section[0] ?? '')?.[1], matches(section, /^\s+\w+\.go:\d+: (.+)/).slice(-1)),
  ),
];

/** Node's test runner, as TAP. */
const ofTap = (lines: Lines): Errors =>
  sections(lines, /^\s*not ok \d/).flatMap((section) =>
    section.flatMap((line, index) => {
      const [, error] = /^\s+error: (.*)/.exec(line) ?? [];
      if (error === undefined || /^'\d+ subtests? failed'/.test(error)) return [];
      const message = error.startsWith('|') ? (section[index + 1] ?? '') : error.replace(/^'(.*)'$/, '$1');
      return ofTest(/ - (.*)/.exec(section[0] ?? '')?.[1], [message]);
    }),
  );

/** The last error with a name, as JavaScript, Ruby and C# print it. */
function ofOthers(lines: Lines): Lines {
  const named = lines.flatMap((line, index) => {
    const [, error] =
      /^\s*(?:Unhandled exception\. )?((?:[A-Z]\w*\.)*(?:[A-Z]\w*)?(?:Error|Exception)(?: \[\w+\])?(?::.*| \{)?)$/.exec(
        line,
      ) ?? [];
    if (error === undefined || OF_CHILD.test(error)) return [];
    // An object that is not an `Error` is printed with its fields.
    return error.endsWith('{')
      ? lines
          .slice(index, index + 4)
          .map((part) => part.trim())
          .join(' ')
      : error;
  });
  return named.slice(-1);
}

/** An uncaught error of Node follows the line that threw it, whatever its name is. */
const ofNode = (lines: Lines): Lines =>
  sections(lines, /^\s*\^+$/)
    .flatMap((section) => section.slice(1).find((line) => line.trim() !== '') ?? [])
    .filter((error) => !OF_CHILD.test(error) && !/[{[]$/.test(error))
    .slice(-1);

/** What stands before the last stack of JavaScript. */
const beforeStack = (lines: Lines): Lines =>
  lines.filter((line, index) => !JS_FRAME.test(line) && JS_FRAME.test(lines[index + 1] ?? '')).slice(-1);

/** A program may print an error of its library, continue, and end with a line of its own. @returns That line, or else the error. */
function unlessHandled(error: string, lines: Lines, isNew: (line: string) => boolean): string {
  const isOfLibrary = !ASSERTION.test(error) && (OF_CONNECTION.test(error) || OF_LIBRARY.test(error));
  // Test runners indent an error, and print their totals after it.
  const head = error.replace(/(?<=\{) .*/, '');
  const at = lines.findLastIndex((line) => line.trimEnd() === head);
  if (!isOfLibrary || at < 0) return error;
  return lines.slice(at + 1).findLast((line) => /^[^\s⎯]/.test(line) && isNew(line)) ?? error;
}

const isOfConnection = (error: string): boolean => !ASSERTION.test(error) && OF_CONNECTION.test(error);

const printedIn = (lines: Lines): Lines => {
  const python = tracebacks(lines);
  return python.length > 0 ? python : lines.filter((line) => /^AssertionError\b.*: /.test(line));
};

const mayBeHandled = (error: string): boolean =>
  [OF_CONNECTION, OF_LIBRARY, OF_CHILD, OF_SOCKET].some((kind) => kind.test(error));

/** pytest indents what it reports of a thread. */
function unindented(lines: Lines): Lines {
  let indent = '';
  return lines.map((line) => {
    indent = /^( *)Traceback \(most recent call last\):/.exec(line)?.[1] ?? indent;
    if (!line.startsWith(indent) && line.trim() !== '') indent = '';
    return line.slice(indent.length);
  });
}

/** @returns What has ended a thread, and what was printed with a stack and is not known to be logged by libraries. */
function strayIn(output: string): Lines {
  const lines = unindented(linesOf(output));
  const ofThreads = [
    ...sections(lines, /(?:^|: )Exception in thread [^"]|^Process \S+:$/).flatMap((section) =>
      tracebacks(section).slice(0, 1),
    ),
    ...matches(lines, /^Exception in thread "[^"]*" (.*)/),
  ];
  const assertions = lines.filter((line, index) => ASSERTION.test(line) && hasStack(lines, index));
  const printed = [...tracebacks(lines), ...assertions];
  return [...ofThreads, ...printed.filter((error) => ASSERTION.test(error) || !mayBeHandled(error))];
}

/** Node prints the values of an assertion between its message and its stack. */
const STACK_LINES_MAX = 20;
const hasStack = (lines: Lines, index: number): boolean =>
  lines.slice(index + 1, index + STACK_LINES_MAX).some((line) => /^\s+at \S/.test(line));

/** An error in a thread or a callback does not reach the exit code. @param usual - The outputs of the runs without faults. @returns Those that they lack. */
export function strayErrorsIn(output: string, usual: readonly string[]): readonly CommandError[] {
  const known = new Set(usual.flatMap(strayIn).map(generalised));
  return [...new Set(strayIn(output))]
    .filter((message) => !known.has(generalised(message)))
    .map((message) => ({ message, test: null, isOfConnection: isOfConnection(message) }));
}

/** A program without a test runner may print several errors, and one that is known must not hide the others. @returns Those besides `found`. */
function furtherErrors(found: Errors, lines: Lines, usual: Lines): Errors {
  const isLost = found.some(({ message }) => isOfConnection(message));
  if (found.some(({ test }) => test !== null) || (isLost && ofPythonParts(lines).length > 0)) return [];
  const usualOnes = new Set(printedIn(usual).map(generalised));
  const further = printedIn(lines).filter(
    (error) =>
      (ASSERTION.test(error) || !(isLost || mayBeHandled(error))) &&
      !usualOnes.has(generalised(error)) &&
      !found.some(({ message }) => message.trim() === error.trim()),
  );
  return ofTest(undefined, [...new Set(further)]);
}

/** @param usual - The output of a run that passed. @returns An error for each failed test or thread, and at least one. Those of connections come last. */
export function errorsIn(output: string, usual: string): readonly [CommandError, ...CommandError[]] {
  const lines = linesOf(output);
  const known = new Set(linesOf(usual).map(generalised));
  const isNew = (line: string): boolean =>
    /[\p{L}\d]/u.test(line) &&
    ![/^\s+at |^Node\.js v|^Traceback \(|^During handling|^The above exception/, OF_CHILD, LIBRARY_LOG].some(
      (noise) => noise.test(line),
    ) &&
    !known.has(generalised(line));
  const firstOf = <Found>(...finders: readonly ((lines: Lines) => readonly Found[])[]): readonly Found[] =>
    finders.reduce<readonly Found[]>((found, find) => (found.length > 0 ? found : find(lines)), []);
  const ofProgram =
    (...finders: readonly ((lines: Lines) => Lines)[]) =>
    (): Errors =>
      ofTest(
        undefined,
        firstOf(...finders).map((one) => unlessHandled(one, lines, isNew)),
      );
  const found = firstOf(
    ofPytest,
    ofPythonParts,
    ofJava,
    ofGo,
    ofProgram(ofPython, ofNode),
    ofTap,
    ofProgram(ofOthers, beforeStack),
    () => ofTest(undefined, lines.filter(isNew).slice(-1)),
  );
  const [first = { message: '', isOfConnection: false, test: null }, ...others] = [
    ...found,
    ...furtherErrors(found, lines, linesOf(usual)),
  ]
    .map(({ message, test }) => ({ message: message.trim(), test }))
    .map((one) => ({ ...one, isOfConnection: isOfConnection(one.message) }))
    .toSorted((a, b) => Number(a.isOfConnection) - Number(b.isOfConnection));
  return [first, ...others];
}

const VALUE = new RegExp(
  `(${[
    /\[(?:[^[\]]|\[[^[\]]*\])*\]/,
    /(?<![\w.])(?:\/|[a-z]:\\)[^\s'",)]+/,
    /[\da-f-]{16,}|0x[\da-f]+|(?=[a-f]{0,64}\d)[\da-f]{8,}|(?<=@)[\da-f]{5,}/,
    /\d{4}-\d\d-\d\d|\d\d?:\d\d:\d\d(?:[.,]\d+)?|\d+(?:\.\d+)*/,
  ]
    .map(({ source }) => source)
    .join('|')})`,
  'gi',
);

/** @returns Its words at the even places, and between them its values, which may differ between runs: lists, paths, ids and numbers. */
export const partsOf = (message: string): readonly string[] => message.split(VALUE);

/** @returns The same for messages that differ only in their values. */
export const generalised = (message: string): string =>
  message.replaceAll(VALUE, (value) => (value.startsWith('[') ? '[]' : value.startsWith('/') ? '/' : 'N'));
