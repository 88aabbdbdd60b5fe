/** Errors in the recordings of `zablab serve --record`: English. */
export const recordedInEnglish = {
  'recorded.order': (p: { t: number }) =>
    `this input, at ${p.t}, is earlier than the one before it: inputs are in the order in which they happened`,
  'recorded.bytes': () => 'this is not base64url text, which has only letters, digits, "-" and "_"',
  'recorded.programPause': () =>
    'pauseClient: a program needs "at", "for" and the number of a client, as in { at: 3s, pauseClient: { by: 2 }, for: 9s }',
  'recorded.empty': () => 'this recording is empty: it was cut off in its first line',
  'recorded.version': (p: { found: string; known: number; zablab: string }) =>
    `this recording has version ${p.found} (written by zablab ${p.zablab}); this version of zablab reads version ${p.known}`,
  'recorded.noPart': (p: { part: number; parts: number }) =>
    `there is no part ${p.part}: this recording has ${p.parts}`,
  'recorded.tooLarge': (p: { bytes: number; bytesMax: number }) =>
    `this recording is too large: ${p.bytes} bytes; at most ${p.bytesMax} are read`,
};
