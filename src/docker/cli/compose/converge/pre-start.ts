/** `pre_start` hooks: init containers that must succeed before a service starts (pkg/compose/pre_start.go). */
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Project, ServiceConfig } from '../index.ts';
import { fetchJson, open, post, remove } from '../../client.ts';
import { CliError, ifPossible } from '../../errors.ts';
import { environmentOf, networkSettings } from './container-config.ts';
import { listContainers, projectFilter, type Container } from './containers.ts';
import { readHookOutput, type HookLog } from './hooks.ts';
import { LABEL } from './labels.ts';
import { apiVersion, imageOf } from './names.ts';
import type { Session } from './session.ts';

const discard = (id: string) =>
  ifPossible(remove(`/containers/${id}`, { query: { force: 1, v: 1 } }));

/** Removes the containers that failed hooks left for inspection. */
export function* removeHookContainers(project: string, service: string): Sys<void> {
  const filters = [
    projectFilter(project),
    ['label', `${LABEL.service}=${service}`],
    ['label', `${LABEL.hook}=pre_start`],
  ] as const;
  for (const { Id } of yield* listContainers(filters, true)) yield* discard(Id);
}

/** Runs the hooks in order, with the service's networks and the volumes of `replica`. */
export function* runPreStart(
  session: Session,
  project: Project,
  service: ServiceConfig,
  replica: Container,
  log: HookLog | undefined,
): Sys<void> {
  const { name, pre_start: hooks = [] } = service;
  const unsupported = hooks.findIndex((hook) => hook.per_replica);
  if (unsupported >= 0)
    throw new CliError(
      `service "${name}" pre_start[${unsupported}]: per_replica is not yet supported; remove per_replica or set it to false`,
    );
  if (session.isDryRun) return;
  yield* removeHookContainers(project.name, name);
  const choice = { session, project, service, number: 0, links: [], useAliases: true };
  const { mode, endpoints } = networkSettings(choice, yield* apiVersion());
  for (const [at, hook] of hooks.entries()) {
    const body = {
      Image: hook.image || imageOf(service, project, session),
      Cmd: hook.command,
      User: hook.user,
      WorkingDir: hook.working_dir,
      Env: [...environmentOf(service), ...environmentOf(hook)],
      Labels: {
        [LABEL.project]: project.name,
        [LABEL.service]: name,
        [LABEL.version]: session.compose.version,
        [LABEL.hook]: 'pre_start',
      },
      HostConfig: { Privileged: hook.privileged, VolumesFrom: [replica.Id], NetworkMode: mode },
      NetworkingConfig: { EndpointsConfig: endpoints },
    };
    const { Id } = yield* post<{ Id: string }>('/containers/create', { body });
    let failure: string | undefined;
    try {
      failure = yield* runToEnd(Id, `${name} pre_start[${at}] ->`, log);
    } finally {
      if (failure === undefined) yield* discard(Id);
    }
    if (failure !== undefined)
      throw new CliError(
        `service "${name}" pre_start[${at}] ${failure} (hook container ${Id.slice(0, 12)} retained for inspection)`,
      );
  }
}

/** Returns how the container failed, if it did. */
function* runToEnd(id: string, source: string, log: HookLog | undefined): Sys<string | undefined> {
  yield* post(`/containers/${id}/start`);
  const { fd } = yield* open('GET', `/containers/${id}/logs`, {
    query: { stdout: 1, stderr: 1, follow: 1 },
  });
  const tail = yield* readHookOutput(fd, source, log);
  const { StatusCode } = yield* fetchJson<{ StatusCode: number }>('POST', `/containers/${id}/wait`);
  return StatusCode === 0 ? undefined : `exited with code ${StatusCode}${tail}`;
}
