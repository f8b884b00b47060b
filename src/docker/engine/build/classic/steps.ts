/**
 * Execution of a stage's instructions: check the cache, create a container or a layer, and commit (moby
 * `builder/dockerfile/dispatchers.go`, `internals.go`, `containerbackend.go`).
 */
import {
  rejection,
  isApiError,
  labeled,
  notesOf,
  type ApiError,
  type ImageReference,
} from '../../../../api/index.ts';
import { addCommitted } from '../../containers/commit.ts';
import { parseDate, NO_BYTES } from '../../../../lib/base/index.ts';
import type { StreamReader } from '../../containers/attach.ts';
import type { Container } from '../../containers/container.ts';
import { createContainer } from '../../containers/create.ts';
import { defaultHostConfig, type HostConfig } from '../../containers/host-config.ts';
import type { Lifecycle } from '../../containers/lifecycle.ts';
import { readContainerFile } from '../../containers/users.ts';
import { makeWorkingDir } from '../../containers/working-dir.ts';
import {
  type ContainerConfig,
  type Image,
  type Layer,
  LayerBuilder,
  type LayerNode,
  layerCountError,
} from '../../../content/index.ts';
import type { EngineCore } from '../../core.ts';
import { INTERMEDIATE_REMOVED } from '../../../../api/versions/index.ts';
import { formatTime } from '../../../../lib/go-compat/index.ts';
import { UnionFs } from '../../files/union-fs.ts';
import { layerLimitError, writtenIn } from '../../files/upper-tree.ts';
import { newId, shortId } from '../../ids.ts';
import type { HttpAnswer } from '../../registry/http-exchange.ts';
import type { HashedFile } from '../dockerfile/cache-cause.ts';
import { findBase } from './base-image.ts';
import type { CacheProbe } from './cache.ts';
import { noSpaceError } from '../../images/disk-space.ts';
import { childImage } from './child-image.ts';
import {
  applyConfigStep,
  Expander,
  normalizeWorkdir,
  resolveCommand,
} from '../dockerfile/config-steps.ts';
import {
  collectSources,
  copyInto,
  hashOfSources,
  UNNAMED,
  type CopySource,
  type Owner,
} from './copying.ts';
import { BuildFailure, wrapFailure } from '../dockerfile/failure.ts';
import type { Instruction } from '../dockerfile/instructions.ts';
import type { BuildOptions } from '../dockerfile/options.ts';
import type { BuildOutput } from './output.ts';
import {
  copyConfig,
  imageById,
  type FinishedStages,
  type StageState,
} from '../dockerfile/state.ts';
import { RunNotes, skipDownload, skipStep } from '../../placeholders/build-steps.ts';
import type { Dialect } from '../dockerfile/dialect.ts';

/** An image that is waiting to be committed, because its layer is not ready yet. */
interface Commit {
  readonly containerId: string;
  readonly config: ContainerConfig;
}

type Copy = Extract<Instruction, { kind: 'add' | 'copy' }>;
/**
 * An asynchronous operation that a step must wait for. The build performs the operation, then resumes the
 * step by calling the method named for each case below.
 */
export type StepNeed =
  /** Asks the build to pull the image named by `COPY --from`, and then to call `sourcePulled`. */
  | { readonly kind: 'pull'; readonly reference: ImageReference }
  /** Download a file for an ADD, then call `sourceDownloaded`. */
  | { readonly kind: 'download'; readonly url: string }
  /** Wait for a RUN to exit, then call `runEnded`. */
  | { readonly kind: 'run'; readonly container: Container }
  /** Hash the written files, then call `layerSealed`. */
  | { readonly kind: 'layer'; readonly tree: LayerNode };
export type StepResult = 'done' | 'cached' | StepNeed;

/** The current state of the build that the steps belong to. */
export interface StepBuild {
  readonly core: EngineCore;
  readonly lifecycle: Lifecycle;
  readonly options: BuildOptions;
  readonly output: BuildOutput;
  readonly context: UnionFs;
  readonly owners: ReadonlyMap<string, string>;
  readonly cache: CacheProbe;
  readonly finished: FinishedStages;
  readonly state: StageState;
  readonly dialect: Dialect;
  /**
   * Looks up an image made by this build. Such an image always has the host's platform, so this throws if
   * another platform was requested.
   */
  ownImage(id: string, platform: string): Image | undefined;
}

