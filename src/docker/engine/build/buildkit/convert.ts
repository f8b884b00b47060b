/**
 * Conversion of a Dockerfile's stages to a build definition and an image (second half of buildkit
 * `dockerfile2llb/convert.go`). Each instruction changes the stage's state, its image, or both.
 */
import { parseDockerfile } from '../dockerfile/dockerfile.ts';
import { rejection } from '../../../../api/index.ts';
import {
  DETAILED_HISTORY,
  DOCKERFILE_FRONTEND,
  EXPOSE_HISTORY,
} from '../../../../api/versions/index.ts';
import { BuildFailure, placeFailure } from '../dockerfile/failure.ts';
import { normalised } from '../dockerfile/platform.ts';
import { goHealthFields, goQuoteHealth } from '../dockerfile/health-text.ts';
import { goList, goQuote, goQuoteList, joinPath } from '../../../../lib/go-compat/index.ts';
import { parseInstruction, type Instruction } from '../dockerfile/instructions.ts';
import { parsePortSpecs } from '../dockerfile/ports.ts';
import { parseSignal } from '../../containers/signal-names.ts';
import { dispatchCopy } from './convert-copy.ts';
import { dispatchRun } from './convert-run.ts';
import {
  Words,
  addEnvironment,
  commandWords,
  commit,
  stepOf,
  type ConvertOptions,
} from './convert-state.ts';
import { StepChecks } from '../lint/step-checks.ts';
import { copySpec } from './image-spec.ts';
import { llbNode } from './llb.ts';
import { shownName } from './shown-name.ts';
import { addSources, type BuildArg, type StagePlan } from './stages.ts';

const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/**
 * Converts each reachable Dockerfile stage into build operations, stored in that stage's state. The target
 * stage's state holds the result.
 */
export function convert(options: ConvertOptions): void {
  for (const state of options.plan.reachable) if (!state.base) beginStage(state, options);
  for (const state of options.plan.reachable) {
    if (state.base) inherit(state, state.base);
    if (state.index === undefined) continue;
    initialize(state, options);
    runTriggers(state, options);
    const { linter, dialect, ignored } = options;
    const checks = linter && new StepChecks(linter, dialect, ignored);
    for (const instruction of state.stage.instructions) {
      checks?.check(instruction, stageNow(state));
      placeFailure(instruction.lines, () => dispatch(state, instruction, options));
    }
  }
  const { image } = options.plan.target;
  const { config } = image;
  let first = options.plan.target;
  while (first.base) first = first.base;
  const platform = options.platform || first.platform;
  if (platform !== '')
    [image.os = 'linux', image.architecture = 'amd64'] = normalised(platform).split('/');
  if (options.labels.size === 0) return;
  config.Labels = { ...config.Labels, ...Object.fromEntries(options.labels) };
}

function stageNow(state: StagePlan) {
  return {
    env: state.env,
    args: state.buildArgs.map(([name]) => name),
    hasShell: (state.image.config.Shell ?? []).length > 0,
    hasWorkdir: state.workdirSet,
  };
}

function beginStage(state: StagePlan, options: ConvertOptions): void {
  const { forcePull, inRelease } = options;
  if (state.context?.folder !== undefined) state.node = options.folder(state.context);
  if (!state.isOnImage) return;
  const name = state.imageName;
  const digest = state.digest === '' || name.includes('@') ? '' : `@${state.digest}`;
  // Older frontends show a stage's base image without `:latest` if the Dockerfile gives no tag or digest.
  const plain =
    state.index !== undefined &&
    !inRelease(DOCKERFILE_FRONTEND).isModern &&
    !/[:@][^/]*$/.test(state.baseName);
  const base = plain ? name.replace(/:latest$/, '') : name;
  const shown = state.context
    ? `[context ${state.context.name}] ${base}${digest}`
    : shownName(state, `FROM ${base}${digest}`);
  const step = state.index === undefined ? '' : `${state.index}/from`;
  const platform = state.runsOn === '' ? {} : { platform: state.runsOn };
  state.node = llbNode({ kind: 'image', reference: name, forcePull, ...platform }, [], {
    name: shown,
    step,
    lines: state.stage.lines,
  });
}

function inherit(state: StagePlan, base: StagePlan): void {
  state.node = base.node;
  state.env = [...base.env];
  state.dir = base.dir;
  state.user = base.user;
  state.image = copySpec(base.image);
  state.workdirSet = base.workdirSet;
}

