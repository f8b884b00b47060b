/** The routers and services that Traefik derives from one container or swarm service (`pkg/provider/docker`). */
import { compareVersions } from '../api-version.ts';
import { isTrue, labelError, namedIn, type Settings } from './labels.ts';

/** A container, or a service of a swarm. */
export interface TraefikWorkload {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** The full names of its networks. */
  readonly networks: readonly string[];
  /** A container's lowest exposed port. */
  readonly port?: string | undefined;
}

export interface TraefikSetup {
  /** Such as `3.6.1`, or `3` for the latest release of version 3. */
  readonly version: string;
  readonly isSwarm: boolean;
  readonly exposedByDefault: boolean;
  /** The provider's `network` option. */
  readonly network?: string | undefined;
  /** The networks that Traefik is attached to. */
  readonly networks: readonly string[];
  /** Lowercase names. Undefined if they're unknown. */
  readonly entryPoints?: readonly string[] | undefined;
  /** Other enabled providers, such as `file`. What they define is assumed to exist. */
  readonly otherProviders: readonly string[];
}

export interface TraefikProblem {
  readonly kind:
    | 'bad-label'
    | 'both-providers'
    | 'no-port'
    | 'many-services'
    | 'conflict'
    | 'bad-rule'
    | 'no-entry-point'
    | 'no-middleware'
    | 'bad-middleware'
    | 'no-service'
    | 'bad-port'
    | 'ambiguous-network';
  readonly workload: string;
  /** The label, or the name of the router, service, middleware or entry point, or the unreachable network. */
  readonly subject: string;
  /** Traefik's message. It logs none for an ambiguous network. */
  readonly error: string;
  /** Set if only one router is dropped. */
  readonly router?: string;
}

export interface WorkloadConfig {
  readonly workload: TraefikWorkload;
  readonly routers: ReadonlyMap<string, Settings>;
  readonly services: ReadonlyMap<string, Settings>;
  readonly middlewares: ReadonlyMap<string, Settings>;
  /** The networks among which Traefik picks one at random. */
  readonly networks: readonly string[];
}

export const PORT_OPTION = 'loadbalancer.server.port';

export const traefikMajor = (version: string): 2 | 3 => (Number.parseInt(version, 10) >= 3 ? 3 : 2);

/** The provider's name in logs, and after the `@` in the names of routers and services. */
export const traefikProvider = ({ version, isSwarm }: Pick<TraefikSetup, 'version' | 'isSwarm'>) =>
  isSwarm && traefikMajor(version) === 3 ? 'swarm' : 'docker';

export const normalName = (name: string) =>
  name.replace(/[^a-zA-Z0-9]+/g, '-').replace(/^-|-$/g, '');

/** The `traefik.swarm.*` labels are new in 3.2.2. A partial version means its latest release. */
const hasSwarmLabels = (version: string) => compareVersions(`${version}.99`, '3.2.2') >= 0;

/** The start of the provider's own labels, such as `network` and `lbswarm`, for a workload that has `labels`. */
export const traefikLabelPrefix = (
  labels: TraefikWorkload['labels'],
  { version, isSwarm }: Pick<TraefikSetup, 'version' | 'isSwarm'>,
) =>
  isSwarm &&
  hasSwarmLabels(version) &&
  !Object.keys(labels).some((label) => /^traefik\.docker\./i.test(label))
    ? 'traefik.swarm'
    : 'traefik.docker';

/** Whether a swarm service's only server is its virtual IP. */
export function usesVirtualIp(labels: TraefikWorkload['labels'], version: string): boolean {
  const wanted = `${traefikLabelPrefix(labels, { version, isSwarm: true })}.lbswarm`;
  return Object.entries(labels).some(
    ([label, value]) => label.toLowerCase() === wanted && isTrue(value),
  );
}

type WorkloadRefusal = Pick<TraefikProblem, 'kind' | 'subject' | 'error'>;
type Entries = readonly (readonly [label: string, value: string])[];

