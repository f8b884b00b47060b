/**
 * A container's namespaces: new ones, the host's, or another container's (moby `daemon/oci_linux.go:
 * WithNamespaces`).
 */
import { isApiError, type ApiError } from '../../../api/index.ts';
import type {
  Cgroup,
  IpcNamespace,
  Namespaces,
  NetworkNamespace,
  PidNamespace,
} from '../../../linux/kernel/index.ts';
import type { EngineCore } from '../core.ts';
import type { Container } from './container.ts';

/**
 * Returns the container whose namespace is shared, for a mode such as `--pid container:NAME`. Returns
 * undefined for other modes.
 */
function joined(core: EngineCore, mode: string): Container | ApiError | undefined {
  if (!mode.startsWith('container:')) return undefined;
  const other = core.container(mode.slice('container:'.length));
  if (isApiError(other) || (other.running && !other.restarting)) return other;
  const message = other.restarting
    ? `container ${other.id} is restarting`
    : `container ${other.id} is not running`;
  return { status: 409, message };
}

export function pidNamespaceOf(core: EngineCore, container: Container): PidNamespace | ApiError {
  const { PidMode: mode } = container.hostConfig;
  if (mode === 'host') return core.kernel.namespaces.pid;
  const other = joined(core, mode);
  if (isApiError(other)) return other;
  return other?.running?.namespaces.pid ?? core.kernel.newPidNamespace();
}

export function ipcNamespaceOf(core: EngineCore, container: Container): IpcNamespace | ApiError {
  const { IpcMode: mode } = container.hostConfig;
  if (mode === 'host') return core.kernel.namespaces.ipc;
  if (!/^(|none|private|shareable|container:.*)$/.test(mode))
    return { status: 400, message: `Invalid IPC mode: ${mode}` };
  const other = joined(core, mode);
  if (!other) return core.kernel.newIpcNamespace();
  const refuse = (id: string, reason: string): ApiError => ({
    status: 409,
    message: `can't join IPC of container ${id}: ${reason}`,
  });
  if (isApiError(other)) return refuse(mode.slice('container:'.length), other.message);
  if (other.hostConfig.IpcMode === 'shareable') return other.running!.namespaces.ipc;
  const hint = 'hint: use IpcMode:shareable for the donor container';
  return refuse(other.id, `non-shareable IPC (${hint})`);
}

export function namespacesOf(
  core: EngineCore,
  container: Container,
  made: Pick<Namespaces, 'mnt' | 'pid' | 'ipc'> & { readonly cgroup: Cgroup },
  network: NetworkNamespace | undefined,
): Namespaces {
  const { kernel } = core;
  const own = kernel.namespaces;
  const { hostConfig, config } = container;
  const uts = hostConfig.UTSMode === 'host' ? own.uts : kernel.newUtsNamespace(config.Hostname);
  if (uts !== own.uts && config.Domainname !== '') uts.domainname = config.Domainname;
  const net = container.networkMode === 'host' ? own.net : network;
  const isPrivate = hostConfig.CgroupnsMode === 'private';
  const cgroup = isPrivate ? kernel.newCgroupNamespace(made.cgroup) : own.cgroup;
  return { ...made, net, uts, user: own.user, cgroup };
}
