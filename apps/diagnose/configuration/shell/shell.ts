/** Follows a start script, to learn which files and variables ZooKeeper finds. Nothing is executed. */
import { made, type Place, type SourcedLine, type Variable } from '../sourced.ts';
import { type Command, NotUnderstood, parseScript } from './parse.ts';
import { HARMLESS, MAY_FAIL, printedBy, READERS, substitutionOf } from './programs.ts';
import { expand, fieldsIn, isKnown, type Scope, sumOf, testOf, UNKNOWN } from './words.ts';

export type Lines = readonly SourcedLine[];

/** The container in which a script runs. */
export interface Machine {
  /** Its full name. */
  readonly host: string;
  readonly env: Map<string, Variable>;
  /** Null: there is no such file. */
  readonly read: (path: string) => Lines | null;
  readonly write: (path: string, lines: Lines | null) => void;
  /** @returns The command line that a program of the image goes on with, perhaps none; null for other programs. */
  readonly launch: (words: readonly string[], place: Place) => readonly string[] | null;
  readonly hasStarted: () => boolean;
  /** The value of a variable that neither the manifest nor a script sets; null: not known. */
  readonly preset: (name: string) => string | null;
  /** Lines of a script that is given as a word. */
  readonly linesOf: (script: string) => Lines;
}

/** Null: not known. */
type Status = boolean | null;

interface Streams {
  readonly script: Lines;
  readonly input: Lines;
  readonly output: SourcedLine[];
}

