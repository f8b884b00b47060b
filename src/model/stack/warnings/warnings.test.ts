import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { exampleStack, planOf, trickyStack } from '../../../testing/stack-trials.ts';
import { maskInput, readStack, warningGroups } from '../index.ts';

const NFS = { driver_opts: { type: 'nfs', device: ':/data' } };
const VOLUMES = { data: {}, nfs: NFS, slots: { name: 'db-{{.Task.Slot}}' } };

const stackOf = (services: object) =>
  JSON.stringify({ services, volumes: VOLUMES, networks: { edge: {}, back: {} } });
const kindsOf = (text: string) => planOf(text).warnings.map(({ kind }) => kind);

const app = (settings: object) => ({ image: 'example/app:1', ports: ['80:8000'], ...settings });
const checking = (command: string) => ({ healthcheck: { test: command } });
const pinned = (deploy = {}) => ({ placement: { constraints: ['node.hostname == a'] }, ...deploy });
const server = (image: string, volume: string, deploy = {}, settings = {}) => ({
  image,
  volumes: [volume],
  deploy: pinned(deploy),
  ...settings,
});
const aliased = (network: string) => ({ networks: { [network]: { aliases: ['db'] } } });
const START_FIRST = { update_config: { order: 'start-first' } };
const PG = 'data:/var/lib/postgresql/data';
const SOCKET = ['/var/run/docker.sock:/var/run/docker.sock'];
const traefik = (settings = {}) => ({
  image: 'traefik:v3.6',
  command: '--providers.swarm --entrypoints.web.address=:80',
  ports: ['80:80'],
  volumes: SOCKET,
  networks: ['edge'],
  deploy: { placement: { constraints: ['node.role == manager'] } },
  ...settings,
});
const routed = (labels: object = {}, settings = {}) => ({
  image: 'example/app:1',
  networks: ['edge'],
  deploy: {
    labels: {
      'traefik.http.routers.a.rule': 'Host(`a.example`)',
      'traefik.http.services.a.loadbalancer.server.port': '8000',
      ...labels,
    },
  },
  ...settings,
});

test.each([
  [
    'health-port',
    'health-check-port',
    8,
    'probes port 9000, but its other settings name port 8000',
  ],
  ['local-image', 'local-image', 5, 'notes-web:dev'],
  ['sqlite-outside-volume', 'database-file-outside-volume', 5, '/srv/notes.db'],
  ['start-first-database', 'start-first-database', 10, '/var/lib/postgresql/data'],
  ['three-databases', 'separate-databases', 8, '3 replicas'],
])('%s gets the warning %s on line %d', (name, kind, line, text) => {
  expect(warningGroups(planOf(trickyStack(name)).warnings)).toMatchObject([
    { kind, facts: [{ line, text: expect.stringContaining(text) }] },
  ]);
});

test('sound files, and those whose weaknesses take a failure to show, get no warning', () => {
  const tricky = [
    'hidden-health-check',
    'lucky-placement',
    'reboot-why',
    'repetition',
    'second-port',
  ];
  const examples = readdirSync('docs/stacks')
    .map((name) => name.replace('.yml', ''))
    .filter((name) => name !== 'notes');
  for (const text of [...tricky.map(trickyStack), ...examples.map(exampleStack)])
    expect(kindsOf(text), text).toEqual([]);
});

