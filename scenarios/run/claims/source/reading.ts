/**
 * Follows the arguments of a claim through its source and that of its helpers. No run can show that `mode === 'Leader'` is never true, or that
 * a function which returns nothing has asserted nothing. Whatever this reading cannot follow is unknown, and it objects to nothing unknown.
 */
import type * as js from 'acorn';
import type { ScenarioError } from '../../../text/mistakes/scenarioError.ts';
import { resultsOf } from '../types/types.ts';
import { closureOf, type Code } from './closures.ts';
import { assign, inside, variableOf } from './scopes.ts';
import {
  pathCompared,
  placeOf,
  slipInCallback,
  slipInComparison,
  slipInField,
  slipInMethod,
} from './slips.ts';
import { childrenOf, isEmptyLiteral, lastOf, mayJump, syntaxOf } from './syntax.ts';
import {
  anyOf,
  BOOLEAN,
  constant,
  either,
  given,
  isBoolean,
  isCallable,
  itemOf,
  memberOf,
  orUndefined,
  resultOfListMethod,
  type Scope,
  SETTLED,
  testOfType,
  UNKNOWN,
  type Value,
  withWords,
  wordsIn,
} from './values.ts';

/** Each call of a helper is read anew, with its own arguments. */
const CALLS_MAX = 2_000;

const isStandardMethod = (name: string): boolean =>
  [Array, String, Number, Map, Set, RegExp].some(({ prototype }) => name in prototype);

export class Reading {
  /** The first one. */
  slip: ScenarioError | null = null;
  /** Whether the function has a way to throw on purpose. */
  mayAssert = false;
  /** The first statement that computes true or false, and does nothing with it. */
  dropped: string | null = null;
  /** Those with which it compares the path of a write, a transaction or an event. */
  readonly paths = new Set<string>();
  readonly result: Value;
  /** What is being read depends on a constant or on the type of a value, so it may be meant for other arguments. */
  private mayBeUnused = false;
  private calls = 0;
  /** That of the claim. */
  private script: string | undefined;
  private readonly running = new Set<js.Function>();
  private readonly functions = new Map<Code, Value | null>();
  private results: Value[] = [];

  constructor(code: Code, values: readonly Value[]) {
    this.result = this.call(this.functionOf(code, 'claim') ?? UNKNOWN, values);
  }

  /** @returns Null if its source is not the user's. */
  private functionOf(code: Code, role: 'claim' | 'helper'): Value | null {
    if (this.functions.has(code)) return this.functions.get(code) ?? null;
    const { script, isOfLibrary, scopes: outer } = closureOf(code);
    const isHelper = role === 'helper';
    this.script ??= script;
    const syntax = script !== this.script && isOfLibrary() ? null : syntaxOf(code);
    const scope = syntax && { variables: new Map(), parent: null, syntax, outer, isHelper };
    this.functions.set(code, scope && { is: 'function', node: scope.syntax.node, scope });
    return this.functionOf(code, role);
  }

  private note(slip: ScenarioError | null): void {
    if (!this.mayBeUnused) this.slip ??= slip;
  }

  private asserts(): Value {
    this.mayAssert = true;
    return UNKNOWN;
  }

  private call(callee: Value, values: readonly Value[]): Value {
    if (callee.is === 'constant') return this.callOuter(callee.value, values);
    if (callee.is !== 'function' || ++this.calls > CALLS_MAX) return this.asserts();
    const { node } = callee;
    if (this.running.has(node)) return UNKNOWN;
    const { results, mayBeUnused } = this;
    const scope = inside(callee.scope);
    this.running.add(node);
    this.results = [];
    for (const [index, parameter] of node.params.entries())
      this.bind(parameter, values[index] ?? UNKNOWN, scope);
    const body = this.read(node.body, scope);
    if (node.body.type === 'BlockStatement' && node.body.body.at(-1)?.type !== 'ReturnStatement')
      this.results.push(constant(undefined));
    const result = node.expression ? body : anyOf(this.results);
    this.running.delete(node);
    [this.results, this.mayBeUnused] = [results, mayBeUnused];
    return result;
  }

