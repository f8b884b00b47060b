/** Tests of the search for mistakes, on text alone. */
import { expect, test } from 'vitest';
import { encodeUtf8 } from '../../../lib/base/index.ts';
import type { Project } from './project.ts';
import { diagnose } from './search.ts';
import { mistakeText } from './words.ts';

const PATH = '/root/compose.yaml';
const COMPOSE: Project = {
  loader: 'compose',
  release: '29',
  files: [],
  cwd: '/root',
  env: {},
  cpus: 2,
};
const STACK: Project = { ...COMPOSE, loader: 'stack', files: [PATH] };

function run(files: string | Record<string, string>, project = COMPOSE) {
  const texts: Record<string, string> = typeof files === 'string' ? { [PATH]: files } : files;
  const { mistakes, corrected } = diagnose(project, (path) =>
    path in texts ? encodeUtf8(texts[path]!) : undefined,
  );
  const said = mistakes.map((each) => `${each.line}: ${mistakeText(each)}`).join('\n');
  if (process.env['WHY_SHOW']) process.stdout.write(`${said}\n`);
  return { said, mistakes, corrected, fixed: corrected?.get(PATH) };
}

/** A service with an image in line 3, and these lines from line 4 on. `|` separates them. */
const web = (lines: string) =>
  `services:\n  web:\n    image: nginx\n${lines.replace(/^|\|/g, '\n    ').slice(1)}\n`;
const PORTS = web('ports:|  - "80:80"');

const memory = (value: string) => web(`deploy:|  resources:|    limits:|      memory: ${value}`);
const needing = (line: string) =>
  `${web(`depends_on:|  db:|    condition: service_started|${line}`)}  db:\n    image: redis\n`;
const LONG_BUILD = 'build:|  context: .|  dockerfile: Dockerfile.dev';

type Case = readonly [broken: string, says: string, fixed: string | undefined];

