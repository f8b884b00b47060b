/**
 * Startup of a container's main process: sandbox, mounts, user and command, in the order in which dockerd and
 * runc detect errors (moby `daemon/start.go`, `daemon/oci_linux.go`).
 */
import {
  FOLDER_COMMAND,
  JOINS_NETWORKS_LAST,
  NETWORKING_FAILED,
} from '../../../api/versions/index.ts';
import { isApiError, type ApiError } from '../../../api/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import {
  describeExec,
  joinCommand,
  attempt,
  SysError,
  type Kernel,
  type NetworkNamespace,
} from '../../../linux/kernel/index.ts';
import { startWithShim } from '../background.ts';
import { writeContainerFile, type EngineCore } from '../core.ts';
import { errnoWords } from '../errno-words.ts';
import { cgroupFlaw, makeCgroup, setLimits } from './cgroups.ts';
import { findCommand, environmentOf, startFailure } from './command.ts';
import type { Container, RunningPart } from './container.ts';
import { linkEnvironment, linkFlaw } from './links.ts';
import type { StartedSandbox } from '../network/contract.ts';
import { logDriverFlaw } from './log-drivers.ts';
import { openLogFile } from './log-file.ts';
import { logFlaw } from './log-rotation.ts';
import { ipcNamespaceOf, namespacesOf, pidNamespaceOf } from './namespaces.ts';
import { privilegesOf } from './privileges.ts';
import { MountFailure } from './kernel-mounts.ts';
import { CONTAINER_INIT, mountContainer } from './rootfs.ts';
import { profileFlaw } from './seccomp.ts';
import { Stdio, type StdioOwner } from './stdio.ts';
import { resolveGroup, resolveUser } from './users.ts';
import { applySysctls } from './sysctls.ts';
import { checkSysctls } from './validate-modes.ts';
import { mountVolumes, unmountVolumes } from './volume-use.ts';
import { makeWorkingDir } from './working-dir.ts';
import { userOf, forcedApp, forMissingCommand } from '../placeholders/containers.ts';
import { withStartDefaults } from '../settings.ts';
import { isForeignProgram } from './architecture.ts';

/** The prefix that `--init` adds to the command. The binary is bind-mounted into the container. */
const INIT_COMMAND: readonly string[] = [CONTAINER_INIT, '--'];

/** The terminal size until the client sets one. */
const DEFAULT_SIZE = { cols: 80, rows: 24 };

const CREATE =
  'failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process';

/** The maximum length of a hostname (Linux's `__NEW_UTS_LEN`). */
const HOSTNAME_MAX = 64;
const LONG_HOSTNAME = startFailure({
  reason: 'error during container init: sethostname: invalid argument',
  exitCode: 128,
});

export interface Launched {
  readonly running: RunningPart;
  readonly stdio: Stdio;
}
export interface LaunchFailure {
  readonly error: ApiError;
  readonly exitCode: number;
}

export function isLaunchFailure(result: Launched | LaunchFailure): result is LaunchFailure {
  return 'error' in result;
}

export function launch(
  core: EngineCore,
  container: Container,
  owner: StdioOwner,
): Launched | LaunchFailure {
  container.hasBeenStarted = true;
  container.log.reopen();
  const flaw =
    logFlaw(container.hostConfig.LogConfig) ??
    logDriverFlaw(core, container) ??
    linkFlaw(container);
  if (flaw) return { error: flaw, exitCode: 128 };
  openLogFile(core, container);
  const { networks } = core;
  const sandbox = core.inRelease(JOINS_NETWORKS_LAST)
    ? networks.openContainer(container.id)
    : networks.startContainer(container.id);
  if (isApiError(sandbox)) {
    // With `--network container:NAME`, no network is set up, so the error is returned as is. Other errors are
    // worded as a network setup failure.
    const isShared = container.networkMode.startsWith('container:');
    return { error: isShared ? sandbox : networkFailure(core, sandbox), exitCode: 128 };
  }
  container.hostPorts = sandbox.ports;
  container.hasHostname = true;
  const network = core.stack.namespaceOf(sandbox.namespace);
  const unmountable = mountVolumes(core, container);
  if (unmountable) return { error: unmountable, exitCode: 128 };
  const result = launchIn(core, container, owner, network, sandbox);
  if (isLaunchFailure(result)) unmountVolumes(core, container);
  return result;
}

