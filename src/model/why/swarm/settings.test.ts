/** Services that fail because of a setting in their spec or their stack file. */
import { versionNamed } from '../../../api/versions/index.ts';
import { sampledWhyCases, type WhyCase } from '../../../testing/why-cases.ts';

const INIT = 'docker swarm init --advertise-addr eth0';
const PAIR = [
  INIT,
  'node2: docker swarm join --token $(ssh node1 docker swarm join-token -q worker) node1:2377',
];
const web = (flags: string, image = 'nginx:alpine') =>
  `docker service create -d --name web ${flags} ${image}; sleep 20`;
const ON_2 = '--constraint node.hostname==node2';
const LABEL = 'docker node update --label-add disk=ssd node1';
const DEPLOY = 'docker stack deploy -d -c s.yml s && sleep 20';
const CURL = 'curl -m 2 127.0.0.1';

/** A stack whose service `web` has these keys. */
const stack = (keys: string[], rest = '', files = {}) => ({
  files: {
    's.yml': `services:\n  web:\n${keys.map((key) => `    ${key}\n`).join('')}${rest}`,
    ...files,
  },
  run: [INIT, DEPLOY],
});
const NGINX = 'image: nginx:alpine';
const withSecret = (mode: string, ...keys: string[]) =>
  stack([...keys, `secrets: [{source: pw, mode: ${mode}}]`], 'secrets: {pw: {file: pw}}', {
    pw: 'x',
  });
const READER = [
  'image: alpine',
  'user: "1000:1000"',
  'command: sh -c "cat /run/secrets/pw && sleep 999"',
];

const BOUND = stack(
  [NGINX, 'volumes: ["data:/x"]'],
  'volumes: {data: {driver_opts: {type: none, o: bind, device: /html}}}',
);
const UP = 'docker compose -f s.yml -p s up -d';
const NET = 'docker network create -d overlay --attachable net';
const API = 'docker service create -q --name api --network net nginx:alpine';
const wget = (host: string) => `docker run --network net alpine wget -T 2 ${host}`;
const waitingFor = (host: string) =>
  `--network net --health-cmd 'wget -qO- ${host}' --health-interval 5s --health-start-period 300s`;

