/**
 * A Dockerfile's stages and their dependencies (first half of buildkit `dockerfile2llb/convert.go`): bases,
 * sources of COPY and mounts, and which stages are reachable from the target.
 */
import {
  familiarImage,
  fullName,
  isReferenceError,
  parseReference,
  rejection,
  withDefaultTag,
} from '../../../../api/index.ts';
import { BuildFailure, placeFailure, type LineRange } from '../dockerfile/failure.ts';
import type { Instruction, Stage, Stages } from '../dockerfile/instructions.ts';
import { expandWord } from '../dockerfile/expansion.ts';
import { normalised, refusePlatform } from '../dockerfile/platform.ts';
import { emptySpec, type ImageSpec } from './image-spec.ts';
import type { LlbNode } from './llb.ts';
import type { Dialect } from '../dockerfile/dialect.ts';

/** A build argument's name and value. The value is undefined if the argument is unset. */
export type BuildArg = readonly [name: string, value: string | undefined];

/**
 * The state of one build stage (BuildKit's `dispatchState`). An external image that `COPY --from` or a
 * mount reads from is represented as a stage too.
 */
export class StagePlan {
  readonly stage: Stage;
  /** The image or stage name after FROM, with variables expanded. */
  readonly baseName: string;
  /**
   * The stage's position in the Dockerfile; undefined for an external image, which is not a stage of the
   * file.
   */
  readonly index: number | undefined;
  readonly ignoreCache: boolean;
  /** The `--platform` value; '' for none. */
  readonly platform: string;
  base: StagePlan | undefined;
  /**
   * The stage's name in step titles; '' if the Dockerfile has only one stage, or if this is an external image
   * rather than a stage.
   */
  shownName: string;
  /** In a build for several platforms, the platform that the stage runs on; otherwise ''. */
  runsOn = '';
  /** Number of steps to display, and how many have been displayed so far. */
  total = 0;
  shown = 0;
  /** The stages that this stage takes files from: for each instruction, one entry per COPY source or mount. */
  readonly sources = new Map<Instruction, readonly (StagePlan | undefined)[]>();
  readonly needs = new Set<StagePlan>();
  image: ImageSpec = emptySpec();
  // The graph built so far (`llb.State`).
  node: LlbNode | undefined;
  env: string[] = [];
  dir = '';
  user = '';
  buildArgs: BuildArg[] = [];
  commandSet = false;
  /** True if this stage or its base stage has set a WORKDIR. */
  workdirSet = false;
  /** The current steps are ONBUILD triggers from the base image, and are labeled as such. */
  isTriggered = false;
  readonly contextPaths = new Set<string>();
  /** The registry digest of the stage's base image; '' for a local image. */
  digest = '';
  /**
   * The named build context that the client substituted for this stage's base image, or for the whole stage.
   */
  context: NamedContext | undefined;

  constructor(
    stage: Stage,
    baseName: string,
    index: number | undefined,
    ignoreCache: boolean,
    platform: string,
  ) {
    this.stage = stage;
    this.baseName = baseName;
    this.index = index;
    this.ignoreCache = ignoreCache;
    this.platform = platform;
    this.shownName = index === undefined ? '' : stage.name || `stage-${index}`;
  }

  /** True if the stage is based on an image that has to be looked up. */
  get isOnImage(): boolean {
    return !this.base && !this.isScratch && this.context?.folder === undefined;
  }

  get isScratch(): boolean {
    return this.baseName === 'scratch';
  }

  /** Fully qualified name of the base image. */
  get imageName(): string {
    const reference = parseReference(this.context?.image ?? this.baseName);
    if (isReferenceError(reference)) {
      const quoted = JSON.stringify(this.baseName);
      const message = `failed to parse stage name ${quoted}: ${reference.referenceError}`;
      throw new BuildFailure(message).at(this.stage.lines);
    }
    const { tag, digest } = withDefaultTag(reference);
    const name = fullName(reference);
    return `${name}${tag === undefined ? '' : `:${tag}`}${digest === undefined ? '' : `@${digest}`}`;
  }
}

/** `--build-context NAME=...`: an image, or a directory that the client serves under a name. */
export interface NamedContext {
  readonly name: string;
  readonly image?: string;
  readonly folder?: string;
}

function namedContext(
  given: string,
  contexts: ReadonlyMap<string, string>,
): NamedContext | undefined {
  if (contexts.size === 0 || given === 'scratch') return undefined;
  const name = familiarImage(given).replace(/:latest$/, '');
  const value = contexts.get(name);
  if (value === undefined) return undefined;
  if (value.startsWith('local:')) return { name, folder: value.slice('local:'.length) };
  return { name, image: value.replace('docker-image://', '') };
}