/** The warning, a stack that gets it, and sound stacks that are much like it. */
const CASES: [kind: string, hazardous: object, ...sound: object[]][] = [
  [
    'local-bind-mount',
    { web: app({ volumes: ['./src:/app/src'] }) },
    { web: app({ volumes: ['./src:/app/src'], deploy: pinned() }) },
    { web: app({ volumes: ['/etc/localtime:/etc/localtime:ro'] }) },
  ],
  [
    'shared-alias',
    {
      main: { image: 'redis:7', ...aliased('back') },
      copy: { image: 'redis:7', ...aliased('back') },
    },
    {
      main: { image: 'redis:7', ...aliased('back') },
      copy: { image: 'redis:7', ...aliased('edge') },
    },
    { stable: app(aliased('back')), canary: app({ ports: ['81:8000'], ...aliased('back') }) },
  ],
  [
    'start-first-database',
    { db: server('mariadb:11', '/srv/db:/var/lib/mysql', START_FIRST) },
    { db: server('mariadb:11', '/srv/db:/var/lib/mysql') },
    {
      db: server('mariadb:11', 'data:/var/lib/mysql', START_FIRST, {
        ports: [{ target: 3306, published: 3306, mode: 'host' }],
      }),
    },
    { web: app({ volumes: ['data:/data'], deploy: pinned(START_FIRST) }) },
  ],
  [
    'start-first-database',
    { db: server('redis:7', 'data:/data', { rollback_config: { order: 'start-first' } }) },
    { cache: { image: 'redis:7', deploy: START_FIRST } },
  ],
  [
    'replicas-share-folder',
    { db: server('mongo:7', 'nfs:/data/db', { replicas: 2 }) },
    { db: server('mongo:7', 'slots:/data/db', { replicas: 2 }, { command: '--replSet rs0' }) },
  ],
  [
    'services-share-folder',
    { a: server('postgres:16', PG), b: server('postgres:16', PG) },
    {
      a: server('postgres:16', PG),
      b: server('postgres:16', PG, { placement: { constraints: ['node.hostname == b'] } }),
    },
    {
      a: server('postgres:16', PG),
      b: server('postgres:16', PG, {}, { environment: ['PGDATA=/var/lib/postgresql/data/b'] }),
    },
    {
      a: server('postgres:16', PG),
      backup: server('postgres:16', PG, {}, { command: 'sleep 1d' }),
    },
  ],
  [
    'separate-databases',
    { db: { image: 'redis:7', deploy: { mode: 'global' } } },
    { db: { image: 'redis:7', command: '--cluster-enabled yes', deploy: { replicas: 3 } } },
    { db: { image: 'memcached', deploy: { replicas: 3 } } },
    { db: { image: 'edoburu/pgbouncer', ports: ['5432:5432'], deploy: { replicas: 2 } } },
  ],
  [
    'separate-databases',
    {
      web: app({
        environment: ['DB=file:/data/a.db'],
        volumes: ['data:/data'],
        deploy: { replicas: 2 },
      }),
    },
    {
      web: app({
        environment: ['DB=file:/data/a.db'],
        volumes: ['data:/data'],
        deploy: pinned({ replicas: 2 }),
      }),
    },
  ],
  [
    'separate-files',
    { web: app({ volumes: ['data:/app/uploads'], deploy: { replicas: 2 } }) },
    { web: app({ volumes: ['nfs:/app/uploads'], deploy: { replicas: 2 } }) },
  ],
  [
    'data-outside-volume',
    { db: server('postgres:16', 'data:/var/lib/postgresql') },
    { db: server('postgres:18', 'data:/var/lib/postgresql') },
    { db: server('postgres:16', 'data:/pg', {}, { environment: ['PGDATA=/pg/data'] }) },
  ],
  [
    'data-outside-volume',
    { db: server('redis:7', 'data:/var/lib/redis') },
    { db: server('redis:7', 'data:/var/lib/redis', {}, { command: '--dir /var/lib/redis' }) },
  ],
  [
    'data-outside-volume',
    { db: server('bitnamilegacy/mysql:8', 'data:/var/lib/mysql') },
    { db: server('bitnamilegacy/mysql:8', 'data:/bitnami/mysql/data') },
    {
      db: server('mysql:8', 'data:/var/lib/mysql'),
      setup: { image: 'mysql:8', command: 'mysql -h db' },
    },
  ],
  [
    'database-file-outside-volume',
    { web: app({ environment: ['URL=sqlite:///./app.db'], volumes: ['data:/app/data'] }) },
    { web: app({ environment: ['URL=sqlite:///./data/app.db'], volumes: ['data:/app/data'] }) },
    {
      web: app({
        environment: ['URL=sqlite:///app.db'],
        volumes: ['data:/db'],
        working_dir: '/db',
      }),
    },
    {
      web: app({
        environment: ['URL=sqlite:///:memory:', 'DB_HOST=main.db', 'GEOIP=/usr/share/ip.db'],
      }),
    },
  ],
  [
    'database-file-outside-volume',
    { web: app({ environment: ['Conn=Data Source=/app/shop.sqlite;Pooling=true'] }) },
    { web: app({ environment: ['DB_PATH=/data/shop.sqlite'], volumes: ['data:/data/'] }) },
  ],
  [
    'published-port',
    { web: app({ command: 'node --inspect=0.0.0.0:9229 app.js --port 3000' }) },
    { web: app({ command: 'node --inspect=0.0.0.0:9229 app.js' }) },
    { web: app({ command: 'java -agentlib:jdwp=transport=dt_socket,address=*:5005 -jar a.jar' }) },
    { web: app({ command: 'python -m debugpy --listen 0.0.0.0:5678 app.py' }) },
    { web: app({ command: 'serve --metrics-addr :9090' }) },
  ],
  ['postgres-18', { db: server('postgres:alpine', PG) }, { db: server('postgres:${TAG}', PG) }],
  [
    'health-check-port',
    { web: app(checking('wget -qO- localhost/health')) },
    { web: app(checking('wget -qO- localhost:8000/health')) },
    { web: app({ ...checking('curl -f 127.0.0.1:$$PORT'), environment: ['PORT=8000'] }) },
    { web: app({ ...checking('nc -z localhost 9000'), environment: ['ADMIN_PORT=9000'] }) },
    { web: app(checking('curl -f localhost:8081/actuator/health')) },
    { web: app(checking('curl -f localhost:${PORT}')) },
    { web: app(checking('curl -fH "Host: localhost" web:8000')) },
    { web: app(checking('curl -f --unix-socket /run/app.sock http://localhost/health')) },
    {
      web: app({
        ...checking('curl -f localhost:3000'),
        environment: ['API=http://localhost:3000'],
      }),
    },
  ],
  [
    'health-check-port',
    {
      db: server(
        'postgres:16',
        PG,
        {},
        { ports: ['5433:5432'], ...checking('pg_isready -p 5433') },
      ),
    },
    {
      db: server('postgres:16', PG, {}, { command: '-p 5433', ...checking('pg_isready -p 5433') }),
    },
    {
      db: server(
        'mysql:8',
        'data:/var/lib/mysql',
        {},
        checking('mysqladmin ping -h localhost -p1234'),
      ),
    },
  ],
  [
    'published-port',
    { web: app({ command: 'gunicorn -b :5000 app:app' }) },
    { web: app({ command: 'wait-for --port 5432 -- serve' }) },
    { web: app({ environment: ['APP_PORT=80'] }) },
    { web: app({ environment: ['PORT=${PORT}'] }) },
  ],
  [
    'published-port',
    { web: { image: 'nginx', ports: [{ target: 8080, published: 80 }] } },
    {
      web: { image: 'grafana/grafana', ports: ['80:80'], environment: ['GF_SERVER_HTTP_PORT=80'] },
    },
  ],
  [
    'proxy-port',
    { web: routed({}, { environment: ['ASPNETCORE_URLS=http://+:5000'] }) },
    { web: routed({}, { environment: ['ASPNETCORE_URLS=http://+:8000'] }) },
  ],
  [
    'called-port',
    {
      web: app({ environment: ['DB_HOST=db', 'DB_PORT=5433'] }),
      db: server('postgres:16', PG, {}, { ports: ['5433:5432'] }),
    },
    {
      web: app({ environment: ['DB_HOST=db', 'DB_PORT=5432'] }),
      db: server('postgres:16', PG, {}, { ports: ['5433:5432'] }),
    },
    {
      web: app({ environment: ['RPC=api:50051'] }),
      api: { image: 'example/api', ports: ['81:3000'], environment: ['PORT=3000'] },
    },
  ],
  [
    'container-name',
    {
      web: app({ environment: ['API=http://back:1'] }),
      api: { image: 'a/b', container_name: 'back' },
    },
    {
      web: app({ environment: ['API=http://api:1'] }),
      api: { image: 'a/b', container_name: 'api' },
    },
  ],
  [
    'removed-image',
    { cache: { image: 'bitnami/redis:7.2' } },
    { cache: { image: 'bitnami/redis' } },
  ],
  [
    'old-docker-api',
    { edge: traefik({ image: 'traefik:v3.3' }) },
    {
      edge: traefik({
        image: 'traefik:v3.3',
        command: '--providers.file.directory=/x',
        volumes: [],
      }),
    },
  ],
  [
    'local-image',
    { web: app({ image: 'shop:${TAG}' }) },
    { web: app({ image: '${IMAGE}' }) },
    { web: app({ image: 'shop', deploy: pinned() }) },
    { web: app({ image: '127.0.0.1:5000/shop', build: '.' }) },
    { web: app({ image: 'docker.io/library/ghost' }) },
  ],
  ['needs-manager', { edge: traefik({ deploy: {} }) }, { edge: traefik({ deploy: pinned() }) }],
  [
    'traefik-labels',
    {
      edge: traefik(),
      web: routed({ 'traefik.http.routers.a.rule': 'Host(`a.example`, `b.example`)' }),
    },
    { web: routed({ 'traefik.http.routers.a.rule': 'Host(`a.example`, `b.example`)' }) },
  ],
  [
    'traefik-labels',
    { web: routed({ 'traefik.http.routers.a.entrypoint': 'web' }) },
    { web: routed({ 'traefik.http.routers.a.middlewares': 'https-redirect' }) },
    { web: routed({ 'traefik.http.routers.a.rule': '${RULE}', 'traefik.enable': '${ON}' }) },
  ],
  [
    'traefik-labels',
    { edge: traefik(), web: routed({ 'traefik.http.routers.a.middlewares': 'auth@docker' }) },
    { edge: traefik(), web: routed({ 'traefik.http.routers.a.middlewares': 'auth@swarm' }) },
  ],
  [
    'traefik-container-labels',
    { edge: traefik(), web: { image: 'example/app', labels: routed().deploy.labels } },
    { edge: traefik(), web: routed() },
  ],
  [
    'traefik-one-node',
    { edge: traefik({ command: '--providers.docker' }), web: routed() },
    {
      edge: traefik({ command: '--providers.docker', deploy: pinned() }),
      web: { image: 'example/app', labels: routed().deploy.labels, deploy: pinned() },
    },
    { edge: traefik({ command: '--providers.docker=false' }), web: routed() },
  ],
  [
    'traefik-network',
    { edge: traefik(), web: routed({}, { networks: ['edge', 'back'] }) },
    {
      edge: traefik(),
      web: routed({ 'traefik.swarm.network': 'stack_edge' }, { networks: ['edge', 'back'] }),
    },
  ],
];