const CASES: WhyCase[] = [
  {
    name: 'a decimal mode that denies access',
    ...withSecret('440', ...READER),
    rule: 'mode written in decimal',
    kinds: ['wrong-owner', 'secret-owner', 'mode-decimal'],
    says: 'Write `0440`',
    cures: 'uid=1000,gid=0,mode=0440',
  },
  {
    name: 'a decimal mode that nothing trips over',
    ...withSecret('400', NGINX),
    rule: 'mode written in decimal',
    kinds: ['mode-decimal'],
    says: '620',
  },
  {
    name: 'decoy: an octal mode',
    ...withSecret('0400', ...READER),
    rule: 'owner of a secret file',
    kinds: ['secret-owner'],
  },
  {
    name: 'a secret that the service lacks',
    run: [
      INIT,
      'printf x | docker secret create pw -',
      web('-e POSTGRES_PASSWORD_FILE=/run/secrets/pw', 'postgres:17'),
    ],
    rule: 'secret not granted',
    kinds: ['secret-not-granted'],
    cures: '--secret-add',
  },
  {
    name: 'a password in .env',
    ...stack(['image: postgres:17', 'environment:', '  POSTGRES_PASSWORD: ${PW}'], '', {
      '.env': 'PW=x\n',
    }),
    rule: 'stack skips .env',
    kinds: ['no-password', 'stack-variable-unset', 'stack-skips-dotenv'],
    cures: 'set -a',
  },
  {
    name: 'a tag in .env',
    ...stack(['image: nginx:${TAG}'], '', { '.env': 'TAG=alpine\n' }),
    rule: 'stack skips .env',
    via: ['value refused by a manager', 'variable unset at a deploy'],
    kinds: ['stack-variable-unset', 'stack-skips-dotenv'],
    cures: 'set -a',
  },
  {
    name: "a container's variable in a command",
    ...stack([
      'image: alpine',
      'environment: [DIR=/etc]',
      'command: sh -c "ls $DIR/passwd && sleep 999"',
    ]),
    rule: 'container variable not escaped',
    kinds: ['stack-variable-unset', 'stack-needs-escape'],
    cures: '$$DIR',
  },
  {
    name: 'decoy: a variable with a default',
    ...stack(['image: nginx:${TAG:-alpine}', 'restart: always']),
    kinds: [],
    verdict: 'no-failure',
  },
  {
    name: 'container_name',
    ...stack([NGINX], '  db: {image: "nginx:alpine", container_name: mydb}'),
    run: [INIT, DEPLOY, 'docker exec $(docker ps -qf name=s_web) wget -T 2 mydb'],
    rule: 'name that a stack ignores',
    kinds: ['name-unknown', 'stack-ignores'],
  },
  {
    name: 'privileged',
    ...stack(['image: alpine', 'privileged: true', 'command: mount -t tmpfs x /mnt']),
    rule: 'key that a stack ignores',
    via: ['root without a capability'],
    kinds: ['no-capability', 'stack-ignores-for'],
  },
  {
    name: 'restart',
    ...stack(['image: alpine', 'restart: "no"', 'command: echo hi']),
    rule: 'key that a stack ignores',
    kinds: ['task-finished', 'stack-ignores-for'],
    says: 'deploy.restart_policy',
  },
  {
    name: 'network_mode',
    ...stack([NGINX, 'network_mode: host']),
    run: [INIT, DEPLOY, CURL],
    rule: 'key that a stack ignores',
    kinds: ['not-published', 'stack-ignores-for'],
  },
  {
    name: 'build',
    ...stack(['image: myapp', 'build: .']),
    rule: 'key that a stack ignores',
    kinds: ['image-not-in-registry', 'stack-ignores'],
  },
  {
    name: 'build without an image',
    ...stack(['build: .']),
    rule: 'reason stated by a program',
    kinds: ['stack-no-image'],
  },
  {
    name: 'depends_on with a condition',
    ...stack([NGINX, 'depends_on: {db: {condition: service_healthy}}'], '  db: {image: redis}'),
    rule: 'valid only for Compose',
    kinds: ['file-mistake', 'stack-format'],
  },
  {
    name: 'decoy: a misspelled key',
    ...stack([NGINX, 'prots: []']),
    rule: 'mistake in a Compose file',
    kinds: ['file-mistake'],
  },
  {
    name: 'a deployment that undoes an update',
    ...stack([NGINX]),
    run: [
      INIT,
      DEPLOY,
      'docker service update -d --publish-add 80:80 s_web; sleep 15',
      DEPLOY,
      CURL,
    ],
    rule: 'deploy undid an update',
    kinds: ['not-published', 'deploy-undid-update'],
  },
  {
    name: 'a deployment right after a removal',
    ...stack([NGINX]),
    run: [INIT, DEPLOY, `docker stack rm s; ${DEPLOY}`],
    rule: 'stack still being removed',
    kinds: ['stack-still-removing'],
  },
  {
    name: 'a node label as an engine label',
    run: [INIT, LABEL, web('--constraint engine.labels.disk==ssd')],
    rule: 'label in the other scope',
    kinds: ['label-not-engine'],
    cures: 'node.labels.disk',
  },
  {
    name: 'a misspelled label',
    run: [INIT, LABEL, web('--constraint node.labels.dsik==ssd')],
    rule: 'misspelled node label',
    kinds: ['name-typo'],
    cures: 'node.labels.disk',
  },
  {
    name: 'two hostnames',
    nodes: 2,
    run: [...PAIR, web(`${ON_2} --constraint node.hostname==node1`)],
    rule: 'constraints exclude each other',
    kinds: ['constraints-conflict'],
  },
  {
    name: 'start-first with a host-mode port',
    run: [
      INIT,
      web('--update-order start-first -p mode=host,published=80,target=80'),
      'docker service update -d --force web; sleep 10',
    ],
    rule: 'no room to start first',
    via: ['task not scheduled'],
    kinds: ['host-port-busy', 'start-first-needs-room'],
    cures: true,
  },
  {
    name: 'a global service on drained nodes',
    run: [INIT, 'docker node update --availability drain node1', web('--mode global')],
    ask: 'service:web',
    rule: 'node drained or paused',
    via: ['global service without nodes'],
    kinds: ['no-available-node', 'node-drained'],
  },
  {
    name: 'an unpublished port on another node',
    nodes: 2,
    run: [...PAIR, web(ON_2), CURL],
    rule: 'port never published',
    kinds: ['not-published'],
    cures: '80:80',
  },
  {
    name: 'a random port on another node',
    nodes: 2,
    run: [...PAIR, web(`${ON_2} -p 80`), CURL],
    rule: 'published under another port',
    kinds: ['published-elsewhere'],
    says: '30000',
  },
  {
    name: 'localhost for a service on another node',
    nodes: 2,
    run: [
      ...PAIR,
      `docker service create -q --name db ${ON_2} redis:7`,
      web('--constraint node.role==manager', 'alpine nc 127.0.0.1 6379'),
    ],
    rule: 'localhost for another container',
    kinds: ['localhost-is-self'],
  },
  {
    name: "exec with a task's name",
    nodes: 2,
    run: [...PAIR, web(ON_2), 'docker exec web.1 ls'],
    rule: 'task name for a container',
    kinds: ['task-not-container'],
    cures: true,
  },
  {
    name: "a worker's Docker socket",
    nodes: 2,
    run: [
      ...PAIR,
      web(
        `${ON_2} --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock`,
        'docker:cli docker node ls',
      ),
    ],
    rule: 'Docker socket of a worker',
    kinds: ['socket-of-worker'],
  },
  {
    name: 'a role that does not exist',
    run: [INIT, web('--constraint node.role==leader')],
    rule: 'constraint on an unknown role',
    kinds: ['role-unknown'],
  },
  {
    name: 'a constraint from .env',
    ...stack([NGINX, 'deploy: {placement: {constraints: ["node.hostname==${H}"]}}'], '', {
      '.env': 'H=node1\n',
    }),
    rule: 'stack skips .env',
    via: ['unparsable constraint'],
    kinds: ['stack-skips-dotenv'],
  },
  {
    name: 'a tab in the file',
    ...stack([NGINX, '\tports: []']),
    rule: 'mistake in a Compose file',
    kinds: ['file-mistake'],
  },
  {
    name: 'a missing env file',
    ...stack([NGINX, 'env_file: a.env']),
    rule: 'reason stated by a program',
    kinds: ['stack-file-missing'],
  },
  {
    name: 'quotes in an env file',
    ...stack(['image: alpine', 'env_file: a.env', 'command: sh -c "ls $$D"'], '', {
      'a.env': 'D="/etc"\n',
    }),
    rule: 'quotes in a service variable',
    kinds: ['quotes-in-value'],
  },
  {
    name: 'a port for one address',
    ...stack([NGINX, 'ports: ["127.0.0.1:80:80"]']),
    rule: 'address that a stack ignores',
    kinds: ['stack-ignores-address'],
  },
  {
    name: 'a service that was deleted from the file',
    ...stack([NGINX]),
    run: [INIT, DEPLOY, 'sed -i s/web/app/ s.yml', DEPLOY],
    ask: 'service:s_web',
    rule: 'service left in its stack',
    kinds: ['stack-not-pruned'],
  },
  {
    name: 'a deployment after compose up',
    ...stack([NGINX]),
    run: [INIT, UP, DEPLOY],
    rule: 'network left by Compose',
    via: ['network outside the stack'],
    kinds: ['compose-not-swarm'],
  },
  {
    name: 'no service after compose up',
    ...stack([NGINX]),
    run: [INIT, UP, 'docker service ps s_web'],
    rule: 'service run by Compose',
    via: ['service or node not listed'],
    kinds: ['compose-not-swarm'],
  },
  {
    name: "a volume's missing device",
    ...BOUND,
    rule: 'volume device missing',
    via: ['service short of replicas', 'task failed or rejected'],
    kinds: ['volume-device-missing'],
    cures: 'mkdir',
  },
  {
    name: 'a volume that is older than its options',
    ...BOUND,
    run: [INIT, 'mkdir /html; docker volume create s_data', DEPLOY],
    rule: 'volume older than its options',
    kinds: ['volume-options-old'],
  },
  {
    name: 'two databases in one volume',
    run: [
      INIT,
      web(
        '--replicas 2 -e POSTGRES_PASSWORD=x --mount src=pg,dst=/var/lib/postgresql/data',
        'postgres:17',
      ),
    ],
    rule: 'tasks share a data directory',
    kinds: ['data-shared'],
  },
  {
    name: 'a failure after the monitor period',
    run: [
      INIT,
      web('--update-failure-action rollback'),
      `docker service update -d --args 'sh -c "sleep 12; exit 1"' web; sleep 30`,
    ],
    rule: 'failure after the monitor period',
    kinds: ['task-failed', 'failed-after-monitor'],
  },
  {
    name: 'a global service beside a drained node',
    nodes: 2,
    run: [...PAIR, 'docker node update --availability drain node2', web('--mode global')],
    rule: 'node drained or paused',
    via: ['global service skips a node'],
    kinds: ['global-skips-node', 'node-drained'],
  },
  {
    name: 'a full disk',
    run: [...PAIR, 'chaos disk-full node2', web(ON_2)],
    nodes: 2,
    rule: 'no disk space for a pull',
    via: ['image of a task not pulled'],
    kinds: ['task-pull-failed', 'disk-full'],
  },
  {
    name: "a worker's wrong clock",
    nodes: 2,
    run: [...PAIR, 'chaos skew node2 -48h', 'node2: systemctl restart docker; sleep 40'],
    rule: 'clock outside the certificate',
    via: ['node listed as down'],
    kinds: ['node-down', 'join-clock'],
  },
  {
    name: 'a port for UDP',
    run: [INIT, web('-p 80:80/udp'), CURL],
    rule: 'service port only for UDP',
    kinds: ['published-as-udp'],
  },
  {
    name: "a task's name as a host",
    run: [INIT, NET, web('--network net'), wget('web.1')],
    rule: 'task name as a hostname',
    kinds: ['name-of-task'],
  },
  {
    name: "a node's name as a host",
    nodes: 2,
    run: [...PAIR, NET, wget('node2')],
    rule: 'node name in a container',
    kinds: ['name-of-node'],
  },
  {
    name: "a task's address from the host",
    run: [INIT, NET, web('--network net'), 'curl -m 2 10.0.1.3'],
    rule: 'overlay address from the host',
    kinds: ['overlay-from-host'],
  },
  {
    name: "an overlay in the nodes' subnet",
    run: [INIT, `${NET} --subnet 192.168.0.0/24`, wget('192.168.0.11')],
    rule: 'subnet covers a node',
    kinds: ['subnet-hides-node'],
  },
  {
    name: 'an unused overlay on a worker',
    nodes: 2,
    run: [...PAIR, NET, 'node2: docker network inspect net'],
    rule: 'overlay absent from a worker',
    kinds: ['overlay-not-here'],
  },
  {
    name: "a health check that uses its service's name",
    run: [INIT, NET, web(`--network net --health-cmd 'wget -qO- web' --health-interval 2s`)],
    rule: 'name waits for a health check',
    kinds: ['killed-unhealthy', 'unlisted-until-healthy'],
  },
  {
    name: 'health checks that wait for each other',
    run: [
      INIT,
      NET,
      `docker service create -d --name db ${waitingFor('web')} nginx:alpine`,
      web(waitingFor('db')),
    ],
    rule: 'name waits for a health check',
    kinds: ['task-starting', 'probe-failing', 'unlisted-until-healthy'],
  },
  {
    name: 'two stacks with one name on a network',
    ...stack(['image: redis:7'], 'networks: {default: {external: true, name: net}}'),
    run: [INIT, NET, DEPLOY, 'docker stack deploy -d -c s.yml t; sleep 10', wget('web')],
    rule: 'alias of several services',
    kinds: ['alias-shared'],
  },
  {
    name: 'a proxy that keeps the address of a removed service',
    files: { 'site.conf': 'server { location / { proxy_pass http://api; } }' },
    run: [
      INIT,
      `${NET}; ${API}; docker config create site site.conf`,
      web('-p 80:80 --network net --config src=site,target=/etc/nginx/conf.d/default.conf'),
      `docker service rm api; sleep 15; ${API}`,
      'curl -f 127.0.0.1',
    ],
    rule: 'old address of a service',
    kinds: ['vip-outdated'],
  },
];

sampledWhyCases(
  2,
  CASES.map((each) => ({ ...each, options: { engineVersion: versionNamed('29')! } })),
);
