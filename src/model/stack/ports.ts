/** The ports that a service's own settings name, and the choice of its main one. */
import { strings } from '../../docker/cli/stack/loader.ts';
import { proxiedPort } from './proxies.ts';
import { isPort, publishedPorts, textOf, unique, type Service } from './service.ts';
import { dict } from './variables.ts';

/** Debuggers, JMX, SSH, live reload and metrics, which users don't come to. */
const AUXILIARY = new Set([
  22, 1099, 2222, 2345, 5005, 5678, 5858, 8787, 9003, 9010, 9100, 9229, 9230, 9464, 24_678, 35_729,
  40_000,
]);
const USUAL = new Set([80, 3000, 4000, 5000, 8000, 8080]);

const PORT_VARIABLE =
  /^((HTTP|SERVER|LISTEN|APP|WEB|UVICORN|FLASK_RUN|ROCKET|NITRO|QUARKUS_HTTP)_)?PORT$|^ASPNETCORE_HTTP_PORTS$/;
const ADDRESS_VARIABLE =
  /^((HTTP|SERVER|APP)_)?(LISTEN|BIND|ADDR)(_?ADDR)?(ESS)?$|^ASPNETCORE_URLS$/;
const ANY_ADDRESS = /(?:^|[\s=]|:\/\/)(?:0\.0\.0\.0|\[::\]|[+*])?:(\d+)\b/;
const PORT_FLAG = /(?:^|\s)--(?:(?:http|server|listen)[.-])?port[= ](\d+)/;
/** Options that open a second port, such as `--inspect=0.0.0.0:9229` and `--metrics-addr :9090`. */
const SIDE_LISTENER =
  /(?:(?<!\S)-[\w.:-]{0,40}(?:inspect|jdwp|debug|metrics|pprof|admin|console|health)[\w.-]*|debugpy --listen)(?:=\S*| \S*:\d+)/g;
const LOCAL_ADDRESS =
  /(?:(\w+):\/\/(?:[^\s/@]*@)?)?(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1?\])(?![\w.-])(?:(?::|(?<!\/\S*) |(?<=\/dev\/tcp\/\S+)\/)(\d+)(?![\d>])|(?!:))/g;

export const isAuxiliary = (port: number): boolean => AUXILIARY.has(port);

/** The ports of database servers and brokers, which an app doesn't listen on. */
const OF_STORES = new Set([1433, 3306, 5432, 5672, 6379, 11_211, 27_017]);

/** Whether a variable such as PORT pairs with a HOST that names another server. */
function isOfOtherServer({ env, peers, hosts }: Service, setting: string): boolean {
  return ['HOST', 'HOSTNAME', 'SERVER'].some((word) => {
    const host = env[setting.replace(/PORT$/, word)];
    if (!host || hosts.includes(host)) return false;
    return peers.includes(host.replace(/^tasks\./, '')) || OF_STORES.has(Number(env[setting]));
  });
}

/** The port that a variable or the command tells an app to listen on. */
export function statedPort(service: Service): { port: number; setting: string } | undefined {
  const { env } = service;
  const command = service.command.replace(SIDE_LISTENER, '');
  // A script that waits for a database names that server's port.
  const flag = /\bwait/.test(command)
    ? null
    : (PORT_FLAG.exec(command) ?? ANY_ADDRESS.exec(command));
  if (flag) return { port: Number(flag[1]), setting: 'command' };
  const outer = publishedPorts(service).map(({ PublishedPort }) => PublishedPort);
  return Object.entries(env)
    .flatMap(([setting, value]) => {
      if (ADDRESS_VARIABLE.test(setting))
        return { port: Number(ANY_ADDRESS.exec(value)?.[1]), setting };
      // Projects also use these names for the port on the host.
      const isOuter = /^(APP|WEB|HTTP)_/.test(setting) && outer.includes(Number(value));
      const isOwn = PORT_VARIABLE.test(setting) && !isOuter && !isOfOtherServer(service, setting);
      return isOwn ? { port: Number(value), setting } : [];
    })
    .find(({ port }) => isPort(port));
}

