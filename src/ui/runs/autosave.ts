/**
 * Keeps the run of this page as it grows: new inputs a moment after they came, and now and then the instant that
 * the cluster has reached. Nothing is kept of machines that nobody has used.
 */
import type { RunPart } from '../../host';
import { noteViewFault } from '../faults/fault-store';
import { host } from '../state/cluster';
import { useCluster } from '../state/cluster-store';
import {
  followLines,
  linesTyped,
  pendingLines,
  newestInput,
  typedLines,
  useCommands,
  type CommandRecord,
} from '../state/command-store';
import { changesSomething } from '../state/telling';
import { isQuotaError } from './connection';
import { useIdle } from './idle';
import type { KeptRun, RunPiece, TypedLine } from './kept-run';
import { requestPersistence } from './persistence';
import { pictureOf } from './picture';
import { useRuns } from './runs-state';
import { NotOurs, ThrownAway, type RunStore, type WholeRun } from './run-store';
import { holdRun, leaveView, setTabRun } from './tab-run';
import { dropUnwritten, leaveUnwritten } from './unwritten';
import { currentView, followView } from './view';

type Input = RunPiece['inputs'][number];

/** Letters of one moment are written together. */
const GATHER_MS = 150;
/** How often the time is written down while nobody does anything. */
const TIME_MS = 2000;
/** Names this page as a writer. */
const OWNER = newId();

export class Autosave {
  private run: KeptRun | undefined;
  /** Which inputs are kept, as far as a travel in time needs to know them. */
  private kept: Pick<Input, 'id' | 'at'>[] = [];
  private lastLine = 0;
  private seenInput = 0;
  private seenAt = -1;
  /** What the cluster has told last of inputs that are not on the shelf yet. */
  private unwritten: RunPart | undefined;
  private writing: Promise<void> = Promise.resolve();
  private gathering = false;
  private linesKept = 0;
  private told = '';
  private stopped = false;
  /** Some inputs could not be written. A warning stays until they are, even if the time can be. */
  private isBehind = false;

  /** `before`: inputs up to there were in a link that was opened, and are no work to be kept by themselves. */
  constructor(
    private readonly runStore: RunStore,
    private before = 0,
  ) {}

  /** Goes on writing a run that was read from the shelf. */
  async adopt(run: KeptRun, { inputs, lines }: RunPiece): Promise<void> {
    if (await holdRun(run.id)) {
      this.run = { ...run, owner: OWNER };
      this.kept = inputs.map(({ id, at }) => ({ id, at }));
      this.lastLine = lines.at(-1)?.[0] ?? 0;
      await this.runStore.change(run.id, { owner: OWNER, touched: Date.now() });
      this.tellTab(run);
    } else {
      // Another tab shows it: here it goes on as a run of its own.
      this.run = undefined;
      this.before = inputs.at(-1)?.id ?? 0;
    }
  }

  /** Writes from now on whatever happens. */
  follow(): void {
    useCluster.subscribe(() => {
      if (newestInput() !== this.seenInput) this.noteInputs();
    });
    // A line's answer can be read before the cluster tells of the line.
    followLines(() => this.noteInputs());
    setInterval(() => {
      // A full disk is tried again with the next input only: hashing large files over and over is costly.
      if (this.isBehind && useRuns.getState().refusal === 'failed') this.gather();
      else this.noteTime();
    }, TIME_MS);
    let looking: ReturnType<typeof setTimeout> | undefined;
    followView(() => {
      clearTimeout(looking);
      looking = setTimeout(() => this.noteTime(true), GATHER_MS);
    });
    host().onSeek({
      // The machines may be other ones now.
      rewound: () => this.gather(),
      branched: (_run, at) => {
        this.kept = this.kept.filter((input) => input.at <= at);
        this.unwritten = undefined;
      },
    });
    addEventListener('visibilitychange', () => this.noteTime());
    addEventListener('pagehide', () => {
      this.noteTime();
      if (this.run) leaveView(this.run.id, currentView());
      this.leaveRest();
    });
    addEventListener('pageshow', (event) => {
      if ((event as PageTransitionEvent).persisted) dropUnwritten();
    });
  }

  /** Whether the last line that was typed is among what is kept. */
  hasLastLine(): boolean {
    return this.linesKept === linesTyped();
  }

  /** Writes nothing more: the page is about to go. */
  stop(): void {
    this.stopped = true;
  }

  get id(): string | undefined {
    return this.run?.id;
  }

  private noteInputs(): void {
    if (this.stopped) return;
    // At once, since a page that is left cannot ask any more. What fails here fails again in the writing, which tells.
    this.askRest().catch(() => undefined);
    this.gather();
  }

  /** The inputs that are not kept yet, if the run is worth keeping; from then on it has a name. */
  private async askRest(): Promise<RunPart | undefined> {
    this.seenInput = newestInput();
    const rest = await host().saveRest(this.kept.length, this.kept.at(-1)?.id ?? 0);
    const { inputs, ...head } = rest.run;
    const isWorth =
      rest.from === 0 && inputs.some((input) => input.id > this.before && isWork(input));
    if (!this.run && !isWorth) return undefined;
    this.tellTab((this.run ??= this.standing(this.begin(head))));
    return (this.unwritten = rest);
  }

  private leaveRest(): void {
    if (!this.run || !this.unwritten || this.stopped) return;
    const { kept, piece } = this.withRest(this.run, this.unwritten);
    const lines = [...piece.lines, ...untoldLines(piece.inputs)];
    const isPast = useCluster.getState().knownUntil !== undefined;
    const at = isPast ? kept.at : Math.max(kept.at, kept.head.until);
    leaveUnwritten({ kept: { ...kept, at }, piece: { ...piece, lines } });
  }

