/**
 * The Dockerfile frontend (buildkit `frontend/dockerfile/builder/build.go`): loads the Dockerfile and the
 * ignore patterns, looks up the base images, and passes a definition to the solver.
 */
import { decodeUtf8 } from '../../../../lib/base/index.ts';
import {
  rejection,
  ignoreRules,
  isPatternFailure,
  readIgnoreFile,
  type IgnoreRules,
  type SourceLocation,
} from '../../../../api/index.ts';
import { DOCKERFILE_FRONTEND, DOCKERFILE_LANGUAGE } from '../../../../api/versions/index.ts';
import { archiveIn } from '../dockerfile/context-tar.ts';
import { parseDockerfile, type ParsedDockerfile } from '../dockerfile/dockerfile.ts';
import { BuildFailure, type LineRange } from '../dockerfile/failure.ts';
import { joinPath } from '../../../../lib/go-compat/index.ts';
import { parseStages, type Stages } from '../dockerfile/instructions.ts';
import type { Linter } from '../lint/linter.ts';
import { findIn, readAll } from '../dockerfile/source.ts';
import { Advice } from './advice.ts';
import { BaseLookup, type BaseWaiter } from './base-lookup.ts';
import { convert } from './convert.ts';
import { CacheImport, type ImportWaiter } from './cache-import.ts';
import { detectSyntax, fetchFrontend, type FrontendWaiter } from './syntax.ts';
import type { EngineCore } from '../../core.ts';
import type { FoundImage } from './image-source.ts';
import { specOf } from './image-spec.ts';
import { llbNode, nodesOf, type LlbNode } from './llb.ts';
import {
  describeRequests,
  lintResult,
  listTargets,
  outlineTarget,
  type Answer,
  type RequestName,
} from './requests.ts';
import { planStages, type StagesPlan } from './stages.ts';
import { CLIENT_SESSION, stepResources } from './request.ts';
import type { Definition, RunningBuild } from './running-build.ts';
import type { Vertex } from './vertex.ts';
import { normalised } from '../dockerfile/platform.ts';
import { languageOf, type Language } from '../dockerfile/dialect.ts';
import { isGitUrl } from './convert-copy.ts';

export class Frontend implements FrontendWaiter, BaseWaiter, ImportWaiter {
  private readonly job: RunningBuild;
  private dockerfileVertex: Vertex | undefined;
  private ignoreVertex: Vertex | undefined;
  private remoteVertex: Vertex | undefined;
  private dockerfile: Uint8Array | undefined;
  private ignore: Uint8Array | undefined;
  private ignoreDone = false;
  /**
   * The build graph (LLB) node that holds a remote context's files; undefined if the context is a directory
   * on the client.
   */
  private context: LlbNode | undefined;
  private filename: string;
  private parsed: ParsedDockerfile | undefined;
  private excludes: readonly string[] = [];
  private images: ReadonlyMap<string, FoundImage> = new Map();
  /** The Dockerfile frontend that a `# syntax=` directive selects, once it has been resolved. */
  private frontend: Language | undefined;
  private finished = false;
  private readonly ways;
  private advice: Advice | undefined;
  private parsedStages: Stages | undefined;

  constructor(job: RunningBuild) {
    this.job = job;
    const { dockerfile } = job.options;
    this.ways = job.core.inRelease(DOCKERFILE_FRONTEND);
    this.filename = dockerfile === '' ? 'Dockerfile' : dockerfile;
  }

  begin(): void {
    if (this.request === 'frontend.subrequests.describe') return this.answer(describeRequests());
    const { remote } = this.job.options;
    if (this.job.uploaded) return this.fetchRemote({ kind: 'upload', url: this.uploadUrl() });
    if (remote === CLIENT_SESSION || remote === '') return this.fetchLocal();
    if (isGitContext(remote)) return this.fetchGit(remote);
    this.fetchRemote({ kind: 'http', url: remote, filename: 'context' });
  }

  private uploadUrl(): string {
    return `http://buildkit-session/${this.job.more.buildId}`;
  }

