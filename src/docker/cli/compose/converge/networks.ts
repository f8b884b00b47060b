/** Project networks: looked up by name, created, or recreated if the Compose file changed them. */
import type { SwarmStatus } from '../../../../api/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { NetworkConfig, Project } from '../index.ts';
import { encodeFilters, get, post, remove } from '../../client.ts';
import { CliError, ifPossible } from '../../errors.ts';
import { warn } from '../../invocation.ts';
import { done, failed, working } from '../../progress/index.ts';
import { projectContainers, projectFilter, type Container } from './containers.ts';
import { networkHash } from '../index.ts';
import { LABEL } from './labels.ts';
import type { Session } from './session.ts';
import { stopServices } from './stop.ts';

interface Network {
  readonly Name: string;
  readonly Id: string;
  readonly Labels: Readonly<Record<string, string>> | null;
  readonly Containers?: Readonly<Record<string, unknown>> | null;
}

/**
 * Network IDs, by the network's key in the Compose file. The placeholder ID `swarm` is used for an external
 * swarm network that is not visible on this node until something uses it.
 */
export type NetworkIds = Readonly<Record<string, string>>;

export function* ensureNetworks(session: Session, project: Project): Sys<NetworkIds> {
  const ids: Record<string, string> = {};
  for (const [key, network] of Object.entries(project.networks))
    ids[key] = network.external
      ? yield* externalNetwork(network.name ?? key)
      : yield* ensureNetwork(session, project, key, network);
  return ids;
}

export function* listNetworks(filters: readonly (readonly [string, string])[]): Sys<Network[]> {
  return yield* get<Network[]>('/networks', { query: { filters: encodeFilters(filters) } });
}

/** Inspects a network by exact name or ID. Prefix matches do not count. */
export function* inspectNetwork(name: string): Sys<Network | undefined> {
  const found = yield* ifPossible(get<Network>(`/networks/${name}`));
  return found && (found.Name === name || found.Id === name) ? found : undefined;
}

const USE_EXTERNAL = 'Set `external: true` to use an existing network';

export function* warnOfForeignNetwork(project: Project, { Name, Labels }: Network): Sys<void> {
  const owner = Labels?.[LABEL.project];
  if (owner === project.name) return;
  const whose = owner === undefined ? 'by compose' : `for project "${project.name}"`;
  yield* warn(`a network with name ${Name} exists but was not created ${whose}.\n${USE_EXTERNAL}`);
}

function* ensureNetwork(
  session: Session,
  project: Project,
  key: string,
  network: NetworkConfig,
): Sys<string> {
  const name = network.name ?? key;
  const hash = networkHash(network);
  const found = yield* inspectNetwork(name);
  let left: readonly Container[] = [];
  if (found) {
    const labels = found.Labels ?? {};
    yield* warnOfForeignNetwork(project, found);
    const own = labels[LABEL.network] ?? '';
    if (own !== key)
      throw new CliError(
        `network ${name} was found but has incorrect label ${LABEL.network} set to "${own}" (expected: "${key}")`,
      );
    const before = labels[LABEL.configHash] ?? '';
    if (before === '' || before === hash) return found.Id;
    left = yield* removeChanged(session, project, key, name);
  }
  return yield* createNetwork(session, project, key, network, hash, left);
}

