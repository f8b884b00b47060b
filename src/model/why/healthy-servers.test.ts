/** Servers that run as their documentation says, and failures that a program handles by itself. */
import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { sample } from '../../testing/sample.ts';
import { sourceOf, whyCases, type WhyCase } from '../../testing/why-cases.ts';
import { explain, linkText, type Subject } from './index.ts';

const SOCKET = '-v /var/run/docker.sock:/var/run/docker.sock';
const SWARM = 'docker swarm init --advertise-addr eth0';
const checked = (command: string) =>
  `--health-cmd '${command}' --health-interval 2s --health-retries 30`;
const NET = 'docker network create net';
const beside = (name: string, rest: string) => `docker run -d --name ${name} --network net ${rest}`;
const VOTING = 'dockersamples/examplevotingapp';
const VOTING_STORES = [
  NET,
  beside('redis', 'redis:alpine'),
  beside('db', '-e POSTGRES_PASSWORD=postgres postgres:15-alpine'),
];

/** The arguments of `docker run`, after the commands that the server needs first. */
const SERVERS: readonly (readonly [run: string, ...first: string[]])[] = [
  ['-e MYSQL_ROOT_PASSWORD=pw mysql:8.4'],
  ['-e MYSQL_ROOT_PASSWORD=pw mysql:5.7'],
  [`-e MYSQL_ROOT_PASSWORD=pw ${checked('mysqladmin ping -h localhost')} mysql:9`],
  ['-e MARIADB_ROOT_PASSWORD=pw mariadb:11'],
  [
    `-e MARIADB_ROOT_PASSWORD=pw ${checked('healthcheck.sh --connect --innodb_initialized')} mariadb`,
  ],
  ['-e POSTGRES_PASSWORD=pw postgres:17'],
  ['-p 80:80 nginx'],
  ['-p 80:80 httpd:2.4'],
  [
    `-e POSTGRES_PASSWORD=pw -e POSTGRES_DB=shop ${checked('pg_isready -U postgres -d shop')} postgres:18`,
  ],
  ['redis:7 redis-server --save 60 1 --loglevel warning'],
  ['memcached memcached -m 64'],
  ['mongo:7'],
  ['-e MONGO_INITDB_ROOT_USERNAME=admin -e MONGO_INITDB_ROOT_PASSWORD=pw mongo:8'],
  ['--hostname rabbit -p 8080:15672 rabbitmq:3-management'],
  ['-p 5000:5000 --restart always registry:2'],
  [`-p 80:80 -p 8080:8080 ${SOCKET} traefik:v3 --api.insecure=true --providers.docker`],
  [
    '--network net -p 8080:80 -e WORDPRESS_DB_HOST=db -e WORDPRESS_DB_USER=wp -e WORDPRESS_DB_PASSWORD=pw -e WORDPRESS_DB_NAME=wp wordpress',
    NET,
    beside(
      'db',
      '-e MYSQL_DATABASE=wp -e MYSQL_USER=wp -e MYSQL_PASSWORD=pw -e MYSQL_RANDOM_ROOT_PASSWORD=1 mysql:8.0',
    ),
  ],
  ['-p 80:80 php:8.3-apache'],
  ['php:8.3-fpm'],
  ['-p 8080:8080 nginxinc/nginx-unprivileged'],
  ['-p 80:80 busybox httpd -f'],
  ['-p 80:80 traefik/whoami'],
  ['-p 8000:8000 jwilder/whoami'],
  ['-p 5678:5678 hashicorp/http-echo -text=hello'],
  ['-p 9898:9898 stefanprodan/podinfo'],
  ['-p 80:80 kennethreitz/httpbin'],
  ['-p 80:80 katacoda/docker-http-server'],
  ['-p 80 tutum/hello-world'],
  ['elasticsearch:2'],
  ['-p 1234:1234 alpine/socat tcp-listen:1234,fork,reuseaddr tcp-connect:target:1234'],
  [`-p 8080:8080 ${SOCKET} dockersamples/visualizer`, SWARM],
  ['-p 80:80 dockerflow/docker-flow-proxy'],
  [`${SOCKET} dockerflow/docker-flow-swarm-listener`, SWARM],
  [
    `--network net ${SOCKET} testcontainers/ryuk:0.11.0`,
    NET,
    beside('tests', `alpine sh -c 'sleep 9; (echo label=a=b; sleep 999) | nc app 8080'`),
  ],
  [
    `--network net ${VOTING}_worker`,
    ...VOTING_STORES,
    beside('vote', `${VOTING}_vote`),
    beside('result', `${VOTING}_result`),
  ],
  [
    '--network net dockercoins/worker:v0.1',
    NET,
    beside('redis', 'redis'),
    ...['rng', 'hasher', 'webui'].map((name) => beside(name, `dockercoins/${name}:v0.1`)),
  ],
];

