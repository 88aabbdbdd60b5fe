/** The exports of the package, read from its source: names, parameters, and the first sentence of their comments. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import ts from 'typescript';

export interface Exported {
  readonly name: string;
  /** `name(parameters)` of a function. */
  readonly use: string;
  readonly isType: boolean;
  /** Empty if it has no comment. */
  readonly text: string;
  /** The file that declares it. */
  readonly file: string;
}

const sources = new Map<string, ts.SourceFile>();

function sourceOf(file: string): ts.SourceFile {
  const known = sources.get(file);
  if (known !== undefined) return known;
  const source = ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.ESNext, true);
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
    return statement.exportClause.elements.map(({ name, propertyName }) => {
      const { text } = propertyName ?? name;
      const declared = declaredIn(targetOf(statement, file), text);
      return { ...declared, name: name.text, use: declared.use.replace(text, name.text) };
    });
  });
}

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
  for (const statement of sourceOf(file).statements) {
    if (ts.isImportDeclaration(statement) && importsName(statement, name))
      return declaredIn(targetOf(statement, file), name);
    const declared = nameOf(statement, name);
    if (declared === null) continue;
    const isType = ts.isInterfaceDeclaration(statement) || ts.isTypeAliasDeclaration(statement);
    const parameters = parametersOf(declared);
    const use = parameters === null ? name : `${name}(${parameters.join(', ')})`;
    return { name, use, isType, text: firstSentence(statement), file };
  }
  const passedOn = exportsOf(file).find((one) => one.name === name);
  if (passedOn === undefined) throw new Error(`${file} does not declare ${name}`);
  return passedOn;
}

/** @returns What declares the name in a statement. */
function nameOf(statement: ts.Statement, name: string): ts.Node | null {
  if (ts.isVariableStatement(statement))
    return statement.declarationList.declarations.find((one) => one.name.getText() === name) ?? null;
  return isDeclaration(statement) && statement.name?.text === name ? statement : null;
}

function parametersOf(node: ts.Node): readonly string[] | null {
  const callable = ts.isVariableDeclaration(node) ? node.initializer : node;
  if (callable === undefined) return null;
  if (!ts.isFunctionDeclaration(callable) && !ts.isArrowFunction(callable)) return null;
  return callable.parameters.map(({ name, questionToken, initializer, dotDotDotToken }) => {
    const label = ts.isIdentifier(name) ? name.text : 'options';
    const isOptional = questionToken !== undefined || initializer !== undefined;
    return `${dotDotDotToken === undefined ? '' : '...'}${label}${isOptional ? '?' : ''}`;
  });
}

/** The description, or what the function returns. */
function firstSentence(statement: ts.Statement): string {
  const [comment] = ts.getJSDocCommentsAndTags(statement).filter(ts.isJSDoc);
  if (comment === undefined) return '';
  const deprecated = comment.tags?.find(ts.isJSDocDeprecatedTag);
  if (deprecated !== undefined) return `Deprecated. ${ts.getTextOfJSDocComment(deprecated.comment) ?? ''}`;
  const own = ts.getTextOfJSDocComment(comment.comment) ?? '';
  const returned = comment.tags?.find(ts.isJSDocReturnTag)?.comment;
  const whole = own === '' || own.startsWith('Source:') ? (ts.getTextOfJSDocComment(returned) ?? '') : own;
  // A list below the first paragraph is left out.
  const text = (whole.split(/\n\s*(?:\n|- )/)[0] ?? '').replaceAll(/\s+/g, ' ').trim();
  return /^.*?[.:](?= [A-Z`]|$)/.exec(text)?.[0].replace(/:$/, '.') ?? text;
}
