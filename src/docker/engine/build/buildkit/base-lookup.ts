/** Concurrent lookup of a build's base images (buildkit `dockerfile2llb/convert.go`). */
import { isApiError, isReferenceError, parseReference } from '../../../../api/index.ts';
import { MILLISECOND_US, type Wakeable, english } from '../../../../lib/base/index.ts';
import { IMAGE_NOT_RESOLVED } from '../../../../api/versions/index.ts';
import { BuildFailure } from '../dockerfile/failure.ts';
import { COMMON_IMAGES, suggestion } from '../dockerfile/suggest.ts';
import type { ImageWaiter } from '../../images/pull.ts';
import type { Advice } from './advice.ts';
import { findImage, isNeverAsked, type FoundImage } from './image-source.ts';
import type { Pseudo, RunningBuild } from './running-build.ts';
import type { StagePlan, StagesPlan } from './stages.ts';
import { platformPrefix } from './shown-name.ts';

const METADATA_US = 4 * MILLISECOND_US;
const REMOTE_METADATA_US = 620 * MILLISECOND_US;

export interface BaseWaiter {
  basesFound(images: ReadonlyMap<string, FoundImage>): void;
  baseMissing(failure: BuildFailure): void;
}

interface LookUp {
  readonly name: string;
  readonly pseudo: Pseudo;
  readonly found: FoundImage | BuildFailure;
  readonly state: StagePlan;
}

export class BaseLookup implements ImageWaiter, Wakeable {
  private readonly job: RunningBuild;
  private readonly advice: Advice;
  private readonly waiter: BaseWaiter;
  private stages: readonly StagePlan[] = [];
  private readonly images = new Map<string, FoundImage>();
  private pending = 0;
  private isOver = false;

  constructor(job: RunningBuild, advice: Advice, waiter: BaseWaiter) {
    this.job = job;
    this.advice = advice;
    this.waiter = waiter;
  }

  /**
   * Starts looking up the base images. If `withSources` is set, also looks up images that only a `COPY
   * --from` or a mount refers to.
   */
  begin(plans: readonly StagesPlan[], withSources: boolean): void {
    const names = new Map<string, StagePlan>();
    for (const state of plans.flatMap(({ reachable }) => reachable)) {
      if (!state.isOnImage || (state.index === undefined && !withSources)) continue;
      const name = nameOrNone(state);
      if (name !== undefined) names.set(`${state.runsOn} ${name}`, state);
    }
    this.pending = names.size;
    if (names.size === 0) return this.waiter.basesFound(this.images);
    this.stages = [...names.values()];
    this.imagePrepared();
  }

  /** Whether the Hub must first build this base image from its source code. */
  private mustWaitFor({ imageName }: StagePlan): boolean {
    const { puller, disk } = this.job.core;
    const reference = parseReference(imageName);
    if (isReferenceError(reference) || !isApiError(disk.images.find(imageName))) return false;
    return puller.preparer?.prepareImage(reference, this) === true;
  }

  imagePrepared(): void {
    if (this.job.isOver || this.stages.some((state) => this.mustWaitFor(state))) return;
    const { core } = this.job;
    for (const state of this.stages) {
      const name = state.imageName;
      const from = state.context ? `context ${state.context.name}` : 'internal';
      const pseudo = this.job.beginPseudo(
        `[${platformPrefix(state)}${from}] load metadata for ${name}`,
      );
      const found = this.lookUp(name, state);
      const here = !(found instanceof BuildFailure) && !found.manifest;
      const us = here ? METADATA_US : REMOTE_METADATA_US;
      const data: LookUp = { name, pseudo, found, state };
      core.runtime.setTimer(us, this, 'metadata', data);
    }
  }

  private lookUp(name: string, stage: StagePlan): FoundImage | BuildFailure {
    const { core, options } = this.job;
    const platform = stage.runsOn || stage.platform || options.platform;
    const foreign = platform !== '' && !['linux', 'linux/amd64', 'amd64'].includes(platform);
    const reference = parseReference(name);
    if (!isReferenceError(reference)) core.puller.explain(reference);
    if (foreign)
      core.runtime.notice(
        'build --platform',
        english`Build steps for other architectures run as amd64 here. On a real host without QEMU, RUN fails with "exec format error".`,
      );
    const found = findImage(core, name, options.pull || foreign);
    if (found instanceof BuildFailure && isNeverAsked(core, name))
      core.runtime.notice(
        name,
        english`Builds don't connect to a registry of your own. Pull the image first, and build without --pull.`,
      );
    return found;
  }

  wake(_tag: string, data: unknown): void {
    if (this.isOver || this.job.isOver) return;
    const { name, pseudo, found, state } = data as LookUp;
    if (found instanceof BuildFailure) {
      this.isOver = true;
      this.job.endPseudo(pseudo, found.message);
      return this.waiter.baseMissing(this.missing(name, state, found));
    }
    this.job.endPseudo(pseudo);
    this.images.set(name, found);
    this.checkPlatform(state, found);
    if (--this.pending === 0) this.waiter.basesFound(this.images);
  }

  private missing(name: string, { baseName, stage }: StagePlan, why: BuildFailure): BuildFailure {
    const words = this.job.core.inRelease(IMAGE_NOT_RESOLVED)(baseName, name, why.message);
    const { linter, stageNames } = this.advice;
    const near = linter ? suggestion(baseName, [...stageNames, ...COMMON_IMAGES], true) : '';
    return why.withWording(`${words}${near}`).at(stage.lines);
  }

  private checkPlatform(
    { runsOn, platform, baseName, stage }: StagePlan,
    { image }: FoundImage,
  ): void {
    // BuildKit reports warnings only for the first of several platforms.
    if (runsOn !== '' && runsOn !== this.job.options.frontend?.platforms?.[0]) return;
    const wanted = runsOn || platform || this.job.options.platform || 'linux/amd64';
    const expected = wanted.includes('/') ? wanted : `linux/${wanted.replace('linux', 'amd64')}`;
    const actual = `${image.os}/${image.architecture}`;
    const { linter } = this.advice;
    if (!expected.startsWith(actual))
      linter?.warn('InvalidBaseImagePlatform', stage.lines, baseName, expected, actual);
  }
}

function nameOrNone(state: StagePlan): string | undefined {
  try {
    return state.imageName;
  } catch (error) {
    if (error instanceof BuildFailure) return undefined;
    throw error;
  }
}
