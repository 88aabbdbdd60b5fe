/** The sessions of a history in zablab's format: their names, and the ends that their clients have recorded. */
import type { SessionEnd } from './operation.ts';

interface Sent {
  readonly client: string | number;
  readonly session?: string | number;
  readonly from: number;
  readonly to?: number | null;
  readonly result?: string;
}

interface Span {
  /** One string for each session: the checks look it up several times for each operation. */
  readonly name: string;
  firstRequest: number;
  lastRequest: number;
  firstReply: number;
  expiredAt: number;
}

export class Sessions {
  private readonly byClient = new Map<string, Map<string, Span>>();

  /** @param repliedAt - Infinite if no server answered. @returns The name of the operation's session. */
  note({ client, session, from, to, result }: Sent, repliedAt: number): string {
    const own = this.byClient.get(String(client)) ?? new Map<string, Span>();
    if (own.size === 0) this.byClient.set(String(client), own);
    const span = own.get(String(session ?? '')) ?? {
      name: session === undefined ? String(client) : [client, session].join('/'),
      firstRequest: from,
      lastRequest: from,
      firstReply: Infinity,
      expiredAt: Infinity,
    };
    own.set(String(session ?? ''), span);
    span.firstRequest = Math.min(span.firstRequest, from);
    span.lastRequest = Math.max(span.lastRequest, from);
    span.firstReply = Math.min(span.firstReply, repliedAt);
    if (result === 'SESSIONEXPIRED') span.expiredAt = Math.min(span.expiredAt, to ?? from);
    return span.name;
  }

  ends(): ReadonlyMap<string, SessionEnd> {
    const ends = new Map<string, SessionEnd>();
    for (const own of this.byClient.values()) {
      const spans = [...own.values()].sort((a, b) => a.firstRequest - b.firstRequest);
      for (const [index, { name, lastRequest, expiredAt }] of spans.entries()) {
        const next = spans[index + 1];
        if (expiredAt < Infinity) ends.set(name, { at: expiredAt, how: 'expired' });
        else if (next !== undefined && next.firstRequest >= lastRequest && next.firstReply < Infinity)
          ends.set(name, { at: next.firstReply, how: 'replaced' });
      }
    }
    return ends;
  }
}
