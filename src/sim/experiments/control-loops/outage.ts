/**
 * The scenario shared by the orchestrator models: a service with one replica on node2, which goes silent at
 * time 0, and spare capacity on node3. Messages take no time and every container starts equally fast, so the
 * models differ only in their timers.
 */

export interface Failure {
  /** `power`: node2 is permanently dead. `cable`: it keeps running but is unreachable. */
  readonly kind: 'power' | 'cable';
  /** The time at which node2's network cable is plugged back in. */
  readonly healsAtMs: number;
}

/**
 * The stages of an outage. `silent`: the node fails. `lost`: the failure is detected. `acts`: the orchestrator
 * works on a replacement. `replaced`: a new replica runs. `back`: the node is reachable again. `stopped`: the
 * old replica exits.
 */
export type Stage = 'silent' | 'lost' | 'acts' | 'replaced' | 'back' | 'stopped';

export interface LoopEvent {
  readonly atMs: number;
  readonly stage: Stage;
  /** The name of the orchestrator component that acted, such as Swarm's dispatcher. */
  readonly by: string;
  readonly text: string;
}

export interface Course {
  readonly events: readonly LoopEvent[];
  /** Every heartbeat that was due, and whether it arrived. */
  readonly beats: readonly { readonly atMs: number; readonly isHeard: boolean }[];
}

export interface Timer {
  readonly name: string;
  readonly defaultValue: string;
  readonly origin: string;
}

export interface Orchestrator {
  readonly name: string;
  /**
   * The orchestrator's components, in the order in which they react to a node failure, starting with the
   * agent on that node. For Swarm: agent, dispatcher, orchestrator.
   */
  readonly parts: readonly string[];
  /** The setting that controls how long the orchestrator waits before giving up on a node. */
  readonly setting: {
    readonly name: string;
    readonly unit: string;
    readonly defaultValue: number;
    readonly min: number;
    readonly max: number;
  };
  readonly timers: readonly Timer[];
  /** Starts the orchestrator model's control loops. The returned function is called on every tick. */
  begin(outage: Outage, setting: number): () => void;
}

export const FROM_MS = -20_000;
export const UNTIL_MS = 420_000;
const TICK_MS = 500;
/** Time needed to start a container whose image is already pulled, as measured on real swarms. */
const START_MS = 500;

export class Outage {
  private readonly failure: Failure;
  nowMs = FROM_MS;
  readonly events: LoopEvent[] = [];
  readonly beats: { atMs: number; isHeard: boolean }[] = [];
  private later: { readonly atMs: number; readonly act: () => void }[] = [];

  constructor(failure: Failure) {
    this.failure = failure;
  }

  /**
   * Whether a timer with this period fires now. Timers are offset so that the simulated failure falls halfway
   * between two ticks, which is the average case.
   */
  isDue(periodMs: number): boolean {
    return (this.nowMs + periodMs / 2) % periodMs === 0;
  }

  /** Sends a heartbeat; returns true if it arrives. */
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

  startReplica(by: string, text: string): void {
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

export function simulateFailure(
  orchestrator: Orchestrator,
  failure: Failure,
  setting = orchestrator.setting.defaultValue,
): Course {
  const outage = new Outage(failure);
  return outage.run(orchestrator.begin(outage, setting));
}

/** The time in milliseconds at which a simulated outage first reached `stage`; undefined if it never did. */
export const timeOf = ({ events }: Course, stage: Stage): number | undefined =>
  events.find((event) => event.stage === stage)?.atMs;
