import { useEffect, useState } from 'preact/hooks';

/** Asks again whenever an input changes. @returns Null until the latest answer has come, or if nothing is asked. */
export function useAwaited<Value>(
  ask: () => Promise<Value | null> | null,
  inputs: readonly unknown[],
): Value | null {
  const [value, setValue] = useState<Value | null>(null);
  useEffect(() => {
    let isCurrent = true;
    setValue(null);
    void ask()?.then((answer) => {
      if (isCurrent) setValue(answer);
    });
    return () => {
      isCurrent = false;
    };
  }, inputs);
  return value;
}