const COMPOSE_CASES: readonly Case[] = [
  [
    web('deploy:|  replicas: 1|  ports:|    - "80:80"'),
    '6: Docker reads `ports` as part of `deploy`. It belongs under `web`',
    web('deploy:|  replicas: 1|ports:|  - "80:80"'),
  ],
  [
    web('deploy:|  ports:|    - "80:80"|  replicas: 1'),
    '5: Docker reads `ports` as part of `deploy`. It belongs under `web`.',
    web('deploy:|  replicas: 1|ports:|  - "80:80"'),
  ],
  [
    'web:\n  image: nginx\ndb:\n  image: redis\nvolumes:\n  data:\n',
    '1: Docker reads `web` at the top level of the file. Add a line `services:`',
    'services:\n  web:\n    image: nginx\n  db:\n    image: redis\nvolumes:\n  data:\n',
  ],
  [
    PORTS.replace('image', 'images'),
    "3: Docker doesn't recognize the key `images` under `web`. The key is `image`.",
    PORTS,
  ],
  [web('ports:|  -"80:80"'), 'A space must follow the dash.', PORTS],
  [
    PORTS.replace(' ports', 'ports'),
    '4: The indentation of `ports` differs from that of `image` in line 3. Change its indentation to 4 spaces.',
    PORTS,
  ],
  [web('ports:|  - “80:80”'), '5: Docker reads the typographic marks', PORTS],
  [
    `${PORTS}  volumes:\n    data:\n`,
    '6: Docker reads `volumes` as the name of a service. It belongs at the top level',
    `${PORTS}volumes:\n  data:\n`,
  ],
  [
    web('volumes:|  - data:/data'),
    'Declare it there, or write `./data`',
    `${web('volumes:|  - data:/data')}volumes:\n  data:\n`,
  ],
  [
    web('environment:|  - NAME: value|  - B: "2"'),
    "5: Docker reads `NAME: value` as a mapping, which isn't allowed here. Write `- NAME=value`, or",
    web('environment:|  - NAME=value|  - B=2'),
  ],
  [PORTS.replaceAll('  ', '\t'), "2: YAML doesn't allow tabs", PORTS],
  [PORTS.replaceAll('  ', '\u00a0\u00a0'), '2: Docker reads a no-break space', PORTS],
  [`\`\`\`yaml\n${PORTS}\`\`\`\n`, '1: ', PORTS],
  [web('replicas: 2'), 'It belongs under `deploy`.', web('deploy:|  replicas: 2')],
  [web('port: "80:80"'), 'The key is `ports`.', PORTS],
  [web('ports: "80:80"'), '`ports` takes a list', PORTS],
  [web('ports:|  - 80: 80'), 'Write `- 80:80`.', web('ports:|  - 80:80')],
  [
    web('ports:|  - "80:80|user: "1"'),
    '5: A quote or bracket',
    web('ports:|  - "80:80"|user: "1"'),
  ],
  [web('command: echo a: b'), 'as YAML syntax', web('command: "echo a: b"')],
  [
    web('ports:|  - "80:80"|ports:|  - "81:81"'),
    '6: `ports` is already in line 4. Merge',
    web('ports:|  - "80:80"|  - "81:81"'),
  ],
  [web('healthcheck:|  interval: 30'), 'Write `30s`.', web('healthcheck:|  interval: 30s')],
  [web('DEBUG: "1"'), 'It belongs under `environment`.', web('environment:|  DEBUG: "1"')],
  [
    web('networks:|  - default|    - back') + 'networks:\n  back:\n',
    '6: Docker reads `- back` as part of the value in line 5.',
    web('networks:|  - default|  - back') + 'networks:\n  back:\n',
  ],
  [
    `${PORTS}  environment:\n    A: b\n    user: me\n`,
    '6: Docker reads `environment` as the name of a service.',
    web('ports:|  - "80:80"|environment:|  A: b|user: me'),
  ],
  [web('color: red'), 'Remove it.', 'services:\n  web:\n    image: nginx\n'],
  [
    'services:\n  image: nginx\n',
    '2: Docker reads `image` as the name of a service.',
    'services:\n  app:\n    image: nginx\n',
  ],
  [
    `${web('depends_on:|  - dbb')}  db:\n    image: redis\n`,
    "5: `dbb` isn't declared under the top-level key `services`. Line 6 calls it `db`.",
    `${web('depends_on:|  - db')}  db:\n    image: redis\n`,
  ],
  [
    'x-base: &base\n  imag: nginx\nservices:\n  web:\n    <<: *base\n',
    '2: ',
    'x-base: &base\n  image: nginx\nservices:\n  web:\n    <<: *base\n',
  ],
  [
    web('volumes:|  - src/app:/data'),
    '5: Docker reads `src/app` as the name of a volume',
    web('volumes:|  - ./src/app:/data'),
  ],
  [web('restart: false'), 'Write `"no"`.', web('restart: "no"')],
  [web('restart: true'), 'Use one of these: `no, always, on-failure, unless-stopped`.', undefined],
  [
    needing('    restart: unless-stopped'),
    '7: Docker reads `restart` as part of `db`. It belongs under `web`',
    needing('restart: unless-stopped'),
  ],
  [needing('    restart: maybe'), 'invalid boolean: maybe', undefined],
  [memory('512'), '7: `512` has no unit, so it would mean bytes. Write `512M`.', memory('512M')],
  [memory('2'), 'Write `2G`.', memory('2G')],
  [memory('536870912'), 'takes a string', memory('"536870912"')],
  [web('tyy: true|restart: alway'), 'Write `always`.', web('tty: true|restart: always')],
  [web('tyy: true|mem_limit: 512'), 'Write `512M`.', web('tty: true|mem_limit: 512M')],
  [web('tyy: true|user: a|init: true|mem_limit: 1m'), 'Minimum memory limit', undefined],
  [web('build: .|dockerfile: Dockerfile.dev'), 'It belongs under `build`, with', web(LONG_BUILD)],
  [web('dockerfile: Dockerfile.dev|build: .'), 'It belongs under `build`, with', web(LONG_BUILD)],
  [web('build: .|  dockerfile: Dockerfile.dev'), 'It belongs under `build`, with', web(LONG_BUILD)],
  [
    web('build: .|environment:|  A: b|dockerfile: Dockerfile.dev|args:|  B: c'),
    'It belongs under `build`, with',
    web(`${LONG_BUILD}|  args:|    B: c|environment:|  A: b`),
  ],
  [web('restart: "false"'), '4: Docker refuses this `restart` setting.', web('restart: "no"')],
  [
    web('deploy:|  replicas: 1|  restart: "false"'),
    'It belongs under `web`',
    web('deploy:|  replicas: 1|restart: "no"'),
  ],
  [web('logging:|  driver: json_file'), 'Write `json-file`.', web('logging:|  driver: json-file')],
  [web('ports: ["80:http"]'), 'It reports: `invalid containerPort: http`', undefined],
  [web('healthcheck: curl localhost'), '`healthcheck` takes keys', undefined],
  [web('secrets: [key]'), "4: `key` isn't declared under the top-level key `secrets`.", undefined],
  [web('volumes:|  - source: /a|    target: /b'), 'also needs the key `type`', undefined],
  [web('user: ${WHO:?}'), "4: The variable `WHO` isn't set", undefined],
  [
    `${PORTS}  db:\n    user: me\n`,
    '6: Docker reads `db` as a service, but it has no `image`.',
    undefined,
  ],
];

