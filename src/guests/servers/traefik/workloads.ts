/** The containers or swarm services that Traefik lists through the Engine API. */
import { decodeGoJson, recordOf } from '../../../lib/base/index.ts';
import {
  usesVirtualIp,
  type ContainerSummary,
  type Service,
  type Task,
  type TraefikWorkload,
} from '../../../api/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { DOCKER_SOCKET, askDocker } from '../docker-socket.ts';
import type { LogEntry } from './log.ts';
import type { Options } from './options.ts';

/** A container, a running task or a virtual IP, with its address in each network. */
export interface Instance {
  readonly id: string;
  readonly addresses: readonly { readonly network: string; readonly address: string }[];
}

export interface Workload extends TraefikWorkload {
  readonly instances: readonly Instance[];
  /** The reason why Traefik ignores it without logging an error. */
  readonly ignored?: 'no-task' | 'no-network' | 'unhealthy' | undefined;
}

const NO_DAEMON = `Cannot connect to the Docker daemon at unix://${DOCKER_SOCKET}. Is the docker daemon running?`;

export const isVersionError = (error: string) => /client version \S+ is too/.test(error);

export function* listWorkloads(options: Options): Sys<readonly Workload[] | LogEntry> {
  const isSwarm = options.provider === 'swarm';
  const found = yield* isSwarm ? swarmServices(options) : containers(options);
  if (typeof found !== 'string') return found;
  // Traefik asks for the engine's version first.
  if (found === NO_DAEMON || isVersionError(found))
    return {
      error: found,
      context: ['Failed to retrieve information of the docker client and server host', ': '],
    };
  const listed = isSwarm ? 'services for docker swarm mode' : 'containers for docker';
  return { error: found, context: [`Failed to list ${listed}`, ', error '] };
}

function* ask<T>({ apiVersion }: Options, path: string): Sys<readonly T[] | string> {
  const answered = yield* askDocker(apiVersion ? `/v${apiVersion}${path}` : path);
  if (typeof answered === 'string') return NO_DAEMON;
  const value = answered.text.startsWith('client')
    ? { message: answered.text }
    : decodeGoJson(answered.text);
  return Array.isArray(value)
    ? value
    : `Error response from daemon: ${String(recordOf(value)['message'])}`;
}

function* containers(options: Options): Sys<readonly Workload[] | string> {
  const found = yield* ask<ContainerSummary>(options, '/containers/json');
  if (typeof found === 'string') return found;
  return found.map(({ Id: id, Names, Labels: labels, NetworkSettings, Ports, Status }) => {
    const service = labels['com.docker.compose.service'];
    const project = labels['com.docker.compose.project'];
    const ports = Ports.filter(({ Type }) => Type === 'tcp').map((port) => port.PrivatePort);
    const addresses = Object.entries(NetworkSettings.Networks).map(([network, { IPAddress }]) => ({
      network,
      address: IPAddress || '127.0.0.1',
    }));
    return {
      name: service === undefined ? Names[0]!.slice(1) : `${service}-${project}`,
      labels,
      port: ports.length === 0 ? undefined : String(Math.min(...ports)),
      networks: addresses.map(({ network }) => network),
      instances: [{ id, addresses }],
      ignored: /\((unhealthy|health: starting)\)/.test(Status) ? 'unhealthy' : undefined,
    };
  });
}

const withoutPrefix = (cidr = '') => cidr.replace(/\/\d+$/, '');

function* swarmServices(options: Options): Sys<readonly Workload[] | string> {
  const services = yield* ask<Service>(options, '/services');
  const running = encodeURIComponent('{"desired-state":["running"]}');
  const tasks = yield* ask<Task>(options, `/tasks?filters=${running}`);
  if (typeof services === 'string') return services;
  if (typeof tasks === 'string') return tasks;
  const attachments = tasks.flatMap((task) => task.NetworksAttachments ?? []);
  return services.map(({ ID: id, Spec: { Name: name = '', Labels }, Endpoint }) => {
    const instances = tasks
      .filter((task) => task.ServiceID === id && task.Status.State === 'running')
      .map((task) => ({
        id: task.ID,
        addresses: (task.NetworksAttachments ?? []).map(({ Network, Addresses }) => ({
          network: Network.Spec.Name,
          address: withoutPrefix(Addresses?.[0]),
        })),
      }));
    const vips = (Endpoint?.VirtualIPs ?? []).map(({ NetworkID, Addr }) => ({
      network: attachments.find(({ Network }) => Network.ID === NetworkID)?.Network.Spec.Name ?? '',
      address: withoutPrefix(Addr),
    }));
    const labels = Labels ?? {};
    const all = usesVirtualIp(labels, options.version) ? [{ id, addresses: vips }] : instances;
    const networks = [
      ...new Set(all.flatMap(({ addresses }) => addresses.map(({ network }) => network))),
    ];
    const ignored = all.length === 0 ? 'no-task' : networks.length === 0 ? 'no-network' : undefined;
    return { name, labels, networks, instances: all, ignored };
  });
}
