/**
 * Tuned: V8 keeps a small integer inside its field, and any other number in an object of its own. An integer that was read from a list
 * with `Infinity` in it, or from a field that elsewhere holds large numbers, is of the second kind. One such value changes the layout of every
 * record that it is stored in, and of every record that is filled from those: events then allocate seven objects instead of one, and all
 * code that reads them is compiled again. So times and ids pass through here where they enter the kernel.
 *
 * @returns The same number.
 */
export const unboxed = (value: number): number => (value === (value | 0) ? value | 0 : value);
