/**
 * `--sysctl`: the kernel settings a container may set (runc `validate.sysctl`), and their application to its
 * namespaces before its command starts.
 */
import { wordTable } from '../../../lib/base';
import type { ApiError } from '../../../api';
import { attempt, SysError, presetSysctl, type Namespaces } from '../../../linux/kernel';
import { errnoWords } from '../errno-words';
import { startFailure } from './command';
import type { Container } from './container';
import { cleanPath } from '../../../lib/go-compat';

/** Sysctls that the daemon sets for every container with its own network namespace (moby `oci.WithSysctls`). */
const OF_EVERY_CONTAINER: Readonly<Record<string, string>> = wordTable({
  'net.ipv4.ip_unprivileged_port_start': '0',
  'net.ipv4.ping_group_range': '0 2147483647',
});

/** Validates sysctls. A name's prefix determines the namespace it belongs to. */
export function checkSysctls(container: Container): ApiError | undefined {
  for (const name of Object.keys(container.hostConfig.Sysctls ?? {})) {
    const reason = refusal(container, name);
    if (reason === undefined) continue;
    const where = 'failed to create shim task: OCI runtime create failed: runc create failed';
    const message = `${where}: sysctl ${JSON.stringify(name)} ${reason}: unknown`;
    return { status: 500, message };
  }
  return undefined;
}

function refusal({ hostConfig, networkMode }: Container, name: string): string | undefined {
  if (name.startsWith('net.'))
    return networkMode === 'host' ? 'not allowed in host network namespace' : undefined;
  if (!/^(fs\.mqueue\.|kernel\.(msg|sem|shm))/.test(name))
    return 'is not in a separate kernel namespace';
  return hostConfig.IpcMode === 'host' ? 'is not allowed in the hosts ipc namespace' : undefined;
}

/**
 * True if a volume is mounted at the container's root, as with `-v /` and `-v ''`. The empty volume then
 * hides everything, including /proc.
 */
function coversRoot({ mounts }: Container): boolean {
  return mounts.some(({ point }) => cleanPath(`/${point.Destination}`) === '/');
}

/** Writes the sysctls as runc's init does. An unknown name or a rejected value fails the start. */
export function applySysctls(
  container: Container,
  namespaces: Namespaces,
): { readonly error: ApiError; readonly exitCode: number } | undefined {
  const own = container.hostConfig.Sysctls ?? {};
  const preset = container.networkMode === 'host' ? {} : OF_EVERY_CONTAINER;
  for (const [name, value] of Object.entries({ ...preset, ...own })) {
    const path = name.replaceAll('.', '/');
    const set = coversRoot(container)
      ? new SysError('ENOENT')
      : attempt(() => presetSysctl(namespaces, path, value));
    if (!(set instanceof SysError)) continue;
    const unknown = set.errno === 'ENOENT';
    const file = `${unknown ? 'open' : 'write'} /proc/sys/${path}`;
    const reason = `error during container init: ${file}: ${errnoWords(set.errno)}`;
    const exitCode = unknown ? 127 : 128;
    return { error: startFailure({ reason, exitCode }), exitCode };
  }
  return undefined;
}
