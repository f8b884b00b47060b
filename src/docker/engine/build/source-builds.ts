/**
 * Hub images that are built when they are first needed, from a teacher's folder or a course's repository. The
 * result is published to every node, and then pulled like any other image.
 *
 * Known difference: COPY sees the Dockerfile even if .dockerignore lists it.
 */
import {
  ApiCall,
  BUILT_NOTICE,
  familiarName,
  familiarString,
  ignoreRules,
  isApiError,
  isPatternFailure,
  publicRepository,
  readIgnoreFile,
  sourceTreeOf,
  withDefaultTag,
  type ApiError,
  type ApiSink,
  type ImageReference,
  type SourceAnswer,
  type SourceJob,
  type SourceTree,
} from '../../../api/index.ts';
import { NO_BYTES, assert, decodeUtf8, english } from '../../../lib/base/index.ts';
import { writeTar, type TarEntry } from '../../../lib/go-compat/index.ts';
import { computeOutside, type Computed } from '../../../linux/kernel/index.ts';
import { COURSE_SOURCES, isSimulatedRepository, manifestText } from '../../hub/index.ts';
import { describe } from '../containerd/content.ts';
import { EngineCore, EngineDisk } from '../core.ts';
import type { ImagePreparer, ImageWaiter } from '../images/pull.ts';
import { published } from '../registry/hub-target.ts';
import { BuildKit } from './buildkit/index.ts';
import { readBuildOptions } from './dockerfile/options.ts';

export class SourceBuilds implements ImagePreparer {
  readonly core: EngineCore;
  private readonly attempts = new Map<string, SourceBuild>();

  constructor(core: EngineCore) {
    this.core = core;
  }

  prepareImage(reference: ImageReference, waiter: ImageWaiter): boolean {
    const build = this.runningFor(reference);
    build?.waiters.push(waiter);
    return build !== undefined;
  }

  /** No client is connected to these builds, so they would otherwise outlive the daemon. */
  cancel(): void {
    for (const build of this.attempts.values()) build.call?.hangUp();
  }

  /** Returns the unfinished build of an image, which it starts if the image may have source code. */
  runningFor(given: ImageReference): SourceBuild | undefined {
    const reference = withDefaultTag(given);
    if (!this.mayHaveSource(reference)) return undefined;
    const name = familiarString(reference);
    let build = this.attempts.get(name);
    if (!build || build.isWorthRetrying) {
      build = new SourceBuild(this, name);
      this.attempts.set(name, build);
      build.begin();
    }
    return build.isOver ? undefined : build;
  }

  private mayHaveSource(reference: ImageReference): boolean {
    const { hub, disk, puller, registry, kernel } = this.core;
    if (!hub.isPartial || registry.down || kernel.placeholders.apps) return false;
    return (
      reference.digest === undefined &&
      hub.isRegistry(reference.domain) &&
      !isSimulatedRepository(publicRepository(reference)) &&
      !puller.buildable.has(familiarName(reference)) &&
      typeof disk.hub.find(reference) !== 'object' &&
      !disk.hub.findBuilt(reference)
    );
  }
}

class SourceBuild implements Computed, ApiSink, ImagePreparer {
  private readonly builds: SourceBuilds;
  private readonly name: string;
  readonly waiters: ImageWaiter[] = [];
  isOver = false;
  call: ApiCall | undefined;
  private job: SourceJob;
  private dockerfile = 'Dockerfile';
  private builder: EngineCore | undefined;
  /** The builds of its base images. */
  private readonly bases: SourceBuild[] = [];
  private error: string | undefined;
  private readonly hadPlaceholders: boolean;

  constructor(builds: SourceBuilds, name: string) {
    this.builds = builds;
    this.name = name;
    this.job = { source: 'image', name };
    this.hadPlaceholders = this.core.kernel.placeholders.allowed;
  }

  private get core(): EngineCore {
    return this.builds.core;
  }

  /** A failure is remembered, or a service's restarts would build forever. Allowing placeholders may cure it. */
  get isWorthRetrying(): boolean {
    return (
      this.error !== undefined && this.core.kernel.placeholders.allowed !== this.hadPlaceholders
    );
  }

  begin(): void {
    this.core.puller.buildErrors.delete(this.name);
    computeOutside(this.core.kernel, this.job, this);
  }

