/** Texts of `zablab serve`: English. */
export const serveInEnglish = {
  'serve.port': (p: { option: string; port: number; code: string }) =>
    p.code === 'EADDRINUSE'
      ? `${p.option} ${p.port}: this port, or one of the next ones, is in use: choose another, or 0 for free ones`
      : p.code === 'ERR_SOCKET_BAD_PORT'
        ? `${p.option} ${p.port}: each server needs a port of its own, and the highest is 65535`
        : `${p.option} ${p.port}: cannot listen there (${p.code})`,
  'serve.cutOff': () =>
    'warning: the recording has no end, as after a crash; it was read up to its last whole line',
  'serve.host': (p: { host: string }) => `--host ${p.host}: this machine has no such address`,
  'serve.leader': (p: { server: number | null }) =>
    p.server === null ? 'no server leads: writes wait for a quorum' : `server ${p.server} leads`,
  'serve.expired': (p: { session: string; silentMs: number }) =>
    `session ${p.session} has expired: its client was silent for ${(p.silentMs / 1_000).toFixed(1)} s`,
  'serve.badPacket': (p: { server: number; size: { bytes: number; bytesMax: number } | null }) =>
    `server ${p.server} closes a connection: ${p.size === null ? 'its packet is not a ZooKeeper request' : `its packet has ${p.size.bytes} bytes, and jute.maxbuffer is ${p.size.bytesMax}`}`,
  'serve.control': (p: { port: number }) => `control port: http://127.0.0.1:${p.port}`,
  'serve.open': (p: { host: string }) =>
    `warning: other machines can connect to ${p.host}; the ensemble trusts every client`,
  'serve.otherRun': (p: { zablab: string; own: string; digest: string }) =>
    `warning: this is not exactly the recorded run, which has the digest ${p.digest}: zablab ${p.zablab} recorded it, and this is ${
      p.zablab === p.own ? 'another build of it' : p.own
    }`,
  'serve.recordingStopped': (p: { path: string; why: string }) =>
    `warning: ${p.path} is no longer being recorded, ${
      p.why === 'size' ? 'because it reached the limit of 100 MB' : `because it cannot be written (${p.why})`
    }; the ensemble keeps running`,
};
