/** Operations on single containers that every version of Compose uses to converge a project. */
import { rejection } from '../../../../api/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { scaleOf, type Mapping, type Project, type ServiceConfig } from '../index.ts';
import { get, post, remove } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { warn } from '../../invocation.ts';
import { done, working } from '../../progress/index.ts';
import { createRequest, type CreateOptions } from './container-config.ts';
import { isOneOff, lineOf, numberOf, serviceOf, type Container } from './containers.ts';
import type { ConvergeOptions } from './create.ts';
import { LABEL } from './labels.ts';
import { containerName } from './names.ts';
import { originOf } from './origin.ts';
import type { Session } from './session.ts';

/** Matches containers of services that are no longer in the file, and finished `run` containers. */
export function isOrphan({ services, disabledServices }: Project) {
  return (c: Container): boolean => {
    if (isOneOff(c)) return c.State === 'exited' || c.State === 'dead';
    return !services[serviceOf(c)] && !disabledServices[serviceOf(c)];
  };
}

export function* warnOfOrphans(names: string): Sys<void> {
  yield* warn(
    `Found orphan containers (${names}) for this project. If you removed or renamed ` +
      'this service in your compose file, you can run this command with the --remove-orphans flag to clean it up.',
  );
}

export function replicasOf(declared: ServiceConfig): number {
  const expected = scaleOf(declared);
  if (expected > 1 && declared.container_name)
    throw new CliError(
      `WARNING: The "${declared.name}" service is using the custom container name "${declared.container_name}". ` +
        'Docker requires each container to have a unique name. Remove the custom name to scale the service',
    ).because(rejection('fixed-name', declared.name, declared.container_name));
  return expected;
}

/** Replaces a container. The new one has a temporary name until the old one is gone. */
export function* replaceContainer(
  session: Session,
  project: Project,
  service: ServiceConfig,
  replaced: Container,
  labels: Mapping,
  options: ConvergeOptions,
): Sys<Container> {
  const line = lineOf(replaced);
  yield* session.event(working(line, 'Recreate'));
  try {
    const number = numberOf(replaced);
    const name = containerName(session, project, service, number);
    const temporary = `${replaced.Id.slice(0, 12)}_${name}`;
    const replace = service.container_name || `${service.name}${session.separator}${number}`;
    const created = yield* createContainer(
      session,
      project,
      service,
      temporary,
      number,
      {
        useAliases: true,
        labels:
          options.inherit || !session.compose.plansFirst
            ? { ...labels, [LABEL.replace]: replace }
            : labels,
        replaces: replaced.Id,
      },
      options.inherit ? replaced : undefined,
    );
    yield* post(`/containers/${replaced.Id}/stop`, { query: { t: options.timeout } });
    yield* remove(`/containers/${replaced.Id}`);
    yield* post(`/containers/${temporary}/rename`, { query: { name } });
    yield* session.event(done(line, 'Recreated'));
    return created;
  } catch (error) {
    if (error instanceof CliError)
      yield* session.event({ id: line, status: 'error', statusText: error.message });
    throw error;
  }
}

/** Creates a container and reports progress. */
export function* createNamed(
  session: Session,
  project: Project,
  service: ServiceConfig,
  name: string,
  number: number,
  options: CreateOptions,
): Sys<Container> {
  const line = `Container ${name}`;
  yield* session.event(working(line, 'Creating'));
  try {
    const created = yield* createContainer(session, project, service, name, number, options);
    yield* session.event(done(line, 'Created'));
    return created;
  } catch (error) {
    if (error instanceof CliError)
      yield* session.event({ id: line, status: 'error', statusText: error.message });
    throw error;
  }
}

export function* createContainer(
  session: Session,
  project: Project,
  service: ServiceConfig,
  name: string,
  number: number,
  options: CreateOptions,
  inherit?: Container,
): Sys<Container> {
  const request = yield* createRequest(session, project, service, number, inherit, options);
  const platform = service.platform ?? project.environment['DOCKER_DEFAULT_PLATFORM'];
  const origin = originOf(service, options.labels[LABEL.image], options.replaces);
  const { Id, Warnings } = yield* post<{ Id: string; Warnings: readonly string[] | null }>(
    '/containers/create',
    { query: { name, platform: platform || undefined }, body: request.body, origin },
  );
  for (const text of Warnings ?? [])
    yield* session.event({ id: service.name, status: 'warning', text });
  const inspected = yield* get<{
    readonly Name: string;
    readonly Config: { readonly Labels: Container['Labels'] };
    readonly NetworkSettings: Container['NetworkSettings'];
  }>(`/containers/${Id}/json`);
  for (const [network, settings] of request.later)
    yield* post(`/networks/${network}/connect`, {
      body: { Container: Id, EndpointConfig: settings },
    });
  const { Name, Config, NetworkSettings } = inspected;
  return {
    Id,
    Names: [Name],
    Labels: Config.Labels,
    NetworkSettings,
    State: 'created',
    Image: '',
    ImageID: '',
    Command: '',
    Created: 0,
    Ports: [],
    Status: '',
    Mounts: [],
    HostConfig: { NetworkMode: '' },
  };
}
