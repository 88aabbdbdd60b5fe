/** The syntax tree of a function of the user. */
import { type AnyNode, type Function as FunctionNode, parseExpressionAt } from 'acorn';
import { ifPossible } from '../../../../sim/data/thrown.ts';
import type { Code } from './closures.ts';

export interface Syntax {
  readonly node: FunctionNode;
  /** The text to which the positions of the nodes refer. */
  readonly text: string;
  /** The variables that get another value; and with them, those whose contents change. */
  readonly assigned: ReadonlySet<string>;
  readonly changed: ReadonlySet<string>;
}

const OPTIONS = {
  ecmaVersion: 'latest',
  allowImportExportEverywhere: true,
  allowSuperOutsideMethod: true,
  checkPrivateFields: false,
} as const;

/** @returns Null for a class, and for a function without a source. */
export function syntaxOf(code: Code): Syntax | null {
  const source = Function.prototype.toString.call(code);
  // The source of a method is no expression.
  for (const text of [source, `{${source}}`]) {
    const parsed = ifPossible(() => parseExpressionAt(text, 0, OPTIONS));
    const [method] = parsed?.type === 'ObjectExpression' ? parsed.properties : [];
    const node = method?.type === 'Property' ? method.value : parsed;
    if (node?.type === 'FunctionExpression' || node?.type === 'ArrowFunctionExpression')
      return { node, text, ...changesIn(node) };
  }
  return null;
}

const isNode = (value: unknown): value is AnyNode =>
  typeof value === 'object' && value !== null && 'type' in value;

/** Without labels and the names of properties, which look like variables. */
export const childrenOf = (node: AnyNode): readonly AnyNode[] =>
  Object.entries(node)
    .filter(([key]) => key !== 'label' && (key !== 'key' || ('computed' in node && node.computed)))
    .flatMap(([, value]): unknown => value)
    .filter(isNode);

/** Bundlers write an imported function as `(0, module.name)`. */
export const lastOf = (node: AnyNode): AnyNode =>
  node.type === 'SequenceExpression' ? (node.expressions.at(-1) ?? node) : node;

export const isEmptyLiteral = (node: AnyNode): boolean =>
  /^(?:Array|Object)Expression$/.test(node.type) && childrenOf(node).length === 0;

/** Whether a statement can skip those after it. */
export const mayJump = (node: AnyNode): boolean =>
  /^(?:Return|Continue|Break|Throw)Statement$/.test(node.type) ||
  (!node.type.includes('Function') && childrenOf(node).some(mayJump));

const CHANGING = /^(?:push|unshift|splice|fill|add|set)$/;

function targetOf(node: AnyNode): AnyNode | null {
  if (node.type === 'AssignmentExpression') return node.left;
  if (node.type === 'UpdateExpression') return node.argument;
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return null;
  const { property } = node.callee;
  return property.type === 'Identifier' && CHANGING.test(property.name) ? node.callee : null;
}

function targetsIn(node: AnyNode): readonly AnyNode[] {
  const target = targetOf(node);
  return [...(target === null ? [] : [target]), ...childrenOf(node).flatMap(targetsIn)];
}

function variablesOf(target: AnyNode): readonly string[] {
  if (target.type === 'Identifier') return [target.name];
  return target.type === 'MemberExpression'
    ? variablesOf(target.object)
    : childrenOf(target).flatMap(variablesOf);
}

function changesIn(node: AnyNode): Pick<Syntax, 'assigned' | 'changed'> {
  const targets = targetsIn(node);
  const whole = targets.filter(({ type }) => type !== 'MemberExpression');
  return { assigned: new Set(whole.flatMap(variablesOf)), changed: new Set(targets.flatMap(variablesOf)) };
}
