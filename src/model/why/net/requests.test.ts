/** Explanations of mistakes with ports, names and networks on one host. */
import { sampledWhyCases, type WhyCase } from '../../../testing/why-cases.ts';

const web = (flags = '') => `docker run -d --name web ${flags} nginx:alpine; sleep 2`;
const python = (flags: string, args: string) =>
  `docker run -d --name app ${flags} python:3.13-alpine python -m http.server ${args}; sleep 3`;
const get = (flags: string, url: string) =>
  `docker run --name client ${flags} alpine wget -qO- -T 2 ${url}`;
const NETS = 'docker network create a; docker network create b';
const CURL = 'curl -m 5 localhost:8080';
const UP = 'docker compose up -d; sleep 15';
const proxyTo = (url: string) => `server {\n  listen 80;\n  location / { proxy_pass ${url}; }\n}\n`;
const PROXY =
  'docker run -d --name proxy --network a -p 8080:80 -v /root/proxy.conf:/etc/nginx/conf.d/default.conf nginx:alpine; sleep 2';

const shop = (host: string, port: number, waitSeconds = 8) => ({
  'proxy.conf': proxyTo('http://api:8000'),
  'api/Dockerfile': 'FROM python:3.13-alpine\nCOPY app.py .\nCMD ["python", "app.py"]\n',
  'api/app.py': `import http.server, os, socket, time
time.sleep(${waitSeconds})
socket.create_connection((os.environ["DB_HOST"], int(os.environ["DB_PORT"]))).close()
http.server.HTTPServer(("", 8000), http.server.SimpleHTTPRequestHandler).serve_forever()
`,
  'compose.yaml': `services:
  proxy:
    image: nginx:alpine
    ports: ["8080:80"]
    volumes: [./proxy.conf:/etc/nginx/conf.d/default.conf]
    networks: [front]
    depends_on: [api]
  api:
    build: api
    networks: [front, back]
    depends_on: [db]
    environment:
      DB_HOST: ${host}
      DB_PORT: ${port}
  db:
    image: postgres:17
    ports: ["5433:5432"]
    networks: [back]
    environment: { POSTGRES_PASSWORD: example }
networks: { front: {}, back: {} }
`,
});

sampledWhyCases(1, [
  {
    name: "a proxy's 502 leads to the line of compose.yaml",
    files: shop('db', 5433),
    run: [UP, 'curl -si localhost:8080 | head -1'],
    rule: 'host port inside the network',
    kinds: ['upstream-stopped', 'exited', 'request-failed', 'wrong-port', 'host-port-used'],
    cures: 'DB_PORT: 5432',
  },
]);