const STEPS_MAX = 5_000;
const DEPTH_MAX = 300;
const LINES_MAX = 5_000;
const ASSIGNMENT = /^([A-Za-z_]\w*)(\+?)=(.*)$/s;
/** Any other argument of `rm` may take the data with it. */
const isOneFile = (word: string): boolean => isKnown(word) && !/^-[^f]|^-f.|[*?[]|version-2/.test(word);
const textOf = (lines: Lines): string => lines.map(({ text }) => text).join('\n');

export class Shell {
  /** Variables that a script has read. */
  readonly used = new Set<string>();
  /** Of the command that runs. */
  place: Place;
  private readonly machine: Machine;
  private readonly functions = new Map<string, { readonly body: Command; readonly script: Lines }>();
  /** Variables of a script that it has not exported. */
  private readonly own = new Map<string, Variable>();
  private steps = 0;
  private depth = 0;
  /** Above 0 in a branch that may or may not be taken: what it sets or writes is not known. */
  private doubt = 0;
  private hasEnded = false;

  constructor(machine: Machine, place: Place) {
    this.machine = machine;
    this.place = place;
  }

  private readonly scope: Scope = {
    get: (name) => {
      this.used.add(name);
      const found = this.own.get(name) ?? this.machine.env.get(name);
      const preset = name === 'HOSTNAME' ? this.machine.host.split('.')[0] : this.machine.preset(name);
      return found?.value ?? preset ?? UNKNOWN;
    },
    set: (name, value) =>
      void (this.machine.env.has(name) ? this.machine.env : this.own).set(name, {
        ...this.place,
        value: this.doubt > 0 ? UNKNOWN : value,
      }),
    outputOf: (script) => {
      const output: SourcedLine[] = [];
      this.run(parseScript(script), { script: [], input: [], output });
      return textOf(output).trimEnd();
    },
    exists: (path) => {
      const lines = this.machine.read(path);
      if (lines !== null) return isKnown(textOf(lines)) ? true : null;
      return /(?:myid|zoo\.cfg)$/.test(path) ? false : null;
    },
  };

  /** @throws NotUnderstood */
  start(words: readonly string[]): void {
    this.call(words, { script: [], input: [], output: [] });
  }

  private script(script: Lines, streams: Streams): Status {
    return this.run(parseScript(textOf(script)), { ...streams, script });
  }

  private perhaps(command: Command | null, streams: Streams): null {
    this.doubt++;
    const before = streams.output.length;
    if (command !== null) this.run(command, streams);
    if (streams.output.length > before) streams.output.push(made(UNKNOWN, this.place));
    this.doubt--;
    return null;
  }

  private run(command: Command, outer: Streams): Status {
    if (this.hasEnded || this.machine.hasStarted()) return true;
    if (++this.steps > STEPS_MAX || ++this.depth > DEPTH_MAX) throw new NotUnderstood('sh');
    const { file, line } = outer.script[command.line] ?? this.place;
    this.place = { file, line };
    let { input, output } = outer;
    let target: { readonly path: string; readonly isAdded: boolean } | null = null;
    for (const { operator, target: word } of command.redirects ?? []) {
      const text = expand(word, this.scope);
      if (operator === '<') input = this.machine.read(text) ?? this.lines(UNKNOWN);
      else if (operator.startsWith('<')) input = this.lines(text);
      else if (!operator.startsWith('2')) {
        output = [];
        if (!operator.endsWith('&')) target = { path: text, isAdded: operator.endsWith('>>') };
      }
    }
    const status = this.follow(command, { script: outer.script, input, output });
    if (target !== null) this.write(target.path, output, target);
    this.depth--;
    return status;
  }

  private lines(text: string): Lines {
    return text.split('\n').map((one) => made(one, this.place));
  }

  private write(path: string, lines: Lines, { isAdded }: { readonly isAdded: boolean }): void {
    const all = [...(isAdded ? (this.machine.read(path) ?? []) : []), ...lines];
    if (!isKnown(path) || all.length > LINES_MAX) throw new NotUnderstood('>');
    this.machine.write(path, this.doubt > 0 ? this.lines(UNKNOWN) : all);
  }

  private follow(command: Command, streams: Streams): Status {
    switch (command.kind) {
      case 'simple':
        return this.simple(command.words, streams);
      case 'list':
        return command.commands.reduce<Status>((_, one) => this.run(one, streams), true);
      case '|': {
        const piped: SourcedLine[] = [];
        this.run(command.left, { ...streams, output: piped });
        return this.run(command.right, { ...streams, input: piped });
      }
      case '&&':
      case '||': {
        const status = this.run(command.left, streams);
        if (status === null) return this.perhaps(command.right, streams);
        return status === (command.kind === '&&') ? this.run(command.right, streams) : status;
      }
      case 'if': {
        const status = this.run(command.test, streams);
        if (status === null)
          return this.perhaps(command.yes, streams) ?? this.perhaps(command.no, streams) ?? true;
        const branch = status ? command.yes : command.no;
        return branch === null || this.run(branch, streams);
      }
      case 'function':
        this.functions.set(command.name, { body: command.body, script: streams.script });
        return true;
      case 'each':
      case 'count':
      case 'while':
      case 'until':
        this.loop(command, streams);
        return true;
    }
  }

  private loop(
    command: Command & { readonly kind: 'each' | 'count' | 'while' | 'until' },
    streams: Streams,
  ): void {
    if (command.kind === 'each') {
      for (const value of command.words.flatMap((word) => fieldsIn(word, this.scope))) {
        this.scope.set(command.name, value);
        if (isKnown(value)) this.run(command.body, streams);
        else this.perhaps(command.body, streams);
      }
      return;
    }
    const [first = '', test = '', step = ''] = command.kind === 'count' ? command.head.split(';') : [];
    sumOf(first, this.scope);
    while (!this.hasEnded && !this.machine.hasStarted()) {
      const status = command.kind === 'count' ? this.holds(test) : this.run(command.test, streams);
      if (status === null) this.perhaps(command.body, streams);
      if (status !== (command.kind !== 'until')) return;
      this.run(command.body, streams);
      sumOf(step, this.scope);
    }
  }

  private holds(sum: string): Status {
    const value = sumOf(sum, this.scope);
    return isKnown(value) ? value !== '0' : null;
  }

  private simple(words: readonly string[], streams: Streams): Status {
    const [first = '', ...others] = words;
    if (first.startsWith('((')) return this.holds(first.slice(2, -2));
    if (first === '[' || first === '[[') return testOf(others.slice(0, -1), this.scope);
    if (first === 'test') return testOf(others, this.scope);
    if (first === '!')
      return [false, true, null][[true, false, null].indexOf(this.simple(others, streams))] ?? null;
    const isDeclared = ['export', 'local', 'readonly'].includes(first);
    const rest = isDeclared ? others : words;
    const count = isDeclared ? rest.length : [...rest, ''].findIndex((word) => !ASSIGNMENT.test(word));
    for (const word of rest.slice(0, count)) {
      const [, name = word, plus, value] = ASSIGNMENT.exec(word) ?? [];
      if (value !== undefined)
        this.scope.set(name, (plus ? this.scope.get(name) : '') + expand(value, this.scope));
      const variable = this.own.get(name);
      if (variable === undefined || (first !== 'export' && count === rest.length)) continue;
      this.machine.env.set(name, variable);
      this.own.delete(name);
    }
    const fields = rest.slice(count).flatMap((word) => fieldsIn(word, this.scope));
    return fields.length === 0 || this.call(fields, streams);
  }

  private call(words: readonly string[], streams: Streams): Status {
    const [path = '', ...others] = words;
    const name = path.replace(/^.*\//, '');
    if (++this.steps > STEPS_MAX) throw new NotUnderstood('sh');
    const defined = this.functions.get(path);
    if (defined !== undefined) return this.run(defined.body, { ...streams, script: defined.script });
    if (name === 'exec') return others.length === 0 || this.call(others, streams);
    if (['sh', 'bash', 'ash', 'source', '.'].includes(name)) {
      const at = others.findIndex((word) => !word.startsWith('-') && word !== 'pipefail');
      if (at < 0) throw new NotUnderstood(name);
      const isInline = others.slice(0, at).some((flag) => /^-[a-z]*c/.test(flag));
      return isInline
        ? this.script(this.machine.linesOf(others[at] ?? ''), streams)
        : this.call(others.slice(at), streams);
    }
    const script = path.includes('/') ? this.machine.read(path) : null;
    if (script !== null && isKnown(textOf(script))) return this.script(script, streams);
    const next = script === null ? this.machine.launch(words, this.place) : null;
    if (next === null) return this.program(name, others, streams);
    if (this.doubt > 0) throw new NotUnderstood(name);
    return next.length === 0 || this.call(next, streams);
  }

  private program(name: string, words: readonly string[], { input, output }: Streams): Status {
    const paths = words.filter((word) => !word.startsWith('-'));
    const read = (path: string): Lines => this.machine.read(path) ?? this.lines(UNKNOWN);
    if (name === 'exit' && this.doubt === 0) this.hasEnded = true;
    else if (name === 'unset') for (const variable of words) this.machine.env.delete(variable);
    else if (name === 'cat')
      output.push(...(paths.length === 0 ? input : paths.flatMap(read)).slice(0, LINES_MAX + 1));
    else if (name === 'touch') for (const path of paths) this.write(path, [], { isAdded: true });
    else if (name === 'rm' && this.doubt === 0 && words.every(isOneFile))
      for (const path of paths) this.machine.write(path, null);
    else if (name === 'tee') {
      for (const path of paths) this.write(path, input, { isAdded: words.includes('-a') });
      output.push(...input);
    } else if (name === 'cp' && paths.length === 2 && this.machine.read(paths[0] ?? '') !== null) {
      const [from = '', to = ''] = paths;
      const isFolder = !/\.\w+$|myid$/.test(to);
      this.write(isFolder ? `${to}/${from.replace(/^.*\//, '')}` : to, read(from), { isAdded: false });
    } else if (name === 'sed') {
      const [script = '', ...files] = paths;
      const isInPlace = words.includes('-i');
      const edit = words.every((word) => /^-[ie]$|^[^-]/.test(word)) ? substitutionOf(script) : null;
      if (edit === null && words.some((word) => /^-\w*i|^--in-place/.test(word)))
        throw new NotUnderstood('sed -i');
      const edited = (lines: Lines): Lines =>
        edit === null
          ? this.lines(UNKNOWN)
          : lines.map((line) => (edit(line.text) === line.text ? line : made(edit(line.text), line)));
      if (isInPlace) for (const path of files) this.write(path, edited(read(path)), { isAdded: false });
      else output.push(...edited(files.length === 0 ? input : files.flatMap(read)).slice(0, LINES_MAX + 1));
    } else if (name === 'echo' || READERS.has(name)) {
      if (name === 'env' && paths.length > 0) throw new NotUnderstood(name);
      const printed = printedBy(name, words, textOf(input), this.machine.host);
      output.push(...this.lines(printed ?? UNKNOWN));
      return printed === null && MAY_FAIL.test(name) ? null : true;
    } else if (name !== 'exit' && !HARMLESS.has(name)) throw new NotUnderstood(isKnown(name) ? name : 'sh');
    return true;
  }
}
