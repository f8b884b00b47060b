/**
 * jwilder/nginx-proxy: whenever a container comes or goes, docker-gen writes nginx's configuration anew, with
 * a server for each VIRTUAL_HOST, and nginx reads it (nginx-proxy/nginx-proxy: app/nginx.tmpl).
 *
 * Not simulated: certificates, VIRTUAL_PATH, VIRTUAL_PROTO.
 */
import { decodeGoJson } from '../../lib/base/index.ts';
import type { ContainerSummary } from '../../api/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { askDocker } from './docker-socket.ts';
import { catchSignals } from './http-server.ts';

const SOCKET = '/tmp/docker.sock';
const NO_SOCKET = `ERROR: you need to share your Docker host socket with a volume at ${SOCKET}
Typically you should run your nginxproxy/nginx-proxy with: \`-v /var/run/docker.sock:${SOCKET}:ro\`
See the documentation at: https://github.com/nginx-proxy/nginx-proxy/#usage
`;
const MAIN = `worker_processes  auto;
events {
    worker_connections  10240;
}
http {
    default_type  application/octet-stream;
    log_format  vhost  '$host $remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent" "$upstream_addr"';
    access_log  /dev/stdout  vhost;
    include /etc/nginx/conf.d/*.conf;
}
`;
const SITES = '/etc/nginx/conf.d/default.conf';

interface State {
  /** Descriptor of the engine's events, and nginx's process. */
  readonly events: number;
  readonly nginx: number;
}

export function* nginxProxy(start: ProcessStart): Sys<number> {
  const resumed = start.resume as State | undefined;
  const state = resumed ?? (yield* begin(start));
  if (typeof state === 'number') return state;
  for (let first = resumed !== undefined; ; first = false) {
    if (!first) yield* sys.checkpoint(state, nginxProxy);
    const news = yield* sys.attempt(sys.read(state.events), 'EINTR');
    if (news instanceof SysError) {
      for (const signal of yield* sys.sigpending()) yield* sys.kill(state.nginx, signal);
      yield* sys.waitpid(state.nginx);
      return 0;
    }
    if (news.length === 0) return 1;
    yield* writeSites();
    yield* sys.kill(state.nginx, 'HUP');
  }
}

function* begin(start: ProcessStart): Sys<State | number> {
  const events = yield* sys.attempt(sys.connectUnix(SOCKET));
  if (events instanceof SysError) {
    yield* sys.write(2, NO_SOCKET);
    return 1;
  }
  yield* catchSignals(['TERM', 'INT', 'QUIT']);
  const filters = { type: ['container'], event: ['start', 'die'] };
  const path = `/events?filters=${encodeURIComponent(JSON.stringify(filters))}`;
  yield* sys.write(events, `GET ${path} HTTP/1.1\r\nHost: localhost\r\n\r\n`);
  for (const folder of ['/etc/nginx/conf.d', '/var/log/nginx']) yield* sys.makeDirectories(folder);
  yield* sys.writeFile('/etc/nginx/nginx.conf', MAIN);
  yield* sys.attempt(sys.symlink('/dev/stderr', '/var/log/nginx/error.log'), 'EEXIST');
  yield* writeSites();
  const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
  const argv = ['nginx', '-g', 'daemon off;'];
  const nginx = yield* sys.spawn({ program: 'nginx', argv, env: start.env, fds });
  yield* untilServed();
  return { events, nginx };
}

/** Before it listens, nginx would take the signal to read its configuration as its end. */
function* untilServed(): Sys<void> {
  for (let i = 0; i < TRIES_MAX; i++) {
    const fd = yield* sys.attempt(sys.connect('127.0.0.1', 80));
    if (!(fd instanceof SysError)) return yield* sys.close(fd);
    yield* sys.sleep(20_000);
  }
}
const TRIES_MAX = 100;

/** What is read of a container. */
interface Inspected {
  readonly Name: string;
  readonly Config: {
    readonly Env: readonly string[] | null;
    readonly ExposedPorts?: Readonly<Record<string, unknown>> | null;
  };
  readonly NetworkSettings: {
    readonly Networks: Readonly<Record<string, { readonly IPAddress: string }>> | null;
  };
}
interface Backend {
  readonly name: string;
  readonly hosts: readonly string[];
  readonly port: string;
  readonly addresses: Readonly<Record<string, string>>;
}

function* ask<T>(path: string): Sys<T | undefined> {
  const answered = yield* askDocker(path, 'GET', SOCKET);
  return typeof answered === 'string' ? undefined : (decodeGoJson(answered.text) as T);
}

function* backends(): Sys<readonly Backend[]> {
  const found: Backend[] = [];
  for (const { Id } of (yield* ask<readonly ContainerSummary[]>('/containers/json')) ?? []) {
    const container = yield* ask<Inspected>(`/containers/${Id}/json`);
    if (!container) continue;
    const env = new Map((container.Config.Env ?? []).map((line) => split(line)));
    const exposed = Object.keys(container.Config.ExposedPorts ?? {});
    const networks = Object.entries(container.NetworkSettings.Networks ?? {});
    found.push({
      name: container.Name.slice(1),
      hosts: (env.get('VIRTUAL_HOST') ?? '').split(',').filter((host) => host.trim() !== ''),
      port: env.get('VIRTUAL_PORT') ?? (exposed.length === 1 ? exposed[0]!.split('/')[0]! : '80'),
      addresses: Object.fromEntries(networks.map(([name, { IPAddress }]) => [name, IPAddress])),
    });
  }
  return found;
}

function split(line: string): readonly [string, string] {
  const at = line.indexOf('=');
  return [line.slice(0, at), line.slice(at + 1)];
}

/** Only containers that share a network with the proxy can be reached. */
function* writeSites(): Sys<void> {
  const { interfaces } = yield* sys.netinfo();
  const own = interfaces.flatMap(({ addresses }) => addresses.map((one) => one.split('/')[0]!));
  const all = yield* backends();
  const here = all.find(({ addresses }) =>
    Object.values(addresses).some((one) => own.includes(one)),
  );
  const shared = Object.keys(here?.addresses ?? {});
  const hosts = [...new Set(all.flatMap((backend) => backend.hosts))].sort();
  const sites = hosts.map((host) => {
    const servers = all
      .filter((backend) => backend.hosts.includes(host))
      .map(({ name, addresses, port }) => {
        const network = shared.find((one) => (addresses[one] ?? '') !== '');
        return network === undefined
          ? `    # Cannot connect to network of this container: ${name}\n    server 127.0.0.1 down;\n`
          : `    # ${name}\n    server ${addresses[network]}:${port};\n`;
      });
    return `# ${host}
upstream ${host} {
${servers.join('')}}
server {
    server_name ${host};
    listen 80;
    location / {
        proxy_pass http://${host};
        proxy_http_version 1.1;
        proxy_set_header Host $host;
        proxy_set_header X-Real-IP $remote_addr;
        proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
        proxy_set_header X-Forwarded-Proto $scheme;
    }
}
`;
  });
  const rest = 'server {\n    server_name _;\n    listen 80 default_server;\n    return 503;\n}\n';
  yield* sys.writeFile(SITES, rest + sites.join(''));
}
