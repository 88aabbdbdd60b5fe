/** What a property knows of each process. Edited in place, so the property's `copy` slices it. Index: process. */
export type ByProcess<T> = (T | undefined)[];

export function setFor<T>(list: ByProcess<T>, process: number, value: T | undefined): void {
  while (list.length <= process) list.push(undefined); // A hole would make the array slow.
  list[process] = value;
}
