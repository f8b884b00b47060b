/** Placeholders that fail like apps, under the traffic of a whole stack. */
import { beforeAll, expect, test } from 'vitest';
import { ALLOW_APPS, imageVersion, sumOfCounts } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { explain } from '../../model/why/index.ts';
import { sample } from '../../testing/sample.ts';
import { sourceOf } from '../../testing/why-cases.ts';
import { InlineCluster } from './inline-cluster.ts';

const API = 'registry.example.com/team/api:1';
const CHECK = '--health-cmd "node check.js" --health-interval 1s --health-start-period 30s';
/** web (node1) calls api (node2), which calls db (node3), and web in turn. */
let shop: InlineCluster;

/** Runs `docker` commands on node1 and `chaos` commands, and waits for each number of seconds. */
function play(cluster: InlineCluster, ...steps: (string | number)[]): InlineCluster {
  for (const step of steps) {
    if (typeof step === 'number') cluster.runFor(step * SECOND_US);
    else {
      const result = step.includes('docker ') ? cluster.exec('node1', step) : cluster.chaos(step);
      expect(result.exitCode, JSON.stringify([step, result])).toBe(0);
    }
  }
  return cluster;
}

const fork = (...steps: (string | number)[]) => play(shop.clone(), ...steps);
const create = (name: string, node: number, rest: string) =>
  `docker service create -d --name ${name} --network net --constraint node.hostname==node${node} ${rest}`;
const hang = (name: string, node: string, cluster = shop) =>
  `hang ${cluster.exec(node, `docker ps -qlf name=${name}`).stdout.trim()} on ${node}`;

function result(cluster: InlineCluster, index = 0) {
  const { answered, failed, seconds } = cluster.requests()!.targets![index]!;
  const last = seconds.at(-1)?.firstFailure;
  return { answered: sumOfCounts(answered), failed: sumOfCounts(failed), last };
}

async function causeIn(cluster: InlineCluster) {
  const { links } = await explain(sourceOf(cluster), { type: 'request', name: 'traffic' });
  return links.at(-1)?.fact.kind;
}

beforeAll(() => {
  shop = play(
    new InlineCluster({ seed: 1, nodes: 3, managers: 1 }),
    10,
    ALLOW_APPS,
    'app web calls=http://api:3000',
    'app api ports=3000 calls=tcp://db:7000,http://web:80',
    'app db ports=7000',
    'docker network create -d overlay net',
    create('web', 1, '-p 80:80 --entrypoint /app/start --user app myapp:1'),
    create('api', 2, API),
    create('db', 3, '127.0.0.1:5000/db'),
    30,
    'traffic add web port=80',
    'traffic add db port=7000 service=db protocol=tcp',
    'traffic add kept port=80 keep-alive',
    3,
  );
}, 60_000);

test('private images run, and every kind of target is answered', () => {
  for (const index of [0, 1, 2]) {
    expect(result(shop, index)).toMatchObject({ failed: 0, last: undefined });
    expect(result(shop, index).answered).toBeGreaterThan(3);
  }
});

test.each(['docker service rm db', 'crash node3', 'partition node3', 'hang'])(
  '%s shows two calls away',
  { tags: ['slow'] },
  (step) => {
    const cluster = fork(step === 'hang' ? hang('db', 'node3') : step, 6);
    expect(result(cluster).last).toMatchObject({ status: 503, dependency: { host: 'db' } });
    expect(result(cluster, 1).last).toBeDefined();
  },
);

test.each(['crash', 'stop', 'partition', 'restart'])(
  '%s of a node that only forwards fails nothing',
  { tags: ['slow'] },
  (verb) => {
    const cluster = fork(
      'app web calls=',
      'traffic add web port=80 slow=2s',
      3,
      `${verb} node2`,
      12,
    );
    expect([0, 1, 2].map((index) => result(cluster, index).failed)).toEqual([0, 0, 0]);
  },
);

test('start-first hides a slow start only with a health check', { tags: ['slow'] }, () => {
  const update = `docker service update -d --update-order start-first --image ${imageVersion(API, 'good')}`;
  const after = (flags: string) => result(fork('app api start=8s', `${update} ${flags} api`, 16));
  expect(after('').failed).toBeGreaterThan(8);
  expect(after(CHECK).failed).toBe(0);
});

test.each(['exits', '500'] as const)(
  'a health check keeps out the version "%s"',
  { tags: ['slow'] },
  (version) => {
    const update = `docker service update -d --update-order start-first --image ${imageVersion(API, version)}`;
    expect(result(fork(`${update} api`, 10)).last).toMatchObject({ dependency: { host: 'api' } });
    expect(result(fork(`${update} ${CHECK} api`, 10)).failed).toBe(0);
  },
);

test('a health check replaces a hung container', { tags: ['slow'] }, () => {
  const cluster = fork(`docker service update ${CHECK} api`);
  expect(result(play(cluster, hang('api', 'node2', cluster), 3)).last).toBeDefined();
  expect(result(play(cluster, 25)).last).toBeUndefined();
  expect(cluster.chaos('list').text).toBe('nothing is broken\n');
});

test('chaos lists a hung container, and mends it', { tags: ['slow'] }, () => {
  const cluster = fork(hang('api', 'node2'), 3);
  expect(cluster.chaos('list').text).toMatch(/^node2: container api\.1\.\w+ is hung\n$/);
  expect(result(play(cluster, 'mend', 6)).last).toBeUndefined();
  expect(cluster.chaos('list').text).toBe('nothing is broken\n');
  expect(play(cluster, 'undo', 1).chaos('list').text).toContain('is hung');
  expect(play(cluster, 'crash node2', 1).chaos('list').text).toBe('node2 is down\n');
});

