/** Causes that lie in an earlier change or in a setting that didn't apply, and the narrowest fix for each. */
import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { sampledWhyCases, type WhyCase } from '../../testing/why-cases.ts';
import { warningOf, type Fix } from './index.ts';
import { withPrices } from './prices.ts';

const options = { engineVersion: '29.7.2' };
const INIT = 'docker swarm init --advertise-addr eth0';
const join = (node: string) =>
  `${node}: docker swarm join --token $(ssh node1 docker swarm join-token -q worker) node1:2377`;
const RUN = 'docker build -qt app . && docker run -d --name app app; sleep 2';
const asUser = (...lines: string[]) => ({
  'data/big': 'x',
  Dockerfile: [...lines, 'USER 1000', 'CMD ["sh", "-c", "touch /data/new && sleep 999"]', ''].join(
    '\n',
  ),
});
const OWNED = ['FROM alpine AS files', 'RUN mkdir /data && touch /data/a && chown -R 1000 /data'];
const psql = (sql: string) => `docker exec $(docker ps -q) psql -U postgres -c "${sql}"`;
const DB = 'docker service create -q --name db -e POSTGRES_PASSWORD=x postgres:16.3; sleep 10';
const DRAINED = [
  INIT,
  join('node2'),
  join('node3'),
  'docker node update --availability drain node1; docker node update --availability pause node2',
  `docker service create -q --name web -p 80:80 --replicas 2 --update-order start-first --health-cmd true --health-interval 10s --health-start-interval 10s nginx:alpine`,
  'docker node update --availability active node2; docker node update --availability drain node3',
  'sleep 4; curl -sS -m 1 127.0.0.1',
];
const SWITCHED = [
  'docker build -qt app .',
  `echo '{"features": {"containerd-snapshotter": false}}' > /etc/docker/daemon.json; systemctl restart docker`,
];
const TRAP = 'trap "exit 0" TERM';
const DHI = 'dhi.io/python:3.13';

const CASES: WhyCase[] = [
  {
    name: 'a folder that COPY gave to root',
    files: asUser('FROM alpine', 'COPY data /data'),
    run: [RUN],
    rule: 'USER in the Dockerfile',
    kinds: ['wrong-owner', 'user-instruction'],
    cures: 'COPY --chown=1000 data /data',
    neverCosts: /./,
  },
  {
    name: "the destination of another stage's files",
    files: asUser(...OWNED, 'FROM alpine', 'COPY --from=files /data /data'),
    run: [RUN],
    rule: 'USER in the Dockerfile',
    kinds: ['wrong-owner', 'copy-destination-new'],
    cures: 'COPY --chown=1000 --from=files',
    neverCosts: /./,
  },
  {
    name: 'a folder that WORKDIR gave to root',
    files: asUser('FROM alpine', 'WORKDIR /data', 'COPY data .'),
    run: [RUN],
    rule: 'USER in the Dockerfile',
    kinds: ['wrong-owner', 'user-instruction'],
    cures: 'RUN chown 1000 /data',
    costs: 'adds a layer',
  },
  {
    name: "another service's reservation",
    nodes: 2,
    run: [
      INIT,
      join('node2'),
      'docker service create -q --name app --replicas 2 --reserve-memory 1200M nginx:alpine',
      'docker service create -d --name queue --reserve-memory 1200M --constraint node.hostname==node2 nginx:alpine; sleep 3',
    ],
    ask: 'service:queue',
    rule: 'filter for resources',
    kinds: ['reservation-unmet', 'reservation-held'],
    says: 'on `node2` is reserved by `app.',
    cures: '--reserve-memory 0',
    costs: '`queue` may overcommit',
  },
  {
    name: 'a new image for a database without a named volume',
    run: [
      INIT,
      DB,
      psql('create table t (a int)'),
      'docker service update -q --image postgres:16.4 db; sleep 10',
      psql('select * from t'),
    ],
    rule: 'data in an earlier volume',
    kinds: ['table-missing', 'anonymous-volume'],
  },
  {
    name: 'a database without a named volume that moved',
    nodes: 2,
    run: [
      INIT,
      DB,
      psql('create table t (a int)'),
      join('node2'),
      'docker node update --availability drain node1; sleep 60',
      `node2: ${psql('select * from t')}`,
    ],
    rule: 'task data in an anonymous volume',
    kinds: ['table-missing', 'task-volume-anonymous'],
  },
  ...[0, 40].map((seconds) => ({
    name: `a drain of all replicas, ${seconds} s later`,
    nodes: 3,
    run: [...DRAINED, `sleep ${seconds}`],
    rule: 'every task stopped first',
    kinds: ['no-task', 'drain-stops-first'] as const,
  })),
  ...[
    'docker run app',
    'docker image inspect app',
    `${INIT}; docker service create -d app; sleep 9`,
  ].map((line) => ({
    name: `an image in the other store: ${line}`,
    files: { Dockerfile: 'FROM alpine\nRUN touch /a\n' },
    run: [...SWITCHED, line],
    rule: 'image in the other store',
    kinds: ['image-in-other-store'] as const,
  })),
  {
    name: 'a trap in a script that waits for its foreground command',
    files: {
      'run.sh': `#!/bin/bash\n${TRAP}\nsleep 100000\n`,
      Dockerfile: 'FROM debian\nCOPY --chmod=755 run.sh /run.sh\nCMD ["/run.sh"]\n',
    },
    run: [RUN, 'docker stop app'],
    rule: 'signal handler never exits',
    kinds: ['slow-stop', 'trap-waits'],
    cures: 'sleep 100000 & wait',
  },
  {
    name: 'a trap on the command line that waits',
    run: [
      `docker run -d --name app alpine sh -c '${TRAP}; while :; do sleep 60; done'; sleep 1`,
      'docker stop app',
    ],
    rule: 'signal handler never exits',
    kinds: ['slow-stop', 'trap-waits'],
    cures: 'sleep 60 & wait; done',
  },
  {
    name: 'a trap that has started, and is slow',
    run: [
      `docker run -d --name app alpine sh -c 'trap "sleep 60" TERM; sleep 999 & wait'; sleep 1`,
      'docker stop app',
    ],
    rule: 'signal handler never exits',
    kinds: ['slow-stop', 'handler-too-slow'],
  },
  {
    name: 'a stage that copies from itself',
    files: { Dockerfile: 'FROM alpine AS build\nRUN touch /a\nCOPY --from=build /a /b\n' },
    run: ['docker build .'],
    rule: 'reason stated by a program',
    kinds: ['build-failed-at', 'own-stage'],
  },
  {
    name: 'a stage that copies from a later one',
    files: {
      Dockerfile:
        'FROM alpine AS web\nCOPY --from=pages /index.html /srv/\nFROM alpine AS pages\nRUN echo hello > /index.html\nFROM web\n',
    },
    run: ['docker build .'],
    rule: 'reason stated by a program',
    kinds: ['later-stage'],
    cures: 'FROM alpine AS pages\nRUN echo hello > /index.html\nFROM alpine AS web',
    neverCosts: /./,
  },
  {
    name: 'a capability for root',
    run: [
      'docker run -d --name app --cap-drop ALL alpine sh -c "chown 5 /tmp && sleep 999"; sleep 2',
    ],
    rule: 'root without a capability',
    kinds: ['no-capability'],
    cures: '--cap-add CHOWN',
    costs: 'grants the `CHOWN` capability',
  },
  ...[
    `docker run ${DHI}`,
    'docker build .',
    `${INIT}; docker service create -d ${DHI}; sleep 9`,
  ].map((line) => ({
    name: `a registry on the internet: ${line}`,
    files: { Dockerfile: `FROM ${DHI}\n` },
    run: [line],
    rule: 'refused by the registry',
    kinds: ['registry-no-internet'] as const,
  })),
];

