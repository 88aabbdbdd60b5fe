/** Reads the variables around a function through the inspector of V8, in this thread and without a port. */
import type { Debugger, Runtime, Session } from 'node:inspector';
import { runInThisContext } from 'node:vm';
import type { Closure, Code } from '../../../scenarios/run/claims/source/closures.ts';
import { ifPossible } from '../../../sim/data/thrown.ts';

/** The inspector takes and gives only handles, so values pass through this key of the global object. */
const KEY = 'zablab.closure';
const PLACE = `globalThis[Symbol.for('${KEY}')]`;

const addresses = new Map<string, string>();

/** A session of the same thread answers before `post` returns. */
function ask(session: Session, method: string, params: object = {}): unknown {
  let answer: unknown;
  session.post(method, params, (_error, result) => {
    answer = result;
  });
  return answer;
}

function inSession<Result>(work: (session: Session) => Result): Result {
  const session = new (process.getBuiltinModule('node:inspector').Session)();
  session.connect();
  try {
    return work(session);
  } finally {
    session.disconnect();
  }
}

function addressOf(script: string): string {
  if (!addresses.has(script))
    inSession((session) => {
      session.on('Debugger.scriptParsed', ({ params }) => addresses.set(params.scriptId, params.url));
      ask(session, 'Debugger.enable');
    });
  return addresses.get(script) ?? '';
}

function read(session: Session, slot: { scopes?: ArrayLike<{ readonly object: object }> }): Closure {
  const { result } = ask(session, 'Runtime.evaluate', {
    expression: `${PLACE}.code`,
  }) as Runtime.EvaluateReturnType;
  const handle = { objectId: result.objectId, ownProperties: true };
  const { internalProperties = [] } = ask(
    session,
    'Runtime.getProperties',
    handle,
  ) as Runtime.GetPropertiesReturnType;
  const internal = (wanted: string) => internalProperties.find(({ name }) => name === wanted)?.value;
  const location = internal('[[FunctionLocation]]')?.value as Debugger.Location | undefined;
  ask(session, 'Runtime.callFunctionOn', {
    objectId: internal('[[Scopes]]')?.objectId,
    functionDeclaration: `function () { ${PLACE}.scopes = this; }`,
  });
  const script = location?.scriptId ?? '';
  return {
    script,
    isOfLibrary: () => /[\\/]node_modules[\\/]|^node:/.test(addressOf(script)),
    scopes: Array.from(slot.scopes ?? [], ({ object }) => object),
  };
}

/** @returns Null if this Node has no inspector, or denies its use. */
export function closureInNode(code: Code): Closure | null {
  // In jest, `globalThis` is not the one that the inspector sees.
  const global = runInThisContext('globalThis') as object;
  const slot: object = { code };
  Reflect.set(global, Symbol.for(KEY), slot);
  const closure = ifPossible(() => inSession((session) => read(session, slot)));
  Reflect.deleteProperty(global, Symbol.for(KEY));
  return closure;
}