  private fetchRemote(
    op: { kind: 'upload'; url: string } | { kind: 'http'; url: string; filename: string },
  ): void {
    const node = llbNode(op, [], { name: '[internal] load remote build context' });
    this.remoteVertex = this.job.solver.request(this.job, node);
    if (this.remoteVertex.phase === 'done') this.solved(this.remoteVertex);
  }

  private fetchGit(url: string): void {
    const name = `[internal] load git source ${url}`;
    const node = llbNode({ kind: 'git', url }, [], { name });
    this.dockerfileVertex = this.job.solver.request(this.job, node);
  }

  private fetchLocal(): void {
    const { filename, job } = this;
    const dockerfile = this.localNode('dockerfile', `load build definition from ${filename}`, [
      filename,
      `${filename}.dockerignore`,
      ...(filename === 'Dockerfile' ? ['dockerfile'] : []),
    ]);
    this.dockerfileVertex = job.solver.request(job, dockerfile);
    if (job.isOver) return;
    if (this.dockerfileVertex.phase === 'done') this.solved(this.dockerfileVertex);
    if (!this.ways.ignoresLate) this.fetchIgnore();
  }

  private fetchIgnore(): void {
    const { job } = this;
    const ignore = this.localNode('context', 'load .dockerignore', ['.dockerignore']);
    this.ignoreVertex = job.solver.request(job, ignore);
    if (this.ignoreVertex.phase === 'done') this.solved(this.ignoreVertex);
  }

  private localNode(
    name: string,
    shown: string,
    followPaths: readonly string[] | undefined,
    excludes: readonly string[] = [],
  ): LlbNode {
    return this.sessionNode(name, `[internal] ${shown}`, followPaths, excludes);
  }

  private sessionNode(
    name: string,
    shown: string,
    followPaths: readonly string[] | undefined,
    excludes: readonly string[],
  ): LlbNode {
    const { session } = this.job.more;
    const sharedKeyHint = followPaths?.[0] === '.dockerignore' ? 'context-.dockerignore' : name;
    const op = { kind: 'local', name, session, sharedKeyHint, followPaths, excludes } as const;
    return llbNode(op, [], { name: shown });
  }

  /**
   * Returns the error message prefix for one of the frontend's own steps, such as loading the Dockerfile.
   * Returns undefined for other steps.
   */
  wordsOf(vertex: Vertex): string | undefined {
    const { words } = this.ways;
    if (vertex === this.remoteVertex) return `${words}failed to read downloaded context: `;
    if (vertex === this.dockerfileVertex) return `${words}failed to read dockerfile: `;
    return vertex === this.ignoreVertex ? words : undefined;
  }

  /** The Dockerfile location that an error refers to. */
  placeOf(lines: LineRange): SourceLocation | undefined {
    return this.advice?.placeOf(lines);
  }

  solved(vertex: Vertex): void {
    if (this.finished) return;
    if (vertex === this.syntaxVertex) return this.syntaxSolved();
    try {
      if (vertex === this.remoteVertex) this.remoteSolved(vertex);
      else if (vertex === this.ignoreVertex) {
        this.ignore ??= this.read(vertex, '.dockerignore');
        this.ignoreDone = true;
      } else if (vertex !== this.dockerfileVertex) return;
      const dockerfile = this.dockerfileVertex;
      if ((this.ignoreDone || this.ways.ignoresLate) && dockerfile?.phase === 'done')
        this.dockerfileSolved(dockerfile);
      if (this.parsed && vertex === this.ignoreVertex) return this.finish();
      this.afterFetch();
    } catch (error) {
      this.failWith(error);
    }
  }

  private failWith(error: unknown): void {
    if (!(error instanceof BuildFailure)) throw error;
    this.finished = true;
    this.job.fail(error);
  }

