/**
 * Storage of the branches that the page's run leaves. Each becomes a run of its own, in the same group.
 * A name that the user gave moves with the work: to the branch that is left, and back on a return.
 */
import { onBranch, type Branch } from '../state/branches.ts';
import { typedLines } from '../state/command-store.ts';
import { isWork } from '../state/run/is-work.ts';
import { runOfText } from '../state/run/large-runs.ts';
import { groupOf, newId, sizeOf, type KeptRun, type RunPiece } from './kept-run.ts';
import { storyToKeep } from './kept-story.ts';
import { pictureOf } from './picture.ts';
import type { RunStore } from './run-store.ts';
import { currentView } from './view.ts';

interface Unsaved {
  readonly branch: Branch;
  /** The page's view when it left the branch. */
  readonly view: unknown;
  /** The ID that it will be stored under. */
  readonly id: string;
  /** The branch that it continues, if the page's run had returned to one and wasn't stored since. */
  readonly continues: Branch | undefined;
}

export class LeftBranches {
  private readonly runStore: RunStore;
  private unsaved: Unsaved[] = [];
  /** The branch that the page's run has returned to. Once the run is stored, that branch's copy is a duplicate. */
  entered: Branch | undefined;
  private readonly ids = new WeakMap<Branch, string>();

  constructor(runStore: RunStore) {
    this.runStore = runStore;
  }

  /** Calls `changed` when there is something to store or to delete. */
  follow(changed: () => void): void {
    onBranch({
      left: (branch) => {
        this.unsaved.push({ branch, view: currentView(), id: newId(), continues: this.entered });
        this.entered = undefined;
        changed();
      },
      entered: (branch) => {
        this.entered = branch;
        changed();
      },
    });
  }

  /** While this is true, the page's run must not be written: that would drop inputs that exist nowhere else. */
  get isBehind(): boolean {
    return this.unsaved.length > 0;
  }

  /** The ID for the stored run as a branch, if just one branch is waiting for storage. */
  get soleId(): string | undefined {
    return this.unsaved.length === 1 ? this.unsaved[0]!.id : undefined;
  }

  /** Stores the new branches beside `run`, and returns their titles. */
  async save(run: KeptRun): Promise<string[]> {
    const titles: string[] = [];
    for (let next = this.unsaved[0]; next; next = this.unsaved[0]) {
      const whole = await asRun(next, run);
      if (whole) {
        await this.runStore.write(whole.kept, whole.piece);
        await this.runStore.moveName(run.id, next.id);
        await this.merge(next.continues, whole.kept);
        this.ids.set(next.branch, next.id);
        titles.push(whole.kept.title);
      }
      this.unsaved = this.unsaved.filter((other) => other !== next);
    }
    return titles;
  }

  /**
   * Deletes the copy of a branch that `run` now contains, and gives its name to `run`. The copy stays if both have
   * a name, or if the user has opened it in another page.
   */
  async merge(branch: Branch | undefined, run: KeptRun): Promise<void> {
    if (this.entered === branch) this.entered = undefined;
    const id = branch && this.ids.get(branch);
    if (id === undefined) return;
    await this.runStore.moveName(id, run.id);
    const copy = await this.runStore.get(id);
    if (copy?.owner === run.owner && copy.name === '') await this.runStore.delete(id);
  }

  forget(): void {
    this.unsaved = [];
    this.entered = undefined;
  }
}

/** Undefined if the user did nothing on the branch after the fork. */
async function asRun({ branch, view, id }: Unsaved, run: KeptRun) {
  // The user may type while a large run is decoded.
  const typed = new Map(typedLines());
  const { inputs, ...head } = (await runOfText(branch.run))!;
  const own = inputs.filter((input) => input.at >= branch.leftAt && isWork(input));
  if (own.length === 0) return undefined;
  const lineOf = (input: { readonly id: number }) => typed.get(input.id) ?? '';
  const lines = inputs.filter(lineOf).map((input) => [input.id, lineOf(input)] as const);
  const piece: RunPiece = { from: 0, inputs, lines };
  const until = Math.max(head.until, branch.until);
  const kept: KeptRun = {
    ...run,
    id,
    group: groupOf(run),
    name: '',
    // The run that goes on stays the most recent one.
    touched: run.touched - 1,
    head: { ...head, until },
    at: until,
    paused: false,
    inputs: inputs.length,
    contents: [],
    size: sizeOf(piece),
    title: branch.name || (own.map(lineOf).find(Boolean) ?? run.title),
    lines: lines.length,
    picture: pictureOf(branch.cluster.model),
    story: storyToKeep(branch.known),
    view,
  };
  return { kept, piece };
}
