/**
 * Autosave for the current run. It writes new inputs shortly after they arrive, and the cluster's time
 * periodically. An unused cluster is not saved.
 */
import { isPractice } from '../../labs/index.ts';
import { t } from '../../i18n/index.ts';
import type { RunPart } from '../../host/index.ts';
import { followSavedRun, noteBranch, noteClusterInputs } from '../guide/progress/lab-tie.ts';
import { LAST_LAB, store } from '../lab-state/lab-records.ts';
import { isAssigned, useLab } from '../lab-state/lab-store.ts';
import { noteViewFault } from '../state/fault-store.ts';
import { host } from '../state/cluster.ts';
import { currentModel, useCluster } from '../state/cluster-store.ts';
import { everyWhileActive } from '../state/while-active.ts';
import {
  followLines,
  linesTyped,
  pendingLines,
  newestInput,
  typedLines,
  useCommands,
  type CommandRecord,
} from '../state/command-store.ts';
import { isQuotaError } from './connection.ts';
import { useIdle } from './idle.ts';
import { isWork } from '../state/run/is-work.ts';
import { knownEvents } from '../state/known-events.ts';
import { useSeek } from '../state/seek.ts';
import { newId, sizeOf, type KeptRun, type RunPiece, type TypedLine } from './kept-run.ts';
import { storyToKeep } from './kept-story.ts';
import { LeftBranches } from './left-branches.ts';
import { requestPersistence } from '../kit/persistence.ts';
import { pictureOf } from './picture.ts';
import {
  dismissResumed,
  noteCopy,
  noteNotSaved,
  noteSaved,
  useRuns,
} from '../state/run/runs-state.ts';
import { NotOurs, ThrownAway, type RunStore, type WholeRun } from './run-store.ts';
import { holdRun } from '../state/run/open-runs.ts';
import { leaveView, setTabRun } from '../state/run/tab-run.ts';
import { SentInputs } from './sent-inputs.ts';
import { dropUnwritten, leaveUnwritten, type Unwritten } from './unwritten.ts';
import { currentView, followDrafts, followView, hasNewDrafts } from './view.ts';

type Input = RunPiece['inputs'][number];

/** Keystrokes within this interval are written together. */
const GATHER_MS = 150;
/** How often the time is saved while the user is idle. */
const TIME_MS = 2000;
/** Identifies this page as a writer. */
const OWNER = newId();

export class Autosave {
  private readonly runStore: RunStore;
  private before: number;
  private run: KeptRun | undefined;
  /** The saved inputs, with only the fields that a seek needs. */
  private kept: Pick<Input, 'id' | 'at'>[] = [];
  private lastLine = 0;
  private seenInput = 0;
  private seenAt = -1;
  /**
   * The cluster's time when it last gave its inputs. The page's clock can trail it, and an input after the saved
   * time would replay while the user types.
   */
  private reached = 0;
  /** The latest inputs from the cluster that are not in the store yet. */
  private unwritten: RunPart | undefined;
  private readonly sent = new SentInputs();
  /** Input has started a branch since the last seek. The page's clock may not show that yet. */
  private hasForked = false;
  /** The view of the last record that was written. */
  private keptView: unknown;
  private writing: Promise<void> = Promise.resolve();
  private gathering = false;
  private linesKept = 0;
  private told = '';
  private stopped = false;
  /** The run is saved even without inputs of the user's, who has worked in the guide or the editor. */
  private isWanted = false;
  /** The name for this tab's copy of a run that another tab has open. */
  private copyName = '';
  /** Some inputs could not be written. A warning stays until they are, even if the time can be. */
  private isBehind = false;
  /** A restored run that goes on. Its replay pauses the page's clock, until the cluster's next update. */
  private resuming: KeptRun | undefined;
  private readonly branches: LeftBranches;

  /** `before`: inputs up to this ID came from a link, and are not saved unless the user adds to them. */
  constructor(runStore: RunStore, before = 0) {
    this.runStore = runStore;
    this.before = before;
    this.branches = new LeftBranches(runStore);
  }

  /** Resumes saving a run that was read from the store. */
  async adopt(run: KeptRun, { inputs, lines }: RunPiece): Promise<void> {
    if (!run.paused) this.resuming = run;
    if (await holdRun(run.id)) {
      this.run = { ...run, owner: OWNER };
      this.kept = inputs.map(({ id, at }) => ({ id, at }));
      this.lastLine = lines.at(-1)?.[0] ?? 0;
      await this.runStore.claim(run.id, OWNER);
      this.tellTab(run);
    } else {
      // Another tab has it open, so this tab continues with a copy.
      this.run = undefined;
      this.before = inputs.at(-1)?.id ?? 0;
      const name = run.name || run.title;
      this.copyName = name && t`${name} (copy)`;
      noteCopy();
    }
  }

