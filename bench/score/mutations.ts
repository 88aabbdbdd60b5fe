/**
 * Small changes of the model's rules: a dropped statement, a negated condition, a neighbouring field, `<` against `<=` (`boundary`), and one
 * side of `&&` or `||` dropped (`operand`).
 */
import { createHash } from 'node:crypto';
import { relative, sep } from 'node:path';
import ts from 'typescript';

export interface Mutation {
  /** Stays the same when other code changes. */
  readonly id: string;
  readonly path: string;
  readonly line: number;
  readonly kind: 'dropped' | 'negated' | 'neighbour' | 'boundary' | 'operand';
  /** Offsets in the source of the statement, or of the whole expression that contains the change. */
  readonly start: number;
  readonly end: number;
  /** The code that is changed or dropped. */
  readonly before: string;
  /** What replaces the source between the offsets. */
  readonly after: string;
}

/** What a server does. Properties, clients, settings and texts are not its rules. */
const RULES =
  /^model\/\w+\/(?:election|leading|learning|synchronization|processors|roles|sessions|watches|requests|tree|database)\//;

export const isOfGuard = ({ path, kind }: Mutation): boolean =>
  (kind === 'boundary' || kind === 'operand') &&
  /\/(?:election|leading|learning|synchronization)\//.test(path);

const OTHER_BOUNDARY: Readonly<Record<string, string>> = { '<': '<=', '<=': '<', '>': '>=', '>=': '>' };

/** @returns All mutations, in an order that the seed determines. */
export function shuffledMutations(seed: string): readonly Mutation[] {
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
  return all.toSorted((a, b) => ((rank.get(a.id) ?? '') < (rank.get(b.id) ?? '') ? -1 : 1));
}

const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex');

function mutationsIn(file: ts.SourceFile, path: string, checker: ts.TypeChecker): readonly Mutation[] {
  const found: Mutation[] = [];
  const add = (kind: Mutation['kind'], node: ts.Node, after: string, whole = node): void => {
    const [start, end, before] = [whole.getStart(), whole.getEnd(), node.getText()];
    const nth = found.filter((other) => other.kind === kind && other.before === before).length;
    // Without the layer: reasons for survivors are kept by these ids.
    const id = hashOf([path.replace(/\/\w+/, ''), kind, before, nth].join()).slice(0, 8);
    found.push({
      id,
      path,
      line: file.getLineAndCharacterOfPosition(node.getStart()).line + 1,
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
    if (ts.isBinaryExpression(node)) for (const change of changesOf(node)) add(...change);
    ts.forEachChild(node, visit);
  };
  visit(file);
  return found;
}

const isLogical = (node: ts.Node): boolean =>
  ts.isBinaryExpression(node) && ['&&', '||'].includes(node.operatorToken.getText());

function changesOf(
  node: ts.BinaryExpression,
): readonly [kind: Mutation['kind'], changed: ts.Node, after: string, whole: ts.Node][] {
  let whole: ts.Node = node;
  while (isLogical(whole.parent) || ts.isParenthesizedExpression(whole.parent)) whole = whole.parent;
  const { text } = node.getSourceFile();
  const replaced = (code: string): string =>
    `${text.slice(whole.getStart(), node.getStart())}(${code})${text.slice(node.getEnd(), whole.getEnd())}`;
  const [left, right] = [node.left.getText(), node.right.getText()];
  const other = OTHER_BOUNDARY[node.operatorToken.getText()];
  if (other !== undefined) return [['boundary', node, replaced(`${left} ${other} ${right}`), whole]];
  if (!isLogical(node)) return [];
  return [
    ['operand', node.left, replaced(right), whole],
    ['operand', node.right, replaced(left), whole],
  ];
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
