/** How a table names added faults, in any language. */

/** @returns The names in their order; neighbours that are alike stand once, with their number. */
export function namesInOrder(
  verbs: readonly string[],
  names: Readonly<Record<string, string>>,
): readonly string[] {
  const all = verbs.map((verb) => (Object.hasOwn(names, verb) ? names[verb] : undefined) ?? verb);
  return all.flatMap((name, at) => {
    const times = [...all.slice(at), ''].findIndex((other) => other !== name);
    return name === all[at - 1] ? [] : times === 1 ? name : `${name} ×${times}`;
  });
}

/** The other faults are as harmful if they end at once. */
export const isLengthTold = (verb: string, forUs: number): boolean =>
  forUs > 0 && ['pause', 'partition', 'cut', 'pauseClient', 'isolate'].includes(verb);
