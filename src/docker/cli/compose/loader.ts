/** The loader of `docker compose`, for use without a node. Call it inside `withRelease`. */
import type { EvidenceFact } from '../../../api/index.ts';
import { API, COMPOSE } from '../../../api/versions/index.ts';
import { NO_BYTES } from '../../../lib/base/index.ts';
import { SysError, type Sys, type Syscall } from '../../../linux/kernel/index.ts';
import { inRelease } from '../release.ts';
import { requestWith } from './converge/container-config.ts';
import { readProject } from './load-project.ts';
import type { Project, ProjectOptions, ServiceConfig } from './project.ts';

export { COMPOSE_SPEC, type Rule as ComposeRule } from './model/schema.ts';

export interface Outside {
  readonly cwd: string;
  /** A file's contents, by its absolute path. Without `isOpened`, the loader only asks whether it exists. */
  read(path: string, isOpened: boolean): Uint8Array | undefined;
  warn(this: void, text: string, fact?: EvidenceFact): void;
}

/** Loads a project. The services' env files aren't read. */
export function projectFrom(options: ProjectOptions, outside: Outside): Project {
  return run(readProject(options, outside.warn, { readsEnvFiles: 'never' }), outside);
}

/** The request that would create a service's first container, without its labels and links. */
export function requestFor(project: Project, service: ServiceConfig, outside: Outside) {
  const session = { separator: '-', compose: inRelease(COMPOSE) } as const;
  const choice = { session, project, service, number: 1, links: [], useAliases: true };
  const options = { useAliases: true, labels: {} };
  return run(requestWith(choice, inRelease(API).version, [], options), outside).body;
}

/** Answers a program's system calls itself. What the program prints is dropped. */
function run<T>(program: Sys<T>, outside: Outside): T {
  let unread = NO_BYTES;
  const answer = (request: Syscall): unknown => {
    if (request.call === 'getcwd') return outside.cwd;
    if (request.call === 'clock') return { unixUs: 0 };
    if (request.call === 'read') {
      const bytes = unread;
      unread = NO_BYTES;
      return bytes;
    }
    if (request.call !== 'open' && request.call !== 'stat') return undefined;
    const isOpened = request.call === 'open';
    const isFile = isOpened || (request.follow && request.path.startsWith('/'));
    const bytes = isFile ? outside.read(request.path, isOpened) : undefined;
    if (!bytes) return new SysError('ENOENT');
    if (!isOpened) return { type: 'file' };
    unread = bytes;
    return 3;
  };
  let step = program.next();
  while (!step.done) {
    const result = answer(step.value);
    step = result instanceof SysError ? program.throw(result) : program.next(result as never);
  }
  return step.value;
}