  computed(answer: unknown): void {
    const tree = sourceTreeOf(answer as SourceAnswer);
    if (typeof tree !== 'string') return this.build(tree);
    if (this.job.source === 'repository' || !('missing' in (answer as SourceAnswer)))
      return this.fail(tree);
    const listed = COURSE_SOURCES[this.name];
    if (!listed) return this.finish();
    const [name, folder, dockerfile = this.dockerfile] = listed;
    this.job = { source: 'repository', name, folder };
    this.dockerfile = dockerfile;
    this.begin();
  }

  private build(tree: SourceTree): void {
    for (const waiter of this.waiters) waiter.imageBuilding?.();
    this.builder = separateEngine(this.core);
    this.builder.puller.preparer = this;
    const path = `/build?version=2&t=${this.name}&dockerfile=${this.dockerfile}`;
    const body = contextOf(tree, this.dockerfile);
    const call = new ApiCall({ method: 'POST', path, headers: {}, body }, this);
    this.call = call;
    const options = readBuildOptions(call);
    assert(!isApiError(options), 'invalid build options');
    new BuildKit(this.builder).build(call, options);
  }

  /** Prepares a base image. One that depends on this build in turn is treated as missing. */
  prepareImage(reference: ImageReference, waiter: ImageWaiter): boolean {
    const base = this.builds.runningFor(reference);
    if (base && !base.needs(this)) {
      this.bases.push(base);
      base.waiters.push(waiter);
      return true;
    }
    // The user shouldn't wait for the download of a compiler's image.
    const found = this.core.puller.lookUp(withDefaultTag(reference));
    if (!isApiError(found)) this.builder?.disk.images.add(found.image);
    return false;
  }

  private needs(other: SourceBuild): boolean {
    return this === other || this.bases.some((base) => base.needs(other));
  }

  // --- the build's response

  head(): void {}

  data(bytes: Uint8Array): void {
    const line = JSON.parse(decodeUtf8(bytes)) as { error?: string; message?: string };
    this.error ??= line.error ?? line.message;
  }

  end(): void {
    const { core, name } = this;
    const built = this.builder!.disk.images.find(name);
    if (isApiError(built)) return this.fail(this.error ?? built.message);
    const image = published(built);
    core.publish({ kind: 'built', name, manifest: { ...describe(manifestText(image)), image } });
    core.runtime.notice(
      BUILT_NOTICE,
      english`${name} was built from the course's files, so its ID and size differ from those of the published image.`,
    );
    this.finish();
  }

  /** An image in the Hub's table falls back to its placeholder. A teacher's image fails. */
  private fail(why: string): void {
    const { core, name, job } = this;
    if (job.source === 'repository')
      core.runtime.notice(
        name,
        english`The image is a placeholder with an estimated size, because it couldn't be built from ${job.name}: ${why}.`,
      );
    else {
      const error: ApiError = {
        status: 500,
        message: `failed to build ${name} from the course's files: ${why}`,
      };
      core.puller.buildErrors.set(name, error);
    }
    this.finish();
  }

  private finish(): void {
    this.isOver = true;
    this.builder = undefined;
    this.call = undefined;
    for (const waiter of this.waiters.splice(0)) waiter.imagePrepared();
  }
}

/** An engine with a disk of its own, so that the build leaves no images, cache or events on the node. */
function separateEngine(core: EngineCore): EngineCore {
  const { runtime, kernel, name, engineVersion, stack, hubName: hub } = core;
  const disk = new EngineDisk();
  disk.hub = core.disk.hub;
  disk.hasOverlay2 = true;
  const options = {
    name,
    engineVersion,
    stack,
    hub,
    swarm: undefined,
    makeNetworks: () => core.networks,
  };
  const engine = new EngineCore(runtime, kernel, options, disk);
  engine.failedDownloads = core.failedDownloads ??= new Map();
  return engine;
}

/** The archive that a client would send. */
function contextOf({ files }: SourceTree, dockerfile: string): Uint8Array {
  const ignore = files.find(({ path }) => path === '.dockerignore')?.data ?? NO_BYTES;
  const rules = ignoreRules(readIgnoreFile(decodeUtf8(ignore)));
  const isSent = (path: string) =>
    path === dockerfile || isPatternFailure(rules) || rules.matches(path) !== true;
  const entries = files
    .filter(({ path }) => isSent(path))
    .map(({ path, mode, data }): TarEntry => {
      const entry = { name: path, uid: 0, gid: 0, mtimeSeconds: 0 };
      return mode === '120000'
        ? { ...entry, type: 'symlink', mode: 0o777, linkname: decodeUtf8(data) }
        : { ...entry, type: 'file', mode: mode === '100755' ? 0o755 : 0o644, data };
    });
  return writeTar(entries);
}
