/** The current state of a build stage (moby `dispatchState`), and the finished stages. */
import { isApiError, rejection } from '../../../../api/index.ts';
import { emptyConfig, type ContainerConfig, type Image } from '../../../content/index.ts';
import type { ImageStore } from '../../images/store.ts';
import type { BuildArgs } from './build-args.ts';
import { BuildFailure } from './failure.ts';

const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const DEFAULT_SHELL: readonly string[] = Object.freeze(['/bin/sh', '-c']);

export class StageState {
  readonly name: string;
  readonly buildArgs: BuildArgs;
  config: ContainerConfig = emptyConfig();
  maintainer = '';
  /** True if this stage has a CMD. */
  commandSet = false;
  /** ID of the stage's current image; '' for scratch. */
  imageId = '';
  /** The base image's ONBUILD triggers that have not run yet. */
  triggers: string[] = [];

  constructor(name: string, buildArgs: BuildArgs) {
    this.name = name;
    this.buildArgs = buildArgs;
  }

  /** Starts a stage from its base image, like moby's `beginStage`. */
  begin(image: Image | undefined): void {
    this.imageId = image?.id ?? '';
    this.config = copyConfig(image?.config ?? emptyConfig());
    this.config.OpenStdin = false;
    this.config.StdinOnce = false;
    const env = this.config.Env ?? [];
    if (!env.some((entry) => entry.split('=')[0] === 'PATH'))
      this.config.Env = [...env, `PATH=${DEFAULT_PATH}`];
    this.triggers = this.config.OnBuild ?? [];
    if (this.triggers.length > 0) this.config.OnBuild = null;
  }

  get shell(): readonly string[] {
    const { Shell: shell } = this.config;
    return shell && shell.length > 0 ? shell : DEFAULT_SHELL;
  }

  /** The variables an instruction sees: the environment, then the arguments that are not in it. */
  get environment(): string[] {
    const env = this.config.Env ?? [];
    return [...env, ...this.buildArgs.filterAllowed(env)];
  }
}

/**
 * Copies a config along with its lists and maps, so that they can be modified. As in moby's `copyRunConfig`, the
 * health check is not copied: both configs refer to the same object.
 */
export function copyConfig(config: ContainerConfig): ContainerConfig {
  const copy: ContainerConfig = { ...config };
  copy.Env = config.Env && [...config.Env];
  copy.Cmd = config.Cmd && [...config.Cmd];
  copy.Entrypoint = config.Entrypoint && [...config.Entrypoint];
  copy.OnBuild = config.OnBuild && [...config.OnBuild];
  copy.Labels = config.Labels && { ...config.Labels };
  copy.Volumes = config.Volumes && { ...config.Volumes };
  if (config.ExposedPorts) copy.ExposedPorts = { ...config.ExposedPorts };
  if (config.Shell) copy.Shell = [...config.Shell];
  return copy;
}

/** The results of finished stages, by name and by index, like moby's `stagesBuildResults`. */
export class FinishedStages {
  private readonly byName = new Map<string, string>();
  private readonly inOrder: string[] = [];

  checkName(name: string): void {
    if (name !== '' && this.byName.has(name))
      throw new BuildFailure(`${name} stage name already used`);
  }

  add(name: string, imageId: string): void {
    if (name !== '') this.byName.set(name, imageId);
    this.inOrder.push(imageId);
  }

  named(name: string): string | undefined {
    return this.byName.get(name.toLowerCase());
  }

  /** Looks up a stage by name or number; undefined if neither matches. */
  get(reference: string): string | undefined {
    const named = this.named(reference);
    if (named !== undefined) return named;
    if (!/^[+-]?\d+$/.test(reference)) return undefined;
    const index = Number(reference);
    if (index === this.inOrder.length)
      throw new BuildFailure('refers to current build stage').because(
        rejection('own-stage', reference),
      );
    const found = this.inOrder[index];
    if (found === undefined) throw new BuildFailure('index out of bounds');
    return found;
  }
}

/** Looks up an image that the build itself made, by ID. */
export function imageById(store: ImageStore, id: string): Image | undefined {
  if (id === '') return undefined;
  const image = store.find(id);
  if (isApiError(image)) throw new BuildFailure(image.message);
  return image;
}
