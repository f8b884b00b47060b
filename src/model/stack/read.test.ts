import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  assumptionLines,
  editStack,
  errorText,
  gatherFiles,
  maskDeployment,
  maskInput,
  planRunning,
  readStack,
  STACK_LIMITS,
  withFile,
  type StackInput,
  type StackPlan,
} from './index.ts';
import type { ServiceSpec } from '../../api/index.ts';
import { encodeUtf8, RandomStream } from '../../lib/base/index.ts';

const SHOP = `# The old password was hunter1.
services:
  api:
    image: \${REGISTRY}/api:\${TAG:?}
    environment:
      DATABASE_URL: postgres://shop:hunter2@db/shop
    networks: [edge, default]
    secrets: [token]
    deploy:
      replicas: 2
      resources: {reservations: {memory: 4G}}
      labels:
        - traefik.http.routers.api.rule=Host(\`shop.example\`)
        - traefik.http.services.api.loadbalancer.server.port=8000
  db:
    image: postgres:17
    environment: [POSTGRES_PASSWORD=hunter2]
    volumes: [data:/var/lib/postgresql/data]
    deploy:
      placement:
        constraints: [node.labels.disk == ssd, node.hostname == vault]
  cache:
    image: redis:7
    command: [redis-server, --requirepass, hunter3]
    healthcheck:
      test: redis-cli -a hunter3 ping
networks:
  edge: {external: true}
secrets:
  token: {external: true}
volumes:
  data:
`;

const inputOf = (text: string, files = {}): StackInput => ({
  main: 's.yml',
  files: { 's.yml': text, ...files },
});
const stackOf = (services: object, more = {}) => JSON.stringify({ services, ...more });

function planOf(input: string | StackInput): StackPlan {
  const reading = readStack(typeof input === 'string' ? inputOf(input) : input);
  if (reading.kind !== 'plan') throw new Error(JSON.stringify(reading));
  return reading.plan;
}

const behaviorOf = ({ services }: Pick<StackPlan, 'services'>) =>
  services.map(({ name, role, ports, needs, data, isPlaceholder }) => ({
    name,
    role,
    ports,
    needs,
    data,
    isPlaceholder,
  }));

test('what the file lacks is supplied and listed', () => {
  const plan = planOf(SHOP);
  expect(plan.setup.map(({ command }) => command)).toEqual([
    'docker network create --driver overlay --attachable edge',
    'docker node update --label-add disk=ssd node3',
  ]);
  expect(plan.cluster.memoryBytes).toBe(12 * 2 ** 30);
  expect(plan.targets[0]).toMatchObject({ port: 8000, host: 'shop.example', isPublic: true });
  expect(assumptionLines(plan.assumptions)).toEqual(
    expect.arrayContaining([
      'api runs a placeholder instead of registry.example.com/api:latest.',
      'Going by its settings, api needs db for every request.',
      'api needs cache for every request. This is a guess, based only on a shared network.',
      'Your node vault is called node3 here.',
      'These secrets have dummy values: token.',
    ]),
  );
});

test.each([
  [{ environment: ['URL=http://back/v1'] }, ['back:80']],
  [{ environment: ['B_HOST=back', 'B_PORT=81'] }, ['back:81']],
  [{ environment: ['C=Server=back;User=x'] }, ['back:80']],
  [{ command: 'serve --to tasks.shop_back:82' }, ['tasks.shop_back:82']],
  [{ depends_on: ['back'] }, ['back:80']],
  [{ environment: ['DB_USER=back', 'URL=https://back:1@example.com/back'] }, []],
  [{ depends_on: ['back'], 'x-drydock': { needs: [] } }, []],
])('the settings %j call %j', (settings, calls) => {
  const { services } = planOf(
    stackOf({ web: { image: 'w', ports: ['80:80'], ...settings }, back: { image: 'b' } }),
  );
  expect(services[0]!.needs.map(({ host, port }) => `${host}:${port}`)).toEqual(calls);
});

test.each([
  ['postgres:17', [], [' /var/lib/postgresql/data']],
  ['postgres:18', [], [' /var/lib/postgresql']],
  [
    'postgres:17',
    ['/pg:/var/lib/postgresql'],
    ['/pg /var/lib/postgresql', ' /var/lib/postgresql/data'],
  ],
  ['mysql', ['nfs:/var/lib/mysql/'], []],
  ['redis', [], []],
  ['app', ['./src:/app', '/var/run/docker.sock:/s', '/u:/app/uploads'], ['/u /app/uploads']],
])('%s with %j has the local data %j', (image, volumes, expected) => {
  const text = stackOf(
    { one: { image, volumes, ports: ['1:1'] } },
    { volumes: { nfs: { driver_opts: { type: 'nfs' } } } },
  );
  const local = planOf(text).services[0]!.data.filter(({ isShared }) => !isShared);
  expect(local.map(({ source, target }) => `${source} ${target}`)).toEqual(expected);
});

