/** `--sysctl`: kernel settings, which are applied to a container's namespaces before its command starts. */
import { wordTable } from '../../../lib/base/index.ts';
import type { ApiError } from '../../../api/index.ts';
import { attempt, SysError, presetSysctl, type Namespaces } from '../../../linux/kernel/index.ts';
import { errnoWords } from '../errno-words.ts';
import { startFailure } from './command.ts';
import type { Container } from './container.ts';
import { cleanPath } from '../../../lib/go-compat/index.ts';

/** Sysctls that the daemon sets for every container with its own network namespace (moby `oci.WithSysctls`). */
const OF_EVERY_CONTAINER: Readonly<Record<string, string>> = wordTable({
  'net.ipv4.ip_unprivileged_port_start': '0',
  'net.ipv4.ping_group_range': '0 2147483647',
});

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
