/** Sizes of the heap with which Java does not start, or that its container cannot hold. */
import { type Notice, notice } from '../notices.ts';
import type { Environment } from '../sourced.ts';
import { imageNamed, javaOptionsOf } from './images.ts';
import { bytesOf } from './otherKeys.ts';
import type { Field } from './yamlFields.ts';

/** Java refuses less than 2 MB, and a server needs more than this. A size without a unit counts bytes. */
const HEAP_MIN = 8_000_000;

/** @param limit - Of the memory of the container. */
export function heapNotices(image: string, env: Environment, limit: Field): readonly Notice[] {
  const options = javaOptionsOf(imageNamed(image)).flatMap((name) => env.get(name) ?? []);
  return options.flatMap((option) => {
    const [first, most] = [/-Xms(\w+)/g, /-Xmx(\w+)/g].map((flag) =>
      bytesOf([...option.value.matchAll(flag)].at(-1)?.[1] ?? ''),
    ) as [number, number];
    if (most < HEAP_MIN) return notice('failure', option, 'heapTooSmall');
    if (first > most) return notice('failure', option, 'heapOrder');
    const room = bytesOf(limit.text);
    return room > 0 && (first > room || most > room) ? notice('risk', limit.place, 'heapOverLimit') : [];
  });
}
