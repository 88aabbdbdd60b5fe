/** The exports of the package, read from the declarations that the compiler writes: names, types, and the first sentence of their comments. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path/posix';
import ts from 'typescript';

export interface Exported {
  readonly name: string;
  /** As TypeScript. */
  readonly declaration: string;
  /** Empty if it has no comment. */
  readonly text: string;
  /** The file that declares it. */
  readonly file: string;
}

const sources = new Map<string, ts.SourceFile>();

function sourceOf(file: string): ts.SourceFile {
  const known = sources.get(file);
  if (known !== undefined) return known;
  const text = readFileSync(join('dist', file.replace(/\.ts$/, '.d.ts')), 'utf8');
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.ESNext, true);
  sources.set(file, source);
  return source;
}

/** @returns The exports of an index file, in its order. Exports of exports are followed to their declaration. */
export function exportsOf(file: string): readonly Exported[] {
  return sourceOf(file).statements.flatMap((statement) => {
    if (!ts.isExportDeclaration(statement))
      return namesExportedBy(statement).map((name) => declaredIn(file, name));
    if (statement.exportClause === undefined) return exportsOf(targetOf(statement, file));
    if (!ts.isNamedExports(statement.exportClause)) return [];
    return statement.exportClause.elements.map(({ name, propertyName, isTypeOnly }) => {
      const { text } = propertyName ?? name;
      const declared = declaredIn(targetOf(statement, file), text);
      const declaration = declared.declaration.replace(text, name.text);
      const isType = isTypeOnly || statement.isTypeOnly;
      return { ...declared, name: name.text, declaration: isType ? asType(declaration) : declaration };
    });
  });
}

/** A user cannot construct a class of which only the type is exported. */
const asType = (declaration: string): string =>
  declaration.startsWith('class ')
    ? declaration
        .replace('class', 'interface')
        .replace(' implements ', ' extends ')
        .replaceAll(/^ +(?:constructor\(|static )[^]*?;\n(?= {2}\S|\})/gm, '')
    : declaration;

function namesExportedBy(statement: ts.Statement): readonly string[] {
  const modifiers = ts.canHaveModifiers(statement) ? (ts.getModifiers(statement) ?? []) : [];
  if (!modifiers.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword)) return [];
  if (ts.isVariableStatement(statement))
    return statement.declarationList.declarations.map(({ name }) => name.getText());
  return isDeclaration(statement) && statement.name !== undefined ? [statement.name.text] : [];
}

const isDeclaration = (statement: ts.Statement) =>
  ts.isFunctionDeclaration(statement) ||
  ts.isClassDeclaration(statement) ||
  ts.isInterfaceDeclaration(statement) ||
  ts.isTypeAliasDeclaration(statement);

const targetOf = ({ moduleSpecifier }: ts.ExportDeclaration | ts.ImportDeclaration, file: string): string =>
  moduleSpecifier !== undefined && ts.isStringLiteral(moduleSpecifier)
    ? join(dirname(file), moduleSpecifier.text)
    : file;

function importsName({ importClause }: ts.ImportDeclaration, name: string): boolean {
  const bindings = importClause?.namedBindings;
  return (
    bindings !== undefined &&
    ts.isNamedImports(bindings) &&
    bindings.elements.some((one) => one.name.text === name)
  );
}

function declaredIn(file: string, name: string): Exported {
  // Of several signatures, the last is the main one.
  for (const statement of sourceOf(file).statements.toReversed()) {
    if (ts.isImportDeclaration(statement) && importsName(statement, name))
      return declaredIn(targetOf(statement, file), name);
    if (declares(statement, name))
      return {
        name,
        declaration: withWords(declarationOf(statement), file),
        text: firstSentence(statement),
        file,
      };
  }
  const passedOn = exportsOf(file).find((one) => one.name === name);
  if (passedOn === undefined) throw new Error(`${file} does not declare ${name}`);
  return passedOn;
}

const declares = (statement: ts.Statement, name: string): boolean =>
  ts.isVariableStatement(statement)
    ? statement.declarationList.declarations.some((one) => one.name.getText() === name)
    : isDeclaration(statement) && statement.name?.text === name;

const printer = ts.createPrinter({ removeComments: true, newLine: ts.NewLineKind.LineFeed });
/** The type of a constant table repeats its contents. */
const LINES_MAX = 60;

function declarationOf(statement: ts.Statement): string {
  const lines = printer
    .printNode(ts.EmitHint.Unspecified, statement, statement.getSourceFile())
    .replace(/^(?:export )?(?:declare )?/, '')
    .replaceAll(/import\("[^"]*"\)\.|\breadonly (?=[\w'"]+\??:)/g, '')
    .replaceAll('    ', '  ')
    .split('\n')
    .filter((line) => !/^ *(?:private |#private)/.test(line));
  const isTable = ts.isVariableStatement(statement) && lines.length > LINES_MAX;
  return isTable ? `${lines[0]} … ${lines.at(-1)?.trim()}` : lines.join('\n');
}

/** Writes `(typeof words)[number]` as the words themselves, if the file has their list. */
const withWords = (declaration: string, file: string): string =>
  declaration.replace(/\(typeof (\w+)\)\[number\]/, (whole, list: string) => {
    const words = new RegExp(`const ${list}: readonly \\[([^\\]{]*)\\];`).exec(sourceOf(file).text)?.[1];
    return words?.replaceAll(', ', ' | ').replaceAll('"', "'") ?? whole;
  });

/** The description, or what the function returns. */
function firstSentence(statement: ts.Statement): string {
  const [comment] = ts.getJSDocCommentsAndTags(statement).filter(ts.isJSDoc);
  if (comment === undefined) return '';
  const own = ts.getTextOfJSDocComment(comment.comment) ?? '';
  const returned = comment.tags?.find(ts.isJSDocReturnTag)?.comment;
  const result = (ts.getTextOfJSDocComment(returned) ?? '').replace(
    /^\S/,
    (first) => `Returns ${first.toLowerCase()}`,
  );
  const whole = own === '' || own.startsWith('Source:') ? result : own;
  // A list below the first paragraph is left out.
  const text = (whole.split(/\n\s*(?:\n|- )/)[0] ?? '').replaceAll(/\s+/g, ' ').trim();
  return /^.*?[.:](?= [A-Z`]|$)/.exec(text)?.[0].replace(/:$/, '.') ?? text;
}