/** The error for a start that failed during network setup. */
export function networkFailure(core: EngineCore, { status, message }: ApiError): ApiError {
  return { status, message: core.inRelease(NETWORKING_FAILED) + message };
}

/** Connects the container to its networks, in Docker releases that do so only once its process is ready. */
function joinNetworks(core: EngineCore, container: Container): LaunchFailure | undefined {
  const mode = container.networkMode;
  const hasOwn = mode !== 'host' && !mode.startsWith('container:');
  if (!hasOwn || !core.inRelease(JOINS_NETWORKS_LAST)) return undefined;
  const joined = core.networks.startContainer(container.id);
  if (isApiError(joined)) return { error: networkFailure(core, joined), exitCode: 128 };
  container.hostPorts = joined.ports;
  core.filesChanged(container.id, joined.hosts ?? '', joined.resolvConf);
  return undefined;
}

function launchIn(
  core: EngineCore,
  container: Container,
  owner: StdioOwner,
  network: NetworkNamespace | undefined,
  sandbox: StartedSandbox,
): Launched | LaunchFailure {
  const refused = writeFiles(core, container, sandbox.hosts, sandbox.resolvConf);
  if (refused) return { error: refused, exitCode: 128 };
  try {
    return startProcess(core, container, owner, network);
  } catch (error) {
    if (error instanceof MountFailure) return error;
    if (!(error instanceof SysError)) throw error;
    const failure = { reason: errnoWords(error.errno), exitCode: 128 } as const;
    return { error: startFailure(failure), exitCode: 128 };
  }
}

function writeFiles(
  core: EngineCore,
  container: Container,
  hosts: string | undefined,
  resolvConf: string | undefined,
): ApiError | undefined {
  const { kernel } = core;
  if (container.networkMode.startsWith('container:')) return shareFiles(core, container);
  const ofHost = container.networkMode === 'host';
  container.hostsText = hosts ?? (ofHost ? machineFile(kernel, '/etc/hosts') : '');
  container.resolvConfText = resolvConf ?? (ofHost ? machineFile(kernel, '/etc/resolv.conf') : '');
  const files = {
    hostname: `${container.config.Hostname}\n`,
    hosts: container.hostsText,
    'resolv.conf': container.resolvConfText,
  };
  for (const [file, text] of Object.entries(files)) {
    const written = attempt(() => writeContainerFile(core, container.id, file, text));
    if (!(written instanceof SysError)) continue;
    const path = `/var/lib/docker/containers/${container.id}/${file}`;
    const evidence = { kind: 'file-failed', path, errno: written.errno } as const;
    return { status: 500, message: `open ${path}: ${errnoWords(written.errno)}`, evidence };
  }
  return undefined;
}

/** Gives a container the hostname and network files of the container whose network it shares. */
function shareFiles(core: EngineCore, container: Container): ApiError | undefined {
  const other = core.container(container.networkMode.slice('container:'.length));
  if (isApiError(other)) return other;
  container.filesOf = other.filesOf;
  container.config.Hostname = other.config.Hostname;
  container.config.Domainname = other.config.Domainname;
  return undefined;
}

function machineFile(kernel: Kernel, path: string): string {
  const text = attempt(() => {
    const { inode } = kernel.find(path);
    return decodeUtf8(inode.fs.read(inode, 0, inode.fs.stat(inode).size));
  });
  return text instanceof SysError ? '' : text;
}