const STACK_CASES: readonly Case[] = [
  [
    web('deploy:|  restart_policy:|    condition: on_failure'),
    '6: Docker refuses this `deploy.restart_policy.condition` setting. Write `on-failure`.',
    web('deploy:|  restart_policy:|    condition: on-failure'),
  ],
  [
    web('deploy:|  constraints: [node.role=manager]'),
    'It belongs under `placement`.',
    web('deploy:|  placement:|    constraints: [node.role==manager]'),
  ],
  [memory('512'), 'Write `512M`.', memory('512M')],
  [web('restart: false'), 'Write `"no"`.', web('restart: "no"')],
  [web('volumes:|  - src/app:/data'), '`./src/app`', web('volumes:|  - ./src/app:/data')],
  [
    web('deploy:|  replicas: "2"'),
    '5: Docker reads `"2"` as a string',
    web('deploy:|  replicas: 2'),
  ],
  [web('environment:|  DEBUG: true'), 'takes a string', web('environment:|  DEBUG: "true"')],
  [`version: "2"\n${PORTS}`, '1: ', `version: "3.9"\n${PORTS}`],
  [`version: 3.8\n${PORTS}`, '1: ', `version: "3.8"\n${PORTS}`],
  [
    web('deploy:|  update_config:|    order: start_first'),
    'Write `start-first`.',
    web('deploy:|  update_config:|    order: start-first'),
  ],
  [
    web('depends_on:|  db:|    condition: service_healthy'),
    'Write `- db`.',
    web('depends_on:|  - db'),
  ],
  [
    web('networks: [back]'),
    "4: `back` isn't declared",
    `${web('networks: [back]')}networks:\n  back:\n`,
  ],
];

test.each([
  ...COMPOSE_CASES.map((each) => [COMPOSE, ...each] as const),
  ...STACK_CASES.map((each) => [STACK, ...each] as const),
])('mistake %#', (project, broken, says, wanted) => {
  const { said, fixed } = run(broken, project);
  expect(said, broken).toContain(says);
  expect(fixed, said).toBe(wanted);
});

test.each([
  [COMPOSE, 'cap_add:|  - NET_ADMIN|  - NET_ADMN', 6, 'cap_add'],
  [COMPOSE, 'sysctls:|  net.core.somaxconn: 9|  vm.swappiness: 1', 6, 'sysctls.vm.swappiness'],
  [COMPOSE, 'logging:|  driver: json', 5, 'logging.driver'],
  [COMPOSE, 'logging:|  driver: syslog|  options:|    max-size: 1m', 7, 'logging.options.max-size'],
  [COMPOSE, 'logging:|  options:|    max-size: lots', 6, 'logging.options.max-size'],
  [COMPOSE, 'stop_signal: SIGTREM', 4, 'stop_signal'],
  [COMPOSE, 'ports:|  - target: 80|    published: http', 6, 'ports.published'],
  [COMPOSE, 'volumes:|  - ./a:/a|  - ./b:data', 6, 'volumes'],
  [COMPOSE, 'container_name: my web', 4, 'container_name'],
  [COMPOSE, 'security_opt: [none]', 4, 'security_opt'],
  [COMPOSE, 'cap_add: [NONE]|working_dir: app', 5, 'working_dir'],
  [COMPOSE, 'secrets: [a]|pid: hots', 5, 'pid'],
  [STACK, 'deploy:|  restart_policy:|    condition: always', 6, 'deploy.restart_policy.condition'],
  [STACK, 'deploy:|  resources:|    limits:|      cpus: "4"', 7, 'deploy.resources.limits.cpus'],
  [STACK, 'hostname: "{{.Nod}}"', 4, 'hostname'],
  [STACK, 'cap_add: [NONE]', 4, 'cap_add'],
])(
  'a value that the daemon refuses has its setting and line: %#',
  (project, lines, line, owner) => {
    const secret = lines.includes('secrets') ? 'secrets:\n  a:\n    file: ./absent\n' : '';
    const { mistakes, corrected } = run(web(lines) + secret, project);
    expect(mistakes).toMatchObject([{ reading: 'refused', line, owner }]);
    expect(corrected).toBeUndefined();
  },
);