export interface PlanOptions {
  readonly buildArgs: ReadonlyMap<string, string>;
  readonly target: string;
  /** The target platform; '' for the host's platform. */
  readonly platform?: string;
  /** If true, stages that the target does not need are processed too. */
  readonly wantsAll?: boolean;
  readonly noCache: boolean;
  /** Stages that are built without the cache. */
  readonly uncached?: readonly string[];
  readonly contexts?: ReadonlyMap<string, string>;
  readonly dialect: Dialect;
}

export interface StagesPlan {
  readonly states: readonly StagePlan[];
  readonly target: StagePlan;
  /** The stages reachable from the target, in file order. */
  readonly reachable: readonly StagePlan[];
  readonly metaArgs: readonly BuildArg[];
  /** The error for an invalid image name. It is thrown only after the valid images have been looked up. */
  readonly badName: BuildFailure | undefined;
}

const PLATFORM_ARGS: readonly BuildArg[] = [
  ['BUILDPLATFORM', 'linux/amd64'],
  ['BUILDOS', 'linux'],
  ['BUILDARCH', 'amd64'],
  ['BUILDVARIANT', ''],
];

function targetArgs(platform: string): readonly BuildArg[] {
  const target = platform === '' ? 'linux/amd64' : normalised(platform);
  const [system = '', machine = '', variant = ''] = target.split('/');
  return [
    ['TARGETPLATFORM', target],
    ['TARGETOS', system],
    ['TARGETARCH', machine],
    ['TARGETVARIANT', variant],
  ];
}

export function planStages(parsed: Stages, options: PlanOptions): StagesPlan {
  const { contexts = new Map<string, string>() } = options;
  const metaArgs = metaArgsOf(parsed, options);
  const env = environmentOf(metaArgs);
  const states: StagePlan[] = [];
  const byName = new Map<string, StagePlan>();
  parsed.stages.forEach((written, index) => {
    const whole = namedContext(written.name, contexts);
    const stage = whole ? { ...written, instructions: [] } : written;
    const state = placeFailure(stage.lines, () => planStage(stage, index, env, options));
    state.base = whole ? undefined : byName.get(state.baseName);
    if (!state.base) state.context = whole ?? namedContext(state.baseName, contexts);
    states.push(state);
    if (stage.name !== '') byName.set(stage.name, state);
    state.total = countSteps(state);
  });
  const last = states.at(-1);
  if (!last) throw new BuildFailure('dockerfile contains no stages to build');
  const target = options.target === '' ? last : byName.get(options.target.toLowerCase());
  if (!target)
    throw new BuildFailure(`target stage ${options.target} could not be found`).because(
      rejection('no-stage', options.target),
    );
  for (const state of Array.from(states))
    for (const instruction of state.stage.instructions)
      addSources(state, instruction, states, byName);
  for (const state of states)
    if (state.index === undefined) state.context = namedContext(state.baseName, contexts);
  refuseCircles(states);
  if (states.length === 1) states[0]!.shownName = '';
  const reached = new Set<StagePlan>();
  reach(target, reached);
  const reachable = states.filter((state) => options.wantsAll || reached.has(state));
  return { states, target, metaArgs, reachable, badName: firstBadName(states) };
}

/** Returns the error for the first invalid image name, even if it is in an unused stage. */
function firstBadName(states: readonly StagePlan[]): BuildFailure | undefined {
  for (const state of states) {
    if (!state.isOnImage) continue;
    try {
      void state.imageName;
    } catch (error) {
      if (error instanceof BuildFailure) return error;
      throw error;
    }
  }
  return undefined;
}

/** The arguments before the first FROM, plus the predefined ones. */
export function metaArgsOf(
  parsed: Stages,
  { buildArgs, dialect, platform = '' }: Pick<PlanOptions, 'buildArgs' | 'dialect' | 'platform'>,
): BuildArg[] {
  const out: BuildArg[] = [...PLATFORM_ARGS, ...targetArgs(platform)].map(([name, value]) => [
    name,
    buildArgs.get(name) ?? value,
  ]);
  for (const { args } of parsed.metaArgs) {
    for (const { key, value } of args) {
      const preset =
        value === undefined ? undefined : tryExpand(value, environmentOf(out), dialect);
      out.push([key, buildArgs.get(key) ?? preset]);
    }
  }
  return out;
}

/**
 * Expands the variables in an ARG's default value. If that fails, BuildKit ignores the error and the value is
 * empty.
 */
function tryExpand(value: string, env: readonly string[], dialect: Dialect): string {
  try {
    return expandWord(value, env, dialect);
  } catch (error) {
    if (error instanceof BuildFailure) return '';
    throw error;
  }
}

