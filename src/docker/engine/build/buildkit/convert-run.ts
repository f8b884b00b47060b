/** Conversion of RUN and its mounts to an operation (buildkit `dispatchRun`, `dispatchRunMounts`). */
import { BuildFailure } from '../dockerfile/failure.ts';
import { cleanPath, joinPath } from '../../../../lib/go-compat/index.ts';
import type { Instruction } from '../dockerfile/instructions.ts';
import { normalised } from '../dockerfile/platform.ts';
import type { Heredoc } from '../dockerfile/heredocs.ts';
import { parseMount, type MountSpec } from '../dockerfile/mount-flags.ts';
import { commandWords, commit, stepOf, type ConvertOptions, type Words } from './convert-state.ts';
import { llbNode, type ExecMount, type LlbNode } from './llb.ts';
import { shownName } from './shown-name.ts';
import type { StagePlan } from './stages.ts';
import { has, type Language } from '../dockerfile/dialect.ts';

type Run = Extract<Instruction, { kind: 'run' }>;

/** Proxy variables, matched case-insensitively. */
const PROXIES = ['http_proxy', 'https_proxy', 'ftp_proxy', 'no_proxy'];

export function dispatchRun(
  state: StagePlan,
  instruction: Run,
  options: ConvertOptions,
  words: Words,
): void {
  const { document } = instruction;
  const { dialect } = options;
  if (instruction.flags.includes('device')) throw deviceRefusal(dialect);
  const expand = has(dialect, 'mount variables') ? (text: string) => words.one(text) : undefined;
  const specs = instruction.mountFlags.map((flag) => parseMount(flag, dialect, expand));
  const inputs: (LlbNode | undefined)[] = [state.node];
  const hasOwnShell = document?.content.startsWith('#!') ?? false;
  const args = hasOwnShell
    ? [`${PIPES}/${document!.name}`]
    : commandWords(state, instruction.command);
  if (instruction.security === 'insecure')
    throw new BuildFailure('security.insecure is not allowed');
  const mounts = specs.map((mount, i) => {
    const source = state.sources.get(instruction)?.[i];
    return makeMount(state, mount, source, inputs, options);
  });
  if (hasOwnShell) mounts.push(scriptMount(document!, inputs));
  const { env, dir, user } = state;
  const shown = document
    ? `${instruction.original} (${summaryOf(document.content)})`
    : instruction.original;
  const masked = mounts.flatMap((mount) => (mount.env === undefined ? [] : `${mount.env}=****`));
  const node = llbNode(
    {
      kind: 'exec',
      args,
      env: [...env],
      cwd: dir === '' ? '/' : dir,
      user,
      network: instruction.network || options.network,
      extraHosts: options.extraHosts,
      ...(options.resources && { resources: options.resources }),
      mounts,
      ...foreignPlatform(state.runsOn || options.platform),
      proxy: proxyVariables(options),
    },
    inputs,
    {
      name: shownName(state, shown, { env: [...masked, ...env], dialect, raw: true }),
      ignoreCache: state.ignoreCache,
      step: stepOf(state, instruction),
      lines: instruction.lines,
    },
  );
  state.node = node;
  commit(state, `RUN ${historyWords(state, args).join(' ')} # buildkit`, true);
}

const deviceRefusal = ({ isLabs }: Language) =>
  isLabs
    ? new BuildFailure('not simulated: RUN --device')
    : new BuildFailure(
        'device feature is only supported in Dockerfile frontend 1.14.0-labs or later',
      );

/**
 * Returns the platform if it isn't the node's own, so that the same command for another platform counts as a
 * different build step.
 */
function foreignPlatform(platform: string): { readonly platform?: string } {
  const target = platform === '' ? HERE : normalised(platform);
  return target === HERE ? {} : { platform: target };
}
const HERE = 'linux/amd64';

/** The directory at which a `RUN <<EOF` script is mounted, if the script starts with a shebang line. */
const PIPES = '/dev/pipes';

function scriptMount({ name, content }: Heredoc, inputs: (LlbNode | undefined)[]): ExecMount {
  const file = { kind: 'mkfile', path: name, mode: 0o755, text: content, owner: '' } as const;
  const node = llbNode({ kind: 'file', actions: [file] }, [undefined], {
    name: '[internal] preparing inline document',
  });
  return {
    kind: 'bind',
    target: PIPES,
    from: inputs.push(node) - 1,
    source: '/',
    readOnly: true,
    id: '',
    sharing: 'shared',
    required: false,
    uid: 0,
    gid: 0,
    mode: 0o755,
  };
}

