/** What the clients of a program sent and received. */
import type { Reply, SentRequest, ServiceRequest } from '../../model/index.ts';
import { HISTORY_VERSION, historyFrom, type WrittenOperation } from '../history/historyFile.ts';
import { BUILD, VERSION } from '../../scenarios/run/version.ts';
import { writtenOperation } from '../history/recordHistory.ts';
import type { History } from '../history/operation.ts';
import type { ClientError } from '../session/session.ts';

export interface Asked {
  readonly by: Pick<WrittenOperation, 'client' | 'session' | 'from'>;
  readonly request: SentRequest;
  /** Null: none yet, or none at all. */
  reply: Reply | null;
  /** Why there is none; null: it is under way, or has a reply. */
  error: ClientError | null;
  toMs: number;
}

export class ClientHistory {
  private readonly all: Asked[] = [];

  /** @returns Takes what the request came to. */
  ask(by: Asked['by'], request: SentRequest, nowMs: () => number): (outcome: Reply | ClientError) => void {
    const asked: Asked = { by, request, reply: null, error: null, toMs: 0 };
    this.all.push(asked);
    return (outcome) => {
      if (typeof outcome === 'string') {
        asked.error = outcome;
        return;
      }
      asked.reply = outcome;
      asked.toMs = nowMs();
    };
  }

  get requests(): readonly Readonly<Asked>[] {
    return this.all;
  }

  get length(): number {
    return this.all.length;
  }

  /** In the order in which they were asked. */
  operations(): readonly WrittenOperation[] {
    return this.all.flatMap(
      ({ by, request, reply, toMs }) => writtenOperation(by, request as ServiceRequest, reply, toMs) ?? [],
    );
  }

  /** As `zablab check-history` reads it. */
  text(): string {
    return [{ history: HISTORY_VERSION, zablab: VERSION, build: BUILD }, ...this.operations()]
      .map((line) => `${JSON.stringify(line)}\n`)
      .join('');
  }

  history(staleMs?: number): History {
    return historyFrom(this.operations(), staleMs);
  }
}