  /**
   * Unpacks a downloaded build context if it is an archive. Otherwise, treats the download as the Dockerfile.
   */
  private remoteSolved(vertex: Vertex): void {
    const { solver } = this.job;
    const data = this.read(vertex, 'context')!;
    this.remoteVertex = undefined;
    if (!archiveIn(data)) {
      this.filename = 'context';
      this.context = vertex.node;
      this.dockerfile = data;
      this.ignoreDone = true;
      return;
    }
    const copy = { kind: 'copy', from: 1, src: '/context', dest: '/', owner: '' } as const;
    const actions = [{ ...copy, mode: undefined, wildcard: false, unpack: true }];
    const node = llbNode({ kind: 'file', actions }, [undefined, vertex.node], {
      name: 'copy /context /',
    });
    this.context = node;
    this.ignoreDone = true;
    this.dockerfileVertex = solver.request(this.job, node);
    if (this.dockerfileVertex.phase === 'done') this.dockerfileSolved(this.dockerfileVertex);
  }

  private dockerfileSolved(vertex: Vertex): void {
    if (this.dockerfile) return;
    const own = `${this.ways.words}failed to read dockerfile: `;
    const fallback = this.filename === 'Dockerfile' ? this.read(vertex, 'dockerfile') : undefined;
    const data = this.read(vertex, this.filename, own) ?? fallback;
    if (!data) {
      const folder = this.ways.ignoresLate ? '' : '/var/lib/docker/tmp/buildkit-mount000000000/';
      const shown = `${folder}${this.missingName(vertex)}`;
      throw new BuildFailure(`${own}open ${shown}: no such file or directory`).because(
        rejection('no-dockerfile'),
      );
    }
    this.dockerfile = data;
    const beside = this.read(vertex, `${this.filename}.dockerignore`);
    if (!beside) return;
    this.ignore = beside;
    this.ignoreDone = true;
  }

  /** The missing file's name. For a dangling symlink, this is its target. */
  private missingName(vertex: Vertex): string {
    const fs = this.job.solver.open(vertex.result!);
    const entry = fs.lookup(fs.root, this.filename);
    return entry?.type === 'symlink' ? joinPath('/', fs.readlink(entry)).slice(1) : this.filename;
  }

  private read(vertex: Vertex, path: string, words?: string): Uint8Array | undefined {
    const fs = this.job.solver.open(vertex.result!);
    const found = findIn(fs, path);
    if (found?.inode.type === 'dir' && words !== undefined) {
      const shown = `/var/lib/docker/tmp/buildkit-mount000000000/${path}`;
      throw new BuildFailure(`${words}read ${shown}: is a directory`);
    }
    return found?.inode.type === 'file' ? readAll(fs, found.inode) : undefined;
  }

  private afterFetch(): void {
    if (!this.dockerfile || this.parsed) return;
    if (!this.ignoreDone && !this.ways.ignoresLate) return;
    const syntax = this.buildArgs.get('BUILDKIT_SYNTAX') ?? detectSyntax(this.dockerfile);
    if (!this.frontend && syntax !== undefined && syntax !== 'dockerfile.v0') {
      fetchFrontend(this.job, syntax, this);
      return;
    }
    this.readDefinition();
  }

  private syntaxVertex: Vertex | undefined;
  private syntaxText = '';

  /** Suspends the build until `vertex`, the step that pulls the image named by `# syntax=`, has finished. */
  awaitFrontend(vertex: Vertex, text: string): void {
    this.syntaxVertex = vertex;
    this.syntaxText = text;
    if (vertex.phase === 'done') this.solved(vertex);
  }

  private syntaxSolved(): void {
    this.syntaxVertex = undefined;
    const known = languageOf(this.syntaxText);
    const words = `not simulated: the frontend ${this.syntaxText}`;
    this.frontendFetched(known ?? new BuildFailure(words));
  }

  /** Called when the frontend of a `# syntax=` directive has been loaded or has failed to load. */
  frontendFetched(result: Language | BuildFailure): void {
    if (result instanceof BuildFailure) {
      const words = `${this.ways.words}${this.gatewayWords}`;
      return this.failWith(new BuildFailure(`${words}${result.message}`));
    }
    this.frontend = result;
    try {
      this.readDefinition();
    } catch (error) {
      this.failWith(error);
    }
  }

  /** The error prefix that older Docker releases add when `# syntax=` selects the frontend. */
  private get gatewayWords(): string {
    return this.ways.definitionWords === '' ? '' : 'failed to solve with frontend gateway.v0: ';
  }

