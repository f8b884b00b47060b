/**
 * Combined progress display for several builds. `buildx bake` numbers the steps of all its targets in one
 * sequence and labels each with its target (docker/buildx: util/progress/multiwriter.go).
 */
import type { BuildStatus, BuildVertex } from '../../../../api/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import { BuildProgress, unitBytes, type BuildDisplay } from '../../buildkit/index.ts';

const LOCAL = 'bake:definitions';
const METADATA = 'bake:metadata';

function ended(digest: string, name: string, atUs: number): BuildVertex {
  return { digest, name, inputs: [], cached: false, started: atUs, completed: atUs, error: '' };
}

/** Passes progress line by line to a logger, which interleaves it with other output. */
class LoggedProgress extends BuildProgress {
  private readonly log: (line: string) => Sys<void>;

  constructor(log: (line: string) => Sys<void>) {
    super(false);
    this.log = log;
  }

  protected override *write(text: string): Sys<void> {
    for (const line of text.replace(/\n$/, '').split('\n')) if (text !== '') yield* this.log(line);
  }
}

export class BakeDisplay {
  /** With more than one target, each step is labeled with its target. */
  private readonly isNamed: boolean;
  private readonly isQuiet: boolean;
  private readonly progress: BuildProgress;

  constructor(
    terminal: boolean,
    isNamed: boolean,
    isQuiet: boolean,
    log?: (line: string) => Sys<void>,
  ) {
    this.isNamed = isNamed;
    this.isQuiet = isQuiet;
    this.progress = log ? new LoggedProgress(log) : new BuildProgress(terminal, 1);
  }

  /** Shows the build step that reads the bake file from stdin. `bytes` is the file's size. */
  *begin(bytes: number): Sys<void> {
    const { unixUs } = yield* sys.clock();
    const id = `reading from stdin ${unitBytes(bytes)}`;
    const status = {
      id,
      vertex: LOCAL,
      current: 0,
      total: 0,
      timestamp: unixUs,
      started: unixUs,
      completed: unixUs,
    };
    const vertexes = [ended(LOCAL, '[internal] load local bake definitions', unixUs)];
    this.progress.update({ vertexes, statuses: [status], logs: [] }, unixUs);
    yield* this.show(false);
  }

  *end(): Sys<void> {
    const { unixUs } = yield* sys.clock();
    const vertexes = [ended(METADATA, 'resolving provenance for metadata file', unixUs)];
    this.progress.update({ vertexes, statuses: [], logs: [] }, unixUs);
    yield* this.show(true);
  }

  /** Draws the final frame after an error. */
  *fail(): Sys<void> {
    yield* this.show(true);
  }

  private *show(done: boolean): Sys<void> {
    if (!this.isQuiet) yield* this.progress.show(done);
    else if (done) yield* this.progress.showNotes();
  }

  /** Returns the display for one target's build. */
  of(target: string): BuildDisplay {
    return {
      update: (status, nowUs) => this.progress.update(this.named(status, target), nowUs),
      show: () => this.show(false),
    };
  }

  private named(status: BuildStatus, target: string): BuildStatus {
    if (!this.isNamed) return status;
    const vertexes = status.vertexes.map((vertex) => {
      const { name } = vertex;
      const own = name.startsWith('[') ? `[${target} ${name.slice(1)}` : `[${target}] ${name}`;
      return { ...vertex, name: own };
    });
    return { ...status, vertexes };
  }
}
