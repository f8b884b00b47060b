/**
 * The progress of a build so far, shared by the plain and terminal displays (moby/buildkit
 * `util/progress/progressui`: `trace`). It holds only plain data, so that simulation snapshots can copy it.
 */
import type { BuildStatus, BuildVertex, VertexStatus, VertexWarning } from '../../../api/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { BUILD_DISPLAY } from '../../../api/versions/index.ts';
import { inRelease } from '../release.ts';

export class TracedVertex {
  public vertex: BuildVertex;
  /** The step number shown after `#`. */
  index = 0;
  statuses: VertexStatus[] = [];
  /** Progress bars that have changed since they were last shown. */
  readonly moved = new Set<string>();
  logs: string[] = [];
  /** True if the step's last log line is incomplete. */
  partial = false;
  /** The length of the part of an incomplete log line that has already been shown. */
  shownOffset = 0;
  /** Number of updates to this step since the plain display last switched away from it. */
  count = 0;
  lastBlockUs: number | undefined;
  /** Number of bytes that the step has printed, used for the small output area shown below the step. */
  termBytes = 0;
  termCount = 0;
  readonly term: string[] = [];
  readonly warnings: VertexWarning[] = [];
  /** Number of warnings already shown. */
  warned = 0;
  /** The step's most recently shown log lines, which may be repeated at the end of the build if the step fails. */
  readonly lastLogs: string[] = [];

  constructor(vertex: BuildVertex) {
    this.vertex = vertex;
  }
}

const TERM_LINES = 6;

export class Trace {
  private readonly terminal: boolean;
  readonly byDigest = new Map<string, TracedVertex>();
  /** Steps in start order. */
  readonly started: TracedVertex[] = [];
  readonly updates = new Set<string>();
  startUs: number | undefined;
  private nextIndex = 0;

  constructor(terminal: boolean) {
    this.terminal = terminal;
  }

  update(status: BuildStatus, nowUs: number): void {
    for (const vertex of status.vertexes) this.updateVertex(vertex, nowUs);
    for (const item of status.statuses) {
      const traced = this.byDigest.get(item.vertex);
      if (!traced) continue;
      const at = traced.statuses.findIndex(({ id }) => id === item.id);
      if (at < 0) traced.statuses.push(item);
      else traced.statuses[at] = item;
      traced.moved.add(item.id);
      this.touch(traced, nowUs);
    }
    for (const warning of status.warnings ?? [])
      this.byDigest.get(warning.vertex)?.warnings.push(warning);
    for (const log of status.logs) this.addLog(log.vertex, log.timestamp, log.data, nowUs);
  }

  private touch(traced: TracedVertex, nowUs: number): void {
    this.updates.add(traced.vertex.digest);
    if (traced.count === 0) traced.lastBlockUs = nowUs;
    traced.count++;
  }

  private updateVertex(vertex: BuildVertex, nowUs: number): void {
    let traced = this.byDigest.get(vertex.digest);
    const before = traced?.vertex.started;
    if (!traced) {
      traced = new TracedVertex(vertex);
      if (!inRelease(BUILD_DISPLAY).numbersWhenShown) this.number(traced);
      this.byDigest.set(vertex.digest, traced);
    }
    if (vertex.started !== undefined && before === undefined) {
      this.startUs ??= nowUs;
      this.started.push(traced);
    }
    traced.vertex = vertex;
    if (vertex.started !== undefined) this.touch(traced, nowUs);
  }

  /** Gives a step its number, if it has none yet. */
  number(traced: TracedVertex): void {
    if (traced.index === 0) traced.index = ++this.nextIndex;
  }

  /** All warnings about the Dockerfile. */
  get warnings(): readonly VertexWarning[] {
    return [...this.byDigest.values()].flatMap(({ warnings }) => warnings);
  }

  private addLog(digest: string, timestamp: number, data: Uint8Array, nowUs: number): void {
    const traced = this.byDigest.get(digest);
    if (!traced) return;
    const text = decodeUtf8(data);
    if (this.terminal) addToTerm(traced, text);
    const lines = text.split('\n');
    const complete = lines.at(-1) === '';
    if (complete) lines.pop();
    lines.forEach((line, i) => {
      if (i === 0 && traced.partial && traced.logs.length > 0) {
        traced.logs[traced.logs.length - 1] += line;
        return;
      }
      const seconds = (timestamp - (traced.vertex.started ?? timestamp)) / 1e6;
      const digits = seconds < 10 ? 3 : seconds < 100 ? 2 : 1;
      traced.logs.push(`${seconds.toFixed(digits)} ${line}`);
    });
    traced.partial = !complete;
    this.touch(traced, nowUs);
  }

  /** The logs of each failed step, printed at the very end. */
  errorLogs(): string {
    let text = '';
    const { repeatsLogs } = inRelease(BUILD_DISPLAY);
    for (const { vertex, logs, lastLogs, index } of this.started) {
      if (vertex.error === '' || isCanceled(vertex)) continue;
      const mark = repeatsLogs ? '' : `#${index} `;
      const lines = [...logs, ...(repeatsLogs ? lastLogs : [])].map((line) => `${mark}${line}\n`);
      text += `------\n > ${vertex.name}:\n${lines.join('')}------\n`;
    }
    return text;
  }
}

function addToTerm(traced: TracedVertex, text: string): void {
  traced.termBytes += text.length;
  for (const line of text.split('\n')) if (line !== '') traced.term.push(line.replace(/\r/g, ''));
  traced.term.splice(0, Math.max(0, traced.term.length - TERM_LINES));
}

export function isCanceled({ error }: BuildVertex): boolean {
  return error.endsWith('context canceled');
}

/**
 * Formats a byte count like `%.2f` in tonistiigi/units: whole numbers for bytes, and two decimal places for
 * larger units.
 */
export function unitBytes(bytes: number): string {
  const units = ['B', 'kB', 'MB', 'GB', 'TB'];
  let value = bytes;
  let unit = 0;
  while (value >= 1000 && unit < units.length - 1) {
    value /= 1000;
    unit++;
  }
  return unit === 0 ? `${bytes}B` : `${value.toFixed(2)}${units[unit]!}`;
}