  private withRest(before: KeptRun, { from, run: { inputs, ...head } }: RunPart): WholeRun {
    const piece: RunPiece = { from, inputs, lines: this.newLines() };
    const standing = this.standing(before);
    const kept = {
      ...standing,
      head: { ...head, until: Math.max(head.until, standing.head.until) },
      inputs: from + inputs.length,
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
      .catch((error: unknown) => void noteViewFault('The keeping of the run', error)));
  }

  private async write(): Promise<void> {
    const lines = linesTyped();
    const rest = await this.askRest();
    if (!rest || !this.run) return;
    const { kept, piece } = this.withRest(this.run, rest);
    const { from, inputs } = piece;
    const { size } = this.run;
    this.run = kept;
    // The page also tells of inputs that were kept already.
    const isEmpty = from === this.kept.length && inputs.length + piece.lines.length === 0;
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
    if (from > 0 && inputs.some(isWork)) useRuns.setState({ wentOn: undefined });
  }

  private begin(head: KeptRun['head']): KeptRun {
    const id = newId();
    // Nobody else can have a new one.
    void holdRun(id);
    const now = Date.now();
    return {
      ...{ id, head, owner: OWNER, name: '', made: now, touched: now },
      ...{ at: 0, speed: 1, paused: false, inputs: 0, contents: [], size: 0 },
      ...{ title: '', lines: 0, picture: [], view: undefined },
    };
  }

  private newLines(): TypedLine[] {
    const lines: TypedLine[] = [];
    for (const [id, text] of typedLines())
      if (id > this.lastLine && text !== '') lines.push([id, text]);
    return lines;
  }

  /** The run's record with what is true of it now. */
  private standing(run: KeptRun): KeptRun {
    const cluster = useCluster.getState();
    const { commands } = useCommands.getState();
    const { now, speed, paused } = cluster.clock;
    return {
      ...run,
      ...{ at: now, speed, touched: Date.now() },
      // A page that is opened again has a person before it.
      paused: paused && !useIdle.getState().stands,
      head: { ...run.head, until: Math.max(now, cluster.knownUntil ?? 0) },
      title: titleOf(run.title, commands),
      lines: [...typedLines().values()].filter((line) => line !== '').length,
      picture: pictureOf(cluster),
      view: currentView(),
    };
  }

  private noteTime(hasNewView = false): void {
    const { clock } = useCluster.getState();
    if (!this.run || this.stopped || (clock.now === this.seenAt && !hasNewView)) return;
    this.seenAt = clock.now;
    // At once: a page that is being closed does not wait for what is under way.
    void this.put((this.run = this.standing(this.run)));
  }

  /** False where nothing could be written. */
  private async put(run: KeptRun, piece?: RunPiece): Promise<boolean> {
    try {
      await this.runStore.write(run, piece);
      this.tellTab(run);
      if (piece) this.isBehind = false;
      if (!this.isBehind && useRuns.getState().refusal)
        useRuns.setState({ refusal: undefined, refusalRead: false });
      return true;
    } catch (error) {
      // It has been left since.
      if (run.id !== this.run?.id) return false;
      // Another page has taken the run over.
      if (error instanceof NotOurs) this.saveAgain();
      // Somebody wanted it gone: only what is done from now on brings it back.
      else if (error instanceof ThrownAway) {
        // Else its first inputs are still on their way.
        if (this.kept.length > 0) this.saveAgain(this.kept.at(-1)!.id);
      } else {
        this.isBehind ||= piece !== undefined;
        useRuns.setState({ refusal: isQuotaError(error) ? 'full' : 'failed' });
      }
      return false;
    }
  }

  private tellTab({ id, picture }: KeptRun): void {
    const key = `${id} ${picture.length}`;
    if (key !== this.told) setTabRun({ id, nodes: picture.length });
    this.told = key;
  }

  /** The run on the shelf stays as it is; what is on the page from now on is another one. */
  async leave(): Promise<void> {
    await this.flush();
    this.forget();
    this.before = Infinity;
  }

  /** Keeps what is on the page under a name of its own, once something came after the input `before`. */
  saveAgain(before = 0): void {
    this.forget();
    this.before = before;
    this.gather();
  }

  private forget(): void {
    this.run = undefined;
    this.kept = [];
    this.unwritten = undefined;
    this.lastLine = 0;
    this.isBehind = false;
  }
}

export function newId(): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(9)), (byte) =>
    byte.toString(16).padStart(2, '0'),
  ).join('');
}

/** The lines of those inputs whose Return the cluster has not told of yet. */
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

/** The first command that changed something; until there is one, the first of all. */
function titleOf(title: string, commands: readonly CommandRecord[]): string {
  if (changesSomething(title)) return title;
  return commands.find((command) => command.changes)?.text ?? (title || (commands[0]?.text ?? ''));
}

/** Something that a person did, and not a terminal that was opened or answers a question by itself. */
function isWork({ action }: Input): boolean {
  if (action.kind !== 'input') return true;
  const { input } = action;
  if (input.kind === 'terminal-data') return !input.data.startsWith('\x1b[');
  return (
    input.kind === 'write-file' || (input.kind === 'api-request' && input.request.method !== 'GET')
  );
}

function sizeOf(piece: RunPiece): number {
  let bytes = 0;
  const text = JSON.stringify(piece, (_key, value: unknown) => {
    if (!(value instanceof Uint8Array)) return value;
    bytes += value.length;
    return '';
  });
  return text.length + bytes;
}