test.each(CASES)(
  '%s is found in %j, but not in its sound variants',
  (kind, hazardous, ...sound) => {
    const { warnings } = planOf(stackOf(hazardous));
    expect(warnings.map((warning) => warning.kind)).toEqual([kind]);
    expect(JSON.stringify(warningGroups(warnings))).not.toMatch(/undefined|NaN/);
    for (const services of sound)
      expect(kindsOf(stackOf(services)), JSON.stringify(services)).toEqual([]);
  },
);

test('an accepted warning becomes an assumption', () => {
  const accepting = (kind: string) =>
    stackOf({ web: app({ image: 'shop', 'x-drydock': { accept: [kind] } }) });
  expect(planOf(accepting('local-image'))).toMatchObject({
    warnings: [],
    assumptions: expect.arrayContaining([
      { kind: 'accepted', service: 'web', name: 'local-image' },
    ]),
  });
  expect(() => planOf(accepting('local'))).toThrow(/Examples of valid values/);
});

test('a masked stack keeps its warnings, and gets no others', () => {
  const environment = ['DB=sqlite:////srv/a.db', 'ADMIN=0.0.0.0:9000'];
  const plan = planOf(stackOf({ web: app({ environment, ...checking('curl localhost:9000') }) }));
  expect(readStack(maskInput(plan))).toMatchObject({
    plan: { warnings: [{ kind: 'database-file-outside-volume' }] },
  });
});

