/** What a story or a test asks of a server itself, without a client. */
import { catchUp } from './processors/lag.ts';
import { isServing } from '../server/serving.ts';
import { onStall } from './processors/syncProcessor.ts';
import type { Server } from '../server/server.ts';
import { onExpireCommand } from '../server/sessions/expireCommand.ts';
import { NO_SESSION } from '../server/sessions/sessionId.ts';
import type { ServerCommand, ZabOutbox } from '../server/vocabulary.ts';

export function onServerCommand(self: Server, command: ServerCommand, out: ZabOutbox): void {
  switch (command.do) {
    case 'expire':
      return onExpireCommand(self, command.session, out);
    case 'stallLog':
      return onStall(self, command, out);
    case 'lag':
      // The end of a lag leaves the lag that the ensemble has without any fault.
      self.lagUs = command.us || self.config.process.followerLagMs * 1_000;
      return catchUp(self, out);
    case 'change':
      if (isServing(self) && (self.role.kind === 'leading' || self.role.kind === 'standalone'))
        out.post('prep', { type: 'ownRequest', session: NO_SESSION, request: command.request });
  }
}