/** Shortens a heredoc to its first line, like BuildKit's `summarizeHeredoc`. */
function summaryOf(content: string): string {
  const [first = '', ...more] = content.trim().split('\n');
  return more.length === 0 ? first : `${first}...`;
}

/**
 * The command as the image history shows it, prefixed with the build arguments in declaration order
 * (BuildKit's `runCommandString`).
 */
function historyWords({ buildArgs, env }: StagePlan, args: readonly string[]): string[] {
  if (buildArgs.length === 0) return [...args];
  const shown = buildArgs.map(([name, value]) => {
    const set = env.find((entry) => entry.split('=')[0] === name);
    return set ?? `${name}=${value ?? ''}`;
  });
  return [`|${shown.length}`, ...shown, ...args];
}

function proxyVariables({ buildArgs, dialect }: ConvertOptions): string[] {
  const out: string[] = [];
  for (const name of has(dialect, 'all_proxy') ? [...PROXIES, 'all_proxy'] : PROXIES) {
    const given = [...buildArgs].findLast(([key]) => key.toLowerCase() === name)?.[1];
    if (given !== undefined && given !== '')
      out.push(`${name.toUpperCase()}=${given}`, `${name}=${given}`);
  }
  return out;
}

function makeMount(
  state: StagePlan,
  spec: MountSpec,
  source: StagePlan | undefined,
  inputs: (LlbNode | undefined)[],
  options: ConvertOptions,
): ExecMount {
  if (spec.type === 'secret' || spec.type === 'ssh') return secretMount(spec, state.dir);
  const clean = cleanPath(spec.target);
  const target = clean.startsWith('/') ? spec.target : joinPath('/', state.dir, spec.target);
  if (target === '/') throw new BuildFailure(`invalid mount target ${JSON.stringify(target)}`);
  let path = joinPath('/', spec.source);
  if (spec.from === '' && spec.type === 'bind') state.contextPaths.add(path);
  let node = spec.type === 'tmpfs' ? undefined : source?.node;
  if (spec.from === '' && spec.type === 'bind') node = options.context;
  const { uid, gid, mode } = spec;
  if (path === '/' && [uid, gid, mode].some((value) => value !== undefined)) {
    node = ownedFolder(node, spec);
    path = OWNED_FOLDER;
  }
  return {
    kind: spec.type,
    target,
    from: node ? inputs.push(node) - 1 : -1,
    source: path,
    readOnly: spec.readOnly,
    id: spec.type === 'cache' ? cacheId(spec, options) : '',
    ...(spec.size ? { size: spec.size } : {}),
    sharing: spec.sharing,
    required: false,
    uid: 0,
    gid: 0,
    mode: 0o755,
  };
}

function cacheId({ id, target }: MountSpec, { buildArgs }: ConvertOptions): string {
  const namespace = buildArgs.get('BUILDKIT_CACHE_MOUNT_NS');
  return (namespace ? `${namespace}/` : '') + (id || cleanPath(target));
}

const OWNED_FOLDER = '/cache';

/**
 * Creates the initial contents of a cache mount: a directory with the owner and mode that the mount requests
 * (`setCacheUIDGID`).
 */
function ownedFolder(below: LlbNode | undefined, spec: MountSpec): LlbNode {
  const { uid = 0, gid = 0, mode = 0o755 } = spec;
  const folder = { kind: 'mkdir', path: OWNED_FOLDER, mode, owner: `${uid}:${gid}` } as const;
  const name = '[internal] settings cache mount permissions';
  return llbNode({ kind: 'file', actions: [folder] }, [below], { name });
}

function secretMount(spec: MountSpec, dir: string): ExecMount {
  const secret = spec.type === 'secret';
  let { id, target } = spec;
  if (secret) {
    id ||= spec.source || baseName(target);
    if (target === '' && spec.env === undefined) target = `/run/secrets/${baseName(id)}`;
    if (/^[^/]/.test(target)) target = joinPath('/', dir, target);
  }
  return {
    kind: secret ? 'secret' : 'ssh',
    target,
    from: -1,
    source: '/',
    readOnly: true,
    id,
    sharing: 'shared',
    required: spec.required,
    uid: spec.uid ?? 0,
    gid: spec.gid ?? 0,
    mode: spec.mode ?? (secret ? 0o400 : 0o600),
    ...(secret && spec.env !== undefined && { env: spec.env }),
  };
}

function baseName(path: string): string {
  const clean = cleanPath(path);
  return clean.slice(clean.lastIndexOf('/') + 1);
}