export function* createNetwork(
  session: Session,
  project: Project,
  key: string,
  network: NetworkConfig,
  hash: string,
  left: readonly Container[],
): Sys<string> {
  const name = network.name ?? key;
  const line = `Network ${name}`;
  yield* session.event(working(line, 'Creating'));
  const { ipam } = network;
  const body = {
    Name: name,
    Driver: network.driver ?? '',
    Options: network.driver_opts,
    Internal: network.internal ?? false,
    Attachable: network.attachable ?? false,
    EnableIPv4: network.enable_ipv4,
    EnableIPv6: network.enable_ipv6,
    Labels: {
      ...network.labels,
      [LABEL.network]: key,
      [LABEL.project]: project.name,
      [LABEL.version]: session.compose.version,
      [LABEL.configHash]: hash,
    },
    ...(ipam?.driver || ipam?.config || ipam?.options
      ? {
          IPAM: {
            Driver: ipam.driver ?? '',
            Options: ipam.options,
            Config: (ipam.config ?? []).map((pool) => ({
              Subnet: pool.subnet,
              IPRange: pool.ip_range,
              Gateway: pool.gateway,
              AuxiliaryAddresses: pool.aux_addresses,
            })),
          },
        }
      : {}),
  };
  let id: string;
  try {
    id = (yield* post<{ Id: string }>('/networks/create', { body })).Id;
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    yield* session.event(failed(line, 'Error', error.message));
    throw new CliError(`failed to create network ${name}: ${error.message}`);
  }
  yield* session.event(done(line, 'Created'));
  for (const { Id } of left)
    yield* post(`/networks/${name}/connect`, { body: { Container: Id, EndpointConfig: null } });
  return id;
}

/**
 * Stops the services that use a network, so that the network can be recreated. Returns the containers that
 * were attached to it.
 */
function* removeChanged(
  session: Session,
  project: Project,
  key: string,
  name: string,
): Sys<Container[]> {
  const services = Object.values(project.services)
    .filter(({ networks = {} }) => Object.hasOwn(networks, key))
    .map((service) => service.name);
  yield* stopServices(session, project, { services });
  const containers = yield* projectContainers(project.name, { all: true, services });
  for (const { Id } of containers)
    yield* post(`/networks/${name}/disconnect`, { body: { Container: Id, Force: true } });
  yield* remove(`/networks/${name}`);
  yield* session.event(done(`Network ${name}`, 'Removed'));
  return containers;
}

export function* externalNetwork(name: string): Sys<string> {
  const listed = yield* listNetworks([['name', name]]);
  const inspected = listed.length === 0 ? yield* inspectNetwork(name) : undefined;
  const found = [...listed, ...(inspected ? [inspected] : [])].filter(
    (network) => network.Name === name || network.Id === name,
  );
  if (found.length === 1) return found[0]!.Id;
  if (found.length > 1)
    throw new CliError(
      `multiple networks with name "${name}" were found. Use network ID as \`name\` to avoid ambiguity`,
    );
  const { Swarm } = yield* get<{ Swarm: SwarmStatus }>('/info');
  if (!['inactive', 'locked'].includes(Swarm.LocalNodeState)) return 'swarm';
  yield* sys.evidence({ kind: 'network-refused', why: 'missing-external', network: name });
  throw new CliError(`network ${name} declared as external, but could not be found`);
}

/** Removes a network as `down` does: one that is still in use is kept. */
export function* removeNetwork(
  session: Session,
  project: string,
  key: string,
  name: string,
): Sys<void> {
  const networks = yield* listNetworks([
    projectFilter(project),
    ['label', `${LABEL.network}=${key}`],
  ]);
  if (networks.length === 0) return;
  const line = `Network ${name}`;
  yield* session.event(working(line, 'Removing'));
  let found = 0;
  for (const { Id } of networks.filter((network) => network.Name === name)) {
    const { Containers } = yield* get<Network>(`/networks/${Id}`);
    found++;
    if (Object.keys(Containers ?? {}).length > 0) {
      yield* session.event({ id: line, status: 'warning', statusText: 'Resource is still in use' });
      continue;
    }
    try {
      yield* remove(`/networks/${Id}`);
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      if (error.status === 404) continue;
      yield* session.event(failed(line, 'Error', error.message));
      throw new CliError(`failed to remove network ${name}: ${error.message}`);
    }
    yield* session.event(done(line, 'Removed'));
  }
  if (found === 0)
    yield* session.event({
      id: line,
      status: 'warning',
      statusText: 'No resource found to remove',
    });
}
