/**
 * One BuildKit build, from request to final response (moby `builder/builder-next/builder.go`, buildkit
 * `solver/llbsolver/solver.go`): the frontend's definition, the solver's work, and the exporter.
 */
import {
  NOTICES,
  recordEvidence,
  type SourceLocation,
  type VertexWarning,
} from '../../../../api/index.ts';
import { REPORTS_CACHED_LATE } from '../../../../api/versions/index.ts';
import {
  toBase64Trace,
  type ApiCall,
  type ApiReceiver,
  type BuildStatus,
  type BuildVertex,
  type VertexStatus,
} from './wire.ts';
import type { BuildFailure } from '../dockerfile/failure.ts';
import type { BuildOptions } from '../dockerfile/options.ts';
import type { EngineCore } from '../../core.ts';
import { Exporter } from './exporter.ts';
import { Frontend } from './frontend.ts';
import { newId } from '../../ids.ts';
import { isLinked, nodesOf } from './llb.ts';
import type { BuildKitOptions } from './request.ts';
import type { Answer } from './requests.ts';
import type { Definition, Pseudo, RunningBuild } from './running-build.ts';
import type { BuildSession } from './client-sessions.ts';
import type { Solver } from './solver.ts';
import { EMPTY_RESULT, type Vertex } from './vertex.ts';
import { BuildXray } from './xray.ts';

const IGNORED_BUILD_ARGS = [
  'BUILDKIT_BUILD_NAME',
  'BUILDKIT_CONTEXT_KEEP_GIT_DIR',
  'BUILDKIT_MULTI_PLATFORM',
  'BUILDKIT_SANDBOX_HOSTNAME',
  'SOURCE_DATE_EPOCH',
];

export class BuildJob implements RunningBuild, ApiReceiver {
  readonly core: EngineCore;
  readonly solver: Solver;
  readonly options: BuildOptions;
  readonly more: BuildKitOptions;
  private readonly call: ApiCall;
  readonly session: BuildSession | undefined;
  /** The request body, if the context was uploaded with the request. */
  uploaded: Uint8Array | undefined;
  private over = false;
  /** Output that is held back because the build is quiet (`q=1` in the request). */
  private held: string[] = [];
  private readonly running = new Set<Vertex>();
  /** Build contexts that the client is still transferring. */
  private readonly contexts = new Set<Vertex>();
  /** Cached steps that have not been reported yet. */
  private readonly heldBack: Vertex[] = [];
  private readonly pseudo = new Map<string, Pseudo>();
  private frontend: Frontend | undefined;
  /** The final steps that the export still waits for. */
  private awaited: readonly Vertex[] = [];
  private definitions: readonly Definition[] = [];
  readonly xray: BuildXray;
  /** The Dockerfile location of the build's error. */
  failedAt: SourceLocation | undefined;
  answered: Answer | undefined;
  configDigest: string | undefined;

  constructor(
    core: EngineCore,
    solver: Solver,
    options: BuildOptions,
    more: BuildKitOptions,
    call: ApiCall,
  ) {
    this.core = core;
    this.solver = solver;
    this.options = options;
    this.more = more;
    this.call = call;
    this.session = solver.sessions.find(more.session);
    this.xray = new BuildXray(this);
  }

  begin(uploaded: Uint8Array | undefined): void {
    this.uploaded = uploaded;
    for (const name of IGNORED_BUILD_ARGS)
      if (this.options.buildArgs.get(name))
        this.core.runtime.notice(`--build-arg ${name}`, NOTICES.builtInArg);
    this.call.begin(200, { 'Content-Type': 'application/json' });
    this.frontend = new Frontend(this);
    this.frontend.begin();
  }

  // --- output to the client

  private say(line: unknown): void {
    const text = `${JSON.stringify(line)}\r\n`;
    if (this.options.quiet) this.held.push(text);
    else this.call.write(text);
  }

  private tell(part: Partial<BuildStatus>): void {
    if (this.over) return;
    this.say({ id: 'moby.buildkit.trace', aux: toBase64Trace(part) });
  }

  joined(vertex: Vertex): void {
    if (vertex.node.op.kind === 'local' && !vertex.isOver) this.contexts.add(vertex);
    if (!isHidden(vertex)) this.tell({ vertexes: [shown(vertex)] });
  }

  changed(vertex: Vertex): void {
    if (this.over || isHidden(vertex)) return;
    if (vertex.isOver) this.contexts.delete(vertex);
    if (this.isHeldBack(vertex)) {
      this.heldBack.push(vertex);
      return;
    }
    this.tellChange(vertex);
    if (vertex.isOver && !vertex.cached)
      for (const cached of this.heldBack.splice(0)) this.changed(cached);
  }

  /**
   * Whether to delay reporting a cache hit. In some releases, hits are not reported while a build context is
   * still being transferred.
   */
  private isHeldBack(vertex: Vertex): boolean {
    if (
      !vertex.cached ||
      vertex.phase !== 'done' ||
      !vertex.node.op.kind.match(/^(exec|file|merge)$/)
    )
      return false;
    if (!this.core.inRelease(REPORTS_CACHED_LATE)) return false;
    return this.contexts.size > 0;
  }

  private tellChange(vertex: Vertex): void {
    if (vertex.isOver) this.running.delete(vertex);
    else this.running.add(vertex);
    this.tell({ vertexes: [shown(vertex)] });
    this.xray.changed(vertex);
    if (vertex.phase === 'done') this.frontend?.solved(vertex);
    if (this.awaited.includes(vertex)) this.exportIfSolved();
  }