const CASES: WhyCase[] = [
  {
    name: 'decoy: an unpublished database',
    run: ['docker run -d redis:7-alpine; sleep 2', CURL],
    rule: 'nothing published on the port',
    kinds: ['port-closed'],
  },
  {
    name: 'a client that waits for a greeting',
    run: [web('-p 8080:8080'), 'sleep 9 | timeout 2 nc 127.0.0.1 8080'],
    rule: 'mapping to a closed port',
    kinds: ['wrong-mapping'],
  },
  {
    name: "Flask's default address",
    files: {
      Dockerfile:
        'FROM python:3.13-alpine\nRUN pip install flask\nCOPY app.py .\nCMD ["python", "app.py"]\n',
      'app.py': 'import flask\napp = flask.Flask("app")\napp.route("/")(lambda: "ok")\napp.run()\n',
    },
    run: ['docker build -t app .', 'docker run -d -p 8080:5000 app; sleep 4', CURL],
    rule: 'container socket on loopback',
    kinds: ['loopback-only'],
    cures: 'app.run(host="0.0.0.0")',
  },
  {
    name: "another container's Unix socket",
    run: [
      'docker run -d -e POSTGRES_PASSWORD=x postgres:17; sleep 15',
      'docker run --rm postgres:17 psql',
    ],
    rule: 'Unix socket of another container',
    kinds: ['socket-is-local'],
  },
  {
    name: 'a missing external network',
    files: {
      'compose.yaml':
        'services: { web: { image: alpine } }\nnetworks: { default: { name: a, external: true } }',
    },
    run: [UP],
    rule: 'no network of that name',
    kinds: ['network-missing-external'],
  },
  {
    name: 'localhost in a container',
    files: shop('localhost', 5432),
    run: [UP, CURL],
    rule: 'localhost for another container',
    kinds: ['localhost-is-self'],
    cures: 'DB_HOST: db',
  },
  {
    name: 'a misspelled name',
    files: shop('database', 5432),
    run: [UP, CURL],
    rule: 'nothing has the name',
    via: ['upstream of a proxy stopped'],
    kinds: ['name-unknown'],
    cures: 'DB_HOST: db',
  },
  {
    name: 'startup order',
    files: shop('db', 5432, 0),
    run: [UP],
    ask: 'container:root-api-1',
    rule: 'request before the server',
    kinds: ['too-early'],
    cures: 'service_healthy',
  },
  {
    name: 'a wrong port is not startup order',
    files: shop('db', 5433, 0),
    run: [UP],
    ask: 'container:root-api-1',
    rule: 'host port inside the network',
    kinds: ['host-port-used'],
  },
  {
    name: 'EXPOSE only',
    run: [web(), 'curl localhost'],
    rule: 'port never published',
    kinds: ['not-published'],
    cures: '-p 80:80',
  },
  {
    name: 'no ports in Compose',
    files: { 'compose.yaml': 'services:\n  web:\n    image: nginx:alpine\n' },
    run: [UP, CURL],
    rule: 'port never published',
    kinds: ['not-published'],
    cures: '"8080:80"',
  },
  {
    name: 'swapped ports',
    run: [web('-p 80:8080'), CURL],
    rule: 'published under another port',
    kinds: ['ports-swapped'],
    cures: '8080:80',
  },
  {
    name: 'the wrong container port',
    run: [web('-p 8080:8080'), CURL],
    rule: 'mapping to a closed port',
    kinds: ['wrong-port', 'wrong-mapping'],
    cures: '8080:80',
  },
  {
    name: 'a random host port',
    run: [web('-p 80'), 'curl localhost'],
    rule: 'published under another port',
    kinds: ['published-elsewhere'],
    cures: '80:80',
  },
  {
    name: 'a UDP port',
    run: [web('-p 8080:80/udp'), CURL],
    rule: 'container port only for UDP',
    kinds: ['published-as-udp'],
  },
  {
    name: '-p after the image',
    run: ['docker run -d nginx:alpine -p 8080:80; sleep 2', CURL],
    rule: '-p after the image name',
    kinds: ['publish-after-image'],
    cures: true,
  },
  {
    name: 'swapped ports, after an earlier attempt with -p after the image',
    run: ['docker run -d --name old nginx:alpine -p 8080:80', web('-p 80:8080'), CURL],
    rule: 'published under another port',
    kinds: ['ports-swapped'],
    cures: '--name web',
    never: /old/,
  },
  {
    name: '-p after the image, after an earlier attempt with swapped ports',
    run: [web('-p 80:8080'), 'docker run -d --name new nginx:alpine -p 8080:80; sleep 2', CURL],
    rule: '-p after the image name',
    kinds: ['publish-after-image'],
    cures: '--name new',
  },
  {
    name: 'a shell in place of the server',
    run: ['docker run -dit -p 8080:80 nginx:alpine sh; sleep 2', CURL],
    rule: 'server replaced by idling',
    kinds: ['server-replaced'],
    cures: true,
  },
  {
    name: 'listening on 127.0.0.1',
    run: [python('-p 8080:80', '80 --bind 127.0.0.1'), CURL],
    rule: 'container socket on loopback',
    kinds: ['loopback-only'],
    cures: '0.0.0.0',
  },
  {
    name: 'published on loopback',
    run: [web('-p 127.0.0.1:8080:80'), 'curl 192.168.0.11:8080'],
    rule: 'published on one address',
    kinds: ['published-on-address'],
    cures: true,
  },
  {
    name: 'the host network',
    run: [web('--network host -p 8080:80'), CURL],
    rule: 'mapping on the host network',
    kinds: ['host-network-ports'],
    cures: true,
  },
  {
    name: 'no network',
    run: [get('--network none', 'example.com')],
    rule: 'container without a network',
    kinds: ['no-network'],
  },
  {
    name: 'an internal network',
    run: ['docker network create --internal a', get('--network a', 'example.com')],
    rule: 'only internal networks',
    kinds: ['internal-network'],
  },
  {
    name: 'the default bridge',
    run: [web(), get('', 'web')],
    rule: 'name on the default bridge',
    kinds: ['default-bridge'],
    cures: true,
  },
  {
    name: 'different networks',
    run: [NETS, web('--network a'), get('--network b', 'web')],
    rule: 'no network in common',
    kinds: ['different-networks'],
    cures: true,
  },
  {
    name: 'a ping to another network',
    run: [NETS, web('--network a'), 'docker run --rm --network b alpine ping -c 1 -W 1 172.18.0.2'],
    rule: 'no network in common',
    kinds: ['different-networks'],
  },
  {
    name: 'different projects',
    files: {
      'a/compose.yaml': 'services: { web: { image: "nginx:alpine" } }',
      'b/compose.yaml': 'services: { job: { image: alpine, command: wget web } }',
    },
    run: [`cd a; ${UP}`, `cd b; ${UP}`],
    rule: 'two Compose projects',
    kinds: ['different-projects'],
    cures: true,
  },
  {
    name: 'a container name on the host',
    run: [web(), 'curl web'],
    rule: 'container name on the host',
    kinds: ['name-from-host'],
  },
  {
    name: 'a container name in a build',
    files: { Dockerfile: 'FROM alpine\nRUN wget web\n' },
    run: [web(), 'docker build .'],
    rule: 'container name in a build',
    kinds: ['name-in-build'],
  },
  {
    name: 'host.docker.internal',
    run: [web('--network host'), get('', 'host.docker.internal')],
    rule: 'host alias not set',
    kinds: ['no-host-alias'],
    cures: 'host-gateway',
  },
  {
    name: "the host's localhost",
    run: ['nc -lk -p 9000 >/dev/null 2>&1 &', get('', '127.0.0.1:9000')],
    rule: 'localhost for the host',
    kinds: ['localhost-not-host'],
  },
  {
    name: 'a paused server',
    run: [web('-p 8080:80'), 'docker pause web', CURL],
    rule: 'server is paused',
    kinds: ['target-paused'],
    cures: 'unpause',
  },
  {
    name: 'a port that a container has',
    run: [web('-p 8080:80'), 'docker run -d --name two -p 8080:80 nginx:alpine'],
    rule: 'port held by a container',
    via: ['port was refused'],
    kinds: ['port-held-by-container'],
    says: '`web`',
    cures: '8081:80',
  },
  {
    name: 'a port that a process has',
    run: [web('-p 22:80')],
    ask: 'container:web',
    rule: 'port held by a process',
    kinds: ['port-held-by-process'],
    says: 'sshd',
  },
  {
    name: 'two servers on the host network',
    run: [web('--network host'), python('--network host', '80')],
    rule: 'port held by a container',
    kinds: ['port-unavailable', 'port-held-by-container'],
  },
  {
    name: "a proxy's wrong port",
    files: { 'proxy.conf': proxyTo('http://web:3000') },
    run: [NETS, web('--network a'), PROXY, CURL],
    rule: 'server on another port',
    kinds: ['server-answered', 'wrong-port'],
    cures: 'web:80',
  },
  {
    name: "a proxy's stale address",
    files: { 'proxy.conf': proxyTo('http://web') },
    run: [
      NETS,
      web('--network a'),
      PROXY,
      'docker rm -f web; docker run -dit --network a alpine',
      web('--network a'),
      CURL,
    ],
    rule: 'client kept an old address',
    kinds: ['stale-address'],
    cures: 'restart proxy',
  },
  {
    name: 'HTTPS to an HTTP port',
    run: [web('-p 8080:80'), 'curl https://localhost:8080'],
    rule: 'HTTPS to a plain port',
    kinds: ['plain-http'],
  },
  {
    name: 'HTTP to a database',
    run: ['docker run -d -p 8080:5432 -e POSTGRES_PASSWORD=x postgres:17; sleep 15', CURL],
    rule: 'HTTP to a database',
    kinds: ['not-http'],
  },
  {
    name: 'an insecure registry',
    run: ['docker run -d registry:2; sleep 3', 'docker pull 172.17.0.2:5000/app'],
    rule: 'registry without TLS',
    kinds: ['registry-plain'],
  },
  {
    name: 'a missing network',
    run: ['docker run -d --network a nginx:alpine'],
    rule: 'no network of that name',
    kinds: ['network-missing'],
    cures: true,
  },
  {
    name: 'a network in use',
    run: [NETS, web('--network a'), 'docker network rm a'],
    rule: 'network has a container',
    kinds: ['network-in-use'],
  },
  {
    name: 'no IP forwarding',
    run: ['sysctl -w net.ipv4.ip_forward=0', get('', 'example.com')],
    rule: 'IP forwarding is off',
    kinds: ['no-forwarding'],
  },
  {
    name: 'a wrong DNS server',
    run: [get('--dns 10.9.9.9', 'example.com')],
    rule: 'no answer from DNS',
    kinds: ['dns-server-silent'],
  },
  {
    name: 'decoy: a fallback from ::1 is no failure',
    run: [web('-p 127.0.0.1:8080:80'), CURL],
    kinds: [],
    verdict: 'no-failure',
  },
  {
    name: 'decoy: a retry that succeeded explains no exit',
    run: [
      NETS,
      `docker run -d --name job --network a alpine sh -c 'until nc -z web 80; do sleep 1; done; exit 3'`,
      web('--network a'),
      'sleep 3',
    ],
    ask: 'request',
    kinds: [],
    verdict: 'no-failure',
  },
  {
    name: 'decoy: a 502 by choice has no upstream',
    files: { 'proxy.conf': 'server { listen 80; return 502; }' },
    run: [NETS, PROXY, 'docker exec proxy wget db', CURL],
    rule: 'error status from a server',
    kinds: ['server-answered'],
    verdict: 'unknown',
  },
  {
    name: 'decoy: a firewall rule for another port',
    run: [
      'iptables -A INPUT -p tcp --dport 81 -j REJECT; curl 127.0.0.1:81',
      web('-p 8081:80'),
      CURL,
    ],
    rule: 'nothing published on the port',
    kinds: ['port-closed'],
    says: '8081',
  },
  {
    name: 'decoy: an error that is only printed',
    run: ['docker run alpine echo "connect to db:5432: Connection refused"'],
    ask: 'request',
    kinds: [],
    verdict: 'no-failure',
  },
];

sampledWhyCases(2, CASES);
