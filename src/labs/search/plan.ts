/**
 * A seeded trial in the making: its events so far, and the random choices for the next ones.
 * Untranslated: the values are data.
 */
import type { FaultCue, TrialEvent, TrialFault } from '../../api/index.ts';
import { MILLISECOND_US, type RandomStream } from '../../lib/base/index.ts';

const VALUES = ['apple', 'pear', 'plum', 'kiwi', 'mango', 'lemon', 'fig', 'peach', 'lime', 'melon'];

/** The longest fault after which Swarm keeps the replicas that lost contact with its managers. */
export const LONG_MS = 9500;

export class Plan {
  readonly random: RandomStream;
  readonly replicas: readonly string[];
  readonly events: TrialEvent[] = [];
  /** The kinds that `anyFault` chooses from. */
  kinds: readonly TrialFault['kind'][] = ['isolate', 'cut', 'delay', 'freeze', 'crash'];
  /** Whether crashes lose unsynced writes. */
  losesWrites = false;
  private atUs = 0;
  private readonly values: string[];

  constructor(random: RandomStream, replicas: readonly string[]) {
    this.random = random;
    this.replicas = replicas;
    this.values = random.shuffle(VALUES);
  }

  wait(leastMs: number, mostMs = leastMs): void {
    this.atUs += 10 * MILLISECOND_US * this.random.between(leastMs / 10, mostMs / 10);
  }

  any(except?: string): string {
    return this.random.pick(this.replicas.filter((node) => node !== except));
  }

  /** The other replicas, in random order. */
  others(node: string): string[] {
    return this.random.shuffle(this.replicas.filter((each) => each !== node));
  }

  waitFor(node: string): void {
    this.events.push({ kind: 'wait', atUs: this.atUs, node });
  }

  write(node: string): void {
    const value = this.values.pop();
    if (value) this.events.push({ kind: 'write', atUs: this.atUs, node, value });
  }

  read(node: string): void {
    this.events.push({ kind: 'read', atUs: this.atUs, node });
  }

  /** `after` is a cue, or a number of messages. */
  fault(fault: TrialFault, forMs: number, after: FaultCue | number = 0): void {
    const aim = typeof after === 'object' ? { after } : after > 0 ? { afterMessages: after } : {};
    const loss = fault.kind === 'crash' && this.losesWrites ? { losesWrites: true } : {};
    this.events.push({ ...fault, atUs: this.atUs, forUs: forMs * MILLISECOND_US, ...aim, ...loss });
  }

  /** A number of messages that a write's first two phases can have. */
  aim(): number {
    return this.random.between(1, 2 * this.replicas.length - 1);
  }

  anyFault(node: string): TrialFault {
    const peer = this.any(node);
    const byUs = this.random.pick([20, 100, 400]) * MILLISECOND_US;
    const faults: TrialFault[] = [
      { kind: 'isolate', node },
      { kind: 'cut', node, peer },
      { kind: 'delay', node, peer, byUs },
      { kind: 'freeze', node },
      { kind: 'crash', node },
    ];
    return this.random.pick(faults.filter(({ kind }) => this.kinds.includes(kind)));
  }
}
