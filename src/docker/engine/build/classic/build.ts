/**
 * One build of the classic builder, run step by step in virtual time (moby `builder/dockerfile/builder.go`,
 * `evaluator.go`). It holds only plain data and references into the engine, so that a node can be cloned in
 * the middle of a RUN.
 */
import { MILLISECOND_US, type Wakeable } from '../../../../lib/base/index.ts';
import {
  recordEvidence,
  rejection,
  familiarString,
  isApiError,
  isReferenceError,
  parseReference,
  withDefaultTag,
  notesOf,
  type ApiError,
  type ApiReceiver,
  type ImageReference,
} from '../../../../api/index.ts';
import type { Container, ExitWaiter } from '../../containers/container.ts';
import type { Lifecycle } from '../../containers/lifecycle.ts';
import { sealSoon, type Image, type Layer, type LayersTaker } from '../../../content/index.ts';
import type { Completion, EngineCore } from '../../core.ts';
import type { UnionFs } from '../../files/union-fs.ts';
import { shortId } from '../../ids.ts';
import type { PullWatcher } from '../../images/pulling.ts';
import { Download, type DownloadEnd } from '../../registry/download.ts';
import type { HttpAnswer } from '../../registry/http-exchange.ts';
import { BuildArgs } from '../dockerfile/build-args.ts';
import { CacheProbe } from './cache.ts';
import { ClassicStory } from './classic-story.ts';
import { parseDockerfile, type ParsedDockerfile } from '../dockerfile/dockerfile.ts';
import { ambiguousName } from '../../images/store.ts';
import { BuildFailure, wrapFailure } from '../dockerfile/failure.ts';
import { findBase, type BaseImage } from './base-image.ts';
import {
  type Instruction,
  type Stage,
  type Stages,
  labelInstruction,
  parseInstruction,
  parseStages,
} from '../dockerfile/instructions.ts';
import type { BuildOptions } from '../dockerfile/options.ts';
import type { BuildOutput } from './output.ts';
import { platformMismatch, refusePlatform } from '../dockerfile/platform.ts';
import { FinishedStages, imageById, StageState } from '../dockerfile/state.ts';
import { StepRunner, type StepBuild, type StepNeed, type StepResult } from './steps.ts';
import { expandWord } from '../dockerfile/expansion.ts';
import { announceNotes } from '../../placeholders/build-steps.ts';
import type { Dialect } from '../dockerfile/dialect.ts';

/**
 * Simulated delay between two build steps. It covers writing the layer and its records, and dockerd's
 * overhead.
 */
const STEP_US = 90 * MILLISECOND_US;
/** Time for a step that is a cache hit. */
const CACHED_STEP_US = 2 * MILLISECOND_US;

/** The event the build is waiting for. */
type Waiting =
  | { readonly kind: 'pull'; readonly name: string; readonly then: 'base' | 'copy' }
  | { readonly kind: 'download'; readonly url: string }
  | { readonly kind: 'run'; readonly container: Container };