/** The local ports that the health check connects to. */
export function checkedPorts({ container, env, product }: Service): number[] {
  const test = (container.Healthcheck?.Test ?? [])
    .join(' ')
    .replace(/\bHost: *[\w.:-]+/gi, '')
    .replace(/\$\{?(\w+)(?::?-(\w*))?\}?/g, (whole, name: string, fallback?: string) =>
      Object.hasOwn(env, name) ? env[name]! : (fallback ?? whole),
    );
  if (test.includes('--unix-socket')) return [];
  // curl and wget assume HTTP for a URL without a scheme.
  const assumed = /\b(curl|wget)\b/.test(test) ? 'http' : '';
  const addressed = [...test.matchAll(LOCAL_ADDRESS)].map(
    ([, scheme = assumed, port]) => port ?? (scheme === 'http' ? 80 : scheme === 'https' ? 443 : 0),
  );
  // For the clients of MySQL and MongoDB, `-p` is the password.
  const flag = /mysql|mariadb|mongo/.test(test)
    ? /\s(?:-P ?|--port[= ])(\d+)/
    : /\s(?:-p ?|--port[= ])(\d+)/;
  const flagged = product.role === 'store' ? flag.exec(test)?.[1] : undefined;
  return unique([...addressed, flagged].map(Number).filter(isPort));
}

/**
 * Every number that might be a further port of the service. URLs of other servers, or of the host, don't count.
 */
export function mentionedPorts(service: Service): Set<number> {
  const { env, command, attachments, settings, facts } = service;
  const outer = publishedPorts(service).map(({ PublishedPort }) => PublishedPort);
  const values = Object.values(env).filter((value) => {
    const local = Number(/:\/\/(?:localhost|127\.0\.0\.1):(\d+)/.exec(value)?.[1]);
    return !value.includes('://') || ANY_ADDRESS.test(value) || (local && !outer.includes(local));
  });
  const text = [
    ...values,
    command,
    textOf(attachments),
    ...strings(settings['expose']),
    facts.port,
  ];
  return new Set(
    text
      .join(' ')
      .match(/\b\d{2,5}\b/g)
      ?.map(Number),
  );
}

/** The published container ports, with the one that users most likely come to first. */
export function publishedTargets(service: Service): number[] {
  const confirmed = [statedPort(service)?.port, ...checkedPorts(service)];
  // Docker sorts the ports, but owners list the main one first.
  const written = ((service.settings['ports'] ?? []) as unknown[]).map((entry) =>
    Number(dict(entry)['target'] ?? /(\d+)(-\d+)?(\/\w+)?$/.exec(String(entry))?.[1]),
  );
  const rank = (port: number) => {
    if (port === confirmed[0]) return 0;
    if (USUAL.has(port)) return confirmed.includes(port) ? 1 : 2;
    return isAuxiliary(port) ? 4 : 3;
  };
  const position = (port: number) =>
    written.includes(port) ? written.indexOf(port) : written.length;
  return unique(publishedPorts(service).map(({ TargetPort }) => TargetPort))
    .filter(isPort)
    .sort((a, b) => rank(a) - rank(b) || position(a) - position(b));
}

/** A port in the command, however it's spelled. */
const flaggedPort = ({ command }: Service): number =>
  Number(/(?:--port[= ]|\bport=|\s-p |^-p |0\.0\.0\.0:)(\d+)/.exec(command)?.[1]);

/** The ports that a service may listen on, best guess first. */
export function ownPorts(service: Service): number[] {
  const { facts, env, product, settings, repository } = service;
  const published = publishedTargets(service);
  const ports =
    product.role === 'store'
      ? [flaggedPort(service), env['PGPORT'] ?? env['MYSQL_TCP_PORT'], product.port, ...published]
      : [
          repository === 'traefik' ? undefined : proxiedPort(service),
          ...published.filter((port) => !isAuxiliary(port)),
          statedPort(service)?.port,
          ...checkedPorts(service),
          flaggedPort(service),
          ...published,
          ...strings(settings['expose']),
        ];
  return [facts.port, ...ports].map(Number).filter(isPort);
}