const NEEDS_BUILDKIT =
  'option requires BuildKit. Refer to https://docs.docker.com/go/buildkit/ to learn how to build ' +
  'images with BuildKit enabled';

const NO_OWNERS: ReadonlyMap<string, string> = new Map();

/** Forwards a RUN's output to the client. */
class RunReader implements StreamReader {
  private readonly target: BuildOutput;
  private readonly notes: RunNotes;

  constructor(target: BuildOutput, notes: RunNotes) {
    this.target = target;
    this.notes = notes;
  }
  output(stream: 'stdout' | 'stderr', data: Uint8Array): void {
    this.notes.read(data);
    this.target.runOutput(stream, data);
  }
  end(): void {}
}

export class StepRunner {
  private readonly build: StepBuild;
  /** Intermediate containers that have not been removed yet. */
  private readonly containers: Container[] = [];
  /** The container config to record in the image of the current RUN. */
  private runConfig: ContainerConfig | undefined;
  private runNotes: RunNotes | undefined;
  /** The "not simulated" notes for the image of the current step. */
  private notes: readonly string[] = [];
  private pendingCopy: Copy | undefined;
  /** The image that the current step will commit once its layer has been hashed. */
  private pendingCommit: Commit | undefined;
  /** Downloads for the current ADD, by URL. */
  private downloads = new Map<string, UnionFs>();
  /** The files the step reads, with the digests used for its cache key. */
  private looked = new Map<string, HashedFile>();

  /**
   * Returns and clears the list of files that were hashed for the step's cache key, which is used to explain
   * cache hits and misses. Called once per step.
   */
  takeLooked(): ReadonlyMap<string, HashedFile> {
    const { looked } = this;
    this.looked = new Map();
    return looked;
  }

  constructor(build: StepBuild) {
    this.build = build;
  }

  perform(instruction: Instruction): StepResult {
    switch (instruction.kind) {
      case 'run':
        return this.run(instruction);
      case 'add':
      case 'copy':
        return this.copy(instruction);
      case 'workdir':
        return this.workdir(instruction.text);
      default: {
        const { state, output } = this.build;
        const message = applyConfigStep(state, instruction, this.expander(), output);
        return this.commitSettings(['#(nop) ', message], undefined);
      }
    }
  }

  private expander(): Expander {
    return new Expander(this.build.state.environment, this.build.dialect);
  }

  private get image(): Image | undefined {
    return imageById(this.build.core.disk.images, this.build.state.imageId);
  }

  /** True on a cache hit, meaning that an image for this step already exists. */
  private probe(config: ContainerConfig): boolean {
    const { build } = this;
    const found = build.cache.probe(build.core.disk.images, build.state.imageId, config);
    if (!found) return false;
    build.output.stdout(' ---> Using cache\n');
    build.state.imageId = found.id;
    return true;
  }

  // --- instructions that only change settings, such as ENV

  private commitSettings(words: readonly string[], folder: string | undefined): StepResult {
    const { state } = this.build;
    const config = copyConfig(state.config);
    config.Cmd = [...state.shell, ...words];
    if (this.probe(config)) return 'cached';
    const container = this.create(config);
    // In moby, the temporary container shares the build stage's config object. So when the container inherits
    // the parent image's health check, the stage gets it too.
    if (container.config.Healthcheck) state.config.Healthcheck = container.config.Healthcheck;
    if (folder !== undefined) makeWorkingDir(container.fs, folder);
    const merged = { ...container.config, Volumes: config.Volumes };
    return this.commit(container.id, merged, container.fs);
  }

  private workdir(text: string): StepResult {
    const { state } = this.build;
    const path = normalizeWorkdir(state.config.WorkingDir, this.expander().word(text));
    state.config.WorkingDir = path;
    return this.commitSettings([`#(nop) WORKDIR ${path}`], path);
  }

  // --- RUN

