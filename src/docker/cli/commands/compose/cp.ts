/** `docker compose cp` (docker/compose: cmd/compose/cp.go). */
import { exactly } from '../../command.ts';
import { open } from '../../client.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import {
  nameOf,
  oneContainer,
  projectContainers,
  type Container,
} from '../../compose/converge/containers.ts';
import type { Session } from '../../compose/converge/session.ts';
import { typed } from '../../compose/converge/typed.ts';
import { CliError, ifPossible } from '../../errors.ts';
import { DRY_RUN_PREFIX } from '../../progress/index.ts';
import { containerCp } from '../container/cp.ts';
import { composeCommand } from './define.ts';

export const composeCp = composeCommand({
  name: 'cp',
  usage:
    '[OPTIONS] SERVICE:SRC_PATH DEST_PATH|-\n\tdocker compose cp [OPTIONS] SRC_PATH|- SERVICE:DEST_PATH',
  summary: 'Copy files/folders between a service container and the local filesystem',
  args: exactly(2),
  completes: ['compose-service'],
  flags: [
    { name: 'all', type: 'bool', help: 'Include containers created by the run command' },
    {
      name: 'archive',
      short: 'a',
      type: 'bool',
      help: 'Archive mode (copy all uid/gid information)',
    },
    {
      name: 'follow-link',
      short: 'L',
      type: 'bool',
      help: 'Always follow symbol link in SRC_PATH',
    },
    { name: 'index', type: 'int', help: 'Index of the container if service has multiple replicas' },
  ],
  *run(session) {
    const { flags, args } = session;
    const [from = '', to = ''] = args;
    if (from === '') throw new CliError('source can not be empty');
    if (to === '') throw new CliError('destination can not be empty');
    const project = yield* session.projectName();
    const [source, sourcePath] = splitArgument(from);
    const [target, targetPath] = splitArgument(to);
    const words = [
      ...(flags.bool('archive') ? ['--archive'] : []),
      ...(flags.bool('follow-link') ? ['--follow-link'] : []),
    ];
    yield* session.shown(
      'copy',
      (function* () {
        if (source !== '' && target !== '')
          throw new CliError('copying between services is not supported');
        if (source === '' && target === '') throw new CliError('unknown copy direction');
        const containers = yield* targets(session, project, source || target);
        const own = source === '' ? containers : containers.slice(0, 1);
        yield* session.together(own, function* (container) {
          const id = nameOf(container);
          const what =
            source === ''
              ? `${sourcePath} to ${id}:${targetPath}`
              : `${id}:${sourcePath} to ${targetPath}`;
          const described = (state: string) =>
            session.compose.reportsResources
              ? { text: state, statusText: what }
              : { text: `copy ${what}`, statusText: state };
          const inside = (path: string) => `${container.Id}:${path}`;
          yield* session.event({ id, status: 'working', ...described('Copying') });
          const both =
            source === '' ? [sourcePath, inside(targetPath)] : [inside(sourcePath), targetPath];
          if (session.isDryRun) yield* lookOnly(container.Id, source === '' ? '' : sourcePath);
          else yield* typed(session, containerCp, [...words, '--', ...both]);
          yield* session.event({ id, status: 'done', ...described('Copied') });
        });
      })(),
    );
  },
});

/**
 * Checks that a path exists in the container, for a dry run. For a copy into a container, `path` is '', because
 * real Compose doesn't check the destination.
 */
function* lookOnly(id: string, path: string): Sys<void> {
  const stat = open('HEAD', `/containers/${id}/archive`, { query: { path } });
  const opened = yield* ifPossible(stat);
  if (!opened)
    throw new CliError(` ${DRY_RUN_PREFIX} Could not find the file ${path} in container ${id}`);
  yield* sys.close(opened.fd);
}

function* targets(session: Session, project: string, service: string): Sys<Container[]> {
  const index = session.flags.number('index');
  if (index > 0) return [yield* oneContainer(project, service, { all: true, index })];
  const oneOff = session.flags.bool('all') ? 'include' : 'exclude';
  const found = yield* projectContainers(project, { all: true, oneOff, services: [service] });
  if (found.length === 0) throw new CliError(`no container found for service "${service}"`);
  return found;
}

/** Splits an argument into service and path. A host path has no service. */
function splitArgument(text: string): readonly [service: string, path: string] {
  const colon = text.indexOf(':');
  if (text.startsWith('/') || text.startsWith('.') || colon < 0) return ['', text];
  return [text.slice(0, colon), text.slice(colon + 1)];
}