  /** Starts saving every change. */
  follow(): void {
    useCluster.subscribe(({ clock }) => {
      if (!clock.paused) this.resuming = undefined;
      if (newestInput() !== this.seenInput) this.noteInputs();
    });
    // A command's output can appear before the cluster reports the command.
    followLines(() => this.noteInputs());
    host().onSent((action) => {
      this.sent.add(action);
      if (isWork({ action })) this.want();
    });
    followDrafts(() => this.want());
    // `want` needs an answer of the cluster.
    this.askRest().catch(() => undefined);
    // A full disk is tried again with the next input only: hashing large files over and over is costly.
    const mustRetry = () => this.isBehind && useRuns.getState().refusal === 'failed';
    everyWhileActive(TIME_MS, () => (mustRetry() ? this.gather() : this.noteTime()), mustRetry);
    let looking: ReturnType<typeof setTimeout> | undefined;
    followView(() => {
      clearTimeout(looking);
      looking = setTimeout(() => this.noteTime(true), GATHER_MS);
    });
    this.branches.follow(() => void this.flush());
    host().onSeek({
      // The nodes may have changed.
      rewound: () => {
        this.reached = 0;
        this.hasForked = false;
        this.sent.clear();
        this.gather();
      },
      branched: (_run, at) => {
        noteBranch();
        this.hasForked = true;
        this.sent.forgetIds();
        this.kept = this.kept.filter((input) => input.at <= at);
        this.reached = 0;
        this.unwritten = undefined;
      },
    });
    addEventListener('visibilitychange', () => this.noteTime());
    addEventListener('pagehide', () => {
      this.noteTime();
      if (this.run) leaveView(this.run.id, { ...currentView(), owner: OWNER });
      this.leaveRest();
    });
    addEventListener('pageshow', (event) => {
      if (this.run && (event as PageTransitionEvent).persisted) dropUnwritten(this.run.id);
    });
  }

  /** Whether the last typed command has been saved. */
  hasLastLine(): boolean {
    return this.linesKept === linesTyped();
  }

  /** Stops saving, because the page is about to unload. */
  stop(): void {
    this.stopped = true;
  }

  get id(): string | undefined {
    return this.run?.id;
  }

  /** Gives the tab its run at once, because a reload may come before the cluster's next answer. */
  private want(): void {
    if (this.run || this.stopped || this.before === Infinity) return;
    this.isWanted = true;
    if (this.unwritten) this.start(this.unwritten);
    this.gather();
  }

  private start({ run: { inputs: _inputs, ...head } }: RunPart): void {
    this.tellTab((this.run ??= this.standing(this.begin(head))));
  }

  private noteInputs(): void {
    if (this.stopped) return;
    // Ask now, because an unloading page can't. An error here recurs in the write, which reports it.
    this.askRest().catch(() => undefined);
    this.gather();
  }

  /** The unsaved inputs, if the run is worth saving. Assigns the run an ID the first time. */
  private async askRest(): Promise<RunPart | undefined> {
    this.seenInput = newestInput();
    const rest = await host().saveRest(this.kept.length, this.kept.at(-1)?.id ?? 0);
    const { inputs, until } = rest.run;
    this.reached = until;
    this.unwritten = rest;
    this.sent.acknowledge(inputs);
    const isWorth =
      rest.from === 0 && inputs.some((input) => input.id > this.before && isWork(input));
    noteClusterInputs(inputs);
    if (!this.run && !isWorth && !this.isWanted) return undefined;
    this.start(rest);
    return rest;
  }

  private leaveRest(): void {
    const leaves = this.hasForked ? this.branches.soleId : undefined;
    if (!this.run || this.stopped || (this.branches.isBehind && !leaves)) return;
    const none = { from: this.kept.length, run: { ...this.run.head, inputs: [] } };
    const { kept, piece } = this.withRest(this.run, this.unwritten ?? none);
    const lines = [...piece.lines, ...untoldLines(piece.inputs)];
    const confirmed = { kept, piece: { ...piece, lines }, leaves };
    const all = this.withSent(confirmed);
    // A large file among them may not fit.
    if (all && leaveUnwritten(all)) return;
    if (this.unwritten || hasNewDrafts(this.keptView)) leaveUnwritten(confirmed);
  }

