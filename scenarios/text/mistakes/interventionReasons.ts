/** Why a fault is impossible at a moment, as a menu shows it beside the fault: English. */

export const interventionReasonsInEnglish = {
  'impossible.notRunning': (p: { server: number }) => `server ${p.server} is not running`,
  'impossible.running': (p: { server: number }) => `server ${p.server} is running`,
  'impossible.noPower': (p: { server: number }) => `server ${p.server} has no power`,
  'impossible.paused': (p: { server: number }) => `server ${p.server} is already paused`,
  'impossible.notPaused': (p: { server: number }) => `server ${p.server} is not paused`,
  'impossible.diskFull': (p: { server: number }) => `the disk of server ${p.server} is already full`,
  'impossible.diskNotFull': (p: { server: number }) => `the disk of server ${p.server} is not full`,
  'impossible.diskNotFailing': (p: { server: number }) => `the disk of server ${p.server} has no errors`,
  'impossible.cut': (p: { from: number; to: number }) => `the link ${p.from}–${p.to} is already cut`,
  'impossible.notCut': (p: { from: number; to: number }) => `the link ${p.from}–${p.to} is not cut`,
  'impossible.nothingCut': () => 'no link is cut',
  'impossible.nothingHeld': () => 'no message is held',
  'impossible.tooFew': () => 'this needs more servers',
};