test('a refused value is found in its anchor, and in the service that was reported', () => {
  const shared = `x-base: &base\n  init: true\n  stop_signal: NONE\n${web('<<: *base')}`;
  expect(run(shared).mistakes).toMatchObject([{ line: 3, owner: 'stop_signal' }]);
  const two = `${web('pid: hots')}  worker:\n    image: redis\n    pid: none\n`;
  const lineFor = (reported: string) => run(two, { ...COMPOSE, reported }).mistakes[0]?.line;
  expect(['invalid PID mode: hots', 'invalid PID mode: none'].map(lineFor)).toEqual([4, 7]);
});

test.each([
  [COMPOSE, 'stop_signl: SIGTREM'],
  [COMPOSE, 'cpu: 4'],
  [COMPOSE, 'deploy:|  cap_add: [NONE]'],
  [STACK, 'cap_ad: [NONE]'],
  [STACK, 'deploy:|  condition: always'],
  [STACK, 'deploy:|  cpus: "4"'],
])('no repair is stated if the daemon refuses its result: %#', (project, lines) => {
  const { mistakes, corrected } = run(web(lines), project);
  expect(mistakes).toMatchObject([{ reading: 'unknown-key', remedy: 'none' }]);
  expect(corrected).toBeUndefined();
});

test('a valid file has no mistakes, however odd it looks', () => {
  expect(run(web('command: echo “a”|ports:|- 80|x-note: {a: [b]}')).mistakes).toEqual([]);
});

test('several mistakes are corrected together', () => {
  const first = web('ports:|  - "80:80"|  - "81:80"|environment:|  - A=b');
  const good = `${first}  db:\n    image: redis\n`;
  const broken = good
    .replace('image: nginx', 'imgae: nginx')
    .replace(/"(\d+:80)"/g, '“$1”')
    .replace('- A', '-A')
    .replace('  db:', '  db');
  const { mistakes, fixed } = run(broken);
  expect(mistakes.map(({ line }) => line)).toEqual([3, 5, 6, 8, 9]);
  expect(fixed).toBe(good);
});

test('no correction is offered while one mistake has none', () => {
  const { mistakes, corrected } = run(web('prots:|  - "80:80"|user: a|tty: true|healthcheck: x'));
  expect(mistakes.map(({ line }) => line)).toEqual([4, 8]);
  expect(corrected).toBeUndefined();
});

test.each([
  ['/root/compose.override.yaml', PORTS],
  ['/root/more.yaml', 'include: [more.yaml]\n'],
])('a mistake is found in %s', (path, main) => {
  const other = web('expose:|  - 81');
  const { mistakes, corrected } = run({ [PATH]: main, [path]: other.replace('- 81', '-81') });
  expect(mistakes).toMatchObject([{ path, line: 5 }]);
  expect([...corrected!]).toEqual([[path, other]]);
});

test.each([
  ['    ports:', '   ports:'],
  ['"8150:80"', '“8150:80”'],
])('a file of 2,000 lines is corrected within the limit on work: %s', (from, to) => {
  const services = Array.from(
    { length: 200 },
    (_, i) =>
      `  web${i}:\n    <<: *base\n    ports:\n      - "${8000 + i}:80"\n    environment:\n` +
      `      A: b\n      C: d\n    deploy:\n      replicas: 1\n\n`,
  );
  const whole = (all: string[]) => `x-base: &base\n  image: nginx\nservices:\n${all.join('')}`;
  const { fixed } = run(whole(services.with(150, services[150]!.replace(from, to))));
  expect(fixed === whole(services)).toBe(true);
});

test('a file beyond the limit gets no search', () => {
  expect(run(`${web('prots: []')}${'# more\n'.repeat(5000)}`).mistakes).toEqual([]);
});

test('a file that is not UTF-8 has its line named', () => {
  const bytes = encodeUtf8(web('ports: [?80?]')).map((byte) => (byte === 63 ? 0x93 : byte));
  const { mistakes } = diagnose(STACK, () => bytes);
  expect(mistakes).toMatchObject([{ line: 4, reading: 'encoding' }]);
});