/** Initializes the stage from its base image's config. */
function initialize(state: StagePlan, _options: ConvertOptions): void {
  const { config } = state.image;
  const env = config.Env ?? [];
  if (!env.some((entry) => entry.startsWith('PATH=')))
    config.Env = [...env, `PATH=${DEFAULT_PATH}`];
  for (const entry of config.Env ?? []) {
    const mark = entry.indexOf('=');
    addEnvironment(
      state,
      mark < 0 ? entry : entry.slice(0, mark),
      mark < 0 ? '' : entry.slice(mark + 1),
    );
  }
  if (config.WorkingDir !== '') setDir(state, config.WorkingDir);
  else if (state.isScratch && !state.base) config.WorkingDir = '/';
  if (config.User !== '') state.user = config.User;
}

function runTriggers(state: StagePlan, options: ConvertOptions): void {
  const triggers = state.image.config.OnBuild ?? [];
  state.image.config.OnBuild = null;
  const { states } = options.plan;
  const byName = new Map<string, StagePlan>();
  for (const other of states) if (other.stage.name !== '') byName.set(other.stage.name, other);
  const named = options.inRelease(DOCKERFILE_FRONTEND).namesTriggers;
  if (named) state.total += triggers.length;
  state.isTriggered = named;
  const run = (trigger: string) => {
    const { lines } = parseDockerfile(trigger, options.dialect);
    if (lines.length !== 1) throw new BuildFailure('onbuild trigger should be a single expression');
    const instruction = parseInstruction(lines[0]!);
    addSources(state, instruction, [...states], byName);
    dispatch(state, instruction, options);
  };
  placeFailure(state.stage.lines, () => triggers.forEach(run));
  state.isTriggered = false;
}

// --- working directory

function setDir(state: StagePlan, path: string): void {
  state.dir = path.startsWith('/') ? path : joinPath(state.dir === '' ? '/' : state.dir, path);
}

// --- instructions

/** Stages are converted from top to bottom, so an instruction can read only from those above it. */
function refuseLaterStages(state: StagePlan, instruction: Instruction): void {
  const sources = state.sources.get(instruction) ?? [];
  const at = sources.findIndex((source) => (source?.index ?? -1) > state.index!);
  if (at < 0) return;
  const reason = rejection('later-stage', sources[at]!.shownName);
  if (instruction.kind === 'copy')
    throw new BuildFailure(
      `cannot copy from stage ${goQuote(instruction.from)}, ` +
        `it needs to be defined before current stage ${goQuote(state.shownName)}`,
    ).because(reason);
  if (instruction.kind !== 'run') return;
  const { from, target } = instruction.mounts[at]!;
  throw new BuildFailure(
    `cannot mount from stage ${goQuote(from)} to ${goQuote(target)}, ` +
      'stage needs to be defined before current command',
  ).because(reason);
}

function dispatch(state: StagePlan, instruction: Instruction, options: ConvertOptions): void {
  const words = new Words(state.env, options.dialect);
  const { config } = state.image;
  if (options.inRelease(DOCKERFILE_FRONTEND).isModern) refuseLaterStages(state, instruction);
  switch (instruction.kind) {
    case 'run':
      return dispatchRun(state, instruction, options, words);
    case 'add':
    case 'copy':
      return dispatchCopy(state, instruction, options, words);
    case 'workdir':
      return dispatchWorkdir(state, instruction, options, words);
    case 'env':
      return dispatchEnv(state, instruction, words);
    case 'arg':
      return dispatchArg(state, instruction, options, words);
    case 'cmd':
      config.Cmd = commandWords(state, instruction.command);
      config.ArgsEscaped = true;
      state.commandSet = true;
      return commit(state, `CMD ${goQuoteList(config.Cmd)}`, false);
    case 'entrypoint':
      config.Entrypoint = commandWords(state, instruction.command);
      if (!state.commandSet) config.Cmd = null;
      return commit(state, `ENTRYPOINT ${goQuoteList(config.Entrypoint)}`, false);
    case 'onbuild':
      config.OnBuild = [...(config.OnBuild ?? []), instruction.expression];
      return;
    default:
      commit(state, dispatchSetting(state, instruction, words, options), false);
  }
}

type Setting = Extract<
  Instruction,
  {
    kind:
      | 'label'
      | 'maintainer'
      | 'user'
      | 'stopsignal'
      | 'healthcheck'
      | 'expose'
      | 'volume'
      | 'shell';
  }
>;

