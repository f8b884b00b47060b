/**
 * The solver, which executes build definitions as concurrently as possible (moby/buildkit
 * `solver/scheduler.go`, `jobs.go`, `edge.go`). It computes keys, checks the cache, then runs what is left.
 * Identical steps of several builds run once.
 */
import { type FatalReason, notesOf, rejection } from '../../../../api/index.ts';
import type { EngineCore } from '../../core.ts';
import { BuildFailure } from '../dockerfile/failure.ts';
import { digestOf, layerCountError, type Image, type LayerNode } from '../../../content/index.ts';
import { NOT_IN_SOURCE, RECORDS_BASES, SHOWS_BUILD_MOUNT } from '../../../../api/versions/index.ts';
import { UnionFs } from '../../files/union-fs.ts';
import { newId } from '../../ids.ts';
import { BuildCache, chainOf, type CachedResult } from './build-cache.ts';
import { contentDigest } from './content-digest.ts';
import { ExecWork } from './exec-op.ts';
import { FileWork } from './file-op.ts';
import { ImageWork } from './image-source.ts';
import { isLinked, nodesOf, type LlbNode } from './llb.ts';
import { HttpWork } from './http-source.ts';
import { LocalWork } from './local-source.ts';
import { operationKey, slowInputs } from './keys.ts';
import type { Sessions } from './client-sessions.ts';
import { Snapshot, snapshotOf } from './snapshot.ts';
import type { StepHost } from './step-host.ts';
import {
  EMPTY_RESULT,
  Vertex,
  treesOf,
  inheritedNotes,
  notesIn,
  type BuildWatcher,
  type StepResult,
} from './vertex.ts';
import { skipStep } from '../../placeholders/build-steps.ts';

export class Solver implements StepHost {
  readonly core: EngineCore;
  readonly sessions: Sessions;
  private readonly active = new Map<string, Vertex>();
  private advancing = false;
  private again = false;

  constructor(core: EngineCore, sessions: Sessions) {
    this.core = core;
    this.sessions = sessions;
  }

  get cache(): BuildCache {
    return this.core.disk.buildCache;
  }

  heldCaches(): readonly string[] {
    return [...this.active.values()].flatMap(({ work }) =>
      work instanceof ExecWork ? work.heldCaches : [],
    );
  }

  /** Starts solving a definition for a build, which is notified of every change. */
  request(job: BuildWatcher, top: LlbNode): Vertex {
    for (const node of nodesOf(top)) {
      let vertex = this.active.get(node.digest);
      if (!vertex || vertex.phase === 'failed') {
        const inputs = node.inputs.map((input) => input && this.active.get(input.digest));
        vertex = new Vertex(node, inputs);
        this.active.set(node.digest, vertex);
      }
      vertex.jobs.add(job);
      job.joined(vertex);
    }
    const vertex = this.active.get(top.digest)!;
    vertex.wanted = true;
    this.advance();
    return vertex;
  }

  /** Finds an identical step that is already running or finished, in this build or another active one. */
  find(node: LlbNode): Vertex | undefined {
    return this.active.get(node.digest);
  }

  /** Releases a finished build and cancels the steps that no other build needs. */
  release(job: BuildWatcher): void {
    for (const vertex of Array.from(this.active.values())) {
      if (!vertex.jobs.delete(job) || vertex.jobs.size > 0) continue;
      this.active.delete(vertex.node.digest);
      const { work } = vertex;
      vertex.work = undefined;
      work?.cancel();
    }
  }

  /** Advances every step that can make progress. */
  advance(): void {
    this.again = true;
    if (this.advancing) return;
    this.advancing = true;
    while (this.again) {
      this.again = false;
      for (const vertex of Array.from(this.active.values())) this.tick(vertex);
      if (!this.again) this.takeBases();
    }
    this.advancing = false;
  }

  /**
   * Completes the step for each local base image, once it is known whether any later step needs the image's
   * files or only its cache key. A base whose files an earlier build also needed is shown as "CACHED".
   */
  private takeBases(all = false): void {
    for (const vertex of this.active.values()) {
      if (!vertex.base || vertex.isOver) continue;
      if (!all && !vertex.wanted && this.isUndecided(vertex)) continue;
      vertex.cached = vertex.wanted && this.cache.taken.has(vertex.key);
      if (vertex.wanted) this.cache.taken.add(vertex.key);
      const record = vertex.wanted ? this.baseRecord(vertex.base) : '';
      const layers = vertex.base.layers.map(snapshotOf);
      this.completeSource(vertex, {
        ...EMPTY_RESULT,
        record,
        layers,
        notes: notesOf(vertex.base.config),
      });
    }
  }