  private callOuter(callee: unknown, values: readonly Value[]): Value {
    const [first = UNKNOWN] = values;
    if (typeof callee !== 'function') return this.release(values);
    if (callee.name === 'isArray') return testOfType(first);
    if (callee.name === 'String' && first.is === 'given') return withWords(first, (word) => word);
    if (callee.name === 'Set')
      return first.is === 'constant' ? first : { is: 'set', item: itemOf(first) ?? UNKNOWN };
    const source = Function.prototype.toString.call(callee);
    // A bound function and a proxy have no name in this text.
    if (/^function \w+\(\) \{\s*\[native code\]/.test(source)) return this.release(values);
    const helper = this.functionOf(callee as Code, 'helper');
    if (helper !== null) return this.call(helper, values);
    this.release(values);
    // Only its matcher asserts.
    return callee.name === 'expect' ? { is: 'expectation', actual: first } : this.asserts();
  }

  /** These values go where the reading cannot follow them, and the functions among them may be called there. */
  private release(values: readonly Value[]): Value {
    for (const value of values) if (isCallable(value)) this.call(value, []);
    return UNKNOWN;
  }

  private bind(pattern: js.AnyNode, value: Value, scope: Scope): void {
    if (pattern.type === 'Identifier') {
      const { assigned, changed } = scope.syntax;
      const isStable = !(value.is === 'given' ? assigned : changed).has(pattern.name);
      scope.variables.set(pattern.name, isStable ? value : this.release([value]));
    } else if (pattern.type === 'ObjectPattern')
      for (const part of pattern.properties)
        if (part.type === 'RestElement') this.bind(part.argument, UNKNOWN, scope);
        else this.bind(part.value, this.member(value, this.keyOf(part, scope)), scope);
    else if (pattern.type === 'ArrayPattern')
      for (const part of pattern.elements.filter((element) => element !== null))
        this.bind(part, orUndefined(itemOf(value) ?? UNKNOWN), scope);
    else if (pattern.type === 'AssignmentPattern')
      this.bind(pattern.left, either(value, this.read(pattern.right, scope)), scope);
    else if (pattern.type === 'RestElement') this.bind(pattern.argument, UNKNOWN, scope);
  }

  /** @returns Null if it is computed. */
  private keyOf(
    node: js.MemberExpression | Pick<js.Property, 'key' | 'computed'>,
    scope: Scope,
  ): string | null {
    const key = 'key' in node ? node.key : node.property;
    if (!node.computed && 'name' in key) return key.name;
    const read = this.read(key, scope);
    const value = read.is === 'constant' ? read.value : null;
    return typeof value === 'string' || typeof value === 'number' ? String(value) : null;
  }

  private member(object: Value, key: string | null): Value {
    // The matchers of chai assert without a call, and those of jest do not.
    if (key === 'should' || (object.is === 'expectation' && !/^to[A-Z]|^not$/.test(key ?? '')))
      this.asserts();
    if (key !== null) this.note(slipInField(object, key));
    return memberOf(object, key);
  }

  private readCall(node: js.CallExpression | js.NewExpression, scope: Scope): Value {
    const callee = lastOf(node.callee);
    const isMethod = callee.type === 'MemberExpression';
    const receiver = this.read(isMethod ? callee.object : callee, scope);
    const name = isMethod ? (this.keyOf(callee, scope) ?? '') : '';
    const read = node.arguments.map((argument) => this.read(argument, scope));
    const values = node.arguments.some(({ type }) => type === 'SpreadElement') ? [this.release(read)] : read;
    const method = isMethod ? this.member(receiver, name === '' ? null : name) : receiver;
    if (method.is === 'given') return given(resultsOf(method.types), method.name);
    if (!isMethod) return this.call(receiver, values);
    this.note(slipInMethod(receiver, name, values, placeOf(node, scope)));
    const [item, [first = UNKNOWN]] = [itemOf(receiver), values];
    if (item !== null) {
      const callBack = (...items: Value[]) => {
        const result = isCallable(first) ? this.call(first, items) : this.callUnknown(name);
        this.note(slipInCallback(name, result, placeOf(node, scope)));
        return result;
      };
      return resultOfListMethod(name, item, callBack);
    }
    if (isCallable(first) && !name.startsWith('reduce'))
      for (const word of wordsIn(receiver)) this.call(first, [word]);
    if (receiver.is === 'given' && /^to(?:Lower|Upper)Case$/.test(name))
      return withWords(receiver, (word) =>
        name === 'toLowerCase' ? word.toLowerCase() : word.toUpperCase(),
      );
    if (/^(?:call|apply|bind)$/.test(name)) this.release([receiver]);
    if (method.is === 'constant') return this.call(method, values);
    this.release(values);
    return receiver.is === 'given' || isStandardMethod(name) ? UNKNOWN : this.asserts();
  }

  /** A callback that the reading does not know may assert. */
  private callUnknown(method: string): Value {
    return /^(?:forEach|map|every|some)$/.test(method) ? this.asserts() : UNKNOWN;
  }

  private readBinary(node: js.BinaryExpression, scope: Scope): Value {
    const [left, right] = [this.read(node.left, scope), this.read(node.right, scope)];
    if (node.operator === 'instanceof') return testOfType(left);
    if (!/^(?:[=!]==?|[<>]=?)$/.test(node.operator)) return UNKNOWN;
    this.note(slipInComparison(left, node.operator, right, placeOf(node, scope)));
    const path = /^[=!]/.test(node.operator) && !this.mayBeUnused ? pathCompared(left, right) : null;
    if (path !== null) this.paths.add(path);
    return left.is === 'constant' && right.is === 'constant' ? SETTLED : BOOLEAN;
  }

  private readUnary({ operator, argument }: js.UnaryExpression, scope: Scope): Value {
    const value = this.read(argument, scope);
    if (operator === 'typeof') return argument.type === 'Identifier' ? testOfType(value) : UNKNOWN;
    if (operator === '!') return value.is === 'constant' ? SETTLED : BOOLEAN;
    return operator === 'void' ? constant(undefined) : UNKNOWN;
  }

  private readLogical({ left, operator, right }: js.LogicalExpression, scope: Scope): Value {
    const first = operator === '??' ? this.read(left, scope) : this.readCondition(left, scope);
    const second = this.read(right, scope);
    if (first.is === 'constant' && second.is === 'constant') return SETTLED;
    if (operator === '&&' && second.is === 'list') return second;
    return isEmptyLiteral(right) && operator !== '&&' && first.is !== 'constant'
      ? first
      : either(first, second);
  }

  private readCondition(node: js.AnyNode, scope: Scope): Value {
    const value = this.read(node, scope);
    if (value.is === 'constant') this.mayBeUnused = true;
    return value;
  }

  private readList({ elements }: js.ArrayExpression, scope: Scope): Value {
    const items = elements.map((element) => (element === null ? UNKNOWN : this.read(element, scope)));
    this.release(items);
    const constants = items.flatMap((item) => (item.is === 'constant' ? [item.value] : []));
    return constants.length === items.length ? constant(constants) : { is: 'list', item: anyOf(items) };
  }

  private readObject({ properties }: js.ObjectExpression, scope: Scope): Value {
    const fields = new Map<string | null, Value>();
    for (const part of properties) {
      const value = this.read(part.type === 'Property' ? part.value : part.argument, scope);
      const key = part.type === 'Property' ? this.keyOf(part, scope) : null;
      // A spread may replace each field before it.
      if (key === null) fields.clear();
      else fields.set(key, value.is === 'given' ? value : this.release([value]));
    }
    return { is: 'object', fields };
  }

  private readAssignment({ left, operator, right }: js.AssignmentExpression, scope: Scope): Value {
    if (left.type === 'MemberExpression') this.read(left.object, scope);
    const value = this.read(right, scope);
    if (left.type === 'Identifier') assign(left.name, value, scope);
    this.release([value]);
    return operator === '=' && value.is === 'given' ? value : UNKNOWN;
  }

  private read(node: js.AnyNode, scope: Scope): Value {
    switch (node.type) {
      case 'Identifier':
        return variableOf(node.name, scope) ?? this.asserts();
      case 'Literal':
        return constant(node.value);
      case 'TemplateLiteral':
        return node.expressions.length === 0
          ? constant(node.quasis[0]?.value.cooked)
          : this.readParts(node, scope);
      case 'FunctionExpression':
      case 'ArrowFunctionExpression':
        return { is: 'function', node, scope };
      case 'MemberExpression':
        return this.member(this.read(node.object, scope), this.keyOf(node, scope));
      case 'ChainExpression':
        return orUndefined(this.read(node.expression, scope));
      case 'CallExpression':
      case 'NewExpression':
        return this.readCall(node, scope);
      case 'BinaryExpression':
        return this.readBinary(node, scope);
      case 'LogicalExpression':
        return this.readLogical(node, scope);
      case 'SequenceExpression':
        return node.expressions.map((part) => this.read(part, scope)).at(-1) ?? UNKNOWN;
      case 'AssignmentExpression':
        return this.readAssignment(node, scope);
      case 'ObjectExpression':
        return this.readObject(node, scope);
      case 'ConditionalExpression':
        this.readCondition(node.test, scope);
        return either(this.read(node.consequent, scope), this.read(node.alternate, scope));
      case 'UnaryExpression':
        return this.readUnary(node, scope);
      case 'ArrayExpression':
        return this.readList(node, scope);
      case 'SpreadElement':
        return itemOf(this.read(node.argument, scope)) ?? UNKNOWN;
      case 'ThisExpression':
      case 'ThrowStatement':
        this.readParts(node, scope);
        return this.asserts();
      default:
        this.readStatement(node, scope);
        return UNKNOWN;
    }
  }

  private readStatement(node: js.AnyNode, scope: Scope): void {
    switch (node.type) {
      case 'BlockStatement':
        return this.readBlock(node.body, inside(scope));
      case 'VariableDeclarator':
        return this.bind(node.id, node.init ? this.read(node.init, scope) : UNKNOWN, scope);
      case 'FunctionDeclaration':
        return;
      case 'ExpressionStatement': {
        const isDropped = isBoolean(this.read(node.expression, scope));
        if (isDropped && node.expression.type === 'CallExpression')
          this.dropped ??= placeOf(node.expression, scope).code;
        return;
      }
      case 'ReturnStatement':
        return void this.results.push(node.argument ? this.read(node.argument, scope) : constant(undefined));
      case 'IfStatement':
        this.readCondition(node.test, scope);
        return this.readBlock([node.consequent, node.alternate ?? []].flat(), scope);
      case 'ForOfStatement':
      case 'ForInStatement': {
        const [item, inner] = [itemOf(this.read(node.right, scope)), inside(scope)];
        const target = node.left.type === 'VariableDeclaration' ? node.left.declarations[0]?.id : node.left;
        if (target) this.bind(target, (node.type === 'ForOfStatement' ? item : null) ?? UNKNOWN, inner);
        return this.readBlock([node.body], inner);
      }
      case 'SwitchStatement': {
        const value = this.readCondition(node.discriminant, scope);
        for (const test of node.cases.flatMap((branch) => branch.test ?? []))
          this.note(
            slipInComparison(value, '===', this.read(test, scope), placeOf(node.discriminant, scope)),
          );
        return this.readBlock(
          node.cases.flatMap(({ consequent }) => consequent),
          inside(scope),
        );
      }
      case 'CatchClause': {
        const inner = inside(scope);
        if (node.param) this.bind(node.param, UNKNOWN, inner);
        return this.readBlock([node.body], inner);
      }
      default:
        this.readParts(node, node.type === 'ForStatement' ? inside(scope) : scope);
    }
  }

  /** A function may use a variable of its block that is declared below it. */
  private readBlock(statements: readonly js.AnyNode[], scope: Scope): void {
    for (const statement of statements)
      if (statement.type === 'FunctionDeclaration' && statement.id)
        this.bind(statement.id, { is: 'function', node: statement, scope }, scope);
      else if (statement.type === 'VariableDeclaration')
        for (const { id } of statement.declarations) this.bind(id, UNKNOWN, scope);
    for (const statement of statements) {
      const { mayBeUnused } = this;
      this.read(statement, scope);
      if (!mayJump(statement)) this.mayBeUnused = mayBeUnused;
    }
  }

  private readParts(node: js.AnyNode, scope: Scope): Value {
    return this.release(childrenOf(node).map((child) => this.read(child, scope)));
  }
}