  /** Adds the unconfirmed inputs, if there are any. In the past they start a branch, as they do in the cluster. */
  private withSent({ kept, piece, leaves }: Unwritten): Unwritten | undefined {
    const known = [...this.kept.slice(0, piece.from), ...piece.inputs];
    const isPast = useCluster.getState().knownUntil !== undefined && !this.hasForked;
    const stay = isPast ? known.filter((input) => input.at <= kept.at) : known;
    const at = Math.max(kept.at, stay.at(-1)?.at ?? 0) + 1;
    const lastId = known.reduce((last, { id }) => Math.max(last, id), 0);
    const sent = this.sent.asInputs(lastId + 1, at);
    if (sent.inputs.length === 0) return undefined;
    const from = Math.min(piece.from, stay.length);
    const marks = (kept.head.marks ?? []).filter(([time]) => time < at);
    const inputs = stay.length + sent.inputs.length;
    return {
      kept: { ...kept, at, inputs, head: { ...kept.head, marks, until: at } },
      piece: {
        from,
        inputs: [...piece.inputs.slice(0, stay.length - from), ...sent.inputs],
        lines: [...piece.lines.filter(([id]) => id <= lastId), ...sent.lines],
      },
      leaves: stay.length < known.length ? newId() : leaves,
    };
  }

  private withRest(before: KeptRun, { from, run: { inputs, ...head } }: RunPart): WholeRun {
    const piece: RunPiece = { from, inputs, lines: this.newLines() };
    const standing = this.standing(before);
    const kept = {
      ...standing,
      head: { ...head, until: Math.max(head.until, standing.head.until) },
      inputs: from + inputs.length,
      lines: [...this.kept.slice(0, from), ...inputs].filter(({ id }) => typedLines().get(id))
        .length,
      size: (from === 0 ? 0 : before.size) + sizeOf(piece),
    };
    return { kept, piece };
  }

  private gather(): void {
    if (this.gathering || this.stopped) return;
    this.gathering = true;
    setTimeout(() => {
      this.gathering = false;
      void this.flush();
    }, GATHER_MS);
  }

  private flush(): Promise<void> {
    return (this.writing = this.writing
      .then(() => this.write())
      .catch((error: unknown) => void noteViewFault(t`Autosave`, error)));
  }

  private async write(): Promise<void> {
    const lines = linesTyped();
    const { entered } = this.branches;
    const rest = await this.askRest();
    if (!rest || !(await this.saveBranches()) || !this.run) return;
    const { kept, piece } = this.withRest(this.run, rest);
    const { from, inputs } = piece;
    const { size } = this.run;
    this.run = kept;
    // The page also reports inputs that were already saved.
    const isEmpty =
      from > 0 && from === this.kept.length && inputs.length + piece.lines.length === 0;
    if (!(await this.put(this.run, isEmpty ? undefined : piece))) {
      // The next attempt counts these inputs again.
      if (this.run?.id === kept.id) this.run = { ...this.run, size };
      return;
    }
    requestPersistence();
    this.kept = [...this.kept.slice(0, from), ...inputs.map(({ id, at }) => ({ id, at }))];
    this.lastLine = piece.lines.at(-1)?.[0] ?? this.lastLine;
    this.linesKept = lines;
    if (this.unwritten === rest) this.unwritten = undefined;
    if (from > 0 && inputs.some(isWork)) dismissResumed();
    await this.branches.merge(entered, kept);
  }

  /** Returns false if the write failed. */
  private async saveBranches(): Promise<boolean> {
    if (!this.run || !this.branches.isBehind) return true;
    try {
      const titles = await this.branches.save(this.run);
      // The command that named the run is no longer part of it.
      if (this.run && titles.includes(this.run.title)) this.run = { ...this.run, title: '' };
      return true;
    } catch (error) {
      this.isBehind = true;
      noteNotSaved(isQuotaError(error) ? 'full' : 'failed');
      return false;
    }
  }

  private begin(head: KeptRun['head']): KeptRun {
    const id = newId();
    // No other tab can hold a new run.
    void holdRun(id);
    const name = this.copyName;
    this.copyName = '';
    return { ...newKeptRun(id, head), name };
  }

  private newLines(): TypedLine[] {
    const lines: TypedLine[] = [];
    for (const [id, text] of typedLines())
      if (id > this.lastLine && text !== '') lines.push([id, text]);
    return lines;
  }

  /** The run's record, updated with the current state. */
  private standing(run: KeptRun): KeptRun {
    const cluster = useCluster.getState();
    const { commands } = useCommands.getState();
    const { speed, paused } = this.resuming ?? cluster.clock;
    const isPast = cluster.knownUntil !== undefined;
    const now = Math.max(cluster.clock.now, isPast ? 0 : this.reached);
    return {
      ...run,
      at: now,
      speed,
      touched: Date.now(),
      // An idle pause is not saved: whoever reopens the page is no longer idle.
      paused: paused && !useIdle.getState().isIdle,
      head: { ...run.head, until: Math.max(now, cluster.knownUntil ?? 0) },
      title: titleOf(run.title, commands),
      story: storyToKeep(knownEvents(useSeek.getState().later)),
      picture: pictureOf(cluster.model),
      view: currentView(),
    };
  }

