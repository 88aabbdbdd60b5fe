/** Maps of maps whose versions share storage, however large an inner map is: the ephemerals of each session, the watches at each path. */
import { SharedMap } from '../../../sim/index.ts';

export type Groups<T> = SharedMap<SharedMap<T>>;

export function addToGroup<T>(groups: Groups<T>, group: string, key: string, value: T): Groups<T> {
  const members = groups.get(group) ?? SharedMap.empty<T>();
  return groups.replace(group, members.set(key, value));
}

/** A group that loses its last member is gone. */
export function removeFromGroup<T>(groups: Groups<T>, group: string, key: string): Groups<T> {
  const members = groups.get(group)?.delete(key);
  if (members === undefined) return groups;
  return members.size === 0 ? groups.delete(group) : groups.replace(group, members);
}
