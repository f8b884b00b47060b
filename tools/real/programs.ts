/** `node tools/real/programs.ts`: tests the programs that Drydock gives real nodes and their images. */
import { parseArgs } from 'node:util';
import { run } from '../../src/backend/cluster/command.ts';
import type { Driver } from '../../src/backend/cluster/driver.ts';
import { readSnapshots } from '../../src/backend/snapshots/read.ts';
import { exitOnHelp } from '../usage.ts';
import { Checks } from './checks.ts';
import { WITH_DRIVER } from './drivers.ts';
import { openCluster, shell, withGround } from './test-cluster.ts';

exitOnHelp(`Usage:  node tools/real/programs.ts [--driver local|docker|swarm]

Test ssh, systemctl, git, nginx and PostgreSQL on real nodes (requires root)`);

const { values } = parseArgs({ options: { driver: { type: 'string', default: 'local' } } });
const withDriver = new Map(Object.entries(WITH_DRIVER)).get(values.driver);
if (!withDriver) {
  console.error('--driver must be local, docker or swarm');
  process.exit(2);
}

const retry = (line: string) => `for i in $(seq 60); do ${line} && break; sleep 0.5; done`;
const restartWith = (settings: string) =>
  `echo '${settings}' >/etc/docker/daemon.json; systemctl restart docker`;

const SNAPSHOTS = readSnapshots({ repo: ['teacher/todo=e2e/repositories/todo'] }, '.');

type Case = readonly [name: string, line: string, expected: RegExp];

const IMAGES: readonly Case[] = [
  ["the host's nginx is hidden", 'nginx -v; ls /usr/sbin | grep nginx', /^.*command not found\n$/],
  [
    'each nginx tag reports its own version',
    'for tag in 1.12 1.29; do docker run --rm nginx:$tag nginx -v; done 2>&1',
    /nginx\/1\.12\.x[^]*nginx\/1\.29\.x/,
  ],
  [
    'PostgreSQL runs its init scripts, and requires the password over the network',
    `echo 'create table t as select 6 * 7 as n' >init.sql; echo "it's" >password
    docker run -d --name db -p 5432:5432 -e POSTGRES_PASSWORD_FILE=/password -e POSTGRES_USER=shop \\
      -v ~/password:/password -v ~/init.sql:/docker-entrypoint-initdb.d/init.sql postgres:17
    query() { docker exec -e "PGPASSWORD=$1" db psql -h $(docker exec db hostname -i) -U shop -Atc 'table t' 2>&1; }
    ${retry(`query "it's"`)}; query wrong; docker logs db`,
    /^42\n.*password authentication failed/m,
  ],
  [
    'a registry on localhost takes a push without TLS',
    `docker run -d -p 5000:5000 registry:2; docker pull -q busybox; docker tag busybox localhost:5000/b
    ${retry('docker push localhost:5000/b')}`,
    /latest: digest: sha256/,
  ],
  [
    'the Hub takes a push after a login',
    'docker login -u alice -p harbor; docker tag busybox alice/b; docker push alice/b',
    /latest: digest: sha256/,
  ],
  [
    "git clones a teacher's snapshot, with no other protocol allowed",
    'GIT_ALLOW_PROTOCOL=file git clone -q https://github.com/teacher/todo.git && LC_ALL=C ls todo',
    /^Dockerfile\ncompose.yaml\nsrc\n$/,
  ],
  ['ssh runs a command', 'ssh node2 hostname', /^node2\n$/],
  ['ssh opens a terminal', 'ssh -tt 192.168.0.12 tty', /\/dev\/pts\//],
  ['scp copies a file', 'scp node2:/etc/hostname copy; cat copy', /^node2\n$/],
  ['docker connects over ssh', 'docker -H ssh://node2 info -f {{.Name}}', /^node2\n$/],
];

const DAEMON: readonly Case[] = [
  [
    'a published service answers again after a restart',
    `docker swarm init --advertise-addr eth0; docker service create -q -p 80:80 nginx
    ${retry('curl -sfm1 localhost >/dev/null')}; systemctl restart docker; ${retry('curl -sfm1 localhost')}
    docker swarm leave -f`,
    /Welcome to nginx/,
  ],
  [
    'a stopped daemon stays stopped',
    'systemctl stop docker; systemctl is-active docker; docker ps',
    /^inactive\n.*(Cannot connect|failed to connect)/,
  ],
  [
    'a broken daemon.json fails the start, and status says why',
    `${restartWith('{"debug": }')}; echo $?; systemctl status docker`,
    /^1\n[^]*Active: failed[^]*invalid character/,
  ],
  [
    "daemon.json's insecure registries replace the default ones",
    `${restartWith('{"insecure-registries": ["own:5000"]}')}; docker info`,
    /own:5000/,
  ],
  [
    "daemon.json's hosts take effect",
    `${restartWith('{"tls": false, "hosts": ["fd://", "tcp://127.0.0.1:2375"]}')}
    docker -H tcp://127.0.0.1:2375 info -f {{.Name}}`,
    /^node2\n/,
  ],
  ['fd:// means the default socket', 'docker info -f {{.Name}}', /^node2\n/],
  [
    'the default socket can be named twice',
    `${restartWith('{"hosts": ["unix:///var/run/docker.sock", "fd://"]}')}; docker info -f {{.Name}}`,
    /^node2\n/,
  ],
  [
    'the client can switch to another node',
    'docker context create other --docker host=ssh://node1; docker context use other; docker info -f {{.Name}}',
    /^node1$/m,
  ],
  ['other units are refused', 'systemctl restart cron; echo $?', /^1\n.*cron is not supported/],
];

const checks = new Checks();
await withGround((ground) => withDriver(ground, testPrograms), SNAPSHOTS);
checks.end();

async function testPrograms(driver: Driver): Promise<void> {
  const cluster = await openCluster(driver, driver.seed, 'programs', 2);
  const play = async (node: string, cases: readonly Case[]) => {
    for (const [name, line, expected] of cases) {
      const output = await shell(cluster, node, line, 120);
      checks.check(name, expected.test(output), output);
    }
  };
  try {
    await play('node1', IMAGES);
    await play('node2', DAEMON);
    const { socket } = cluster.machine('node2')!;
    // A new connection, since an open one would hide a change of address.
    const info = await run(['curl', '-sm20', '--unix-socket', socket, 'http://d/info']).catch(
      String,
    );
    checks.check('the backend still reaches the engine', info.includes('"Name":"node2"'), info);
  } finally {
    await cluster.end();
  }
}