  private noteTime(hasNewView = false): void {
    const { clock } = useCluster.getState();
    if (!this.run || this.stopped || (clock.now === this.seenAt && !hasNewView)) return;
    // The new time would cut off the stored inputs of a branch that has no copy yet.
    if (this.branches.isBehind) return;
    this.seenAt = clock.now;
    // Write now, because a closing page does not wait for queued writes.
    void this.put((this.run = this.standing(this.run)));
  }

  /** Returns false if the write failed. */
  private async put(run: KeptRun, piece?: RunPiece): Promise<boolean> {
    try {
      await this.runStore.write(run, piece);
      this.tellTab(run);
      this.keptView = run.view;
      if (piece) this.isBehind = false;
      if (!this.isBehind && useRuns.getState().refusal) noteSaved();
      return true;
    } catch (error) {
      // The page has switched to another run.
      if (run.id !== this.run?.id) return false;
      // Another page has taken the run over.
      if (error instanceof NotOurs) this.saveAgain();
      // The run was deleted. Only new input saves it again.
      else if (error instanceof ThrownAway) {
        // Otherwise its first inputs are still being written.
        if (this.kept.length > 0) this.saveAgain(this.kept.at(-1)!.id);
      } else {
        this.isBehind ||= piece !== undefined;
        noteNotSaved(isQuotaError(error) ? 'full' : 'failed');
      }
      return false;
    }
  }

  private tellTab({ id, picture }: KeptRun): void {
    followSavedRun({ id, nodes: picture.length });
    const lab = useLab.getState();
    // A practice task is never resumed by itself: the first page offers it again when it is due.
    const isOver = lab.progress.finished || (isPractice(lab.lab) && !lab.isForeign);
    // A student comes back to a finished assignment to hand it in.
    const isFinished = lab.lab.steps.length > 0 && isOver && !isAssigned(lab);
    const key = `${id} ${picture.length} ${isFinished}`;
    if (key === this.told) return;
    this.told = key;
    setTabRun({ id, nodes: currentModel().nodes.length, ...(isFinished && { isFinished }) });
    // Otherwise the next visit would start that lab over.
    if (isFinished) store(LAST_LAB, '');
  }

  /** Stores the run now, even if it came from a link and the user has added nothing to it. */
  async keep(evenIfUnused = false): Promise<void> {
    // The page's run is being replaced.
    if (this.before === Infinity) return;
    this.isWanted ||= evenIfUnused;
    this.before = 0;
    await this.flush();
  }

  /** Leaves the stored run as it is. The page continues as a new run. */
  async leave(): Promise<void> {
    await this.flush();
    this.forget();
    this.branches.forget();
    this.before = Infinity;
  }

  /** Saves the page's run under a new ID, once there is an input after `before`. */
  saveAgain(before = 0): void {
    // The page's run was replaced, and the old one is stored whole.
    if (this.before === Infinity) this.branches.forget();
    this.forget();
    this.before = before;
    this.gather();
  }

  private forget(): void {
    this.run = undefined;
    this.isWanted = false;
    this.kept = [];
    this.unwritten = undefined;
    this.lastLine = 0;
    this.reached = 0;
    this.isBehind = false;
  }
}

export function newKeptRun(id: string, head: KeptRun['head']): KeptRun {
  const now = Date.now();
  return {
    id,
    head,
    owner: OWNER,
    name: '',
    made: now,
    touched: now,
    at: 0,
    speed: 1,
    paused: false,
    inputs: 0,
    contents: [],
    size: 0,
    title: '',
    lines: 0,
    picture: [],
    view: undefined,
  };
}

/** The commands whose Return key the cluster has not reported yet. */
function untoldLines(inputs: readonly Input[]): TypedLine[] {
  const taken = new Map<string, number>();
  return inputs.flatMap(({ id, by, action }): TypedLine[] => {
    if (id <= newestInput() || by !== undefined || action.kind !== 'input') return [];
    if (action.input.kind !== 'terminal-data' || !action.input.data.includes('\r')) return [];
    const place = taken.get(action.node) ?? 0;
    taken.set(action.node, place + 1);
    return [[id, (pendingLines(action.node)[place] ?? '').trim()]];
  });
}

/** The first command that changed something, or else the first command. */
function titleOf(title: string, commands: readonly CommandRecord[]): string {
  // The first commands may have been dropped, or not yet replayed.
  if (title !== '' && !commands.some(({ text, changes }) => text === title && !changes))
    return title;
  return commands.find((command) => command.changes)?.text ?? (title || (commands[0]?.text ?? ''));
}