/** Applies an instruction that changes a setting, such as LABEL, and returns its line for the image history. */
function dispatchSetting(
  state: StagePlan,
  instruction: Setting,
  words: Words,
  options: ConvertOptions,
): string {
  const { image } = state;
  const { config } = image;
  switch (instruction.kind) {
    case 'label': {
      const pairs = instruction.pairs.map((p) => [words.one(p.key), words.one(p.value)] as const);
      config.Labels = { ...config.Labels, ...Object.fromEntries(pairs) };
      return `LABEL ${pairs.map(([key, value]) => `${key}=${value}`).join(' ')}`;
    }
    case 'maintainer':
      image.author = instruction.text;
      return `MAINTAINER ${instruction.text}`;
    case 'user':
      config.User = words.one(instruction.text);
      state.user = config.User;
      return `USER ${config.User}`;
    case 'stopsignal': {
      const signal = words.one(instruction.text);
      if (!parseSignal(signal)) throw new BuildFailure(`Invalid signal: ${signal}`);
      config.StopSignal = signal;
      return `STOPSIGNAL ${signal}`;
    }
    case 'healthcheck':
      config.Healthcheck = { ...instruction.health };
      return `HEALTHCHECK ${(options.inRelease(DETAILED_HISTORY) ? goHealthFields : goQuoteHealth)(instruction.health)}`;
    case 'expose':
      return expose(state, instruction.words, words, options);
    case 'volume': {
      const paths = instruction.words.map((word) => words.one(word));
      if (paths.includes('')) throw new BuildFailure('VOLUME specified can not be an empty string');
      const added = Object.fromEntries(paths.map((path) => [path, {}]));
      config.Volumes = { ...config.Volumes, ...added };
      return `VOLUME ${goList(paths)}`;
    }
    case 'shell':
      config.Shell = [...instruction.words];
      return `SHELL ${goList(instruction.words)}`;
  }
}

function expose(
  { image }: StagePlan,
  specs: readonly string[],
  words: Words,
  { inRelease }: ConvertOptions,
): string {
  const ports = parsePortSpecs(specs.flatMap((word) => words.many(word)));
  const added = Object.fromEntries(ports.map((port) => [port, {}]));
  image.config.ExposedPorts = { ...image.config.ExposedPorts, ...added };
  return `EXPOSE ${inRelease(EXPOSE_HISTORY)(ports)}`;
}

function dispatchEnv(
  state: StagePlan,
  instruction: Extract<Instruction, { kind: 'env' }>,
  words: Words,
): void {
  const pairs = instruction.pairs.map((p) => [words.one(p.key), words.one(p.value)] as const);
  const env = [...(state.image.config.Env ?? [])];
  for (const [key, value] of pairs) {
    addEnvironment(state, key, value);
    const at = env.findIndex((entry) => entry.split('=')[0] === key);
    if (at < 0) env.push(`${key}=${value}`);
    else env[at] = `${key}=${value}`;
  }
  state.image.config.Env = env;
  commit(state, `ENV ${pairs.map(([key, value]) => `${key}=${value}`).join(' ')}`, false);
}

function dispatchArg(
  state: StagePlan,
  instruction: Extract<Instruction, { kind: 'arg' }>,
  { buildArgs, plan }: ConvertOptions,
  words: Words,
): void {
  const shown: string[] = [];
  for (const arg of instruction.args) {
    const key = words.one(arg.key);
    const preset = arg.value === undefined ? undefined : words.one(arg.value);
    shown.push(preset === undefined ? key : `${key}=${preset}`);
    const value = buildArgs.get(key) ?? preset ?? metaValue(plan.metaArgs, key);
    if (value !== undefined) addEnvironment(state, key, value);
    state.buildArgs.push([key, value]);
  }
  commit(state, `ARG ${shown.join(' ')}`, false);
}

function metaValue(metaArgs: readonly BuildArg[], key: string): string | undefined {
  return metaArgs.findLast(([name]) => name === key)?.[1];
}

function dispatchWorkdir(
  state: StagePlan,
  instruction: Extract<Instruction, { kind: 'workdir' }>,
  options: ConvertOptions,
  words: Words,
): void {
  const { config } = state.image;
  const requested = words.one(instruction.text);
  setDir(state, requested);
  state.workdirSet = true;
  const path = requested.startsWith('/') ? requested : joinPath('/', config.WorkingDir, requested);
  config.WorkingDir = path;
  if (path === '/') return commit(state, `WORKDIR ${path}`, false);
  const made = joinPath('/', path);
  const owner = config.User;
  // The WORKDIR step is cached even with `--no-cache`.
  state.node = llbNode(
    { kind: 'file', actions: [{ kind: 'mkdir', path: made, mode: 0o755, owner }] },
    [state.node],
    {
      name: shownName(state, instruction.original, { env: words.env, dialect: options.dialect }),
      step: stepOf(state, instruction),
      lines: instruction.lines,
    },
  );
  commit(state, `WORKDIR ${path}`, true);
}
