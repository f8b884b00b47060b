/** Requests that fail because of a firewall, Traefik's labels or a network's settings. */
import { sampledWhyCases } from '../../../testing/why-cases.ts';

const INIT = 'docker swarm init --advertise-addr eth0';
const JOIN =
  'node2: docker swarm join --token $(ssh node1 docker swarm join-token -q worker) node1:2377';
const NET = 'docker network create -d overlay net';
const DEPLOY = 'docker stack deploy -d -c stack.yml shop; sleep 30';
const UFW = 'ufw allow 22; ufw allow 2377; ufw allow 7946; ufw allow 4789; ufw --force enable';
const SOCKET = '/var/run/docker.sock:/var/run/docker.sock';
const RULE = 'traefik.http.routers.web.rule=Host(`shop.test`)';
const ROUTED = 'curl -H "Host: shop.test" 127.0.0.1';

const web = (rest: string) => `docker service create -d --name web ${rest}; sleep 25`;
const traefik = (flags: string) =>
  `docker run -d -p 80:80 -v ${SOCKET} traefik:v3 --entrypoints.web.address=:80 ${flags}; docker run -d --name web -l '${RULE}' nginx:alpine; sleep 5`;

const OVERLAY = 'docker swarm init --advertise-addr eth0; docker network create -d overlay net';
const service = (name: string, rest: string) =>
  `docker service create -d --name ${name} --network net ${rest}`;
const client = (seconds: number) => ({
  '/app.py': `import socket, time
db = socket.create_connection(("db", 6379))
while True:
    db.sendall(b"PING\\r\\n")
    db.recv(100)
    time.sleep(${seconds})
`,
});
const APP = '--mount type=bind,src=/app.py,dst=/app.py python:3.13-alpine python /app.py';

sampledWhyCases(2, [
  {
    name: "a server that binds to its service's name",
    run: [
      INIT,
      NET,
      web('--network net python:3.13-alpine sh -c "sleep 2; python -m http.server -b web"'),
    ],
    rule: 'bind to a virtual IP',
    kinds: ['binds-virtual-ip'],
    cures: '0.0.0.0',
  },
  {
    name: 'an overlay network that is not attachable',
    run: [INIT, NET, web('--network net nginx:alpine'), 'docker run --network net alpine wget web'],
    rule: 'overlay only for services',
    kinds: ['network-not-attachable'],
    cures: '--attachable',
  },
  {
    name: 'ufw drops ESP on every node',
    nodes: 2,
    run: [
      UFW,
      `node2: ${UFW}`,
      INIT,
      JOIN,
      `${NET} --attachable -o encrypted`,
      web('--network net --constraint node.role==worker nginx:alpine'),
      'docker run -d --name app --network net alpine sleep 999; sleep 2',
      'docker exec app wget -T 2 web',
    ],
    rule: 'firewall of the node',
    kinds: ['overlay-blocked', 'firewall-policy'],
    cures: 'esp',
  },
  {
    name: 'ufw drops input from the bridge',
    run: [
      UFW,
      'docker run -d --network host nginx:alpine; docker run -d --name app alpine sleep 999; sleep 2',
      'docker exec app wget -T 2 172.17.0.1',
    ],
    rule: 'firewall of the node',
    kinds: ['firewall-policy'],
    cures: 'ufw allow from 172.17.0.0/16',
  },
  {
    name: 'labels outside of deploy',
    files: {
      'stack.yml': `services:
  proxy:
    image: traefik:v3
    command: [--providers.swarm, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    volumes: ["${SOCKET}"]
  web:
    image: nginx:alpine
    labels:
      - ${RULE}
      - traefik.http.services.web.loadbalancer.server.port=80
`,
    },
    run: [INIT, DEPLOY, ROUTED],
    rule: 'labels on the tasks',
    kinds: ['no-router', 'labels-on-containers'],
    cures: 'deploy:',
  },
  {
    name: 'no traefik.enable',
    run: [traefik('--providers.docker.exposedbydefault=false'), ROUTED],
    rule: 'labels not enabled',
    kinds: ['not-enabled'],
    cures: 'traefik.enable=true',
  },
  {
    name: 'no provider',
    run: [traefik(''), ROUTED],
    rule: 'Traefik lacks the provider',
    kinds: ['provider-missing'],
  },
  {
    name: 'decoy: labels for another host',
    run: [traefik('--providers.docker.exposedbydefault=false'), 'curl 127.0.0.1'],
    rule: 'Traefik has no router',
    kinds: ['no-router'],
    verdict: 'unknown',
  },
  {
    name: 'PDO takes localhost for a socket',
    files: {
      'compose.yaml': `services:
  db: {image: "mysql:8", environment: [MYSQL_ROOT_PASSWORD=x]}
  app: {build: ., ports: ["80:80"]}
`,
      Dockerfile: 'FROM php:8.3-apache\nRUN docker-php-ext-install pdo_mysql\nCOPY index.php .\n',
      'index.php':
        "<?php\nini_set('display_errors', '0');\nnew PDO('mysql:host=localhost', 'root', 'x');\n",
    },
    run: ['docker compose up -d; sleep 30', 'curl localhost'],
    rule: 'Unix socket of another container',
    kinds: ['socket-is-local'],
    cures: 'host=db',
  },
  {
    name: 'a published port on an internal network',
    files: {
      'compose.yaml':
        'services:\n  web:\n    image: nginx:alpine\n    ports: ["80:80"]\n    networks: [back]\nnetworks:\n  back: {internal: true}\n',
    },
    run: ['docker compose up -d; sleep 2', 'curl localhost'],
    rule: 'only internal networks',
    kinds: ['internal-network'],
    cures: 'default',
  },
  {
    name: 'a reset is called a reset',
    run: ['docker run -d -p 80:8080 nginx:alpine; sleep 2', 'curl localhost'],
    rule: 'mapping to a closed port',
    kinds: ['wrong-mapping'],
    says: 'was reset',
  },
  {
    name: 'the routing mesh over IPv6',
    run: [OVERLAY, `${service('web', '-p 81:80 nginx:alpine')}; sleep 10`, 'curl -m 2 [::1]:81/a'],
    rule: 'routing mesh over IPv6',
    kinds: ['request-failed', 'mesh-ipv4-only'],
    says: 'http://[::1]:81/a',
  },
  {
    name: 'a task whose idle connection the load balancer forgot',
    files: client(910),
    run: [
      OVERLAY,
      `${service('db', 'redis:7 --tcp-keepalive 0')}; sleep 10`,
      service('app', `--restart-condition none ${APP}`),
      // The runner ends a command after two minutes.
      ...Array.from({ length: 10 }, () => 'sleep 95'),
    ],
    ask: 'service:app',
    rule: 'idle connection expired',
    kinds: ['task-failed', 'uncaught', 'request-failed', 'ipvs-expired'],
    says: 'to `db:6379` was reset',
  },
]);
