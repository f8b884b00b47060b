/**
 * Validation of options that conflict with shared namespaces (moby `runconfig/hostconfig.go` and
 * `runconfig/errors.go`). Most checks run while the request is decoded.
 */
import type { ApiError } from '../../../api/index.ts';
import type { CreateRequest, HostConfig } from './host-config.ts';

function conflict(what: string): ApiError {
  return { status: 400, message: `conflicting options: ${what}` };
}

export function validateModes(request: CreateRequest): ApiError | undefined {
  const host: Partial<HostConfig> = request.HostConfig ?? {};
  const mode = host.NetworkMode ?? '';
  const ofContainer = mode.startsWith('container:');
  if (mode === 'container:' || mode === 'container')
    return {
      status: 400,
      message: 'Invalid network mode: invalid container format container:<name|id>',
    };
  const cgroups = host.CgroupnsMode ?? '';
  if (!['', 'private', 'host'].includes(cgroups))
    return { status: 400, message: `invalid cgroup namespace mode: ${cgroups}` };
  const hostname = request.Hostname ?? '';
  if (ofContainer && hostname !== '') return conflict('hostname and the network mode');
  if (host.UTSMode === 'host' && hostname !== '') return conflict('hostname and the UTS mode');
  const undefinedBehavior = "can't be used with links. This would result in undefined behavior";
  const hasLinks = (host.Links ?? []).length > 0;
  if (mode === 'host' && hasLinks) return conflict(`host type networking ${undefinedBehavior}`);
  if (!ofContainer) return macConflict(request, mode);
  if (hasLinks) return conflict(`container type network ${undefinedBehavior}`);
  if ((host.Dns ?? []).length > 0) return conflict('dns and the network mode');
  if ((host.ExtraHosts ?? []).length > 0)
    return conflict('custom host-to-IP mapping and the network mode');
  const mac = macConflict(request, mode);
  if (mac) return mac;
  if (Object.keys(host.PortBindings ?? {}).length > 0 || host.PublishAllPorts)
    return conflict('port publishing and the container type network mode');
  if (Object.keys(request.ExposedPorts ?? {}).length > 0)
    return conflict('port exposing and the container type network mode');
  return undefined;
}

/**
 * The error for an invalid namespace mode (moby `verifyPlatformContainerSettings`). 20.10 detects it only at
 * start.
 */
export function namespaceFlaw(host: Partial<HostConfig>): ApiError | undefined {
  const { IpcMode: ipc = '', PidMode: pid = '', UTSMode: uts = '' } = host;
  const refuse = (kind: string, mode: string) => ({
    status: 400,
    message: `invalid ${kind} mode: ${mode}`,
  });
  if (!/^(|none|private|host|shareable|container:.*)$/s.test(ipc)) return refuse('IPC', ipc);
  if (!/^(|host|container:.+)$/s.test(pid)) return refuse('PID', pid);
  return /^(|host)$/.test(uts) ? undefined : refuse('UTS', uts);
}

function macConflict(request: CreateRequest, mode: string): ApiError | undefined {
  const shared = mode === 'host' || mode.startsWith('container:');
  return shared && (request.MacAddress ?? '') !== ''
    ? conflict('mac-address and the network mode')
    : undefined;
}

/** runc's check at the start (`validate.sysctl`). A name's prefix determines the namespace it belongs to. */
export function checkSysctls(host: Partial<HostConfig>): ApiError | undefined {
  for (const name of Object.keys(host.Sysctls ?? {})) {
    const reason = sysctlRefusal(host, name);
    if (reason === undefined) continue;
    const where = 'failed to create shim task: OCI runtime create failed: runc create failed';
    const message = `${where}: sysctl ${JSON.stringify(name)} ${reason}: unknown`;
    return { status: 500, message };
  }
  return undefined;
}

function sysctlRefusal(host: Partial<HostConfig>, name: string): string | undefined {
  if (name.startsWith('net.'))
    return host.NetworkMode === 'host' ? 'not allowed in host network namespace' : undefined;
  if (!/^(fs\.mqueue\.|kernel\.(msg|sem|shm))/.test(name))
    return 'is not in a separate kernel namespace';
  return host.IpcMode === 'host' ? 'is not allowed in the hosts ipc namespace' : undefined;
}