  /** Adds a cache record for a base image. It takes no space of its own. */
  private baseRecord({ layers }: Image): string {
    if (!this.core.inRelease(RECORDS_BASES) || layers.length === 0) return '';
    const name = chainOf(layers);
    const known = this.cache.recordNamed('regular', name);
    const { unixUs } = this.core;
    if (known) this.cache.use(known.id, unixUs);
    const id = known?.id ?? newId(this.core.ids).slice(0, 25);
    if (!known)
      this.cache.store(
        {
          id,
          kind: 'regular',
          createdAt: unixUs,
          parent: '',
          // With the containerd image store, the cache record has no description.
          description: this.core.disk.usesSnapshots ? '' : 'from local ',
          lastUsedAt: unixUs,
          usageCount: 1,
          mutable: false,
          name,
          layers: layers.map(snapshotOf),
        },
        '',
        [],
      );
    return id;
  }

  /** True if a step built on this base image must wait for a build context before it can check the cache. */
  private isUndecided(base: Vertex): boolean {
    for (const vertex of this.active.values())
      if (vertex.phase === 'new' && vertex.inputs.includes(base)) return true;
    return false;
  }

  private tick(vertex: Vertex): void {
    if (vertex.isOver || vertex.phase === 'running') return;
    const { kind } = vertex.node.op;
    if (vertex.inputs.some((input) => input?.phase === 'failed')) return;
    if (kind !== 'exec' && kind !== 'file' && kind !== 'merge') return this.startSource(vertex);
    // Return early for a step that is only waiting for the previous one, which is true of most steps in a
    // long Dockerfile.
    if (vertex.phase === 'new' && vertex.inputs.length === 1 && vertex.inputs[0]?.key === '')
      return;
    try {
      this.lookIntoContexts(vertex);
    } catch (error) {
      return this.notInSource(vertex, error);
    }
    if (vertex.phase === 'new') this.probe(vertex);
    if (vertex.phase === 'missed') this.tryToStart(vertex);
  }

  private startSource(vertex: Vertex): void {
    const { op } = vertex.node;
    if (op.kind === 'image') {
      if (vertex.key === '') new ImageWork(this, vertex, op).resolve();
      else if (vertex.wanted && !vertex.base) new ImageWork(this, vertex, op).pull();
    } else if (op.kind === 'local') new LocalWork(this, vertex, op).begin();
    else if (op.kind === 'http' || op.kind === 'git' || op.kind === 'upload')
      new HttpWork(this, vertex, op).begin();
  }

  // --- cache keys

  /**
   * Hashes the files that a build step reads from a build context, as soon as the client has sent that
   * context.
   */
  private lookIntoContexts(vertex: Vertex): void {
    for (const [index, selectors] of slowInputs(vertex.node)) {
      const input = vertex.inputs[index];
      if (!input?.result?.tree || vertex.contents.has(index)) continue;
      vertex.contents.set(index, this.digestOf(vertex, input.result, selectors));
    }
  }

  private digestOf(
    { looked }: Vertex,
    result: StepResult,
    selectors: Parameters<typeof contentDigest>[1],
  ): string {
    const { hashedModes: modes } = result;
    const showsMount = this.core.inRelease(SHOWS_BUILD_MOUNT);
    try {
      return contentDigest({ fs: this.open(result), modes, looked, showsMount }, selectors);
    } catch (error) {
      if (!(error instanceof BuildFailure) || !skipStep(this.core, 'COPY --from', notesIn(result)))
        throw error;
      return `incomplete:${result.record}`;
    }
  }

  private isContext(input: Vertex | undefined): boolean {
    return ['local', 'http', 'upload', 'git'].includes(input?.node.op.kind ?? '');
  }

  /**
   * Starts building a step's inputs early if the cache has no possible match for the step, since the inputs
   * will then be needed anyway.
   */
  private wantEarly(vertex: Vertex, slow: ReadonlyMap<number, unknown>): void {
    const isKnown = (input: Vertex | undefined, i: number) =>
      !input || slow.has(i) || input.key !== '';
    if (!vertex.inputs.every(isKnown)) return;
    if (!vertex.node.ignoreCache && this.cache.mayMatch(baseKeyOf(vertex, slow))) return;
    for (const input of vertex.inputs) if (input) this.want(input);
  }