  private run(instruction: Extract<Instruction, { kind: 'run' }>): StepResult {
    const { state } = this.build;
    if (instruction.flags.length > 0)
      throw new BuildFailure(`the --${instruction.flags[0]!} ${NEEDS_BUILDKIT}`);
    const command = resolveCommand(instruction.head, state);
    const env = state.config.Env ?? [];
    const args = state.buildArgs.filterAllowed(env);
    const saved = args.length > 0 ? [...this.argumentPrefix(args), ...command] : command;
    const probe = copyConfig(state.config);
    probe.Cmd = saved;
    if (saved.length > 0) probe.Entrypoint = null;
    if (this.probe(probe)) return 'cached';
    const config = copyConfig(state.config);
    config.Cmd = command;
    config.Env = [...env, ...args];
    if (saved.length > 0) config.Entrypoint = [];
    config.Healthcheck = { Test: ['NONE'] };
    this.runConfig = probe;
    const container = this.create(config);
    if (command.some((word) => word.includes('\0'))) throw this.refuseZero(command);
    return { kind: 'run', container };
  }

  /** Fails a RUN whose command contains a NUL byte, with the message and exit code (1) that runc gives. */
  private refuseZero(command: readonly string[]): BuildFailure {
    this.build.output.stderr(`exec ${command[0]!}: invalid argument\n`);
    return runFailure(command, 1);
  }

  /** Returns the prefix that makes build arguments part of the cache key, like moby's `prependEnvOnCmd`. */
  private argumentPrefix(args: readonly string[]): string[] {
    const { buildArgs } = this.build.state;
    const counted = args
      .filter((entry) => buildArgs.isReferencedOrNotPredefined(entry.split('=')[0]!))
      .sort();
    return [`|${counted.length}`, ...counted];
  }

  runReader(container: Container): RunReader {
    this.runNotes = new RunNotes(this.build.core, container.id, container.config.Cmd ?? []);
    return new RunReader(this.build.output, this.runNotes);
  }

  runEnded(container: Container): StepResult {
    const { exitCode } = container;
    if (exitCode !== 0) {
      const excuse = this.runNotes!.excuse(notesOf(this.image?.config));
      if (excuse === undefined)
        throw runFailure(container.config.Cmd ?? [], exitCode).because(
          rejection('step-failed', container.id),
        );
      this.build.output.stderr(excuse);
    }
    this.notes = this.runNotes!.collect();
    const config = this.runConfig!;
    this.runConfig = undefined;
    return this.commit(container.id, config, container.fs);
  }

  // --- COPY and ADD

  private copy(instruction: Copy): StepResult {
    if (instruction.chmod !== '') throw new BuildFailure(`the --chmod ${NEEDS_BUILDKIT}`);
    if (instruction.from === '') return this.copyContext(instruction);
    const { build } = this;
    const source = wrapFailure(`invalid from flag value ${instruction.from}`, () => {
      const stage = build.finished.get(instruction.from);
      if (stage !== undefined) return { image: imageById(build.core.disk.images, stage) };
      return findBase(build.core, instruction.from, build.options.pull);
    });
    if ('image' in source) return this.copyFrom(instruction, this.imageSource(source.image));
    this.pendingCopy = instruction;
    return { kind: 'pull', reference: source.reference };
  }

