/** The branches of a run. Whatever discards later inputs leaves a branch, to which the user can return. */
import { create } from 'zustand';
import { host } from './cluster.ts';
import { useCluster, type ClusterState } from './cluster-store.ts';
import type { CommandRecord } from './command-store.ts';
import { eventsUntil, knownEvents, type KnownEvents } from './known-events.ts';
import { isWork } from './run/is-work.ts';
import { runOfText } from './run/large-runs.ts';
import { forgetFuture, loadKnown, useSeek } from './seek.ts';

/** A branch that the run has left. */
export interface Branch {
  readonly run: string;
  /** Its first command after the fork, or '' if the page has seen none. */
  readonly name: string;
  /** The time of the fork. `until` is how far the branch had run. */
  readonly leftAt: number;
  readonly until: number;
  readonly known: KnownEvents;
  /** The page's state at its end. */
  readonly cluster: ClusterState;
}

interface BranchState {
  readonly ways: readonly Branch[];
  /** The branch that the user's input has just left. */
  readonly announced?: Branch | undefined;
  /**
   * Input in the past has left a branch. The user didn't ask for that, so every screen must offer the way back.
   */
  readonly hasForked?: boolean;
}

export const useBranches = create<BranchState>(() => ({ ways: [] }));

/** The timeline offers this many. My runs has all of them. */
const MAX_BRANCHES = 8;

interface BranchListener {
  /** Called before the page's run changes, if the page changes it itself. */
  readonly left?: (branch: Branch) => void;
  /** The page's run now has all inputs of this branch. */
  readonly entered: (branch: Branch) => void;
}

const listeners = new Set<BranchListener>();

export const onBranch = (listener: BranchListener): void => void listeners.add(listener);

/** Subscribes to the branches that new input in the past makes. Call it once the cluster exists. */
export function followBranches(): void {
  host().onSeek({
    rewound: dismissBranch,
    branched(run, leftAt) {
      const branch = leave(run, leftAt, ({ at }) => at >= leftAt);
      forgetFuture();
      useBranches.setState({ announced: branch, hasForked: true });
      offer(branch);
    },
  });
}

/** Describes the page's run as a branch. `isOwn` selects the commands that the other branch lacks. */
function leave(run: string, leftAt: number, isOwn: (command: CommandRecord) => boolean): Branch {
  const cluster = useCluster.getState();
  const { clock, knownUntil = 0 } = cluster;
  const { later, present } = useSeek.getState();
  const known = knownEvents(later);
  const own = known.commands.filter(isOwn);
  const branch = {
    run,
    name: (own.find(({ changes }) => changes) ?? own[0])?.text ?? '',
    leftAt,
    until: Math.max(clock.now, knownUntil),
    known,
    cluster: present?.cluster ?? cluster,
  };
  for (const { left } of listeners) left?.(branch);
  return branch;
}

function offer(branch: Branch, taken?: Branch): void {
  useBranches.setState(({ ways }) => ({
    ways: [...ways.filter((other) => other !== taken), branch].slice(-MAX_BRANCHES),
  }));
}

const workIn = async (run: string) => (await runOfText(run))!.inputs.filter(isWork);

/** Switches to the end of a branch. The current branch takes its place in the list. */
export async function returnTo(branch: Branch): Promise<void> {
  // An earlier simulator build may have used an ID on both branches.
  const shared = new Map((await workIn(branch.run)).map(({ id, at }) => [id, at]));
  const run = await host().saveRun();
  const own = (await workIn(run)).filter(({ id, at }) => shared.get(id) !== at);
  // The first click of a double click has taken it.
  if (!useBranches.getState().ways.includes(branch)) return;
  const ids = new Set(own.map(({ id }) => id));
  const leftAt = Math.min(branch.leftAt, own[0]?.at ?? Infinity);
  const left = leave(run, leftAt, ({ id, by }) => ids.has(by ?? id));
  offer(left, branch);
  await loadKnown(branch.run, branch.until, branch.known, branch.cluster);
  for (const { entered } of listeners) entered(branch);
}

/**
 * Replaces the run with one that ends at `leftAt`, and pauses there. The current run stays available as a branch.
 */
export async function replaceBranch(shorter: string, leftAt: number): Promise<void> {
  const branch = leave(await host().saveRun(), leftAt, ({ at }) => at > leftAt);
  await loadKnown(shorter, leftAt, eventsUntil(branch.known, leftAt));
  offer(branch);
}

export const dismissBranch = (): void => useBranches.setState({ announced: undefined });

export function forgetBranches(): void {
  forgetFuture();
  useBranches.setState({ ways: [], announced: undefined, hasForked: false });
}
