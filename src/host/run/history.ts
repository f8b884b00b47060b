/**
 * Run history for seeking. A run consists of its seed and its inputs, so any point can be reached by
 * replaying from the start. Snapshots, which are copies of the whole cluster, shorten the replay. A snapshot
 * is valid for every run that has the same inputs up to the snapshot's time, including abandoned branches.
 */
import { MAX_COPIED_NODES } from '../../api/index.ts';
import { deepClone } from '../../lib/base/index.ts';
import type { SimulationLoop, SavedRun } from '../../sim/loop/index.ts';
import type { Fleet } from '../fleet/fleet.ts';
import { TerminalLog } from '../protocol/terminal-log.ts';

/**
 * How long the simulation runs between snapshots, in wall time. Rewinding takes roughly this long, but about twice
 * as long the first time.
 */
const SNAPSHOT_AFTER_MS = 200;
/**
 * The minimum ratio of time spent simulating to time spent taking snapshots. Large clusters are slow to copy,
 * so they get fewer snapshots.
 */
const RUN_PER_SNAPSHOT = 5;
const MIN_SNAPSHOTS = 2;
const MAX_SNAPSHOTS = 16;
/**
 * The maximum number of node copies across all snapshots. If two snapshots of a cluster would exceed this,
 * none are taken, and rewinding replays from the start.
 */
const MAX_SNAPSHOT_NODES = MIN_SNAPSHOTS * MAX_COPIED_NODES;

interface Snapshot {
  readonly id: number;
  readonly at: number;
  /** Wall time that it took to simulate the run up to here. */
  readonly workMs: number;
  readonly loop: SimulationLoop;
  readonly terminals: TerminalLog;
}

export class History {
  private readonly fleet: Fleet;
  private snapshots: Snapshot[] = [];
  private spentMs = 0;
  private workMs = 0;
  /** Wall time that the last two snapshots took. The shorter one counts, so that one pause leaves no long gap. */
  private snapshotMs: number[] = [];
  private lastId = 0;
  /** The snapshot of the present that the user left last. It is never dropped. */
  private leftId = 0;

  constructor(fleet: Fleet) {
    this.fleet = fleet;
  }

  /** Records wall time spent running the simulation. */
  spend(ms: number): void {
    this.spentMs += ms;
    this.workMs += ms;
  }

  /**
   * Takes a snapshot if enough running time has passed since the last one. Call only between simulation
   * windows. A long seek takes fewer, because most of them would be dropped before it arrives.
   */
  consider(loop: SimulationLoop, terminals: TerminalLog, isSeeking: boolean): void {
    if (roomFor(loop) === 0) return;
    const costMs = this.snapshotMs.length === 0 ? 0 : Math.min(...this.snapshotMs);
    if (this.spentMs < Math.max(SNAPSHOT_AFTER_MS, RUN_PER_SNAPSHOT * costMs)) return;
    if (isSeeking && this.spentMs < this.workMs / MAX_SNAPSHOTS) return;
    this.spentMs = 0;
    const startedMs = performance.now();
    this.fleet.keep(this.add(deepClone(loop), terminals.copy()));
    this.thin(loop);
    this.snapshotMs = [...this.snapshotMs.slice(-1), performance.now() - startedMs];
  }

  /** Whether the cluster is ahead of its run's snapshots, and small enough to become one. */
  isWorthKeeping(loop: SimulationLoop): boolean {
    return roomFor(loop) > 0 && loop.now > (this.latest(loop.save(), Infinity)?.at ?? 0);
  }

  /** Turns the cluster itself into a snapshot, without copying it. The fleet is empty until `restore`. */
  keepLeft(loop: SimulationLoop, terminals: TerminalLog): void {
    this.leftId = this.add(loop, terminals);
    this.fleet.swap(this.leftId);
  }

  /** The run's latest snapshot at or before `at`. */
  latest(run: SavedRun, at: number): Snapshot | undefined {
    return this.snapshots.findLast((each) => each.at <= at && belongs(each, run));
  }

  /**
   * Restores the nodes from the run's latest snapshot at or before `at`. If there is no such snapshot,
   * removes all nodes so that the run starts over, and returns undefined.
   */
  restore(run: SavedRun, at: number): Pick<Snapshot, 'loop' | 'terminals'> | undefined {
    const snapshot = this.latest(run, at);
    this.fleet.restore(snapshot?.id);
    // Not earlier, or the state that was left could displace this snapshot.
    const left = this.snapshots.find(({ id }) => id === this.leftId);
    if (left) this.thin(left.loop);
    this.spentMs = 0;
    this.workMs = snapshot?.workMs ?? 0;
    if (!snapshot) return undefined;
    const loop = deepClone(snapshot.loop);
    loop.log.takeAhead(Infinity);
    return { loop, terminals: snapshot.terminals.copy() };
  }

  /** Returns the ID under which the fleet must keep the nodes. */
  private add(loop: SimulationLoop, terminals: TerminalLog): number {
    const id = ++this.lastId;
    // In the middle of an instant, the cluster is already past the state that a seek to `now` shows.
    this.snapshots.push({ id, at: loop.edge(), workMs: this.workMs, loop, terminals });
    this.snapshots.sort((a, b) => a.at - b.at);
    return id;
  }

  /**
   * Drops the snapshots with the least simulation work between their neighbors, until the others fit. The first
   * and the last are dropped last.
   */
  private thin(loop: SimulationLoop): void {
    const { snapshots } = this;
    while (snapshots.length > Math.max(MIN_SNAPSHOTS, roomFor(loop))) {
      const gaps = snapshots.map(({ id }, i) => {
        if (id === this.leftId) return Infinity;
        const before = snapshots[i - 1];
        const after = snapshots[i + 1];
        return before && after ? after.workMs - before.workMs : Number.MAX_VALUE;
      });
      const [dropped] = snapshots.splice(gaps.indexOf(Math.min(...gaps)), 1);
      this.fleet.forget(dropped!.id);
    }
  }
}

/** How many snapshots of this cluster may be kept. */
function roomFor({ nodes }: SimulationLoop): number {
  const most = Math.min(MAX_SNAPSHOTS, MAX_SNAPSHOT_NODES / nodes.length);
  return most < MIN_SNAPSHOTS ? 0 : most;
}

/**
 * Whether the run passes through this snapshot, meaning the snapshot's inputs are exactly the run's inputs up
 * to that time.
 */
function belongs({ at, loop }: Snapshot, { scenario, inputs }: SavedRun): boolean {
  const taken = loop.given();
  const next = inputs[taken.length];
  return (
    sameData(loop.scenario, scenario) &&
    (!next || next.at >= at) &&
    // Compare whole inputs, because IDs and times are not enough: every page opens its first terminal as
    // input 1, at time 0.
    taken.every((input, i) => sameData(input, inputs[i]))
  );
}

/** Deep equality of JSON data and bytes. An absent key equals an undefined one, as it does once saved. */
function sameData(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (a instanceof Uint8Array && b instanceof Uint8Array)
    return a.length === b.length && a.every((byte, i) => byte === b[i]);
  if (!isRecord(a) || !isRecord(b)) return false;
  return Object.keys({ ...a, ...b }).every((key) => sameData(a[key], b[key]));
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !(value instanceof Uint8Array);
}