test.each([
  [
    'replicas: 2',
    'replica: 2',
    's.yml:10: services.api.deploy Additional property replica is not allowed',
  ],
  ['[edge, default]', '[egde]', 's.yml:7: service api: undefined network "egde"'],
  ['-a hunter3', '-a $(cat x)', 's.yml:26: invalid interpolation format'],
  ['secrets: [token]', 'mem_limit: 1g', 's.yml:8: Compose file contains unsupported options'],
  ['    secrets: [', '\tsecrets: [', 's.yml:8: yaml: '],
  ['secrets: [token]', 'x-drydock: {strat: 5s}', 's.yml:8: x-drydock has no setting "strat"'],
  ['secrets: [token]', 'x-drydock: {start: soon}', 's.yml:8: The value of "start"'],
  ['secrets: [token]', 'x-drydock: {needs: [bd]}', 's.yml:8: The stack has no service named "bd".'],
  ['# The', '```yaml\n#', 'Line 1 is a Markdown code fence.'],
  ['replicas: 2', 'replicas: 2000', 's.yml:2: The stack has too many replicas.'],
])('%s changed to %s is refused with its line', (from, to, message) => {
  const reading = readStack(inputOf(SHOP.replace(from, to)));
  expect(reading.kind === 'error' && errorText(reading.error)).toContain(message);
});

test('an oversized file is refused', () => {
  expect(readStack(inputOf(SHOP.padEnd(STACK_LIMITS.bytes + 1)))).toMatchObject({
    error: { message: 'The file is too large. The limit is 256 KiB.' },
  });
});

test.each(['./site.conf:/etc/nginx/conf.d/default.conf', '/opt/conf:/etc/nginx/conf.d'])(
  'a missing nginx configuration is a question: %s',
  (volume) => {
    const input = inputOf(
      stackOf({
        web: { image: 'nginx', ports: ['80:80'], volumes: [volume] },
        api: { image: 'a' },
      }),
    );
    const file = volume.split(':')[0]!;
    expect(readStack(input)).toEqual({
      kind: 'questions',
      questions: [{ kind: 'proxy-config', service: 'web', file }],
    });
    const plan = planOf(
      withFile(input, file, 'site.conf', 'server { location /v1 { proxy_pass http://api:3000; } }'),
    );
    expect(plan.targets).toMatchObject([{ port: 80, path: '/v1' }, { port: 3000 }]);
  },
);

test.each([
  { command: '--providers.swarm --entryPoints.secure.address=:443' },
  { environment: ['TRAEFIK_PROVIDERS_SWARM=true', 'TRAEFIK_ENTRYPOINTS_SECURE_ADDRESS=:443'] },
  { volumes: ['./t.yml:/etc/traefik/traefik.yml'] },
])('requests go through a Traefik with %j', (settings) => {
  const labels = [
    'traefik.http.routers.a.rule=Host(`a.example`)',
    'traefik.http.routers.a.tls=true',
  ];
  const text = stackOf({
    edge: { image: 'traefik:v3', ports: ['8443:443'], ...settings },
    api: { image: 'a', deploy: { labels } },
  });
  const plan = planOf(
    inputOf(text, { 't.yml': 'providers: {swarm: {}}\nentryPoints: {secure: {address: ":443"}}' }),
  );
  expect(plan.targets).toMatchObject([
    { service: 'api', proxy: 'edge', port: 8443, protocol: 'https', host: 'a.example' },
  ]);
});

test('only settings inside the folder are read, also in UTF-16', async () => {
  const text = stackOf(
    {
      web: {
        image: '$IMAGE',
        ports: ['1:1'],
        env_file: ['a.env', '../b.env', '/etc/c.env'],
        secrets: ['key'],
      },
    },
    { secrets: { key: { file: 'key.txt' } } },
  );
  const read: string[] = [];
  const input = await gatherFiles('shop/s.yml', (path) => {
    read.push(path);
    return Promise.resolve(
      path.endsWith('.yml')
        ? Buffer.from(`\ufeff${text}`, 'utf16le')
        : encodeUtf8('IMAGE=web:2\r\n'),
    );
  });
  expect(read).toEqual(['shop/s.yml', 'shop/.env', 'shop/a.env']);
  expect(planOf(input).services[0]!.image).toBe('web:2');
});

