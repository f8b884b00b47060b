/** Requests to the wrong address, and problems with subnets and routes. */
import { whyCases } from '../../../testing/why-cases.ts';

const INIT = 'docker swarm init --advertise-addr eth0';
const NET = 'docker network create net';
const web = (flags: string, name = 'web') =>
  `docker run -d --name ${name} ${flags} nginx:alpine; sleep 2`;
const python = (flags: string, address: string) =>
  `docker run -d --name app ${flags} python:3.13-alpine python -m http.server -b ${address}; sleep 3`;
const get = (flags: string, url: string) => `docker run ${flags} alpine wget -qO- -T 5 ${url}`;
const compose = (text: string) => ({ 'compose.yaml': `services:\n${text}` });

const TRAEFIK = {
  'stack.yml': `services:
  proxy:
    image: traefik:v3
    command: [--providers.swarm]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
  web:
    image: traefik/whoami
    deploy:
      labels:
        - traefik.http.routers.web.rule=PathPrefix(\`/\`)
        - traefik.http.services.web.loadbalancer.server.port=80
`,
};
const DEPLOY = `${INIT}; docker stack deploy -d -c stack.yml shop; sleep 35`;

whyCases([
  {
    name: 'a closed port on localhost',
    run: [get('', '127.0.0.1:81')],
    rule: 'nothing on localhost',
    kinds: ['localhost-closed'],
  },
  {
    name: 'localhost in a RUN',
    files: { Dockerfile: 'FROM alpine\nRUN wget 127.0.0.1:81\n' },
    run: ['docker build .'],
    rule: 'localhost in a build step',
    kinds: ['localhost-in-build'],
  },
  {
    name: 'IPv6 to a server in a container',
    run: [python('', '0.0.0.0'), 'docker exec app wget http://[::1]:8000'],
    rule: 'container socket only for IPv4',
    kinds: ['ipv4-only'],
  },
  {
    name: 'IPv6 to a server on the host',
    run: [python('--network host', '0.0.0.0'), 'curl [::1]:8000'],
    rule: 'host socket only for IPv4',
    kinds: ['ipv4-only'],
  },
  {
    name: "a server on the host's loopback",
    nodes: 2,
    run: [python('--network host', '127.0.0.1'), 'node2: curl node1:8000'],
    rule: 'host socket on loopback',
    kinds: ['loopback-only'],
  },
  {
    name: 'a bind to an address of no interface',
    run: [python('', '10.9.9.9')],
    rule: 'bind to a foreign address',
    kinds: ['port-unavailable', 'foreign-address'],
  },
  {
    name: "a service's port on a host outside the swarm",
    nodes: 2,
    run: [INIT, 'docker service create -q -p 80:80 nginx:alpine', 'curl node2'],
    rule: 'mesh port outside the swarm',
    kinds: ['not-in-swarm'],
  },
  {
    name: "a container's port on another host",
    nodes: 2,
    run: [web('-p 80:80'), 'node2: curl 127.0.0.1'],
    rule: 'published on another node',
    kinds: ['port-closed', 'published-on-node'],
  },
  {
    name: "a container's name on another host",
    nodes: 2,
    run: [web(''), `node2: ${NET}; ${get('--network net', 'web')}`],
    rule: 'container on another host',
    kinds: ['different-hosts'],
  },
  {
    name: 'a comma in a hostname',
    run: ['docker run alpine ping -c1 a,b'],
    ask: 'request',
    rule: 'not a hostname',
    kinds: ['name-malformed'],
  },
  {
    name: 'a service that Compose never started',
    files: compose('  web: {image: nginx:alpine}\n  app: {image: alpine, command: wget web}\n'),
    run: ['docker compose up -d app; sleep 3'],
    rule: 'Compose service not started',
    kinds: ['service-not-started'],
  },
  {
    name: 'a network that was created again',
    run: [
      NET,
      web('--network net'),
      `docker stop web; docker network rm net; ${NET}; docker start web`,
    ],
    rule: 'network removed since',
    kinds: ['network-replaced'],
  },
  {
    name: "a Compose network without its project's name",
    files: compose('  web: {image: nginx:alpine, networks: [back]}\nnetworks: {back: {}}\n'),
    run: ['docker compose up -d', get('--network back', 'web')],
    rule: 'network has a project prefix',
    kinds: ['network-prefixed'],
  },
  {
    name: 'overlapping subnets',
    run: [`${NET} --subnet 10.9.0.0/16`, 'docker network create --subnet 10.9.1.0/24 other'],
    rule: 'subnet of another network',
    via: ['no subnet for a network'],
    kinds: ['network-not-created', 'subnet-overlaps'],
  },
  {
    name: 'too many networks',
    run: ['for i in $(seq 32); do docker network create n$i; done'],
    rule: 'address pools used up',
    kinds: ['pools-exhausted'],
  },
  {
    name: 'a host on the internet',
    run: ['curl -m 5 shop.example.org'],
    rule: 'request to the internet',
    kinds: ['internet-simulated'],
    verdict: 'unknown',
  },
  {
    name: 'an address that no container has',
    run: [get('', '172.17.0.99')],
    rule: 'nobody has the address',
    kinds: ['address-unused'],
  },
  {
    name: 'a network without icc',
    run: [
      `${NET} -o com.docker.network.bridge.enable_icc=false`,
      web('--network net'),
      get('--network net', 'web'),
    ],
    rule: 'containers kept apart by icc',
    kinds: ['no-icc'],
  },
  {
    name: 'a flushed POSTROUTING chain',
    run: ['iptables -t nat -F POSTROUTING', 'docker run alpine ping -c1 -W2 203.0.113.1'],
    rule: 'masquerading rule missing',
    kinds: ['no-masquerade'],
  },
  {
    name: 'a rule that allows a port too late',
    nodes: 2,
    run: [
      web('--network host'),
      'iptables -A INPUT -p tcp --dport 80 -j DROP; iptables -A INPUT -p tcp --dport 80 -j ACCEPT',
      'node2: curl -m 2 node1',
    ],
    rule: 'allow rule without effect',
    kinds: ['firewall-rule', 'allow-rule-too-late'],
  },
  {
    name: 'a proxy that passes on its prefix',
    files: { 'site.conf': 'server { location /api/ { proxy_pass http://api; } }\n' },
    run: [
      NET,
      web('--network net', 'api'),
      web('--network net -p 80:80 -v /root/site.conf:/etc/nginx/conf.d/default.conf'),
      'curl -f 127.0.0.1/api/a',
    ],
    rule: 'file not found',
    via: ['proxy forwards the path'],
    kinds: ['path-forwarded', 'file-missing'],
    verdict: 'unknown',
  },
  {
    name: 'a version that answers 500',
    run: [
      'chaos placeholder apps',
      'docker run -d -p 80:80 myapp:1-drydock-500; sleep 5',
      'curl -f 127.0.0.1',
    ],
    rule: 'version that always fails',
    kinds: ['server-answered', 'broken-version'],
  },
  {
    name: 'a route to a service without tasks',
    files: TRAEFIK,
    run: [DEPLOY, 'docker service scale shop_web=0; sleep 20', 'curl -f 127.0.0.1'],
    rule: 'service scaled to zero',
    via: ['proxy dropped the route'],
    kinds: ['route-dropped', 'scaled-to-zero'],
  },
  {
    name: 'a route to a task that has just stopped',
    files: TRAEFIK,
    run: [DEPLOY, 'docker kill $(docker ps -qf name=shop_web); curl -f -m 9 127.0.0.1'],
    ask: 'last',
    rule: 'proxy has an old task',
    kinds: ['upstream-stopped', 'proxy-polls'],
  },
  {
    name: 'a container that only sleeps',
    run: ['docker run -d -p 80:80 alpine sleep 99', 'curl 127.0.0.1'],
    rule: 'container only idles',
    kinds: ['nothing-listens', 'idle-command'],
  },
  {
    name: 'a server that started after its client',
    run: [NET, get('--name app --network net', 'web'), web('--network net')],
    ask: 'container:app',
    rule: 'server started later',
    kinds: ['target-started-later'],
  },
  {
    name: "the name of a container on the host's network",
    run: [NET, web('--network host'), get('--network net', 'web')],
    rule: 'one end on the host network',
    kinds: ['host-network-names'],
  },
]);
