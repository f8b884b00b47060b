/**
 * Lazy chunks that are not in the initial bundle: languages and servers. To add one, add a line to `PARTS`
 * and a file with its programs to parts/. A name may be followed by the program's memory in kilobytes.
 * Start times are in start-costs.ts.
 */
import type { Program } from '../linux/kernel/index.ts';
import { onDemand, provide, type Part } from './on-demand.ts';
import { START_MS } from './start-costs.ts';

const PARTS = {
  javascript: 'node/38912 npm npx yarn yarnpkg pnpm tsc pkg pkg-fetch packed-node/38912',
  python:
    'python3/9216 pip virtualenv uv uvx poetry pipenv python2 python-with-flask python2-with-flask ' +
    'python-modules',
  go: 'go gofmt go-program air',
  php: 'php/20480 php-fpm/12288 apache2-foreground/16384',
  ruby: 'ruby/20480 irb/20480 gem bundle ruby-program/20480',
  web:
    'nginx/2560 nginx-worker nginx-entrypoint nginx-entrypoint-part httpd/5120 apachectl apache2 apache2ctl htpasswd ' +
    'traefik wordpress httpbin',
  stores:
    'redis-server/7168 redis-cli memcached rabbitmq-entrypoint rabbitmq-server rabbitmq-management rabbitmqctl ' +
    'rabbitmq-diagnostics rabbitmq-plugins',
  databases:
    'mysql-entrypoint mysqld mariadbd mysql mysqladmin mysqldump postgres-entrypoint postgres psql pg_isready pg_dump ' +
    'mariadb-healthcheck pg_dumpall pg_restore createdb dropdb createuser dropuser',
  mongo: 'mongo-entrypoint mongod mongo mongosh mongoimport',
  packages: 'apk apt-in-image yum dnf microdnf',
  placeholder: 'placeholder',
  utilities: 'socat ssh-keygen strace stress supervisord/20480',
  lessons:
    'coins-rng coins-hasher coins-webui coins-worker voting-vote voting-result voting-wait voting-worker ' +
    'swarm-visualizer flow-proxy flow-listener',
};

export type PartName = keyof typeof PARTS | 'names';

const LOADERS = {
  javascript: () => import('./parts/javascript.ts'),
  python: () => import('./parts/python.ts'),
  go: () => import('./parts/go.ts'),
  php: () => import('./parts/php.ts'),
  ruby: () => import('./parts/ruby.ts'),
  web: () => import('./parts/web.ts'),
  stores: () => import('./parts/stores.ts'),
  databases: () => import('./parts/databases.ts'),
  mongo: () => import('./parts/mongo.ts'),
  packages: () => import('./parts/packages.ts'),
  placeholder: () => import('./parts/placeholder.ts'),
  utilities: () => import('./parts/utilities.ts'),
  lessons: () => import('./parts/lessons.ts'),
  names: () => import('./parts/names.ts'),
} satisfies Record<PartName, () => unknown>;

/** For hosts: loads a part, and answers when its programs can run. */
export const loadPart = (part: PartName) =>
  LOADERS[part]().then((code: Part) => {
    provide(part, code);
    return true;
  });

function programOf(part: PartName, text: string): readonly [string, Program] {
  const [name = '', kilobytes] = text.split('/');
  const startMs = START_MS[name];
  const size = {
    ...(startMs !== undefined && { startUs: startMs * 1000 }),
    ...(kilobytes !== undefined && { memoryBytes: Number(kilobytes) << 10 }),
  };
  return [name, onDemand(part, name, size)];
}

export const LATE_PROGRAMS = Object.entries(PARTS).flatMap(([part, names]) =>
  names.split(' ').map((text) => programOf(part as PartName, text)),
);
