/** Storage of the branches that the page's run leaves. Each becomes a run of its own, in the same group. */
import { onBranch, type Branch } from '../state/branches';
import { typedLines } from '../state/command-store';
import { isWork } from '../state/run/is-work';
import { runOfText } from '../state/run/large-runs';
import { groupOf, newId, sizeOf, type KeptRun, type RunPiece } from './kept-run';
import { storyToKeep } from './kept-story';
import { pictureOf } from './picture';
import type { RunStore } from './run-store';
import { currentView } from './view';

interface Unsaved {
  readonly branch: Branch;
  /** The page's view when it left the branch. */
  readonly view: unknown;
}

export class LeftBranches {
  private unsaved: Unsaved[] = [];
  private entered: Branch[] = [];
  private readonly ids = new WeakMap<Branch, string>();

  constructor(private readonly runStore: RunStore) {}

  /** Calls `changed` when there is something to store or to delete. */
  follow(changed: () => void): void {
    onBranch({
      left: (branch) => {
        this.unsaved.push({ branch, view: currentView() });
        changed();
      },
      entered: (branch) => {
        this.entered.push(branch);
        changed();
      },
    });
  }

  /** While this is true, the page's run must not be written: that would drop inputs that exist nowhere else. */
  get isBehind(): boolean {
    return this.unsaved.length > 0;
  }

  /** Stores the new branches beside `run`, and returns their titles. */
  async save(run: KeptRun): Promise<string[]> {
    const titles: string[] = [];
    for (let next = this.unsaved[0]; next; next = this.unsaved[0]) {
      const whole = await asRun(next, run);
      if (whole) {
        await this.runStore.write(whole.kept, whole.piece);
        this.ids.set(next.branch, whole.kept.id);
        titles.push(whole.kept.title);
      }
      this.unsaved = this.unsaved.filter((other) => other !== next);
    }
    return titles;
  }

  /** The branches that the page's run has returned to. Once it is stored, their copies are duplicates. */
  duplicates(): readonly Branch[] {
    return [...this.entered];
  }

  /** A copy stays if the user has named it, or has opened it in another page. */
  async delete(duplicates: readonly Branch[], owner: string): Promise<void> {
    this.entered = this.entered.filter((branch) => !duplicates.includes(branch));
    for (const branch of duplicates) {
      const id = this.ids.get(branch);
      const copy = id === undefined ? undefined : await this.runStore.get(id);
      if (copy?.owner === owner && copy.name === '') await this.runStore.delete(copy.id);
    }
  }

  forget(): void {
    this.unsaved = [];
    this.entered = [];
  }
}

/** Undefined if the user did nothing on the branch after the fork. */
async function asRun({ branch, view }: Unsaved, run: KeptRun) {
  // The user may type while a large run is decoded.
  const typed = new Map(typedLines());
  const { inputs, ...head } = (await runOfText(branch.run))!;
  const own = inputs.filter((input) => input.at >= branch.leftAt && isWork(input));
  if (own.length === 0) return undefined;
  const lineOf = ({ id }: { readonly id: number }) => typed.get(id) ?? '';
  const lines = inputs.filter(lineOf).map((input) => [input.id, lineOf(input)] as const);
  const piece: RunPiece = { from: 0, inputs, lines };
  const until = Math.max(head.until, branch.until);
  const kept: KeptRun = {
    ...run,
    id: newId(),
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
    picture: pictureOf(branch.model),
    story: storyToKeep(branch.known),
    view,
  };
  return { kept, piece };
}