  private readDefinition(): void {
    const data = this.dockerfile!;
    this.inDefinition(() => {
      if (data.length === 0) throw new BuildFailure('the Dockerfile cannot be empty');
      const { advises } = this.ways;
      const text = decodeUtf8(data);
      const advice = new Advice(this.job, this.filename, text, this.buildArgs);
      this.advice = advice;
      this.parsed = parseDockerfile(
        text,
        this.frontend ?? this.job.core.inRelease(DOCKERFILE_LANGUAGE),
      );
      if (!advises && !this.parsed.lines.some(({ command }) => command === 'from'))
        if (this.parsed.lines.every(({ command }) => command === 'arg')) throw new DaemonDied();
      const stages = parseStages(this.parsed.lines);
      this.parsedStages = stages;
      advice.checkFile(this.parsed, stages);
      if (this.request === 'frontend.targets') return this.answer(listTargets(stages, text));
      const plans = this.platforms.map((platform) => this.plan(platform));
      advice.checkBases(this.parsed, stages);
      new BaseLookup(this.job, advice, this).begin(plans, this.ways.ignoresLate);
    });
  }

  private get request(): RequestName | undefined {
    return this.job.options.frontend?.request;
  }

  private answer(answer: Answer): void {
    this.finished = true;
    this.job.answer(answer);
  }

  private answerLint(error?: BuildFailure): void {
    const why = error && { message: this.reworded(error), lines: error.lines };
    const warnings = this.advice?.linter?.warnings ?? [];
    this.answer(lintResult(warnings, why, this.filename, decodeUtf8(this.dockerfile!)));
  }

  private inDefinition(work: () => void): void {
    try {
      work();
    } catch (error) {
      if (error instanceof DaemonDied) return this.failWith(new BuildFailure('unexpected EOF'));
      if (!(error instanceof BuildFailure)) throw error;
      if (this.request === 'frontend.lint') return this.answerLint(error);
      const { words, definitionWords } = this.ways;
      const before = `${words}${this.frontend ? this.gatewayWords : definitionWords}`;
      const marshal = error.message.startsWith(MARSHAL);
      this.tellWarnings();
      this.failWith(error.withWording(`${marshal ? words : before}${this.reworded(error)}`));
    }
  }

  private reworded({ message }: BuildFailure): string {
    return this.advice?.reworded(message) ?? message;
  }

  private tellWarnings(): void {
    this.advice?.tell(this.dockerfileVertex?.node.digest ?? '');
  }

  private get platforms(): readonly string[] {
    const { frontend, platform } = this.job.options;
    return frontend?.platforms ?? [platform];
  }

  private plan(platform = this.job.options.platform): StagesPlan {
    const { options } = this.job;
    const plan = planStages(this.parsedStages!, {
      buildArgs: this.buildArgs,
      target: options.target,
      platform,
      wantsAll: this.request === 'frontend.lint' && options.target === '',
      noCache: options.noCache,
      uncached: options.frontend?.uncached ?? [],
      contexts: options.frontend?.contexts ?? new Map(),
      dialect: this.parsed!.dialect,
    });
    if (this.platforms.length > 1)
      for (const state of plan.states)
        state.runsOn = state.base?.runsOn || normalised(state.platform || platform);
    return plan;
  }

  private get buildArgs(): ReadonlyMap<string, string> {
    const args = new Map<string, string>();
    for (const [key, value] of this.job.options.buildArgs) if (value !== null) args.set(key, value);
    return args;
  }

  // --- base images

  basesFound(images: ReadonlyMap<string, FoundImage>): void {
    this.images = images;
    this.imagesKnown();
  }

  baseMissing(failure: BuildFailure): void {
    if (this.finished) return;
    this.inDefinition(() => {
      throw failure;
    });
  }

  /**
   * Called once the base images are known. Loads the ignore patterns if they have not been read yet, then
   * finishes the build definition.
   */
  private imagesKnown(): void {
    if (this.ignoreDone) this.finish();
    else this.fetchIgnore();
  }

  // --- the build definition (LLB)

