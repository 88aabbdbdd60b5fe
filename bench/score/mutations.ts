/** Small changes of the model's rules: a dropped statement, a negated condition, a neighbouring field. */
import { createHash } from 'node:crypto';
import { relative, sep } from 'node:path';
import ts from 'typescript';

export interface Mutation {
  /** Stays the same when other code changes. */
  readonly id: string;
  readonly path: string;
  readonly line: number;
  readonly kind: 'dropped' | 'negated' | 'neighbour';
  /** Offsets in the source of the statement or the expression. */
  readonly start: number;
  readonly end: number;
  readonly before: string;
  readonly after: string;
}

/** What a server does. Properties, clients, settings and texts are not its rules. */
const RULES =
  /^model\/\w+\/(?:election|leading|learning|synchronization|processors|roles|sessions|watches|requests|tree|database)\//;

/** @returns The same sample for the same seed, with as many of each kind as the code has in proportion. */
export function sampleMutations(seed: string, count: number): readonly Mutation[] {
  const { config } = ts.readConfigFile('model/tsconfig.json', (path) => ts.sys.readFile(path)) as {
    config: unknown;
  };
  const { fileNames, options } = ts.parseJsonConfigFileContent(config, ts.sys, ts.sys.resolvePath('model'));
  const program = ts.createProgram(fileNames, options);
  const checker = program.getTypeChecker();
  const all = program.getSourceFiles().flatMap((file) => {
    const path = relative('.', file.fileName).replaceAll(sep, '/');
    return RULES.test(path) ? mutationsIn(file, path, checker) : [];
  });
  const rank = new Map(all.map(({ id }) => [id, hashOf(`${seed} ${id}`)]));
  return all.toSorted((a, b) => ((rank.get(a.id) ?? '') < (rank.get(b.id) ?? '') ? -1 : 1)).slice(0, count);
}

const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex');

function mutationsIn(file: ts.SourceFile, path: string, checker: ts.TypeChecker): readonly Mutation[] {
  const found: Mutation[] = [];
  const add = (kind: Mutation['kind'], node: ts.Node, after: string): void => {
    const [start, end, before] = [node.getStart(), node.getEnd(), node.getText()];
    const nth = found.filter((other) => other.kind === kind && other.before === before).length;
    // Without the layer: reasons for survivors are kept by these ids.
    const id = hashOf([path.replace(/\/\w+/, ''), kind, before, nth].join()).slice(0, 8);
    found.push({
      id,
      path,
      line: file.getLineAndCharacterOfPosition(start).line + 1,
      kind,
      start,
      end,
      before,
      after,
    });
  };
  const visit = (node: ts.Node): void => {
    // Assertions and observations check and describe the rules.
    if (ts.isExpressionStatement(node) && /^(?:assert\w*|super|[\w.]*observe\w*)\(/.test(node.getText()))
      return;
    if (ts.isExpressionStatement(node)) add('dropped', node, ';');
    const condition = ts.isIfStatement(node)
      ? node.expression
      : ts.isConditionalExpression(node)
        ? node.condition
        : null;
    if (condition !== null) add('negated', condition, `!(${condition.getText()})`);
    const neighbour = ts.isPropertyAccessExpression(node) ? neighbourOf(node, checker) : null;
    if (neighbour !== null) add('neighbour', node, node.getText().replace(/\w+$/, neighbour));
    ts.forEachChild(node, visit);
  };
  visit(file);
  return found;
}

/** @returns The next field of the same object that is a number, too; null if there is none, or if this one is not read. */
function neighbourOf(node: ts.PropertyAccessExpression, checker: ts.TypeChecker): string | null {
  const { parent } = node;
  const isWritten =
    (ts.isBinaryExpression(parent) &&
      parent.left === node &&
      parent.operatorToken.kind >= ts.SyntaxKind.FirstAssignment &&
      parent.operatorToken.kind <= ts.SyntaxKind.LastAssignment) ||
    ts.isPostfixUnaryExpression(parent) ||
    (ts.isPrefixUnaryExpression(parent) && parent.operator !== ts.SyntaxKind.MinusToken);
  if (isWritten) return null;
  const numbers = checker
    .getNonNullableType(checker.getTypeAtLocation(node.expression))
    .getProperties()
    .filter((field) => (checker.getTypeOfSymbol(field).flags & ts.TypeFlags.Number) !== 0)
    .map(({ name }) => name);
  const index = numbers.indexOf(node.name.text);
  return index < 0 || numbers.length < 2 ? null : (numbers[(index + 1) % numbers.length] ?? null);
}