sampledWhyCases(
  CASES.length,
  CASES.map((each) => ({ options, ...each })),
);

test('an image on the internet is offered as a placeholder', { tags: ['slow'] }, () => {
  const cluster = new InlineCluster({ nodes: 1, ...options });
  const offers = () =>
    cluster.notices().filter(({ text }) => /no internet.*placeholder on/.test(text));
  cluster.exec('node1', 'echo 192.168.0.11 own.acme.io >> /etc/hosts; docker pull own.acme.io/app');
  expect(offers()).toEqual([]);
  expect(cluster.exec('node1', `docker pull ${DHI}`).stderr).toContain('no such host');
  expect(offers()).toHaveLength(1);
  cluster.chaos('placeholder on');
  const build = 'echo FROM dhi.io/node:22 | docker build -';
  expect(cluster.exec('node1', `docker pull ${DHI} && ${build}`).exitCode).toBe(0);
});

const node = 'node1';
const fix = (command: string, before: string[] = [], after: string[] = []): Fix => ({
  edits: [{ node, path: 'Dockerfile', line: 1, before, after }],
  commands: [{ node, command }],
  probe: { node, command: 'true' },
});

test.each([
  [
    fix('true', ['USER a'], ['RUN chown -R a /data', 'USER a']),
    /stores the files in `.data` twice.*adds a layer/,
  ],
  [
    fix('true', ['RUN apk add a'], ['USER root', 'RUN apk add a', 'USER b']),
    /^This runs the step as root.$/,
  ],
  [fix('true', ['RUN apt install a'], ['RUN apt install -y a']), /^$/],
  [fix('docker service update -d --reserve-cpu 0 web'), /its reservation, `web`/],
  [fix('docker service update -d --restart-max-attempts 0 web'), /limit on restarts/],
  [fix('docker service update -d --constraint-rm a==b web'), /the constraint, `web`/],
  [fix('docker service update -d --constraint-rm a==b --constraint-add a==c web'), /^$/],
])('an untried fix names its price: %#', (given, price) =>
  expect(warningOf(withPrices(given))).toMatch(price),
);