  private finish(): void {
    if (this.ignore) this.excludes = readIgnoreFile(decodeUtf8(this.ignore));
    this.inDefinition(() => {
      const { badName } = this.plan();
      if (badName) throw badName;
      const first = this.converted(
        this.platforms[0]!,
        this.contextNode(undefined),
        this.advice?.linter,
      );
      if (this.request === 'frontend.lint') return this.answerLint();
      if (this.request === 'frontend.outline') {
        const text = decodeUtf8(this.dockerfile!);
        const { target, reachable } = first;
        const stages = this.parsedStages!;
        return this.answer(outlineTarget(target, reachable, stages, this.buildArgs, text));
      }
      this.advice?.linter?.refuse();
      const others = this.platforms
        .slice(1)
        .map((platform) => this.converted(platform, this.contextNode(undefined)));
      const states = [first, ...others].flatMap(({ reachable }) => reachable);
      const context = this.contextNode(
        new Set(states.flatMap(({ contextPaths }) => [...contextPaths])),
      );
      const { cacheFrom } = this.job.options;
      this.definitions = this.platforms.map((platform) => {
        const plan = this.converted(platform, context);
        refuseEmpty(plan.reachable.flatMap(({ node }) => node ?? []));
        return { target: plan.target.node, image: plan.target.image, plan, cacheFrom };
      });
    });
    if (this.finished) return;
    this.tellWarnings();
    new CacheImport(this.job, this).begin();
  }

  private definitions: readonly Definition[] = [];

  private contextNode(paths: ReadonlySet<string> | undefined): LlbNode {
    if (this.context) return this.context;
    const wanted = [...(paths ?? [])];
    const follow = wanted.includes('/') ? undefined : narrowed(wanted);
    return this.localNode('context', 'load build context', follow, this.excludes);
  }

  private converted(platform: string, context: LlbNode, linter?: Linter): StagesPlan {
    const plan = this.plan(platform);
    for (const state of plan.reachable) {
      if (!state.isOnImage) continue;
      const found = this.images.get(state.imageName);
      if (found) state.image = specOf(found.image);
      state.digest = found?.manifest?.digest ?? storedDigest(this.job.core, found);
    }
    const { options } = this.job;
    convert({
      buildArgs: this.buildArgs,
      labels: options.labels,
      platform,
      dialect: this.parsed!.dialect,
      forcePull: options.pull,
      canMerge: this.job.core.disk.usesSnapshots,
      network: ['', 'default'].includes(options.networkMode) ? '' : options.networkMode,
      extraHosts: options.extraHosts,
      resources: stepResources(options),
      plan,
      context,
      folder: ({ name, folder = '' }) =>
        this.sessionNode(folder, `[context ${name}] load from client`, undefined, []),
      linter,
      ignored: this.ignored,
      inRelease: (difference) => this.job.core.inRelease(difference),
    });
    return plan;
  }

  private get ignored(): IgnoreRules | undefined {
    const rules = this.excludes.length === 0 ? undefined : ignoreRules(this.excludes);
    return rules && isPatternFailure(rules) ? undefined : rules;
  }

  cacheImported(): void {
    this.finished = true;
    this.job.solve(this.definitions);
  }
}

/** Simulates the crash of the real 20.10 daemon on a Dockerfile that has only ARG instructions. */
class DaemonDied extends Error {}

const MARSHAL = 'failed to marshal LLB definition: ';

function refuseEmpty(nodes: readonly LlbNode[]): void {
  for (const { op } of nodesOf(...nodes))
    if (op.kind === 'exec' && op.args.length === 0)
      throw new BuildFailure(`${MARSHAL}arguments are required`);
}

/** Drops paths that are inside another listed path, like BuildKit's `normalizeContextPaths`. */
function narrowed(paths: readonly string[]): string[] {
  const names = paths.map((path) => joinPath('.', path.replace(/^\/+/, ''))).sort();
  return names.filter((name) => !names.some((other) => name.startsWith(`${other}/`)));
}

const isGitContext = (text: string) => text.startsWith('github.com/') || isGitUrl(text);

/** Returns a local image's digest, which only the containerd image store knows; otherwise ''. */
function storedDigest({ disk }: EngineCore, found: FoundImage | undefined): string {
  return disk.usesSnapshots ? (found?.image.id ?? '') : '';
}