function badLabel(
  labels: Entries,
  { version }: TraefikSetup,
  prefix = '',
): WorkloadRefusal | undefined {
  for (const [subject, value] of labels) {
    const error = labelError(subject, value, traefikMajor(version));
    if (error) return { kind: 'bad-label', subject, error: prefix + error };
  }
  return undefined;
}

/** Reads the labels that are meant for the provider itself. */
function providerLabels({ labels }: TraefikWorkload, setup: TraefikSetup) {
  const isNew = hasSwarmLabels(setup.version);
  const pattern =
    isNew && setup.isSwarm
      ? /^traefik\.(enable|docker\.|swarm\.)/i
      : /^traefik\.(enable|docker\.)/i;
  const own = Object.entries(labels).filter(([label]) => pattern.test(label));
  const find = (part: string) => own.find(([label]) => label.toLowerCase().includes(part));
  const prefix = isNew ? `decoding ${setup.isSwarm ? 'Swarm' : 'Docker'} labels: ` : '';
  let refusal = badLabel(own, setup, prefix);
  const [old] = find('.docker.') ?? [];
  if (old && find('.swarm.'))
    refusal ??= {
      kind: 'both-providers',
      subject: old,
      error: 'both Docker and Swarm labels are defined',
    };
  const enable = find('.enable');
  return {
    refusal,
    isEnabled: enable ? isTrue(enable[1]) : setup.exposedByDefault,
    network: find('.network')?.[1] ?? setup.network,
  };
}

/** Returns nothing for a workload that Traefik skips, and adds the reason to `problems`. */
export function workloadConfig(
  workload: TraefikWorkload,
  setup: TraefikSetup,
  problems: TraefikProblem[],
): WorkloadConfig | undefined {
  const report = (problem: Omit<TraefikProblem, 'workload'>) =>
    void problems.push({ ...problem, workload: workload.name });
  const { refusal, isEnabled, network } = providerLabels(workload, setup);
  if (refusal) return report(refusal);
  if (!isEnabled) return undefined;
  const labels = Object.entries(workload.labels);
  const http = labels.filter(([label]) => /^traefik\.http/i.test(label));
  const bad = badLabel(http, setup);
  if (bad) return report(bad);
  if (http.length === 0 && labels.some(([label]) => /^traefik\.(tcp|udp)\./i.test(label)))
    return undefined;

  const own = normalName(workload.name);
  const services = namedIn(workload.labels, 'services');
  if (services.size === 0) services.set(own, new Map());
  for (const [name, settings] of services) {
    const port = settings.get(PORT_OPTION) || workload.port;
    if (port) services.set(name, new Map(settings).set(PORT_OPTION, port));
    else if (!settings.has('loadbalancer.server.url'))
      return report({
        kind: 'no-port',
        subject: name,
        error: `service "${name}" error: port is missing`,
      });
  }

  const routers = namedIn(workload.labels, 'routers');
  const names = [...services.keys()];
  if (routers.size === 0 && names.length === 1) routers.set(own, new Map());
  for (const [router, settings] of routers) {
    const service = settings.get('service') || (names.length === 1 && names[0]);
    const rule = settings.get('rule') || `Host(\`${own}\`)`;
    if (service) {
      routers.set(router, new Map(settings).set('service', service).set('rule', rule));
      continue;
    }
    routers.delete(router);
    const list = names.map((name) => `"${name}"`).join(' ');
    const error = `Router ${router} cannot be linked automatically with multiple Services: [${list}]`;
    report({ kind: 'many-services', subject: router, router, error });
  }

  const networks = network && workload.networks.includes(network) ? [network] : workload.networks;
  const apart = networks.filter((name) => !setup.networks.includes(name));
  const isShared = networks.some((name) => name !== 'ingress' && !apart.includes(name));
  if (apart[0] && isShared) report({ kind: 'ambiguous-network', subject: apart[0], error: '' });
  const middlewares = namedIn(workload.labels, 'middlewares');
  return { workload, routers, services, middlewares, networks };
}
