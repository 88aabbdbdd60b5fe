import * as fc from 'fast-check';

/** @returns The result of a property that may fail, where `fc.assert` would throw. */
export async function checked<Values>(
  property: fc.Property<Values>,
  parameters: fc.Parameters<Values> = {},
): Promise<fc.RunDetails<Values>> {
  const { promise, resolve } = Promise.withResolvers<fc.RunDetails<Values>>();
  const plugins = [() => ({ onAllRunsComplete: resolve })];
  await fc.assert(property, { ...parameters, noDefaultPlugins: true, plugins });
  return promise;
}