test.each(sample(SERVERS, 24))(
  'no failure: docker run %s',
  async (run, ...first) => {
    const cluster = new InlineCluster({ nodes: 1, engineVersion: '29.7.2' });
    for (const line of [...first, `docker run -d --name app ${run}`, 'sleep 60'])
      expect(cluster.exec('node1', line)).toMatchObject({ exitCode: 0 });
    const list = (flags: string) => cluster.exec('node1', `docker ps ${flags}`).stdout;
    expect(list('-q')).toBe(list('-aq'));
    const names = list("--format '{{.Names}}'").trim().split('\n');
    const subjects = names.map((name): Subject => ({ type: 'container', name }));
    for (const subject of [undefined, ...subjects]) {
      const { links, verdict } = await explain(sourceOf(cluster), subject);
      expect([verdict, ...links.map(linkText)]).toEqual(['no-failure']);
    }
  },
  60_000,
);

const fine = (name: string, ...run: string[]): WhyCase => ({
  name,
  run,
  kinds: [],
  verdict: 'no-failure',
});
const waiting = (image: string, test: string, flags = '--network net') =>
  `docker run -d --name app ${flags} ${image} sh -c 'until ${test}; do sleep 1; done; sleep 999'`;

whyCases(
  sample(
    [
      fine(
        'a wait for a shared Unix socket',
        waiting('postgres:17', 'pg_isready -U postgres', '-v run:/var/run/postgresql'),
        'docker run -d -v run:/var/run/postgresql -e POSTGRES_PASSWORD=pw postgres:17; sleep 15',
      ),
      fine(
        'a wait for a name and a port',
        `${NET}; ${waiting('alpine', 'nc -z db 5432')}; sleep 2`,
        `${beside('db', '-e POSTGRES_PASSWORD=pw postgres:17')}; sleep 15`,
      ),
      fine(
        'a wait for a server that answers 502 at first',
        `${NET}; ${beside('api', `nginx:alpine sh -c 'sleep 5; nginx; sleep 999'`)}`,
        `echo 'server { location / { proxy_pass http://api; } }' > site`,
        beside('web', '-v /root/site:/etc/nginx/conf.d/default.conf nginx:alpine'),
        `${waiting('alpine', 'wget -qO- web')}; sleep 15`,
      ),
      {
        name: 'decoy: a wait that never ends',
        run: [`${waiting('postgres:17', 'pg_isready -U postgres', '')}; sleep 5`],
        rule: 'client request failed',
        kinds: ['request-failed'],
        verdict: 'unknown',
      },
      {
        name: "decoy: a user's client that came too early",
        run: [
          'docker run -d --name db -e MYSQL_ROOT_PASSWORD=pw mysql:8.4',
          'docker exec db mysql -ppw',
          'sleep 30',
        ],
        rule: 'request before the server',
        kinds: ['command-failed', 'request-failed', 'too-early'],
      },
    ] satisfies WhyCase[],
    3,
  ),
);