test('.env is read as Compose reads it', () => {
  const web = {
    image: '${IMAGE}',
    ports: ['${PORT}:80'],
    environment: ['TITLE', 'DSN'],
    deploy: { replicas: '${REPLICAS}' },
  };
  const input = (dotenv: string) => inputOf(stackOf({ web }), { '.env': dotenv });
  const lines = ['TAG=1.28', 'IMAGE=nginx:${TAG}', 'PORT=${HTTP_PORT:-8080}', 'REPLICAS: 3'];
  lines.push('TITLE="a \\"b\\" #c"', 'DB_PASSWORD=hunter2', 'DSN=app/$DB_PASSWORD');
  const { spec, image } = planOf(input(lines.join('\n'))).services[0]!;
  expect(image).toBe('nginx:1.28');
  expect(spec).toMatchObject({
    Mode: { Replicated: { Replicas: 3 } },
    EndpointSpec: { Ports: [{ PublishedPort: 8080 }] },
    TaskTemplate: { ContainerSpec: { Env: ['DSN=app/dummy', 'TITLE=a "b" #c'] } },
  });
  expect(readStack(input(`A=x${'\nA=$A$A'.repeat(40)}`))).toMatchObject({
    error: { file: '.env' },
  });
  expect(readStack(input('A=1\nDB_PASSWORD="hunter2'))).toEqual({
    kind: 'error',
    error: { file: '.env', line: 2, message: 'unterminated quoted value' },
  });
});

test('docker service inspect output gives the same services', () => {
  const plan = planOf(SHOP);
  const specs = plan.services.map(({ spec }) => spec);
  const pasted = specs
    .map(
      (Spec) => `$ docker service inspect ${Spec.Name}\n${JSON.stringify([{ Spec }], null, 4)}\n`,
    )
    .join('');
  expect(behaviorOf(planOf(pasted))).toEqual(behaviorOf(plan));
  expect(behaviorOf(planRunning(specs, ({ Name }) => Name === 'stack_api'))).toEqual(
    behaviorOf(plan),
  );
  expect(readStack(inputOf(pasted.slice(0, -20))).kind).toBe('error');
});

test("a real engine's service keeps its settings", () => {
  let full: ServiceSpec | undefined;
  JSON.parse(readFileSync('e2e/recordings/api/api-13-services.json', 'utf8'), (key, value) => {
    if (key === 'Spec' && value.Name === 'full') full ??= value;
    return value;
  });
  const plan = planOf(JSON.stringify([{ Spec: full }], null, 4));
  const { ContainerSpec, Resources, LogDriver, RestartPolicy, Placement } = full!.TaskTemplate;
  const { Isolation: _, ...container } = ContainerSpec!;
  expect(plan.services[0]!.spec.TaskTemplate).toMatchObject({
    ContainerSpec: container,
    Resources,
    LogDriver,
    RestartPolicy,
    Placement,
  });
  expect(plan.assumptions).toContainEqual({
    kind: 'left-out',
    service: 'full',
    names: ['dns', 'logging'],
  });
});

test('masking hides passwords and keeps the behavior', () => {
  const text = SHOP.replace('secrets: [token]', 'env_file: a.env\n    command: serve $API_KEY');
  const plan = planOf(
    inputOf(text, { '.env': 'API_KEY=hunter4\nOTHER=hunter5\nTAG=4', 'a.env': 'NOTE=hunter6' }),
  );
  expect(JSON.stringify(maskInput(plan))).not.toContain('hunter');
  const deployed = Object.fromEntries(plan.files.map(({ path, text }) => [path, text]));
  expect(JSON.stringify(maskDeployment(deployed, 'values'))).not.toContain('hunter');
  expect(behaviorOf(planOf(maskInput(plan)))).toEqual(behaviorOf(plan));
});

test('damaged files are read or refused, and those that are read can be edited and masked', () => {
  const random = new RandomStream(1, 'stack');
  const values = [
    '',
    '[]',
    '{}',
    '-1',
    '1e99',
    '$X',
    '*a',
    '&a x',
    'constructor',
    '[__proto__]',
    '{toString: 1}',
    '"',
    '|',
    '[[1]]',
  ];
  const kinds = new Set<string>();
  for (let round = 0; round < 120; round++) {
    const lines = SHOP.split('\n');
    const at = random.below(lines.length);
    const value = values[random.below(values.length)]!;
    const line = lines[at]!;
    const changes = [
      '',
      line.replace(/:.*/, `: ${value}`),
      line.replace(/\w+/, value),
      lines[random.below(lines.length)]!,
    ];
    const text = lines.with(at, changes[random.below(changes.length)]!).join('\n');
    const reading = readStack(inputOf(text));
    kinds.add(reading.kind);
    if (reading.kind !== 'plan') continue;
    const path = ['services', reading.plan.services[0]!.name, 'deploy', 'update_config', 'order'];
    const edited = planOf(maskInput(planOf(editStack(text, [{ path, value: 'start-first' }]))));
    expect(edited.services[0]!.spec.UpdateConfig?.Order, text).toBe('start-first');
  }
  expect([...kinds].sort()).toEqual(['error', 'plan']);
});