function startProcess(
  core: EngineCore,
  container: Container,
  owner: StdioOwner,
  network: NetworkNamespace | undefined,
): Launched | LaunchFailure {
  const { kernel } = core;
  const { config, hostConfig } = container;
  const user = resolveUser(container.fs, userOf(core, container));
  if (isApiError(user)) return { error: user, exitCode: 128 };
  const flaw = checkSettings(core, container);
  if (flaw) return { error: flaw, exitCode: 128 };
  const pids = pidNamespaceOf(core, container);
  if (isApiError(pids)) return { error: pids, exitCode: 128 };
  const ipc = ipcNamespaceOf(core, container);
  if (isApiError(ipc)) return { error: ipc, exitCode: 128 };
  const cgroup = makeCgroup(core, container);
  const seen = { pid: pids, ipc, cgroup };
  const { namespace, terminals } = mountContainer(core, container, seen);
  const namespaces = namespacesOf(core, container, { ...seen, mnt: namespace }, network);
  if (config.Hostname.length > HOSTNAME_MAX) return { error: LONG_HOSTNAME, exitCode: 128 };
  const unset = applySysctls(container, namespaces);
  if (unset) return unset;
  const cwd = config.WorkingDir === '' ? '/' : config.WorkingDir;
  makeWorkingDir(container.fs, cwd);
  const env = containerEnvironment(container, user.home, linkEnvironment(core, container));
  container.hasRunLog = true;
  const command = [container.path, ...container.args];
  if (hostConfig.Init ?? core.settings.init) command.unshift(...INIT_COMMAND);
  const folderWords = core.inRelease(FOLDER_COMMAND);
  const path = findCommand(kernel, namespace, command[0]!, env, cwd, folderWords);
  const isMissing = typeof path !== 'string' && path.exitCode === 127;
  const app =
    forcedApp(core, container) ?? (isMissing && forMissingCommand(core, container, command[0]!));
  if (typeof path !== 'string' && !app) {
    const evidence = describeExec(kernel.walker(namespace), command, env, cwd);
    return { error: startFailure({ ...path, evidence }), exitCode: path.exitCode };
  }
  const unjoined = joinNetworks(core, container);
  if (unjoined) return unjoined;
  setLimits(core, container, cgroup);
  const stdio = new Stdio(owner);
  const files = stdio.open(kernel, {
    tty: config.Tty,
    stdin: config.OpenStdin,
    ...(container.consoleSize ?? DEFAULT_SIZE),
    terminals,
  });
  const { pid, shimPid } = startWithShim(kernel, container.id, {
    ...(typeof path === 'string' && !app ? { path } : { program: 'placeholder', image: app }),
    argv: command,
    isForeign: typeof path === 'string' && isForeignProgram(core, container, namespace, path),
    env,
    cwd,
    ...privilegesOf(core, container.fs, withStartDefaults(core.settings, hostConfig), user),
    namespaces,
    stdio: files,
    cgroup,
    listener: stdio,
  });
  if (isInForeground(container)) joinCommand(kernel.process(pid));
  skipRuncThreadPids(kernel, pid);
  const { terminal, input } = stdio;
  const startedAt = core.runtime.now;
  const running = { pid, shimPid, namespaces, terminals, cgroup, terminal, input, startedAt };
  return { running, stdio };
}

/** Number of PIDs that runc's threads use up in the container's namespace before runc execs the command. */
const RUNC_THREADS = 5;

export function skipRuncThreadPids(kernel: Kernel, pid: number): void {
  const process = kernel.process(pid);
  const inner = process?.pid.namespace;
  if (process && inner?.parent) inner.skipTo(process.pid.in(inner) + RUNC_THREADS);
}

/**
 * Builds a container's environment. PATH, HOSTNAME, TERM and HOME are listed before the variables from the
 * container's config (moby `CreateDaemonEnvironment`).
 */
export function containerEnvironment(
  container: Container,
  home: string,
  links: Readonly<Record<string, string>> = {},
): Record<string, string> {
  const { config } = container;
  return {
    PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
    HOSTNAME: config.Hostname,
    ...(config.Tty ? { TERM: 'xterm' } : {}),
    ...links,
    ...environmentOf(config.Env ?? []),
    HOME: environmentOf(config.Env ?? [])['HOME'] ?? home,
  };
}

const checkSettings = (core: EngineCore, container: Container) =>
  checkGroups(container) ??
  checkSysctls(container.hostConfig) ??
  checkCgroup(core, container) ??
  profileFlaw(container.hostConfig.SecurityOpt);

function checkGroups(container: Container): ApiError | undefined {
  for (const group of container.hostConfig.GroupAdd ?? []) {
    if (resolveGroup(container.fs, group) !== undefined) continue;
    const message = `Unable to find group ${group}: no matching entries in group file`;
    return { status: 500, message };
  }
  return undefined;
}

function checkCgroup(core: EngineCore, container: Container): ApiError | undefined {
  const flaw = cgroupFlaw(core, container);
  return flaw === undefined ? undefined : { status: 500, message: `${CREATE}: ${flaw}: unknown` };
}

/** Whether a container is part of the user's command. The services of `docker compose up` aren't. */
function isInForeground({ attachments, config }: Container): boolean {
  return attachments.size > 0 && config.Labels?.['com.docker.compose.oneoff'] !== 'False';
}
