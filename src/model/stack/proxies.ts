/** Routes to a stack's services, from proxy labels and nginx configurations. */
import { isDict, strings } from '../../docker/cli/stack/loader.ts';
import { parseStack } from './load.ts';
import { StackRefusal } from './refusal.ts';
import { isPort, textOf, type Attachment, type Service } from './service.ts';

export interface Route {
  readonly host: string | undefined;
  readonly path: string;
  /** Traefik's entry points. Empty means all of them. */
  readonly entries: readonly string[];
  readonly isTls: boolean;
  /** Whether a request with this host and path is sure to match the rule. */
  readonly isPlain: boolean;
}

const CONFIG =
  /\.(conf|cfg|template|toml|ya?ml)$|Caddyfile$|^\/etc\/(nginx(\/(conf\.d|templates|sites-\w+))?|caddy|traefik|envoy)\/?$|\/haproxy\/?$/;

export const configsOf = ({ attachments }: Service): Attachment[] =>
  attachments.filter(({ target }) => CONFIG.test(target));

const proxyLabels = ({ spec, container }: Service) =>
  Object.entries({ ...container.Labels, ...spec.Labels }).map(
    ([key, value]) => [key.toLowerCase(), value] as const,
  );

/** The port that labels or variables give to Traefik, Caddy, Docker Flow Proxy or nginx-proxy. */
export function proxiedPort(service: Service): number | undefined {
  const labels = proxyLabels(service);
  if (labels.some(([key, value]) => key === 'traefik.enable' && value === 'false'))
    return undefined;
  const ports = labels.map(([key, value]) => {
    if (/^traefik\.(.*\.)?port$|^com\.df\.port$/.test(key)) return Number(value);
    return /^caddy.*reverse_proxy$/.test(key) ? Number(/\d+/.exec(value)?.[0] ?? 80) : undefined;
  });
  if (service.env['VIRTUAL_HOST']) ports.push(Number(service.env['VIRTUAL_PORT'] ?? 80));
  return ports.find(isPort);
}

/** The routers in a service's Traefik labels, without those that only redirect or serve the dashboard. */
export function traefikRoutes(service: Service): Route[] {
  const labels = new Map(proxyLabels(service));
  if (labels.get('traefik.enable') === 'false') return [];
  return [...labels].flatMap(([key, rule]) => {
    const router = /^(traefik\.(?:http\.routers\.[^.]+|(?:[^.]+\.)?frontend))\.rule$/.exec(
      key,
    )?.[1];
    const option = (name: string) => labels.get(`${router}.${name}`) ?? '';
    if (!router || option('service').endsWith('@internal')) return [];
    const isTls =
      option('tls') !== 'false' &&
      [...labels.keys()].some((other) => other.startsWith(`${router}.tls`));
    if (!isTls && /redirect|https/i.test(option('middlewares'))) return [];
    return {
      host: /(?<!!)\bHost(?:\([`"]|: ?)([\w.-]+)/.exec(rule)?.[1],
      path: /(?<!!)\bPath(?:Prefix)?(?:Strip)?(?:\([`"]|: ?)(\/[\w./-]*)/.exec(rule)?.[1] ?? '/',
      entries:
        option('entrypoints')
          .toLowerCase()
          .match(/[\w-]+/g) ?? [],
      isTls,
      isPlain: !/(Regexp|Headers?|Query|Method|ClientIP)\(|\{/.test(rule),
    };
  });
}

function asFlags(value: unknown, path: readonly string[]): string[] {
  if (!isDict(value)) return [`--${path.join('.')}=${strings(value).join()}`];
  return [
    `--${path.join('.')}`,
    ...Object.entries(value).flatMap(([key, item]) => asFlags(item, [...path, key])),
  ];
}

/**
 * Traefik's static configuration as lowercase flags. A file takes precedence over flags, and flags over variables.
 */
export function traefikFlags(service: Service): string {
  const isStatic = (path: string) => /traefik\.(ya?ml|toml)$/.test(path);
  const variables = Object.entries(service.env)
    .filter(([name]) => name.startsWith('TRAEFIK_'))
    .map(([name, value]) => `--${name.split('_').slice(1).join('.')}=${value}`);
  const [file] = configsOf(service).flatMap(({ target, files }) =>
    isStatic(target)
      ? (files[0]?.[1] ?? '')
      : files.filter(([path]) => isStatic(path)).map(([, text]) => text),
  );
  if (file === undefined) return (service.command || variables.join(' ')).toLowerCase();
  try {
    return asFlags(parseStack(file), []).join(' ').toLowerCase();
  } catch (error) {
    // The file is missing or isn't YAML.
    if (error instanceof StackRefusal) return '';
    throw error;
  }
}

/** Traefik's entry points, without those that only redirect. */
export function traefikEntries(service: Service) {
  const flags = traefikFlags(service);
  const entries = [...flags.matchAll(/--entrypoints\.([\w-]+)\.address=[\d.]*:(\d+)/g)]
    .filter(([, name]) => !flags.includes(`--entrypoints.${name}.http.redirections`))
    .map(([, name, port]) => ({
      name: name!,
      port: Number(port),
      isTls: flags.includes(`--entrypoints.${name}.http.tls`),
    }));
  return entries.length > 0 ? entries : [{ name: 'http', port: 80, isTls: false }];
}

/** The locations of an nginx configuration that match a plain path and pass requests on. */
export function nginxRoutes(service: Service) {
  const [, ...servers] = textOf(configsOf(service)).split(/\bserver\s*\{/);
  return servers.flatMap((server) => {
    const port = Number(/\blisten\s+(?:\S*:)?(\d+)/.exec(server)?.[1] ?? 80);
    const host = /\bserver_name\s+([a-z\d][\w.-]*)[\s;]/i.exec(server)?.[1];
    return server.split(/\blocation\s+/).flatMap((location) => {
      const path = /^(?:(?:=|\^~)\s*)?(\/[\w./-]*)\s*\{/.exec(location)?.[1];
      const upstream = /\bproxy_pass\s+([^;]+)/.exec(location)?.[1];
      return path && upstream ? { port, host, path, upstream } : [];
    });
  });
}
