/**
 * What the models of orchestrators have in common: a service with one copy on node2, a machine that
 * falls silent at time 0, and a node3 with room. Messages take no time, and every container starts
 * equally fast, so what differs between the models is their timers alone.
 */

export interface Failure {
  /** `power`: node2 is dead for good. `cable`: it runs on, unheard. */
  readonly kind: 'power' | 'cable';
  /** When the cable is back. */
  readonly healsAtMs: number;
}

/** `silent`: the failure. `lost`: it is called one. `replaced`: another copy runs. `stopped`: the old one ends. */
export type Stage = 'silent' | 'lost' | 'acts' | 'replaced' | 'back' | 'stopped';

export interface LoopEvent {
  readonly atMs: number;
  readonly stage: Stage;
  /** One of the orchestrator's `parts`. */
  readonly by: string;
  readonly text: string;
}

export interface Course {
  readonly events: readonly LoopEvent[];
  /** Signs of life that were due. */
  readonly beats: readonly { readonly atMs: number; readonly isHeard: boolean }[];
}

export interface Timer {
  readonly name: string;
  readonly usual: string;
  readonly origin: string;
}

export interface Orchestrator {
  readonly name: string;
  /** Who hands on to whom, from the machine's own agent. */
  readonly parts: readonly string[];
  /** The setting by which one makes it more or less patient. */
  readonly patience: {
    readonly name: string;
    readonly unit: string;
    readonly usual: number;
    readonly least: number;
    readonly most: number;
  };
  readonly timers: readonly Timer[];
  /** Its loops; they are called at every tick. */
  begin(outage: Outage, patience: number): () => void;
}

export const FROM_MS = -20_000;
export const UNTIL_MS = 420_000;
const TICK_MS = 500;
/** Of a container whose image is there, as recorded on real swarms. */
const START_MS = 500;

export class Outage {
  nowMs = FROM_MS;
  readonly events: LoopEvent[] = [];
  readonly beats: { atMs: number; isHeard: boolean }[] = [];
  private later: { readonly atMs: number; readonly act: () => void }[] = [];

  constructor(private readonly failure: Failure) {}

  /** For a timer of that period. The failure comes half-way between two beats, as it does on average. */
  isDue(periodMs: number): boolean {
    return (this.nowMs + periodMs / 2) % periodMs === 0;
  }

  /** A sign of life is due; true if it arrives. */
  beat(): boolean {
    const { kind, healsAtMs } = this.failure;
    const isHeard = this.nowMs < 0 || (kind === 'cable' && this.nowMs >= healsAtMs);
    this.beats.push({ atMs: this.nowMs, isHeard });
    return isHeard;
  }

  note(stage: Stage, by: string, text: string): void {
    this.events.push({ atMs: this.nowMs, stage, by, text });
  }

  has(stage: Stage): boolean {
    return this.events.some((event) => event.stage === stage);
  }

  after(delayMs: number, act: () => void): void {
    this.later.push({ atMs: this.nowMs + delayMs, act });
  }

  startCopy(by: string, text: string): void {
    this.after(START_MS, () => this.note('replaced', by, text));
  }

  run(tick: () => void): Course {
    for (; this.nowMs <= UNTIL_MS; this.nowMs += TICK_MS) {
      const due = this.later.filter(({ atMs }) => atMs <= this.nowMs);
      this.later = this.later.filter((each) => !due.includes(each));
      for (const { act } of due) act();
      tick();
    }
    return { events: this.events, beats: this.beats };
  }
}

export function meetFailure(
  orchestrator: Orchestrator,
  failure: Failure,
  patience = orchestrator.patience.usual,
): Course {
  const outage = new Outage(failure);
  return outage.run(orchestrator.begin(outage, patience));
}

/** When a course first came to a stage. */
export const timeOf = ({ events }: Course, stage: Stage): number | undefined =>
  events.find((event) => event.stage === stage)?.atMs;
