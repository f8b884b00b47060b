/**
 * The schedule for reading the nodes' screens (the state that the page displays). A node that has run gets a
 * `quick` read at every update, which skips the parts that report no change. The Docker engine doesn't report
 * every change, so a periodic `exact` read rereads its state regardless.
 */
import type { ScreenPart } from '../../api/index.ts';
import type { NodeEntry } from '../../sim/loop/index.ts';
import type { Fleet } from '../fleet/fleet.ts';
import type { Observation, ScreenPatch } from '../protocol/screens.ts';

/**
 * Wall time between two `exact` reads of the nodes' state, which also reread each Docker engine. Larger
 * clusters wait longer, so that the total cost stays constant.
 */
const EXACT_MS = 1000;
const EXACT_MS_PER_NODE = 50;

/** The number of simulation steps that each node had run when its state was last read, by node index. */
type Steps = Map<number, number>;

export class ScreenSchedule {
  private readonly fleet: Fleet;
  private readonly parts: readonly ScreenPart[];
  private readonly lastRead: Steps = new Map();
  private readonly lastExact: Steps = new Map();
  private exactMs = -Infinity;
  private recordsFrom: string | undefined;

  constructor(fleet: Fleet, parts: readonly ScreenPart[]) {
    this.fleet = fleet;
    this.parts = parts;
  }

  hasNews(nodes: readonly NodeEntry[]): boolean {
    return this.parts.length > 0 && nodes.some(ranSince(this.lastRead));
  }

  /**
   * Chooses between a `quick` read of the nodes' state, which may miss changes, and an `exact` one. A paused
   * cluster always gets an exact read, because no later read would pick up the missed changes.
   */
  depthAt(nowMs: number, nodes: number, isPaused: boolean): Observation['depth'] {
    const isDue = nowMs - this.exactMs >= Math.max(EXACT_MS, nodes * EXACT_MS_PER_NODE);
    if (!isDue && !isPaused) return 'quick';
    this.exactMs = nowMs;
    return 'exact';
  }

  async read(
    all: readonly NodeEntry[],
    depth: Observation['depth'],
    recordsFrom?: string,
  ): Promise<readonly ScreenPatch[]> {
    const { parts, lastRead, lastExact } = this;
    // If a different manager now supplies the swarm's records, reread the nodes even if they haven't run
    // since the last read.
    if (recordsFrom !== this.recordsFrom) for (const steps of [lastRead, lastExact]) steps.clear();
    this.recordsFrom = recordsFrom;
    const nodes =
      depth === 'whole' ? all : all.filter(ranSince(depth === 'quick' ? lastRead : lastExact));
    if (parts.length === 0 || nodes.length === 0) return [];
    for (const { index, steps } of nodes) {
      lastRead.set(index, steps);
      if (depth !== 'quick') lastExact.set(index, steps);
    }
    return this.fleet.observe(
      nodes.map(({ index }) => index),
      { parts, depth, recordsFrom },
    );
  }
}

const ranSince = (read: Steps) => (node: NodeEntry) => read.get(node.index) !== node.steps;