  /** ADD may name URLs, which are all downloaded before anything is copied. */
  private copyContext(instruction: Copy): StepResult {
    const expander = this.expander();
    const sources = instruction.paths.slice(0, -1).map((path) => expander.word(path));
    const url = sources.find((path) => /^https?:\/\//.test(path) && !this.downloads.has(path));
    if (instruction.kind === 'add' && url !== undefined) {
      this.pendingCopy = instruction;
      return { kind: 'download', url };
    }
    const { context: fs, owners } = this.build;
    const { downloads } = this;
    this.downloads = new Map();
    return this.copyFrom(instruction, { fs, isContext: true, owners, downloads });
  }

  sourceDownloaded(url: string, answer: HttpAnswer | ApiError): StepResult {
    if ('message' in answer) {
      const note = skipDownload(this.build.core, url);
      if (note === undefined) throw new BuildFailure(`ADD failed: ${answer.message}`);
      this.notes = [note];
      return this.sourceDownloaded(url, { status: 200, headers: {}, body: NO_BYTES });
    }
    const name = /^https?:\/\/[^/?#]*([^?#]*)/.exec(url)![1]!.split('/').at(-1)!;
    const modified = parseDate(answer.headers['last-modified'] ?? '');
    const file = {
      ...({ type: 'file', mode: 0o600, uid: 0, gid: 0, data: answer.body } as const),
      mtimeUs: Number.isNaN(modified) ? 0 : modified * 1000,
    };
    const root = new LayerBuilder(0).build();
    const children = new Map([[name === '' ? UNNAMED : name, Object.freeze(file)]]);
    this.downloads.set(url, this.openLayers([Object.freeze({ ...root, children })]));
    this.build.output.stdout('\n');
    return this.copyContext(this.pendingCopy!);
  }

  /** Called when the pull of the `--from` image succeeds or fails. */
  sourcePulled(error: ApiError | undefined): StepResult {
    const instruction = this.pendingCopy!;
    this.pendingCopy = undefined;
    const source = wrapFailure(`invalid from flag value ${instruction.from}`, () => {
      if (error) throw new BuildFailure(error.message);
      return findBase(this.build.core, instruction.from, false);
    });
    // The image was just pulled, so the lookup always finds it. The fallback is only for the type checker.
    const image = 'image' in source ? source.image : undefined;
    return this.copyFrom(instruction, this.imageSource(image));
  }

  private imageSource(image: Image | undefined): CopySource {
    this.notes = notesOf(image?.config);
    return { fs: this.openImage(image), isContext: false, owners: NO_OWNERS };
  }

  private openImage(image: Image | undefined): UnionFs {
    return this.openLayers((image?.layers ?? []).map((layer) => layer.tree).reverse());
  }

  private openLayers(layers: readonly LayerNode[]): UnionFs {
    const { kernel } = this.build.core;
    return new UnionFs(kernel.nextDevice(), layers, kernel.wallClock, kernel.disk);
  }

  /** Collects the files to copy. Missing files may be tolerated if an earlier build step was skipped. */
  private sourcesOf(source: CopySource, paths: string[], command: 'ADD' | 'COPY') {
    try {
      return collectSources({ ...source, looked: this.looked }, paths, command);
    } catch (error) {
      const note =
        error instanceof BuildFailure &&
        skipStep(this.build.core, `${command} ${paths[0]}`, this.notes);
      if (!note) throw error;
      this.notes = [...this.notes, note];
      return [];
    }
  }

  private copyFrom(instruction: Copy, source: CopySource): StepResult {
    const { state, core } = this.build;
    const expander = this.expander();
    const chown = expander.word(instruction.chown);
    const paths = instruction.paths.map((path) => expander.word(path));
    const command = instruction.kind === 'add' ? 'ADD' : 'COPY';
    const infos = this.sourcesOf(source, paths, command);
    const destination = paths.at(-1)!;
    const who = chown === '' ? '' : `--chown=${chown}`;
    const config = copyConfig(state.config);
    const comment = `${command} ${who}${hashOfSources(infos)} in ${destination} `;
    config.Cmd = [...state.shell, `#(nop) ${comment}`];
    if (this.probe(config)) {
      this.notes = [];
      return 'cached';
    }
    const { imageId } = state;
    const image =
      imageId === ''
        ? undefined
        : wrapFailure(`failed to get destination image "${imageId}"`, () =>
            this.build.ownImage(imageId, ''),
          );
    const fs = this.openImage(image);
    const owner = chown === '' ? { uid: 0, gid: 0 } : ownerOf(fs, chown);
    try {
      copyInto(fs, {
        source,
        infos,
        destination,
        workingDir: state.config.WorkingDir,
        owner: instruction.from !== '' && chown === '' ? undefined : owner,
        unpack: instruction.kind === 'add',
        rootName: `/var/lib/docker/overlay2/${newId(core.ids)}/merged`,
      });
      return this.commit('', config, fs);
    } finally {
      fs.release();
    }
  }

  // --- containers and images

  private create(config: ContainerConfig): Container {
    const { core, state, output } = this.build;
    const request = {
      ...config,
      Image: state.imageId,
      HostConfig: this.hostConfig(),
    };
    const created = createContainer(core, request, { name: '', platform: '' });
    if (isApiError(created)) throw new BuildFailure(created.message);
    const { container, warnings } = created;
    container.isBuildStep = true;
    this.containers.push(container);
    for (const warning of warnings) output.stdout(` ---> [Warning] ${warning}\n`);
    output.stdout(` ---> Running in ${shortId(container.id)}\n`);
    return container;
  }

  private hostConfig(): HostConfig {
    const { networkMode, shmSize, extraHosts, limits } = this.build.options;
    const host = defaultHostConfig();
    return {
      ...host,
      NetworkMode: networkMode === '' ? 'default' : networkMode,
      ...limits,
      ShmSize: shmSize === 0 ? host.ShmSize : shmSize,
      ExtraHosts: extraHosts.length > 0 ? [...extraHosts] : null,
    };
  }

  /** Commits the step's changes as a layer. For a large layer, the build waits for its digest. */
  private commit(containerId: string, config: ContainerConfig, fs: UnionFs): StepResult {
    const tooLarge = layerLimitError(fs.root.upper);
    if (tooLarge !== undefined) throw new BuildFailure(tooLarge);
    const tree = writtenIn(fs.root.upper);
    const commit = { containerId, config };
    if (!tree) return this.addImage(commit, undefined);
    this.pendingCommit = commit;
    return { kind: 'layer', tree };
  }

  layerSealed(layer: Layer): StepResult {
    const commit = this.pendingCommit!;
    this.pendingCommit = undefined;
    return this.addImage(commit, layer);
  }

  private addImage({ containerId, config }: Commit, layer: Layer | undefined): StepResult {
    const { core, state } = this.build;
    const child = childImage(this.image, {
      created: formatTime(core.unixUs),
      author: state.maintainer,
      containerId,
      config: labeled(state.config, [...notesOf(this.image?.config), ...this.notes]),
      containerConfig: config,
      layer,
      dockerVersion: core.engineVersion,
    });
    this.notes = [];
    const tooMany = layerCountError(child.layers, core.disk.usesSnapshots);
    if (tooMany) throw new BuildFailure(tooMany).because(rejection('too-many-layers'));
    const noSpace = noSpaceError(core, [child]);
    if (noSpace) throw new BuildFailure(noSpace);
    const image = addCommitted(core, child);
    state.imageId = image.id;
    const { remove, forceRemove } = this.build.options;
    if (remove || forceRemove) this.removeContainers();
    return 'done';
  }

  removeContainers(): void {
    const { core, lifecycle, output } = this.build;
    for (const container of this.containers.splice(0)) {
      container.removeVolumes = true;
      lifecycle.removeNow(container, undefined);
      output.stdout(core.inRelease(INTERMEDIATE_REMOVED)(shortId(container.id)));
    }
  }
}

function runFailure(command: readonly string[], exitCode: number): BuildFailure {
  const shown = command.join(' ');
  return new BuildFailure(`The command '${shown}' returned a non-zero code: ${exitCode}`, exitCode);
}

/** Resolves a `--chown` value to a user ID and a group ID, like moby's `parseChownFlag`. */
function ownerOf(fs: UnionFs, chown: string): Owner {
  const [user = '', group = user, ...more] = chown.split(':');
  return wrapFailure('unable to convert uid/gid chown string to host mapping', () => {
    if (more.length > 0) throw new BuildFailure(`invalid chown string format: ${chown}`);
    const uid = lookUp(fs, '/etc/passwd', user);
    if (uid === undefined)
      throw new BuildFailure(`can't find uid for user ${user}: no such user: ${user}`);
    const gid = lookUp(fs, '/etc/group', group);
    if (gid === undefined)
      throw new BuildFailure(`can't find gid for group ${group}: no such group: ${group}`);
    return { uid, gid };
  });
}

function lookUp(fs: UnionFs, file: string, name: string): number | undefined {
  // An ID of -1 means "no change" to chown(2), so the owner stays root.
  if (/^[+-]?\d+$/.test(name)) return Number(name) === -1 ? 0 : Number(name) >>> 0;
  for (const line of readContainerFile(fs, file).split('\n')) {
    const fields = line.split(':');
    if (name !== '' && fields[0] === name) return Number(fields[2]);
  }
  return undefined;
}