  /**
   * Marks a build step's result as needed, not just its cache key. If the result is cached, its cache record
   * is marked as used.
   */
  private want(vertex: Vertex): void {
    if (vertex.wanted) return;
    vertex.wanted = true;
    const { record = '' } = vertex.result ?? {};
    if (vertex.cached && record !== '') this.cache.use(record, this.core.unixUs);
  }

  private probe(vertex: Vertex): void {
    const slow = slowInputs(vertex.node);
    this.wantEarly(vertex, slow);
    for (let i = 0; i < vertex.inputs.length; i++) {
      const input = vertex.inputs[i];
      if (!input) continue;
      const known =
        this.isContext(input) && slow.has(i) ? vertex.contents.has(i) : input.key !== '';
      if (!known) return;
    }
    vertex.baseKey = baseKeyOf(vertex, slow);
    const fast = vertex.inputs.map((input, i) => {
      if (!slow.has(i)) return '';
      return this.isContext(input) ? vertex.contents.get(i)! : (input?.key ?? '');
    });
    vertex.keys = [keyWith(vertex.baseKey, fast)];
    const found = vertex.node.ignoreCache ? undefined : this.cache.find(vertex.keys[0]!);
    if (found) this.completeCached(vertex, found);
    else {
      vertex.phase = 'missed';
      for (const input of vertex.inputs) if (input) this.want(input);
      this.again = true;
    }
  }

  /**
   * Starts a step once its inputs are ready, unless hashing the inputs' contents produces a cache hit after
   * all.
   */
  private tryToStart(vertex: Vertex): void {
    if (vertex.inputs.some((input) => input && !input.result)) return;
    const looked = this.lookIntoStages(vertex);
    if (vertex.isOver) return;
    if (looked !== undefined) {
      vertex.keys = [looked, ...vertex.keys];
      const found = vertex.node.ignoreCache ? undefined : this.cache.find(looked);
      if (found) return this.completeCached(vertex, found);
    }
    vertex.phase = 'running';
    this.started(vertex);
    const { op } = vertex.node;
    if (op.kind === 'exec') new ExecWork(this, vertex, op).begin();
    else if (op.kind === 'file') new FileWork(this, vertex, op).begin();
    else {
      const { tree, size, layer } = vertex.inputs[1]!.result!.layers[0]!;
      this.completeWritten(vertex, new Snapshot(tree, size, layer));
    }
  }

  /**
   * Returns the cache key computed from the contents of the files that a step takes from other stages.
   * Returns undefined if there is nothing to hash or no cache entry could match.
   */
  private lookIntoStages(vertex: Vertex): string | undefined {
    const slow = slowInputs(vertex.node);
    const stages = [...slow].filter(([i]) => vertex.inputs[i] && !this.isContext(vertex.inputs[i]));
    const known = this.cache.mayMatch(vertex.baseKey);
    // Hashing also checks that the source files exist. For files from another stage, BuildKit reports a missing
    // one at this point, so hash them even if no cache entry can match. For files from the same stage, the error
    // comes only when the copy runs.
    const others = stages.some(([i]) => vertex.inputs[i] !== vertex.inputs[0]);
    if (!known && !others) return undefined;
    try {
      const key = this.slowKey(vertex);
      return known ? key : undefined;
    } catch (error) {
      this.notInSource(vertex, error);
      return undefined;
    }
  }

  private notInSource(vertex: Vertex, error: unknown): void {
    if (!(error instanceof BuildFailure)) throw error;
    const id = newId(this.core.ids);
    // A reference starts with the worker's ID, which is the same in every build.
    const { engineId, usesSnapshots } = this.core.disk;
    const source = usesSnapshots ? engineId.replaceAll('-', '').slice(0, 25) : engineId;
    const words = this.core.inRelease(NOT_IN_SOURCE)(error.message, `${source}::${id.slice(-25)}`);
    this.fail(vertex, words, 'failed to compute cache key: ', error.reason);
  }

  private slowKey(vertex: Vertex): string {
    const slow = slowInputs(vertex.node);
    const parts = vertex.inputs.map((input, i) => {
      const selectors = slow.get(i);
      if (!selectors || !input?.result) return '';
      return vertex.contents.get(i) ?? this.digestOf(vertex, input.result, selectors);
    });
    return keyWith(vertex.baseKey, parts);
  }

  // --- results

