/** What a run keeps of its plan: the expectations that it has judged, and the inputs of a recording. */
import type { Fault } from './faults/fault.ts';

/** An expectation of the plan, judged at its moment. */
export interface Judgement<Expectation> {
  readonly expectation: Expectation;
  readonly met: boolean;
  /** If it is not met: what was found instead, as the protocol describes it; undefined if it says nothing. */
  readonly found?: unknown;
  /** If it is met: why that says nothing about the run, as the protocol describes it; undefined if it does say something. */
  readonly doubt?: unknown;
  readonly atUs: number;
  /** Row of the trace. */
  readonly row: number;
}

/** A fault of a recorded run, at its exact place: `after` this many events of its instant. */
export interface RecordedInput {
  readonly us: number;
  readonly after: number;
  readonly fault: Fault;
}
