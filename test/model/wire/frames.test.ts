/** Requests and replies as ZooKeeper's clients and servers write them. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Reply } from '../../../model/znodes/requests/reply.ts';
import type { Request, SentRequest } from '../../../model/znodes/requests/request.ts';
import { FrameSplitter } from '../../../model/znodes/wire/frames.ts';
import {
  connectRequestFrame,
  connectResponseFrame,
  readConnectRequest,
} from '../../../model/znodes/wire/handshake.ts';
import { passwordOf } from '../../../model/server/sessions/sessionId.ts';
import { JuteReader, MalformedFrame } from '../../../model/znodes/wire/juteReader.ts';
import { opcodes, typeOfOpcode } from '../../../model/znodes/wire/opcode.ts';
import { eventFrame, readReply, replyFrame } from '../../../model/znodes/wire/replyFrame.ts';
import { readRequest, requestFrame } from '../../../model/znodes/wire/requestFrame.ts';
import { makeZxid } from '../../../model/zxid.ts';

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const bytesOf = (text: string): Uint8Array =>
  new Uint8Array(Buffer.from(text.replaceAll(/[ |\n]/g, ''), 'hex'));
const body = (frame: Uint8Array): JuteReader => new JuteReader(frame.subarray(4));

function readBack(request: SentRequest): Request {
  const from = body(requestFrame(7, request));
  expect(from.int()).toBe(7);
  const type = typeOfOpcode(from.int());
  if (type === undefined) throw new Error('an opcode without a type');
  const read = readRequest(type, from);
  expect(from.isAtEnd).toBe(true);
  return read;
}

function problemOf(read: () => unknown): string {
  try {
    read();
    return 'none';
  } catch (error) {
    return (error as Error).name;
  }
}

const anyone = [{ perms: 31, scheme: 'world', id: 'anyone' }];
const stat = {
  czxid: makeZxid(1, 2),
  mzxid: makeZxid(1, 2),
  ctimeMs: 1_700_000_000_000,
  mtimeMs: 1_700_000_000_000,
  version: 0,
  cversion: 0,
  aversion: 0,
  ephemeralOwner: null,
  dataLength: 2,
  numChildren: 0,
  pzxid: makeZxid(1, 2),
};

describe('the handshake', () => {
  it('is written as a Java client writes it', () => {
    const request = {
      lastZxidSeen: 0,
      timeoutMs: 30_000,
      session: '0x0',
      password: '\0'.repeat(16),
      readOnly: false,
    };
    const frame = connectRequestFrame(request);
    expect(hex(frame)).toBe(`0000002d${'00'.repeat(12)}00007530${'00'.repeat(8)}00000010${'00'.repeat(17)}`);
    expect(readConnectRequest(frame.subarray(4))).toEqual(request);
  });

  it('knows clients without a read-only mode', () => {
    const request = { lastZxidSeen: 5, timeoutMs: 1, session: '0x1', password: '', readOnly: null };
    expect(readConnectRequest(connectRequestFrame(request).subarray(4))).toEqual(request);
  });

  it('gives a session the password that every other server computes too', () => {
    const session = '0x100012345670000';
    const password = Buffer.from(passwordOf(session), 'hex').toString('latin1');
    const frame = connectResponseFrame({ timeoutMs: 30_000, session, password, readOnly: false });
    expect(hex(frame)).toBe(
      '0000002500000000000075300100012345670000000000104be494d27cc739baa123244a251a741500',
    );
  });
});

describe('requests', () => {
  it('writes a create as a Java client does', () => {
    const request: Request = { type: 'create', path: '/a', data: 'hi', acl: anyone, flags: 0 };
    expect(hex(requestFrame(1, request))).toBe(
      hex(
        bytesOf(`00000033 00000001 00000001 00000002 2f61 00000002 6869
          00000001 0000001f 00000005 776f726c64 00000006 616e796f6e65 00000000`),
      ),
    );
  });

  it('writes a multi with a header for each part, and one at the end', () => {
    const request: Request = {
      type: 'multi',
      parts: [
        { type: 'check', path: '/a', version: 0 },
        { type: 'delete', path: '/b', version: -1 },
      ],
    };
    expect(hex(requestFrame(4, request))).toBe(
      hex(
        bytesOf(`00000037 00000004 0000000e 0000000d 00 ffffffff 00000002 2f61 00000000
          00000002 00 ffffffff 00000002 2f62 ffffffff ffffffff 01 ffffffff`),
      ),
    );
    expect(readBack(request)).toEqual(request);
  });

  it('reads each as it was written', () => {
    const path = '/a/日本';
    const lists = { relativeZxid: makeZxid(3, 4), data: ['/a'], exist: [], child: ['/b', '/c'] };
    const requests: readonly SentRequest[] = [
      { type: 'createTTL', path, data: null, acl: null, flags: 5, ttlMs: 60_000 },
      { type: 'create2', path, data: '\u00ff\0', acl: [{ perms: 1, scheme: null, id: null }], flags: 3 },
      { type: 'setData', path, data: '', version: -1 },
      { type: 'setACL', path, acl: anyone, version: 2 },
      { type: 'getData', path, watch: true },
      { type: 'sync', path },
      { type: 'getEphemerals', prefix: null },
      {
        type: 'multiRead',
        parts: [
          { type: 'getData', path },
          { type: 'getChildren', path },
        ],
      },
      { type: 'addWatch', path, mode: 1 },
      { type: 'removeWatches', path, kind: 3 },
      { type: 'setWatches', ...lists },
      { type: 'setWatches2', ...lists, persistent: ['/p'], recursive: ['/r'] },
      { type: 'auth', scheme: 'digest', auth: 'user1:12345' },
      { type: 'whoAmI' },
      { type: 'closeSession' },
    ];
    for (const request of requests) expect(readBack(request)).toEqual(request);
  });

  it('reports bytes that are not a request, and nothing else', async () => {
    const types = Object.keys(opcodes) as (keyof typeof opcodes)[];
    await fc.assert(
      fc.property(fc.constantFrom(...types), fc.uint8Array({ maxLength: 60 }), (type, bytes) => {
        expect(problemOf(() => readRequest(type, new JuteReader(bytes)))).toMatch(
          /^(?:none|MalformedFrame)$/,
        );
      }),
    );
  });

  it('does not reserve memory for a list that cannot be there', () => {
    const from = new JuteReader(bytesOf('7fffffff 00000000'));
    expect(() => from.list(() => from.int())).toThrow('a list of 2147483647 entries does not fit');
  });
});

describe('replies', () => {
  it('writes a stat of 68 bytes after the header', () => {
    const frame = replyFrame(3, { zxid: makeZxid(1, 3), error: 'OK', body: { type: 'stat', stat } });
    expect(hex(frame)).toBe(
      hex(
        bytesOf(`00000054 00000003 0000000100000003 00000000 0000000100000002 0000000100000002
          0000018bcfe56800 0000018bcfe56800 00000000 00000000 00000000 0000000000000000
          00000002 00000000 0000000100000002`),
      ),
    );
  });

  it('writes an error as its header alone', () => {
    const frame = replyFrame(2, { zxid: makeZxid(1, 3), error: 'NODEEXISTS', body: null });
    expect(hex(frame)).toBe('00000010000000020000000100000003ffffff92');
  });

  it('writes what a watch has seen', () => {
    const frame = eventFrame({ type: 'NodeDataChanged', path: '/a', zxid: makeZxid(1, 4) });
    expect(hex(frame)).toBe('0000001effffffff0000000100000004000000000000000300000003000000022f61');
    expect(readReply(body(frame), () => undefined)).toEqual({
      type: 'event',
      event: { type: 'NodeDataChanged', path: '/a', zxid: makeZxid(1, 4) },
    });
  });

  it('writes the results of a multi that failed', () => {
    const reply: Reply = {
      zxid: makeZxid(1, 5),
      error: 'OK',
      body: {
        type: 'results',
        results: [
          { type: 'error', error: 'OK' },
          { type: 'error', error: 'NONODE' },
        ],
      },
    };
    const frame = replyFrame(4, reply);
    expect(hex(frame)).toBe(
      hex(
        bytesOf(`00000033 00000004 0000000100000005 00000000 ffffffff 00 00000000 00000000
          ffffffff 00 ffffff9b ffffff9b ffffffff 01 ffffffff`),
      ),
    );
    expect(readReply(body(frame), () => 'multi')).toEqual({ type: 'reply', xid: 4, reply });
  });

  it('keeps the owner of an ephemeral, whose first bit may be set', () => {
    const owned = { ...stat, ephemeralOwner: '0xff00012345670000' };
    const reply: Reply = { zxid: 1, error: 'OK', body: { type: 'data', data: null, stat: owned } };
    expect(readReply(body(replyFrame(1, reply)), () => 'getData')).toEqual({ type: 'reply', xid: 1, reply });
  });
});

describe('a connection', () => {
  it('gives the same frames however its bytes are cut', async () => {
    const requests = [1, 2, 3].map((xid) =>
      requestFrame(xid, { type: 'getACL', path: `/${'x'.repeat(xid)}` }),
    );
    const stream = new Uint8Array(Buffer.concat(requests));
    await fc.assert(
      fc.property(fc.array(fc.nat(stream.length), { maxLength: 6 }), (cuts) => {
        const splitter = new FrameSplitter(1_000);
        const places = [0, ...cuts.toSorted((a, b) => a - b), stream.length];
        const frames = places.flatMap((place, index) =>
          splitter.add(stream.subarray(places[index - 1] ?? 0, place)),
        );
        expect(frames.map(hex)).toEqual(requests.map((frame) => hex(frame.subarray(4))));
        expect(splitter.pending).toBe(0);
      }),
    );
  });

  it.each(['7fffffff', 'ffffffff'])('ends at a length of %s', (length) => {
    expect(() => new FrameSplitter(1_048_575).add(bytesOf(length))).toThrow(MalformedFrame);
  });
});