export class Build
  implements
    StepBuild,
    Wakeable,
    PullWatcher,
    DownloadEnd,
    ExitWaiter,
    Completion,
    LayersTaker,
    ApiReceiver
{
  readonly core: EngineCore;
  readonly lifecycle: Lifecycle;
  readonly options: BuildOptions;
  readonly output: BuildOutput;
  readonly context: UnionFs;
  readonly owners: ReadonlyMap<string, string>;
  private readonly dockerfile: ParsedDockerfile;
  readonly cache: CacheProbe;
  readonly finished = new FinishedStages();
  state: StageState;
  private readonly args: BuildArgs;
  private readonly parsed: Stages;
  private readonly stages: readonly Stage[];
  private readonly total: number;
  private current = 1;
  private stageIndex = -1;
  /** Next instruction of the stage. */
  private next = 0;
  private waiting: Waiting | undefined;
  private readonly steps: StepRunner;
  private over = false;
  private readonly story: ClassicStory;

  /** The images that stages have used as their base. */
  private readonly bases = new Set<string>();

  constructor(
    core: EngineCore,
    lifecycle: Lifecycle,
    options: BuildOptions,
    output: BuildOutput,
    context: UnionFs,
    owners: ReadonlyMap<string, string>,
    dockerfile: ParsedDockerfile,
  ) {
    this.core = core;
    this.lifecycle = lifecycle;
    this.options = options;
    this.output = output;
    this.context = context;
    this.owners = owners;
    this.dockerfile = dockerfile;
    this.cache = new CacheProbe(options.noCache, options.cacheFrom);
    this.args = new BuildArgs(options.buildArgs);
    this.parsed = parseStages(dockerfile.lines);
    this.stages = this.chooseStages();
    const { metaArgs } = this.parsed;
    this.total =
      metaArgs.length + this.stages.reduce((sum, stage) => sum + 1 + stage.instructions.length, 0);
    this.state = new StageState('', this.args.forStage());
    this.steps = new StepRunner(this);
    this.story = new ClassicStory(core, options, this.stages);
  }

  get dialect(): Dialect {
    return this.dockerfile.dialect;
  }

  /** The stages up to the target, with the command-line labels added to the last one. */
  private chooseStages(): readonly Stage[] {
    const { target, labels } = this.options;
    let { stages } = this.parsed;
    if (target !== '') {
      const at = stages.findLastIndex(
        (stage) => stage.name !== '' && stage.name === target.toLowerCase(),
      );
      if (at < 0) {
        const message = `failed to reach build target ${target} in Dockerfile`;
        throw new BuildFailure(message, undefined, 400);
      }
      stages = stages.slice(0, at + 1);
    }
    const last = stages.at(-1);
    if (!last || labels.size === 0) return stages;
    const extra = [...labels.keys()].sort().map((key) => labelInstruction(key, labels.get(key)!));
    return [...stages.slice(0, -1), { ...last, instructions: [...last.instructions, ...extra] }];
  }

  /** Starts the build: prints any Dockerfile warnings, then runs the instructions asynchronously. */
  start(): void {
    const { warnings } = this.dockerfile;
    if (warnings.length > 0) this.output.stderr(`${warnings.join('\n')}\n`);
    this.guard(() => {
      for (const meta of this.parsed.metaArgs) this.metaArg(meta);
      if (this.stages.length === 0) throw new BuildFailure('unexpected EOF');
      this.continueIn(0);
    });
  }

  private metaArg(meta: Extract<Instruction, { kind: 'arg' }>): void {
    this.announce(meta.original);
    const { args } = this;
    const env = [...args.allMeta()].map(([key, value]) => `${key}=${value}`);
    for (const { key, value } of meta.args) {
      const name = expandWord(key, env, this.dialect);
      const preset = value === undefined ? undefined : expandWord(value, env, this.dialect);
      args.add(name, preset);
      args.addMeta(name, preset);
    }
  }

  private announce(text: string): void {
    this.output.stdout(`Step ${this.current}/${this.total} : ${text}`);
    this.output.stdout('\n');
    this.current++;
  }

  private continueIn(delayUs: number): void {
    this.core.runtime.setTimer(delayUs, this, 'next', undefined);
  }

  /** Turns an exception from a step into a build failure. */
  private guard(work: () => void): void {
    if (this.over) return;
    try {
      work();
    } catch (error) {
      if (!(error instanceof BuildFailure)) throw error;
      this.fail(error);
    }
  }

  wake(): void {
    this.guard(() => this.step());
  }

  /** Runs the next instruction, or finishes the build. */
  private step(): void {
    const stage = this.stages[this.stageIndex];
    if (!stage) return this.nextStage();
    if (this.state.triggers.length > 0) return this.runTrigger();
    if (this.next >= stage.instructions.length) {
      this.endStage(stage);
      return this.nextStage();
    }
    const instruction = stage.instructions[this.next++]!;
    this.announce(instruction.original);
    this.story.began(this.stageIndex, this.next - 1, this.state);
    this.perform(instruction);
  }

  private perform(instruction: Instruction): void {
    this.goOn(this.steps.perform(instruction));
  }

  layersSealed([layer]: readonly Layer[]): void {
    this.guard(() => this.goOn(this.steps.layerSealed(layer!)));
  }

  /**
   * Continues the build after a step has finished, or has paused because it needs something, such as a
   * download.
   */
  private goOn(result: StepResult): void {
    if (typeof result === 'object') return this.provide(result);
    const cached = result === 'cached';
    this.state.config.Image = this.state.imageId;
    this.story.ended(this.state.imageId, cached, this.steps.takeLooked(), this.options.noCache);
    // ONBUILD triggers count as part of their FROM step, so the image ID is printed only after the last
    // trigger.
    if (this.state.triggers.length === 0) this.sayImage();
    this.continueIn(cached ? CACHED_STEP_US : STEP_US);
  }

  private provide(need: StepNeed): void {
    if (need.kind === 'pull') this.pull(need.reference, 'copy');
    else if (need.kind === 'download') this.download(need.url);
    else if (need.kind === 'run') this.run(need.container);
    else sealSoon(this.core.kernel, [need.tree], this);
  }

  private sayImage(): void {
    this.output.stdout(` ---> ${shortId(this.state.imageId)}\n`);
  }

  private runTrigger(): void {
    const line = parseDockerfile(this.state.triggers.shift()!, this.dialect).lines;
    if (line.length !== 1) throw new BuildFailure('onbuild trigger should be a single expression');
    this.state.config.Image = this.state.imageId;
    this.perform(parseInstruction(line[0]!));
  }

  // --- stages

  private nextStage(): void {
    this.stageIndex++;
    const stage = this.stages[this.stageIndex];
    if (!stage) return this.succeed();
    this.finished.checkName(stage.name);
    this.state = new StageState(stage.name, this.args.forStage());
    this.next = 0;
    this.announce(stage.original);
    this.cache.reset();
    const env = [...this.args.allMeta()].map(([key, value]) => `${key}=${value}`);
    const platform = stage.platform === '' ? '' : this.platformOf(stage.platform, env);
    const name = expandWord(stage.base, env, this.dialect);
    if (name === '')
      throw new BuildFailure(`base name (${stage.base}) should not be blank`).because(
        rejection('blank-base', stage.base),
      );
    const finished = this.finished.named(name);
    if (finished !== undefined) this.beginStage(this.ownImage(finished, platform));
    else if (name === 'scratch') this.beginStage(undefined);
    else this.takeBase(findBase(this.core, name, this.options.pull), 'base');
  }

  /**
   * Looks up an image made by this build. Such an image always has the host's platform, so this throws if
   * another platform was requested.
   */
  ownImage(id: string, platform: string): Image | undefined {
    const image = imageById(this.core.disk.images, id);
    // Skip the platform check for an image that this build has already used as a base.
    const refused =
      image && !this.bases.has(id)
        ? platformMismatch(id, image, platform || this.options.platform)
        : undefined;
    if (refused !== undefined) throw new BuildFailure(refused);
    return image;
  }

  /** Expands the variables in the value of `FROM --platform`. Throws if the platform is invalid. */
  private platformOf(text: string, env: readonly string[]): string {
    const platform = wrapFailure(`failed to process arguments for platform ${text}`, () =>
      expandWord(text, env, this.dialect),
    );
    const refused = refusePlatform(platform);
    if (refused !== undefined)
      throw new BuildFailure(`failed to parse platform ${platform}: ${refused}`);
    return platform;
  }

  private takeBase(base: BaseImage, then: 'base' | 'copy'): void {
    if ('image' in base) this.beginStage(base.image);
    else this.pull(base.reference, then);
  }

  private pull(reference: ImageReference, then: 'base' | 'copy'): void {
    this.waiting = { kind: 'pull', name: familiarString(reference), then };
    this.core.puller.pull(reference, this);
  }

  private beginStage(image: Image | undefined): void {
    if (image) this.bases.add(image.id);
    this.state.begin(image);
    this.story.based(this.stageIndex);
    this.state.config.Image = this.state.imageId;
    const { length } = this.state.triggers;
    if (length > 0)
      this.output.stdout(`# Executing ${length} build trigger${length > 1 ? 's' : ''}\n`);
    else this.sayImage();
    this.continueIn(CACHED_STEP_US);
  }

  private endStage(stage: Stage): void {
    const { imageId } = this.state;
    if (imageId !== '') this.output.line({ aux: { ID: imageId } });
    this.args.mergeReferenced(this.state.buildArgs);
    this.finished.add(stage.name, imageId);
  }

  // --- waiting for a pull

  pullLine(line: Readonly<Record<string, unknown>>): void {
    if (!this.over) this.output.line(line);
  }

  pullDone(result: Image | ApiError): void {
    const { waiting } = this;
    if (waiting?.kind !== 'pull') return;
    this.waiting = undefined;
    this.guard(() => {
      if (waiting.then === 'base') {
        if (isApiError(result)) throw new BuildFailure(result.message);
        this.beginStage(result);
      } else {
        this.goOn(this.steps.sourcePulled(isApiError(result) ? result : undefined));
      }
    });
  }

  // --- waiting for an ADD download

  private download(url: string): void {
    this.waiting = { kind: 'download', url };
    new Download(this.core, url, this).begin();
  }

  downloaded(answer: HttpAnswer | ApiError): void {
    const { waiting } = this;
    if (waiting?.kind !== 'download') return;
    this.waiting = undefined;
    this.guard(() => this.goOn(this.steps.sourceDownloaded(waiting.url, answer)));
  }

  // --- waiting for a RUN instruction's container

  private run(container: Container): void {
    this.waiting = { kind: 'run', container };
    container.attachments.add(this.steps.runReader(container));
    container.exitWaiters.add(this);
    this.core.containerEvent(container, 'attach');
    this.lifecycle.start(container, this);
  }

  /** Called when the container has started or failed to start. */
  done(error: ApiError | undefined): void {
    const { waiting } = this;
    if (!error || waiting?.kind !== 'run') return;
    this.waiting = undefined;
    waiting.container.exitWaiters.delete(this);
    waiting.container.attachments.clear();
    this.guard(() => {
      throw new BuildFailure(error.message);
    });
  }

  containerExited(container: Container): void {
    const { waiting } = this;
    if (waiting?.kind !== 'run' || waiting.container !== container) return;
    this.waiting = undefined;
    container.exitWaiters.delete(this);
    this.guard(() => this.goOn(this.steps.runEnded(container)));
  }

  containerRemoved(container: Container): void {
    if (this.waiting?.kind !== 'run' || this.waiting.container !== container) return;
    this.waiting = undefined;
    this.guard(() => {
      throw new BuildFailure(`No such container: ${container.id}`);
    });
  }

  // --- completion

  private succeed(): void {
    const unused = this.args.unused();
    if (unused.length > 0) {
      const list = `[${unused.join(' ')}]`;
      this.output.stdout(`[Warning] One or more build-args ${list} were not consumed\n`);
    }
    const { imageId } = this.state;
    if (imageId === '') throw new BuildFailure('No image was generated. Is your Dockerfile empty?');
    this.over = true;
    this.story.finished(true, imageId);
    this.output.stdout(`Successfully built ${shortId(imageId)}\n`);
    for (const tag of this.options.tags) {
      const refused = this.tag(tag, imageId);
      if (refused !== undefined) return this.output.fail(new BuildFailure(refused));
    }
    announceNotes(
      this.core,
      this.options.tags[0],
      notesOf(this.core.disk.images.images.get(imageId)?.config),
    );
    this.output.finish(imageId);
  }

  /** Tags the image. Returns an error message on failure. */
  private tag(text: string, imageId: string): string | undefined {
    const parsed = parseReference(text, this.core);
    if (isReferenceError(parsed)) return parsed.referenceError;
    const refused = ambiguousName(parsed);
    if (refused !== undefined) return refused;
    const reference = withDefaultTag(parsed);
    const { core } = this;
    core.disk.images.setName(reference, imageId);
    core.disk.images.noteTagged(imageId, core.unixUs);
    const name = familiarString(reference);
    const labels = core.disk.images.images.get(imageId)?.config.Labels;
    core.events.publish('image', 'tag', imageId, { ...labels, name });
    this.output.stdout(`Successfully tagged ${name}\n`);
    return undefined;
  }

  private fail(failure: BuildFailure): void {
    this.over = true;
    const stage = this.stages[this.stageIndex];
    const { lines } = stage?.instructions[this.next - 1] ?? stage ?? {};
    recordEvidence(this.core.runtime, failure.at(lines).asEvidence(this.options.tags));
    this.story.failed(failure.message);
    if (this.options.forceRemove) this.steps.removeContainers();
    this.output.fail(failure);
  }

  // --- events on the client's connection

  receive(): void {}
  closeInput(): void {}
  hangUp(): void {
    if (this.over) return;
    this.over = true;
    this.story.finished(false, '');
    if (this.waiting?.kind === 'run') {
      const { container } = this.waiting;
      container.exitWaiters.delete(this);
      this.waiting = undefined;
      // The step's container and its anonymous volumes go, even with `--rm=false`.
      this.lifecycle.remove(container, true, true, this);
    }
  }
}
