/** A server that answers 500, and doesn't say what its last call met. */
import { sampledWhyCases } from '../../../testing/why-cases.ts';
import { compose } from '../../../testing/why-rows.ts';

/** Answers 500 if `work` raises an exception. */
const api = (work: string, start = '') => `from http.server import *
import socket, subprocess, urllib.request
${start}
class Page(BaseHTTPRequestHandler):
    def do_GET(self):
        try:
            ${work}
            self.send_response(200)
        except Exception:
            self.send_response(500)
        self.end_headers()
HTTPServer(('', 80), Page).serve_forever()
`;
const API = [
  'image: python:alpine',
  'command: python /r/api.py',
  'volumes: ["/root:/r"]',
  'ports: ["80:80"]',
];
const UP = 'docker compose up -d db; sleep 8; docker compose up -d; sleep 2';
const GET = 'curl -f localhost';

const redis = (command: string) => ({
  'api.py': api(
    `db.sendall(b'${command}\\r\\n'); assert db.recv(99)[:1] == b':'`,
    "db = socket.create_connection(('db', 6379))",
  ),
  'compose.yaml': compose({ api: API, db: ['image: redis:7'] }),
});

const PASSWORD = ['environment: [POSTGRES_PASSWORD=pw]'];
const postgres = (query: string, keys = PASSWORD, rest = '') => ({
  'api.py': api(
    `subprocess.run(['psql', '-h', 'db', '-U', 'postgres', '-c', '${query}'], check=True)`,
  ),
  Dockerfile: 'FROM python:alpine\nRUN apk add postgresql-client\n',
  'compose.yaml': compose(
    {
      api: [
        'build: .',
        ...API.slice(1),
        'environment: ["PGPASSWORD=${PW:-pw}"]',
        ...keys.filter((key) => key.startsWith('secrets')),
      ],
      db: ['image: postgres:17', 'restart: always', ...keys],
    },
    rest,
  ),
});
/** The API runs its database's own client, from an image that has both. */
const withClient = (image: string, argv: string, keys: string[] = []) => ({
  'api.py': api(`subprocess.run(${JSON.stringify(argv.split('|'))}, check=True)`),
  Dockerfile: `FROM ${image}\nRUN apt-get update && apt-get install -y python3\nENTRYPOINT []\n`,
  'compose.yaml': compose({
    api: ['build: .', 'command: python3 /r/api.py', ...API.slice(2)],
    db: [`image: ${image}`, ...keys],
  }),
});
const SLOW_UP = UP.replace('sleep 8', 'sleep 30');
const REFUSED = { rule: 'refused by a database', verdict: 'unknown' } as const;

sampledWhyCases(5, [
  {
    ...REFUSED,
    name: 'Redis refuses a command',
    files: redis('INCR visits'),
    run: [UP, 'docker compose exec db redis-cli set visits x; chaos traffic 80 4; sleep 2'],
    kinds: ['server-answered', 'query-refused'],
    says: '`ERR value is not an integer or out of range`',
  },
  {
    ...REFUSED,
    name: 'PostgreSQL refuses a query',
    files: postgres('SELECT nope FROM (SELECT 1 AS id) t'),
    run: [UP, GET],
    kinds: ['server-answered', 'query-refused'],
    says: 'column "nope" does not exist',
  },
  {
    ...REFUSED,
    name: 'MariaDB refuses a query',
    files: withClient('mariadb:11', 'mariadb|-hdb|-ppw|-e|SELECT nope', [
      'environment: [MARIADB_ROOT_PASSWORD=pw]',
    ]),
    run: [SLOW_UP, GET],
    kinds: ['server-answered', 'query-refused'],
    says: "Unknown column 'nope'",
  },
  {
    ...REFUSED,
    name: 'MongoDB refuses a write',
    files: withClient('mongo:8', 'mongosh|--host|db|--eval|db.visits.insertOne({_id: 1})'),
    run: [SLOW_UP, `${GET}; sleep 2`, GET],
    kinds: ['server-answered', 'query-refused'],
    says: 'E11000 duplicate key',
  },
  {
    name: 'an init script failed, and the restart skipped the others',
    files: {
      ...postgres('SELECT * FROM links', [
        ...PASSWORD,
        'volumes: ["./db:/docker-entrypoint-initdb.d"]',
      ]),
      'db/1.sql': 'CREATE TABEL a (id int);',
      'db/2.sql': 'CREATE TABLE links (id int);',
    },
    run: [UP, GET],
    rule: 'init scripts were skipped',
    kinds: ['query-refused', 'init-skipped', 'init-unfinished'],
    says: 'relation "links" does not exist',
  },
  {
    name: 'a new secret meets an old volume',
    files: {
      ...postgres(
        'SELECT 1',
        [
          'environment: [POSTGRES_PASSWORD_FILE=/run/secrets/pw]',
          'secrets: [pw]',
          'volumes: ["data:/var/lib/postgresql/data"]',
        ],
        'volumes: {data: {}}\nsecrets: {pw: {file: pw}}\n',
      ),
      pw: 'pw\n',
    },
    run: [UP, 'docker compose down; echo new > pw; echo PW=new > .env', UP, GET],
    rule: 'data older than a variable',
    kinds: ['login-password', 'old-data'],
  },
  {
    name: 'another service refuses a request',
    files: {
      'api.py': api("urllib.request.urlopen('http://db/')"),
      'site.conf': 'server { return 403; }',
      'compose.yaml': compose({
        api: API,
        db: ['image: nginx:alpine', 'volumes: ["./site.conf:/etc/nginx/conf.d/default.conf"]'],
      }),
    },
    run: [UP, GET],
    rule: 'error status from a server',
    kinds: ['server-answered', 'request-failed', 'server-answered'],
    says: '`db` answered with HTTP status 403',
    verdict: 'unknown',
  },
  {
    name: 'a database that came back on another node',
    nodes: 2,
    run: [
      'docker swarm init --advertise-addr eth0',
      'ssh node2 docker swarm join --token $(docker swarm join-token -q worker) node1:2377',
      'docker node update --availability pause node1',
      'docker service create -q --name db --mount src=data,dst=/data redis:7',
      'docker node update --availability active node1; chaos crash node2; sleep 45; chaos start node2; sleep 20',
    ],
    ask: 'service:db',
    rule: 'volume local to a node',
    kinds: ['task-stopped-with-node', 'task-moved', 'volume-is-local'],
  },
  {
    name: 'a client that never reconnects',
    files: redis('INCR visits'),
    run: [UP, GET, `docker compose restart db; sleep 1; ${GET}; sleep 20`, GET],
    rule: 'no call since a restart',
    kinds: ['server-answered', 'connection-dead'],
    verdict: 'unknown',
  },
  {
    name: 'decoy: a volume that was deleted before other work',
    files: {
      'compose.yaml': compose(
        { db: ['image: redis:7', 'volumes: ["data:/data"]'] },
        'volumes: {data: {}}\n',
      ),
    },
    run: [
      'docker compose up -d; sleep 1; docker compose exec db redis-cli save; docker compose down -v',
      'docker compose up -d',
      'docker tag redis:7 mine',
    ],
    kinds: [],
    verdict: 'no-failure',
  },
  {
    name: 'decoy: another client was refused',
    files: redis('PING'),
    run: [UP, `docker compose exec db redis-cli nope; ${GET}`],
    rule: 'error status from a server',
    kinds: ['server-answered'],
    verdict: 'unknown',
  },
]);