test.each([
  [['8080:8080', '5005:5005'], {}, 8080],
  [['9229:9229', '9999:9999'], {}, 9999],
  [['7001:7001', '7000:7000'], {}, 7001],
  [['443:443', '80:80'], {}, 80],
  [['3000:3000', '7000:7000'], { environment: ['PORT=7000'] }, 7000],
])('of the ports %j with %j, %d gets the requests', (ports, settings, port) => {
  expect(planOf(stackOf({ web: app({ ports, ...settings }) })).targets).toMatchObject([{ port }]);
});

test("doesn't take the port of another server for the service's own", () => {
  const withEnv = (environment: object) =>
    kindsOf(stackOf({ web: app({ environment }), api: { image: 'example/api:1' } }));
  expect(kindsOf(trickyStack('port-of-the-database'))).toEqual([]);
  expect(withEnv({ APP_HOST: 'api', APP_PORT: '9000' })).toEqual([]);
  expect(withEnv({ HOST: 'db.example.com', PORT: '3306' })).toEqual([]);
  for (const HOST of ['0.0.0.0', 'web', 'shop.example.com'])
    expect(withEnv({ HOST, PORT: '3000' })).toEqual(['published-port']);
});

test("warns of an image that was deleted after the cluster's date", () => {
  expect(kindsOf(stackOf({ files: server('minio/minio', 'data:/data') }))).toEqual([
    'removed-image',
  ]);
});