  bar(
    vertex: Pick<Vertex, 'node'>,
    id: string,
    current: number,
    total: number,
    startedAt: number,
    done: boolean,
  ): void {
    this.status(vertex.node.digest, id, current, total, startedAt, done);
  }

  status(
    digest: string,
    id: string,
    current: number,
    total: number,
    startedAt: number,
    done: boolean,
  ): void {
    const now = this.core.unixUs;
    const status: VertexStatus = {
      id,
      vertex: digest,
      current,
      total,
      timestamp: now,
      started: startedAt,
      ...(done ? { completed: now } : {}),
    };
    this.tell({ statuses: [status] });
  }

  log(vertex: Vertex, stream: 1 | 2, data: Uint8Array): void {
    const timestamp = this.core.unixUs;
    this.tell({ logs: [{ vertex: vertex.node.digest, timestamp, stream, data }] });
  }

  // --- steps that are displayed but are not in the build graph

  beginPseudo(name: string): Pseudo {
    const digest = `sha256:${newId(this.core.ids)}`;
    const pseudo = { digest, name, startedAt: this.core.unixUs };
    this.pseudo.set(digest, pseudo);
    this.tell({ vertexes: [pseudoVertex(pseudo, undefined, '')] });
    return pseudo;
  }

  endPseudo(pseudo: Pseudo, error = ''): void {
    if (!this.pseudo.delete(pseudo.digest)) return;
    this.tell({ vertexes: [pseudoVertex(pseudo, this.core.unixUs, error)] });
  }

  warn(warning: VertexWarning): void {
    this.tell({ warnings: [warning] });
  }

  // --- running and finishing the build

  /** Called when the frontend has finished. */
  solve(definitions: readonly Definition[]): void {
    this.definitions = definitions;
    this.xray.begin(definitions);
    const targets = definitions.flatMap(({ target }) => target ?? []);
    // A step that ignores the cache also starts with empty cache mounts (BuildKit's `detectPrunedCacheID`).
    for (const { op, ignoreCache } of nodesOf(...targets))
      for (const mount of ignoreCache && op.kind === 'exec' ? op.mounts : [])
        if (mount.kind === 'cache') this.core.disk.buildCache.forgetMount(mount.id);
    this.awaited = targets.flatMap((target) =>
      this.over ? [] : this.solver.request(this, target),
    );
    this.exportIfSolved();
  }

  private exportIfSolved(): void {
    if (this.over || this.awaited.some(({ phase }) => phase !== 'done')) return;
    this.awaited = [];
    const built = this.definitions.map((definition) => ({
      definition,
      result: (definition.target && this.solver.find(definition.target)?.result) ?? EMPTY_RESULT,
    }));
    new Exporter(this, built).begin();
  }

  stepFailed(vertex: Vertex, failure: BuildFailure): void {
    this.running.delete(vertex);
    const words = this.frontend?.wordsOf(vertex);
    this.fail(failure.at(vertex.node.lines).withWording(`${words ?? ''}${failure.message}`));
  }

  fail(failure: BuildFailure): void {
    if (this.over) return;
    for (const pseudo of Array.from(this.pseudo.values()))
      this.endPseudo(pseudo, 'context canceled');
    for (const vertex of this.running) {
      const canceled = shown(vertex);
      const completed = this.core.unixUs;
      this.tell({ vertexes: [{ ...canceled, completed, error: 'context canceled' }] });
      this.xray.canceled(vertex);
    }
    recordEvidence(this.core.runtime, failure.asEvidence(this.options.tags));
    this.xray.end(false, '');
    this.over = true;
    this.failedAt = failure.lines && this.frontend?.placeOf(failure.lines);
    this.solver.release(this);
    for (const text of this.held.splice(0)) this.call.write(text);
    const { message } = failure;
    this.call.write(`${JSON.stringify({ errorDetail: { message }, error: message })}\r\n`);
    this.call.end();
  }

  /** Completes the build. The image ID is '' if no image was produced. */
  finish(imageId: string): void {
    if (this.over) return;
    this.xray.end(true, imageId);
    if (imageId !== '') this.say({ id: 'moby.image.id', aux: { ID: imageId } });
    this.over = true;
    this.solver.release(this);
    if (this.options.quiet) this.call.write(`${JSON.stringify({ stream: `${imageId}\n` })}\r\n`);
    this.call.end();
  }

  answer(answer: Answer): void {
    this.answered = answer;
    this.finish('');
  }

  get isOver(): boolean {
    return this.over;
  }

  // --- events on the client's connection

  receive(): void {}
  closeInput(): void {}
  hangUp(): void {
    this.cancel();
  }

  cancel(): void {
    if (this.over) return;
    this.xray.end(false, '');
    this.over = true;
    this.solver.release(this);
    this.call.end();
  }
}

/** BuildKit shows a linked copy and its merge as one step. It reports the merge, unless the copy fails. */
const isHidden = ({ node, phase }: Vertex) => isLinked(node) && phase !== 'failed';

function shown(vertex: Vertex): BuildVertex {
  const { node, startedAt, completedAt, cached, error } = vertex;
  return {
    digest: node.digest,
    inputs: node.inputs.flatMap((input) => (input ? [input.digest] : [])),
    name: node.name,
    cached,
    error,
    ...(startedAt === undefined ? {} : { started: startedAt }),
    ...(completedAt === undefined ? {} : { completed: completedAt }),
  };
}

function pseudoVertex(
  { digest, name, startedAt }: Pseudo,
  completed: number | undefined,
  error: string,
): BuildVertex {
  return {
    digest,
    name,
    inputs: [],
    cached: false,
    error,
    started: startedAt,
    ...(completed === undefined ? {} : { completed }),
  };
}
