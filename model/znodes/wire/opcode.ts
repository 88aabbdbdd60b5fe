/** Numbers of requests on the wire. Source: `ZooDefs.OpCode`. */
import type { SentRequest } from '../requests/request.ts';

type WireType = SentRequest['type'];

export const opcodes: Readonly<Record<WireType, number>> = {
  create: 1,
  delete: 2,
  exists: 3,
  getData: 4,
  setData: 5,
  getACL: 6,
  setACL: 7,
  getChildren: 8,
  sync: 9,
  ping: 11,
  getChildren2: 12,
  check: 13,
  multi: 14,
  create2: 15,
  reconfig: 16,
  checkWatches: 17,
  removeWatches: 18,
  createContainer: 19,
  deleteContainer: 20,
  createTTL: 21,
  multiRead: 22,
  auth: 100,
  setWatches: 101,
  sasl: 102,
  getEphemerals: 103,
  getAllChildrenNumber: 104,
  setWatches2: 105,
  addWatch: 106,
  whoAmI: 107,
  createSession: -10,
  closeSession: -11,
};

export const ERROR_OPCODE = -1;

const types = new Map(Object.entries(opcodes).map(([type, code]) => [code, type as WireType]));

/** @returns Undefined for a number that stands for no request. */
export const typeOfOpcode = (code: number): WireType | undefined => types.get(code);

/** Ids of requests that a client does not count. Source: `ClientCnxn`. */
export const xids = { event: -1, ping: -2, auth: -4, setWatches: -8 } as const;
