/** Build progress output (buildkit `util/progress/progressui`, docker/buildx `util/progress/printer.go`). */
import { showLocation, type BuildStatus, type VertexWarning } from '../../../api/index.ts';
import { encodeUtf8, toBase64 } from '../../../lib/base/index.ts';
import { formatTime } from '../../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { BuildProgress, type BuildDisplay } from '../buildkit/index.ts';
import { CliError } from '../errors.ts';
import { err, type Invocation } from '../invocation.ts';

export type DisplayMode = 'auto' | 'plain' | 'tty' | 'quiet' | 'rawjson';

export interface DisplayOptions {
  readonly mode: DisplayMode;
  /** Print only the image ID. */
  readonly quiet: boolean;
  /** `docker --debug`: print warnings in full detail. */
  readonly isDebug: boolean;
}

/**
 * Returns the options for the progress display. The `quiet` and `none` modes show no progress. A quiet build
 * still prints the image ID.
 */
export function displayOptions({ flags, env, client, groups }: Invocation): DisplayOptions {
  const given = flags.text('progress');
  const wanted = given === 'auto' || given === '' ? env['BUILDKIT_PROGRESS'] || 'auto' : given;
  const isDebug = [flags, client.flags, ...groups].some((set) => set.bool('debug'));
  const quiet = flags.bool('quiet') || wanted === 'quiet';
  const mode = wanted === 'none' ? 'quiet' : wanted;
  if (quiet) {
    if (!['auto', 'quiet'].includes(mode))
      throw new CliError(`progress=${given} and quiet cannot be used together`);
    return { mode: 'quiet', quiet, isDebug };
  }
  if (!isDisplayMode(mode)) throw new CliError(`invalid progress mode ${mode}`);
  return { mode, quiet, isDebug };
}

export const isDisplayMode = (text: string): text is DisplayMode =>
  ['auto', 'plain', 'tty', 'quiet', 'rawjson'].includes(text);

export class BuildxDisplay implements BuildDisplay {
  private readonly options: DisplayOptions;
  /** A prefix for step names that shows which of several builds a step belongs to. */
  prefix = '';
  private readonly progress: BuildProgress;
  private lines = '';

  private constructor(options: DisplayOptions, terminal: boolean, builder: string) {
    this.options = options;
    const sentence = `building with "${builder}" instance using docker driver`;
    const about = builder === '' ? undefined : ([sentence, `docker:${builder}`] as const);
    this.progress = new BuildProgress(terminal, 2, about);
  }

  /** Creates the display. `builder` is the builder's name, or '' when nothing is being built. */
  static *open(options: DisplayOptions, builder: string): Sys<BuildxDisplay> {
    const terminal = yield* sys.isatty(2);
    if (options.mode === 'tty' && !terminal)
      throw new CliError('failed to get console: provided file is not a console');
    const draws = terminal && ['auto', 'tty'].includes(options.mode);
    return new BuildxDisplay(options, draws, builder);
  }

  update(own: BuildStatus, nowUs: number): void {
    const vertexes = own.vertexes.map((vertex) => ({ ...vertex, name: this.named(vertex.name) }));
    const status = { ...own, vertexes };
    this.progress.update(status, nowUs);
    if (this.options.mode === 'rawjson') this.lines += `${JSON.stringify(jsonOf(status))}\n`;
  }

  private named(name: string): string {
    if (this.prefix === '') return name;
    return name.startsWith('[') ? `[${this.prefix} ${name.slice(1)}` : `${this.prefix} ${name}`;
  }

  *show(done: boolean): Sys<void> {
    const { mode } = this.options;
    if (mode === 'rawjson') {
      yield* err(this.lines);
      this.lines = '';
    }
    if (mode === 'quiet' && done) yield* this.progress.showNotes();
    if (mode === 'rawjson' || mode === 'quiet') return;
    yield* this.progress.show(done);
    if (done) yield* err(this.summary());
  }

  /** Returns the summary that repeats all warnings at the end of the build. */
  private summary(): string {
    const { warnings } = this.progress;
    if (warnings.length === 0) return '';
    const { isDebug } = this.options;
    const count = warnings.length === 1 ? '1 warning' : `${warnings.length} warnings`;
    const more = isDebug ? '' : ' (use docker --debug to expand)';
    const head = `\n \u001b[33m${count} found${more}:\n\u001b[0m`;
    return head + warnings.map((w) => ` - ${w.short}\n${isDebug ? expanded(w) : ''}`).join('');
  }
}

function expanded({ detail, url, source }: VertexWarning): string {
  const lines = detail.map((text) => `${text}\n`).join('');
  const page = url === '' ? '' : `More info: ${url}\n`;
  return `${lines}${page}${source ? showLocation(source) : ''}\n`;
}

/** Converts a build status to the JSON form of BuildKit's `client.SolveStatus`. */
function jsonOf({ vertexes, statuses, logs, warnings = [] }: BuildStatus): unknown {
  const time = (name: string, us: number | undefined) =>
    us === undefined ? {} : { [name]: formatTime(us) };
  const text = (value: string) => toBase64(encodeUtf8(value));
  const list = (name: string, items: readonly unknown[]) =>
    items.length === 0 ? {} : { [name]: items };
  return {
    ...list(
      'vertexes',
      vertexes.map(({ digest, inputs, name, started, completed, cached, error }) => ({
        digest,
        ...list('inputs', inputs),
        name,
        ...time('started', started),
        ...time('completed', completed),
        ...(cached ? { cached } : {}),
        ...(error === '' ? {} : { error }),
      })),
    ),
    ...list(
      'statuses',
      statuses.map(({ id, vertex, total, current, timestamp, started, completed }) => ({
        id,
        vertex,
        ...(total === 0 ? {} : { total }),
        current,
        ...time('timestamp', timestamp),
        ...time('started', started),
        ...time('completed', completed),
      })),
    ),
    ...list(
      'logs',
      logs.map(({ vertex, stream, data, timestamp }) => ({
        vertex,
        stream,
        data: toBase64(data),
        ...time('timestamp', timestamp),
      })),
    ),
    ...list(
      'warnings',
      warnings.map(({ vertex, short, detail, url }) => ({
        vertex,
        level: 1,
        short: text(short),
        detail: detail.map(text),
        url,
      })),
    ),
  };
}