  private completeCached(vertex: Vertex, found: CachedResult): void {
    const [first] = vertex.keys;
    vertex.key = this.cache.canonicalKey(first!) ?? first!;
    vertex.cached = true;
    vertex.startedAt = this.core.unixUs;
    vertex.result = { ...EMPTY_RESULT, record: found.record, layers: found.layers };
    if (vertex.wanted) this.cache.use(found.record, this.core.unixUs);
    this.over(vertex, 'done');
  }

  /** Completes a build step, and caches the files that it wrote, if any, as its result. */
  completeWritten(vertex: Vertex, snapshot: Snapshot): void {
    const below = vertex.inputs[0]?.result ?? EMPTY_RESULT;
    snapshot.notes = [...new Set([...inheritedNotes(vertex), ...snapshot.notes])];
    const layers = [...below.layers, snapshot];
    const tooMany = layerCountError(layers, this.core.disk.usesSnapshots);
    if (tooMany) return this.fail(vertex, tooMany, '', rejection('too-many-layers'));
    const id = newId(this.core.ids).slice(0, 25);
    const slow = slowInputs(vertex.node);
    const own = slow.size > 0 ? [this.slowKey(vertex)] : [];
    // A merge's key must come from the linked files, because an imported cache has no record of their copy.
    const keys = isLinked(vertex.node) ? [...own, ...vertex.keys] : [...vertex.keys, ...own];
    vertex.keys = [...new Set(keys)];
    this.cache.store(
      {
        id,
        kind: 'regular',
        description: descriptionOf(vertex.node),
        createdAt: this.core.unixUs,
        lastUsedAt: this.core.unixUs,
        usageCount: 1,
        parent: below.record,
        ...(vertex.node.op.kind === 'merge' && { isMerge: true }),
        mutable: false,
        layers,
        name: '',
      },
      vertex.baseKey,
      vertex.keys,
    );
    vertex.key = vertex.keys[0]!;
    vertex.result = { ...EMPTY_RESULT, record: id, layers };
    this.over(vertex, 'done');
  }

  completeSource(vertex: Vertex, result: StepResult): void {
    vertex.result = result;
    this.over(vertex, 'done');
  }

  private over(vertex: Vertex, phase: 'done' | 'failed'): void {
    vertex.phase = phase;
    vertex.work = undefined;
    vertex.completedAt = this.core.unixUs;
    for (const job of Array.from(vertex.jobs)) job.changed(vertex);
    this.advance();
  }

  fail(vertex: Vertex, message: string, before = '', reason?: FatalReason): void {
    this.takeBases(true);
    vertex.startedAt ??= this.core.unixUs;
    vertex.error = message;
    const jobs = [...vertex.jobs];
    this.over(vertex, 'failed');
    for (const job of jobs)
      job.stepFailed(vertex, new BuildFailure(`${before}${message}`).because(reason));
  }

  started(vertex: Vertex): void {
    vertex.startedAt ??= this.core.unixUs;
    for (const job of Array.from(vertex.jobs)) job.changed(vertex);
  }

  /** Updates a progress bar within a step. */
  bar(
    vertex: Vertex,
    id: string,
    current: number,
    total: number,
    startedAt: number,
    done: boolean,
  ): void {
    for (const job of Array.from(vertex.jobs)) job.bar(vertex, id, current, total, startedAt, done);
  }

  log(vertex: Vertex, stream: 1 | 2, data: Uint8Array): void {
    for (const job of Array.from(vertex.jobs)) job.log(vertex, stream, data);
  }

  /** Opens a build step's result as a filesystem, with a writable layer on top. */
  open(result: StepResult, above?: LayerNode): UnionFs {
    const { kernel } = this.core;
    const trees = above ? [above, ...treesOf(result)] : treesOf(result);
    return new UnionFs(kernel.nextDevice(), trees, kernel.wallClock, kernel.disk);
  }
}

/**
 * Computes a step's cache key from its operation and its inputs' keys. Leaves out the inputs in `slow`, which
 * are identified by a digest of their files instead.
 */
function baseKeyOf({ node, inputs }: Vertex, slow: ReadonlyMap<number, unknown>): string {
  const fixed = inputs.map((input, i) => (input && slow.has(i) ? '?' : (input?.key ?? '')));
  return digestOf([operationKey(node), ...fixed].join('\0'));
}

function keyWith(baseKey: string, parts: readonly string[]): string {
  return parts.every((part) => part === '') ? baseKey : digestOf([baseKey, ...parts].join('\0'));
}

/** The description shown by `docker system df -v`. */
function descriptionOf({ op, name }: LlbNode): string {
  if (op.kind === 'exec') return `mount / from exec ${op.args.join(' ')}`;
  return name;
}
