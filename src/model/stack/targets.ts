/** The destinations of a stack's test traffic: published ports, routes through a proxy, and internal services. */
import type { PortConfig } from '../../api/index.ts';
import type { PlannedService, StackTarget } from './plan.ts';
import { nginxRoutes, proxiedPort, traefikEntries, traefikRoutes } from './proxies.ts';
import { publishedPorts, type Service } from './service.ts';
import type { StackAssumption } from './words.ts';

/** A service's settings, together with what was concluded from them. */
export type KnownService = Service & PlannedService;

type Entry = Pick<StackTarget, 'via' | 'port'> & Partial<StackTarget>;

/** Traffic costs simulation time, and further routes to one service rarely fail differently. */
const MAX_PER_SERVICE = 4;

const isTraefik = (service: KnownService) =>
  service.repository === 'traefik' && !service.isPlaceholder;

function published(service: Service, port: number): Entry[] {
  const fits = (each: PortConfig) => each.TargetPort === port && each.PublishedPort;
  const found = publishedPorts(service).find(fits);
  return found ? [{ via: found.PublishMode ?? 'ingress', port: found.PublishedPort! }] : [];
}

function throughTraefik(service: Service, proxy: Service): Entry[] {
  return traefikRoutes(service)
    .filter(({ isPlain }) => isPlain)
    .flatMap(({ host, path, entries, isTls }) =>
      traefikEntries(proxy)
        .filter(({ name }) => entries.length === 0 || entries.includes(name))
        .flatMap((entry) =>
          published(proxy, entry.port).map((port): Entry => ({
            ...port,
            host,
            path,
            proxy: proxy.name,
            protocol: isTls || entry.isTls ? 'https' : 'http',
          })),
        )
        .slice(0, 1),
    );
}

function direct(service: KnownService): Entry[] {
  const routes = service.isPlaceholder ? [] : nginxRoutes(service);
  if (routes.length > 0)
    return routes
      .filter((route, i) => routes.findIndex(({ upstream }) => upstream === route.upstream) === i)
      .flatMap(({ port, host, path }) =>
        published(service, port).map((entry) => ({ ...entry, host, path })),
      );
  const ports = service.isPlaceholder ? service.ports : service.ports.slice(0, 1);
  // All ports of one placeholder fail together, unless they are published in different modes.
  const entries = ports.flatMap((port) => published(service, port));
  return entries.filter((entry, i) => entries.findIndex(({ via }) => via === entry.via) === i);
}

function entriesOf(
  service: KnownService,
  proxies: readonly Service[],
  assumptions: StackAssumption[],
): Entry[] {
  const [port] = service.ports;
  if (port === undefined) {
    assumptions.push({ kind: 'worker', service: service.name });
    return [];
  }
  const routed = proxies.flatMap((proxy) => throughTraefik(service, proxy));
  const [route] = traefikRoutes(service);
  const isPublic =
    service.repository !== 'traefik' && (route ?? proxiedPort(service)) !== undefined;
  if (isPublic && routed.length === 0)
    assumptions.push({ kind: 'outside-proxy', service: service.name, port });
  const entries = [...routed, ...direct(service)].slice(0, MAX_PER_SERVICE);
  if (entries.length > 0) return entries;
  if (service.networks.includes('host')) return [{ via: 'host', port }];
  return [
    {
      via: 'internal',
      port,
      network: service.networks[0],
      isPublic,
      ...(service.protocol === 'http' && { host: route?.host }),
    },
  ];
}

export function targetsOf(
  services: readonly KnownService[],
  assumptions: StackAssumption[],
): StackTarget[] {
  const running = services.filter(
    ({ isJob, spec }) => !isJob && spec.Mode.Replicated?.Replicas !== 0,
  );
  const proxies = running.filter(
    (proxy) =>
      isTraefik(proxy) &&
      running.some((each) => each !== proxy && throughTraefik(each, proxy).length > 0),
  );
  const targets = running
    .filter((service) => !proxies.includes(service))
    .flatMap((service) => {
      const { path, status, timeoutUs, slowUs, keepAlive } = service.facts;
      // Traefik has only a 404 to offer if its routes are in other stacks.
      const isTcp = isTraefik(service) || service.protocol === 'tcp';
      const names = Object.entries({ path, status, slow: slowUs, keep_alive: keepAlive }).flatMap(
        ([key, value]) => (value === undefined ? [] : key),
      );
      if (isTcp && names.length > 0)
        assumptions.push({ kind: 'left-out', service: service.name, names });
      return entriesOf(service, proxies, assumptions).map((entry): StackTarget => ({
        service: service.name,
        isPublic: true,
        protocol: isTcp ? 'tcp' : 'http',
        ...entry,
        path: path ?? entry.path ?? '/',
        timeoutUs,
        ...(!isTcp && { status, slowUs, keepAlive }),
      }));
    });
  const tested = new Set(targets.filter(({ via }) => via !== 'internal').map(({ port }) => port));
  for (const { name, spec } of running) {
    const ports = (spec.EndpointSpec?.Ports ?? []).flatMap(({ PublishedPort: port }) =>
      port && !tested.has(port) ? port : [],
    );
    if (ports.length > 0) assumptions.push({ kind: 'untested-ports', service: name, ports });
  }
  return targets;
}