/** Converts build arguments to `NAME=VALUE` strings. If a name is repeated, its last value wins. */
export function environmentOf(args: readonly BuildArg[]): string[] {
  const values = new Map<string, string>();
  for (const [name, value] of args) values.set(name, value ?? '');
  return [...values].map(([name, value]) => `${name}=${value}`);
}

function planStage(
  stage: Stage,
  index: number,
  env: readonly string[],
  { dialect, noCache, uncached = [] }: PlanOptions,
): StagePlan {
  const baseName = expandWord(stage.base, env, dialect);
  if (baseName === '')
    throw new BuildFailure(`base name (${stage.base}) should not be blank`).because(
      rejection('blank-base', stage.base),
    );
  const isUncached = noCache || uncached.some((name) => name.toLowerCase() === stage.name);
  let platform = '';
  if (stage.platform !== '') {
    platform = expandWord(stage.platform, env, dialect);
    const refused = refusePlatform(platform);
    if (refused !== undefined)
      throw new BuildFailure(`failed to parse platform ${platform}: ${refused}`);
  }
  return new StagePlan(stage, baseName, index, isUncached, platform);
}

function countSteps({ stage, isScratch, base }: StagePlan): number {
  const steps = stage.instructions.filter(({ kind }) =>
    ['add', 'copy', 'run', 'workdir'].includes(kind),
  );
  return steps.length + (isScratch || base ? 0 : 1);
}

/**
 * Resolves the stages that an instruction names, like BuildKit's `toCommand`. Other names are treated as images.
 */
export function addSources(
  state: StagePlan,
  instruction: Instruction,
  states: StagePlan[],
  byName: ReadonlyMap<string, StagePlan>,
): void {
  const names = sourceNames(instruction);
  if (!names) return;
  const { lines } = instruction;
  const found = names.map((name) =>
    name === '' ? undefined : findSource(name, states, byName, lines),
  );
  state.sources.set(instruction, found);
  for (const source of found) if (source) state.needs.add(source);
}

function sourceNames(instruction: Instruction): string[] | undefined {
  if (instruction.kind === 'copy') return instruction.from === '' ? undefined : [instruction.from];
  if (instruction.kind !== 'run' || instruction.mounts.length === 0) return undefined;
  return instruction.mounts.map(({ from, type }) =>
    from === '' && type === 'cache' ? 'scratch' : from,
  );
}

function findSource(
  name: string,
  states: StagePlan[],
  byName: ReadonlyMap<string, StagePlan>,
  lines: LineRange | undefined,
): StagePlan {
  if (/^[+-]?\d+$/.test(name)) {
    const found = states[Number(name)];
    if (!found) throw new BuildFailure(`invalid stage index ${Number(name)}`).at(lines);
    return found;
  }
  const known = byName.get(name.toLowerCase());
  if (known) return known;
  const stage: Stage = {
    original: '',
    base: name,
    platform: '',
    name: '',
    instructions: [],
    ...(lines ? { lines } : {}),
  };
  const image = new StagePlan(stage, name, undefined, false, '');
  states.push(image);
  return image;
}

/** Returns a stage's dependencies in the order the daemon checks them for cycles: the base stage is last. */
function madeFrom({ needs, base }: StagePlan): StagePlan[] {
  return base ? [...needs, base] : [...needs];
}

/** The lines that make a stage depend on another. */
function linesNeeding({ sources, stage }: StagePlan, other: StagePlan): LineRange | undefined {
  return [...sources].find(([, found]) => found.includes(other))?.[0].lines ?? stage.lines;
}

/** Rejects dependency cycles. Iterative, because stages can be chained thousands deep. */
function refuseCircles(states: readonly StagePlan[]): void {
  const done = new Set<StagePlan>();
  for (const first of states) {
    const way = done.has(first) ? [] : [{ state: first, left: madeFrom(first) }];
    const onWay = new Set([first]);
    for (let at = way.at(-1); at; at = way.at(-1)) {
      const next = at.left.shift();
      if (!next) {
        way.pop();
        onWay.delete(at.state);
        done.add(at.state);
      } else if (onWay.has(next))
        throw new BuildFailure(`circular dependency detected on stage: ${next.shownName}`)
          .because(rejection(next === at.state ? 'own-stage' : 'stage-cycle', next.shownName))
          .at(linesNeeding(at.state, next));
      else if (!done.has(next)) {
        way.push({ state: next, left: madeFrom(next) });
        onWay.add(next);
      }
    }
  }
}

/** Adds the stage and all its direct and indirect dependencies to `reached`. */
export function reach(state: StagePlan, reached: Set<StagePlan>): void {
  const pending = [state];
  for (let at = pending.pop(); at; at = pending.pop()) {
    if (reached.has(at)) continue;
    reached.add(at);
    pending.push(...madeFrom(at));
  }
}
