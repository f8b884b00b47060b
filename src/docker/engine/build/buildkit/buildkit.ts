/**
 * The BuildKit instance inside the daemon (moby `builder/builder-next`), with its running builds, build
 * cache and client sessions.
 */
import { noticeHostConfig } from '../../containers/notices.ts';
import { NOTICES, isApiError, type ApiCall } from '../../../../api/index.ts';
import type { BuildOptions } from '../dockerfile/options.ts';
import { refusePlatform } from '../dockerfile/platform.ts';
import type { EngineCore } from '../../core.ts';
import { BuildJob } from './job.ts';
import { LateBuild, type BuildBeginner } from './late-build.ts';
import { cacheUsage, pruneCache, pruneRecords } from './prune.ts';
import type { CacheUsage } from './prune-filters.ts';
import { readBuildKitOptions, UPLOAD_REQUEST } from './request.ts';
import { Sessions } from './client-sessions.ts';
import { BUILDKIT_VERSION } from '../../../../api/versions/index.ts';
import { BuildHistory } from '../control/history.ts';
import { writeVersion } from '../control/messages.ts';
import { Solve, type BuildOutcome } from '../control/solve.ts';
import { writeWorkers } from '../control/workers.ts';
import { readPrune } from '../control/usage.ts';
import { Solver } from './solver.ts';

/**
 * A build request that is waiting for its uploaded context, or an upload that is waiting for its build
 * request.
 */
interface Waiting {
  readonly call: ApiCall;
  readonly options: BuildOptions;
}

export class BuildKit implements BuildBeginner {
  private readonly core: EngineCore;
  readonly sessions = new Sessions();
  readonly solver: Solver;
  readonly history = new BuildHistory();
  private readonly jobs = new Map<string, BuildJob>();
  private readonly uploads = new Map<string, Uint8Array>();
  private readonly waiting = new Map<string, Waiting>();
  /**
   * Builds started through BuildKit's gRPC control service, keyed by the reference ID that the client gave
   * them.
   */
  private readonly solves = new Map<string, Solve>();

  constructor(core: EngineCore) {
    this.core = core;
    this.solver = new Solver(core, this.sessions);
  }

  build(call: ApiCall, options: BuildOptions): void {
    const { runtime } = this.solver.core;
    noticeHostConfig(runtime, { Ulimits: options.limits.Ulimits ?? null });
    if (options.limits.CgroupParent) runtime.notice('build --cgroup-parent', NOTICES.option);
    const id = call.query.get('buildid') ?? '';
    if (id.startsWith(`${UPLOAD_REQUEST}:`)) return this.upload(call, id.slice(15));
    if (options.remote === UPLOAD_REQUEST && !this.uploads.has(id)) {
      this.waiting.set(id, { call, options });
      return;
    }
    const session = call.query.get('session') ?? '';
    if (session === '' || this.sessions.find(session)) return this.begin(call, options, id);
    new LateBuild(this, call, options, id).await(session, this.sessions, this.core.runtime);
  }

  /** Receives a context uploaded on a separate connection. */
  private upload(call: ApiCall, id: string): void {
    this.uploads.set(id, call.body);
    call.begin(200, { 'Content-Type': 'application/json' });
    call.end();
    const waiting = this.waiting.get(id);
    this.waiting.delete(id);
    if (waiting) this.begin(waiting.call, waiting.options, id);
  }

  begin(call: ApiCall, options: BuildOptions, id: string): void {
    const more = readBuildKitOptions(call, options);
    if (isApiError(more)) return call.fail(more);
    const platform = call.query.get('platform') ?? '';
    const refused = platform === '' ? undefined : refusePlatform(platform);
    if (refused !== undefined) return call.fail({ status: 500, message: refused });
    const job = new BuildJob(this.core, this.solver, options, more, call);
    call.receiver = job;
    if (id !== '') this.jobs.set(id, job);
    const own = options.remote === '' ? call.body : undefined;
    job.begin(options.remote === UPLOAD_REQUEST ? this.uploads.get(id) : own);
    this.uploads.delete(id);
  }

  /** Handles `POST /build/cancel`. */
  cancel(call: ApiCall): void {
    const id = call.query.get('id') ?? '';
    if (id === '') return call.fail({ status: 400, message: 'build ID not provided' });
    this.jobs.get(id)?.cancel();
    this.jobs.delete(id);
    call.empty(200);
  }

  get unixUs(): number {
    return this.core.unixUs;
  }

  describeWorkers(): Uint8Array {
    return writeWorkers(this.core, this.describeVersion());
  }

  describeVersion(): Uint8Array {
    const { version, revision } = this.core.inRelease(BUILDKIT_VERSION);
    return writeVersion(version, revision);
  }

  usage(): CacheUsage[] {
    return cacheUsage(this.core);
  }

  /** Handles BuildKit's `Control.Prune` call and returns the removed cache records. */
  pruneAs(message: Uint8Array): readonly CacheUsage[] {
    const { rule, all, limits } = readPrune(message, this.core.unixUs);
    return pruneRecords(this.core, rule, all, limits).deleted;
  }

  /**
   * Returns the build that a client of BuildKit's control API identifies by `ref`, creating it on first use.
   */
  solveOf(ref: string): Solve {
    const known = this.solves.get(ref);
    if (known) return known;
    const solve = new Solve(this, ref);
    this.solves.set(ref, solve);
    return solve;
  }

  outcomeOf(ref: string): BuildOutcome | undefined {
    return this.jobs.get(ref);
  }

  forgetSolve(ref: string): void {
    this.solves.delete(ref);
    this.jobs.delete(ref);
  }

  prune(call: ApiCall): void {
    pruneCache(this.core, call);
  }
}
