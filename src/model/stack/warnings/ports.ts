/** Warnings about addresses that disagree. A port that any setting of a service mentions counts as open. */
import { addressesOf } from '../dependencies.ts';
import { isSimulated } from '../images.ts';
import {
  checkedPorts,
  isAuxiliary,
  mentionedPorts,
  publishedTargets,
  statedPort,
} from '../ports.ts';
import { proxiedPort } from '../proxies.ts';
import { publishedPorts } from '../service.ts';
import type { KnownService } from '../targets.ts';
import type { Listening, Located } from './warning.ts';

/** Images whose port changes only with a setting that the file would show. */
const STOCK_PORTS: readonly (readonly [image: RegExp, port: number])[] = [
  [/^(nginx|httpd|wordpress|nextcloud|phpmyadmin|traefik\/whoami)(:(?!.*fpm)|$)/, 80],
  [/^(adminer|dockersamples\/visualizer|nginxinc\/nginx-unprivileged)(:(?!.*fastcgi)|$)/, 8080],
  [/^grafana\/grafana(-oss|-enterprise)?(:|$)/, 3000],
  [/^prom\/prometheus(:|$)/, 9090],
];
/** The further ports of servers: management, cluster bus, Sentinel and MySQL's X Protocol. */
const SECOND_PORTS: readonly (readonly [image: RegExp, ports: readonly number[]])[] = [
  [/traefik/, [8080, 8082]],
  [/caddy/, [2019]],
  [/keycloak|portainer/, [9000]],
  [/envoy/, [9901]],
  [/kong/, [8001, 8100]],
  [/redis/, [16_379, 26_379]],
  [/mysql|mariadb/, [4444, 4567, 4568, 33_060]],
  [/mongo/, [27_018, 27_019]],
];
/** Frameworks serve these on a management port, which their own files set. */
const MANAGEMENT_PATH = /\/(actuator|q\/health|metrics)\b/;

function listeningOf(service: KnownService): Listening | undefined {
  const { role, image, repository, container, attachments, ports, product } = service;
  const isConfigured = attachments.some(({ target }) =>
    /^\/etc\/(?!localtime|timezone)|conf|\.cnf$/.test(target),
  );
  if (role === 'store') {
    if (!isSimulated(repository) || isConfigured || container.Command) return undefined;
    return { port: ports[0]!, setting: ports[0] === product.port ? '' : 'command' };
  }
  const stock = STOCK_PORTS.find(([pattern]) => pattern.test(image));
  if (!stock) return role === 'proxy' ? undefined : statedPort(service);
  const hasOwnCode = role === 'proxy' && (container.Command ?? container.Args);
  return isConfigured || hasOwnCode || service.settings['build']
    ? undefined
    : { port: stock[1], setting: '' };
}

function* ownWarnings(service: KnownService, calls: readonly Call[]): Iterable<Located> {
  const { name, role, repository, product, container } = service;
  const listening = listeningOf(service);
  const mentioned = mentionedPorts(service);
  const second = SECOND_PORTS.find(([pattern]) => pattern.test(repository))?.[1] ?? [];
  const isOpen = (port: number) =>
    port === listening?.port || mentioned.has(port) || second.includes(port);
  const published = publishedTargets(service).filter((port) => !isAuxiliary(port));
  const proxied = repository === 'traefik' ? undefined : proxiedPort(service);
  const checked = checkedPorts(service);
  const called = calls.map(({ port }) => port);
  const used = [...(proxied ? [proxied] : []), ...published, ...called];
  const isOuter = (port: number) =>
    !published.includes(port) &&
    publishedPorts(service).some((each) => each.PublishedPort === port);

  // Of a store or proxy with unknown settings, only a mix-up with the published port is certain.
  const isManaged = role !== 'app' && !listening;
  const expected = listening?.port ?? used[0];
  const port = checked.find(
    (each) =>
      !isOpen(each) &&
      !used.includes(each) &&
      each !== product.port &&
      (isOuter(each) || !(isManaged || MANAGEMENT_PATH.test(String(container.Healthcheck?.Test)))),
  );
  if (port && expected && !checked.includes(expected))
    yield { kind: 'health-check-port', service: name, port, expected, at: ['healthcheck', 'test'] };

  // A port that passes the health check is open, whatever a variable says.
  const isClosed = (each: number) =>
    !isOpen(each) && (!listening?.setting || !checked.includes(each));
  const isReached = listening && used.includes(listening.port);
  if (listening && proxied && isClosed(proxied))
    yield { kind: 'proxy-port', service: name, port: proxied, listening, at: ['deploy', 'labels'] };
  // An app may publish a second port, and be reached on its first from inside. A stock server has no second port.
  if (
    listening &&
    published.length > 0 &&
    published.every(isClosed) &&
    !(isReached && listening.setting)
  )
    yield { kind: 'published-port', service: name, port: published[0]!, listening, at: ['ports'] };
  for (const { from, port: asked } of calls) {
    const isWrong =
      isOuter(asked) || (listening && !from.isMonitor && (!isReached || !listening.setting));
    const inner = listening?.port ?? published[0];
    if (
      inner &&
      isWrong &&
      isClosed(asked) &&
      !checked.includes(asked) &&
      !published.includes(asked)
    )
      yield {
        kind: 'called-port',
        service: from.name,
        other: name,
        port: asked,
        expected: inner,
        at: ['environment'],
      };
  }
}

interface Call {
  readonly from: KnownService;
  readonly port: number;
}

/** `guessed` has the numbers that Drydock made up for unset variables, which prove nothing. */
export function* portWarnings(
  services: readonly KnownService[],
  guessed: ReadonlySet<number>,
): Iterable<Located> {
  const addresses = services.flatMap((from) =>
    addressesOf(from).flatMap(({ host, port }) =>
      port && !guessed.has(port) ? { from, host, port } : [],
    ),
  );
  for (const service of services) {
    if (service.isJob || service.ports.some((port) => guessed.has(port))) continue;
    const calls = addresses.filter(
      ({ from, host }) => from !== service && service.hosts.includes(host),
    );
    yield* ownWarnings(service, calls);
  }
}

export function* nameWarnings(services: readonly KnownService[]): Iterable<Located> {
  for (const from of services)
    for (const { host, port, isCertain } of addressesOf(from)) {
      if (!(port || isCertain) || services.some(({ hosts }) => hosts.includes(host))) continue;
      const other = services.find(({ settings }) => settings['container_name'] === host);
      if (other)
        yield {
          kind: 'container-name',
          service: from.name,
          other: other.name,
          host,
          at: ['environment'],
        };
    }
}
