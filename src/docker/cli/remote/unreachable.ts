/** Errors for an engine that can't be reached (moby: client/request.go). */
import { EXPLAINS_CONNECTION } from '../../../api/versions/index.ts';
import type { Errno } from '../../../linux/kernel/index.ts';
import { inRelease } from '../release.ts';

export function unreachable(host: string, errno?: Errno): string {
  if (inRelease(EXPLAINS_CONNECTION)) {
    if (errno === 'EACCES')
      return `permission denied while trying to connect to the docker API at ${host}`;
    if (errno === 'ENOENT')
      return (
        `failed to connect to the docker API at ${host}; check if the path is correct and if the daemon is running: ` +
        `dial unix ${host.slice('unix://'.length)}: connect: no such file or directory`
      );
  }
  return `Cannot connect to the Docker daemon at ${host}. Is the docker daemon running?`;
}
