/**
 * Synchronization of screens (the state that the page displays for each node) from nodes to the page. Each
 * screen is diffed against the previous one where its node runs, and only the diff is sent, with a sequence
 * number. A page that misses a number requests everything again.
 */
import { SCREEN_FIELDS, type Machine, type NodeScreen, type ScreenPart } from '../../api/index.ts';
import { briefRecords } from './brief-records.ts';
import { applyPatch, diff, type Patch } from './patch.ts';

export interface ScreenPatch {
  readonly node: string;
  /** Per-node sequence number; patch 0 carries the node's whole displayed state. */
  readonly number: number;
  readonly patch: Patch;
}

export interface Observation {
  readonly parts: readonly ScreenPart[];
  /**
   * `quick` reads only the parts whose revision counter changed. `exact` also reads the Docker engine's state,
   * whose counter misses some changes (see `Machine.revision`). `whole` reads and resends every part.
   */
  readonly depth: 'quick' | 'exact' | 'whole';
  /** If set, only this node reports the swarm's records, in brief form, and none its members or timers. */
  readonly recordsFrom?: string | undefined;
}

type Revision = readonly unknown[] | undefined;
const isSame = (a: Revision, b: Revision) =>
  a !== undefined && a.length === b?.length && a.every((value, at) => value === b[at]);

/**
 * The sending side, which runs with the nodes. It remembers the state last sent for each node, so that it can
 * send only the changes.
 */
export class ScreenSource {
  private readonly sent = new Map<string, { screen: NodeScreen; number: number }>();
  private readonly revisions = new Map<string, Partial<Record<ScreenPart, Revision>>>();

  /** Like `patch`, but reads only those parts of the node's screen that may have changed. */
  read(
    machine: Machine,
    { parts: asked, depth, recordsFrom }: Observation,
  ): ScreenPatch | undefined {
    const { name } = machine.config;
    const isBrief = recordsFrom !== undefined;
    const isLeftOut = (part: ScreenPart) =>
      part === 'gossip' || part === 'timers' || (part === 'swarm' && name !== recordsFrom);
    const parts = isBrief ? asked.filter((part) => !isLeftOut(part)) : asked;
    const before = this.sent.get(name)?.screen;
    const known = before && this.revisions.get(name);
    const revisions = Object.fromEntries(parts.map((part) => [part, machine.revision?.(part)]));
    const kept = parts.filter(
      (part) => isSame(known?.[part], revisions[part]) && (part !== 'engine' || depth === 'quick'),
    );
    if (kept.length === parts.length) return undefined;
    const fresh = machine.observe(parts.filter((part) => !kept.includes(part)));
    const old = kept.flatMap((part) =>
      SCREEN_FIELDS[part].map((field) => [field, before![field]] as const),
    );
    this.revisions.set(name, revisions);
    const cluster = isBrief && fresh.cluster ? briefRecords(fresh.cluster) : fresh.cluster;
    return this.patch(name, { ...fresh, cluster, ...Object.fromEntries(old) });
  }

  /** Returns the changes to a node's displayed state since the last call, or undefined if there are none. */
  patch(node: string, screen: NodeScreen): ScreenPatch | undefined {
    const before = this.sent.get(node);
    const change = diff(before?.screen, screen);
    if (!change) return undefined;
    const number = before ? before.number + 1 : 0;
    this.sent.set(node, { screen, number });
    return { node, number, patch: change };
  }

  /** Makes the next patch carry the node's whole displayed state. */
  forget(node?: string): void {
    for (const map of [this.sent, this.revisions]) {
      if (node === undefined) map.clear();
      else map.delete(node);
    }
  }
}

/** The page side: rebuilds each node's displayed state from patches. */
export class ScreenStore {
  private readonly known = new Map<string, { screen: NodeScreen; number: number }>();

  /**
   * Applies diffs to the state that the page shows for each node. Returns false if a diff was missed, in
   * which case the full state must be requested again.
   */
  apply(patches: readonly ScreenPatch[]): boolean {
    let complete = true;
    for (const { node, number, patch } of patches) {
      const before = this.known.get(node);
      if (number > 0 && before?.number !== number - 1) {
        complete = false;
        continue;
      }
      // When a node's whole state is resent, reuse the objects of unchanged records, so that views can skip
      // redrawing them.
      const screen = (
        number === 0 ? settle(before?.screen, patch) : applyPatch(before?.screen, patch)
      ) as NodeScreen;
      this.known.set(node, { screen, number });
    }
    return complete;
  }

  screens(nodes: readonly string[]): Record<string, NodeScreen> {
    const found: Record<string, NodeScreen> = {};
    for (const node of nodes) {
      const known = this.known.get(node);
      if (known) found[node] = known.screen;
    }
    return found;
  }

  keepOnly(nodes: ReadonlySet<string>): void {
    for (const node of Array.from(this.known.keys())) if (!nodes.has(node)) this.known.delete(node);
  }
}

function settle(before: NodeScreen | undefined, whole: Patch): unknown {
  const after = applyPatch(undefined, whole);
  const change = diff(before, after);
  return change ? applyPatch(before, change) : before;
}
