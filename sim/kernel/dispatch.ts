/**
 * Sends each pending event that comes up to the code that handles it: it becomes an event of the run, waits, or is dropped.
 *
 * Tuned: this runs once for each event. The four common kinds stand in a switch of their own, so that V8 inlines it.
 */
import { EVENT, type PendingEvent } from './event.ts';
import { flapAgain } from '../faults/flap.ts';
import { injectCaused } from '../faults/injectFault.ts';
import { drainProcess, drop, giveToProcess } from './giveToProcess.ts';
import {
  connectTimesOut,
  drainPipe,
  messageArrives,
  segmentArrives,
  senderGivesUp,
} from '../network/receiveSegments.ts';
import { probe } from '../network/probe.ts';
import { retransmit } from '../network/retransmission.ts';
import type { AnyWorld } from './anyWorld.ts';

/** @returns Whether this was an event of the run, rather than the kernel's own bookkeeping. */
export function dispatch(world: AnyWorld, event: PendingEvent): boolean {
  switch (event.kind) {
    case EVENT.message:
      return messageArrives(world, event);
    case EVENT.post:
    case EVENT.disk:
    case EVENT.timer:
      return giveToProcess(world, event);
    default:
      return dispatchOther(world, event);
  }
}

function dispatchOther(world: AnyWorld, event: PendingEvent): boolean {
  switch (event.kind) {
    case EVENT.accepted:
    case EVENT.connected:
    case EVENT.refused:
    case EVENT.closed:
      return segmentArrives(world, event);
    case EVENT.datagram:
      return datagramArrives(world, event);
    case EVENT.connectTimeout:
      return connectTimesOut(world, event);
    case EVENT.flap:
      return flapAgain(world, event);
    case EVENT.caused:
      return injectCaused(world, event);
    case EVENT.retransmit:
      return retransmit(world, event);
    case EVENT.probe:
      return probe(world, event);
    case EVENT.giveUp:
      return senderGivesUp(world, event);
    case EVENT.drainPipe:
      return drainPipe(world, event);
    case EVENT.drainProcess:
      return drainProcess(world, event);
    default:
      return giveToProcess(world, event);
  }
}

function datagramArrives(world: AnyWorld, event: PendingEvent): boolean {
  const process = world.processes[event.process];
  if (world.network.isCut(event.peer, event.process)) return drop(world, event, 'fault');
  if (process === undefined || process.state === null) return drop(world, event, 'closed');
  return giveToProcess(world, event);
}