test.each([
  ['graceful', 0, false],
  ['exit', 143, true],
  ['ignore', 137, false],
])('sigterm=%s applies to a running app', { tags: ['slow'] }, (sigterm, code, fails) => {
  const cluster = fork(`app web sigterm=${sigterm}`, 'traffic add web port=80 slow=5s', 3);
  // The copy must finish the requests that are in progress.
  const copy = play(
    cluster.clone(),
    'docker service update -d --force --update-order start-first web',
    18,
  );
  expect(result(copy).failed > 0, copy.chaos('traffic').text).toBe(fails);
  expect(copy.exec('node1', 'docker ps -a').stdout).toContain(`Exited (${code})`);
});

test(
  'start-time lengthens the outage after a kill, and Why? names the kill',
  { tags: ['slow'] },
  async () => {
    const kill = hang('db', 'node3').replace('hang', 'kill');
    const fast = fork(kill, 9);
    const slow = fork('start-time 6s', kill, 9);
    expect(result(fast).last).toBeUndefined();
    expect(result(slow).last).toBeDefined();
    expect(await causeIn(fast)).toBe('chaos-killed');
  },
);

test("a hung broker's own health check gets no answer", () => {
  const cluster = fork('traffic stop', 'docker run -d --name mq rabbitmq:3', 20);
  const check = () =>
    cluster.exec('node1', 'timeout 9 docker exec mq rabbitmq-diagnostics ping').exitCode;
  expect(check()).toBe(0);
  play(cluster, 'hang mq on node1');
  expect(check()).not.toBe(0);
  play(cluster, 'undo');
  expect(check()).toBe(0);
});

test('jobs finish, and a registry outage includes private registries', { tags: ['slow'] }, () => {
  const cluster = fork(
    'app once job replace',
    create('once', 1, '--restart-condition none nginx:alpine'),
    10,
    'registry down',
  );
  expect(cluster.exec('node1', 'docker service ps once').stdout).toContain('Complete');
  expect(cluster.exec('node1', `docker pull ${API}`).stderr).toContain(
    'https://registry.example.com/v2/',
  );
});

test(
  'nginx serves other requests while one upstream hangs, and its 404 is a failure',
  { tags: ['slow'] },
  () => {
    const cluster = fork(
      `echo 'server { location /db { proxy_pass http://db:7000; } location /ok { return 200; } }' | docker config create site -`,
      create(
        'proxy',
        1,
        '-p 81:80 --config src=site,target=/etc/nginx/conf.d/default.conf nginx:alpine',
      ),
      'traffic stop',
      10,
      hang('db', 'node3'),
      ...['db', 'ok', 'none'].map((name) => `traffic add ${name} port=81 path=/${name}`),
      6,
    );
    expect(result(cluster).last).toMatchObject({ reason: 'timeout' });
    expect(result(cluster, 1).failed).toBe(0);
    expect(result(cluster, 2).last).toMatchObject({ status: 404 });
  },
);

test.each([false, true])(
  'Traefik polls, so start-first drops requests unless lbswarm is set: %s',
  { tags: ['slow'] },
  async (lbswarm) => {
    const labels = [
      'http.routers.api.rule=Host(`api.example`)',
      'http.routers.api.tls.certresolver=acme',
      'http.services.api.loadbalancer.server.port=3000',
      `swarm.lbswarm=${lbswarm}`,
    ].map((label) => `--label-add 'traefik.${label}'`);
    const config =
      '{entryPoints: {tls: {address: ":443"}}, providers: {swarm: {}}, certificatesResolvers: {acme: {}}}';
    const socket = '--mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock';
    const cluster = fork(
      'traffic stop',
      `docker service update -d ${labels.join(' ')} api`,
      `echo '${config}' | docker config create traefik.yml -`,
      create('edge', 1, `--detach=false -p 443:443 --config traefik.yml ${socket} traefik:v3.3`),
      'traffic add tls port=443 host=api.example protocol=https',
      'traffic add plain port=443 host=api.example',
      2,
    ).clone();
    expect(result(cluster).failed).toBe(0);
    expect(result(cluster, 1).last).toMatchObject({ status: 404 });
    play(cluster, 'docker service update -d --force --update-order start-first api', 25);
    expect(result(cluster).failed > 0).toBe(!lbswarm);
    expect(result(cluster).last).toBeUndefined();
    if (lbswarm) return;
    play(cluster, 'traffic stop', 'traffic add tls port=443 host=api.example protocol=https');
    expect(await causeIn(play(cluster, 'docker service scale -d api=0', 20))).toBe(
      'scaled-to-zero',
    );
  },
);

test.each(
  sample(
    [
      ['docker service scale -d db=0', 'scaled-to-zero'],
      ['crash node3', 'node-off'],
      ['partition node3', 'link-cut'],
      ['hang', 'target-hung'],
      ['docker service update -d --force db', 'routed-too-early'],
      [`docker service update -d --image ${imageVersion(API, '500')} api`, 'broken-version'],
    ],
    6,
  ),
)('Why? leads from a 503 to "%s"', async (step, kind) => {
  const cluster = fork(
    'traffic stop',
    'traffic add web port=80',
    'app db start=20s',
    step === 'hang' ? hang('db', 'node3') : step,
  );
  for (const seconds of [step.includes('docker') ? 6 : 3, 8]) {
    expect(await causeIn(play(cluster, seconds))).toBe(kind);
  }
});

test.each([
  'app web',
  'app web start=-1s',
  'app web constructor=1',
  'app web calls=db',
  'traffic add port=80',
  'traffic add a rate=2',
  'traffic add a port=80 expect=300-200',
  'traffic add a port=80 protocol=tcp keep-alive',
  'start-time 0s',
])('"%s" is refused', (line) => {
  expect(shop.chaos(line).exitCode).toBe(2);
});
