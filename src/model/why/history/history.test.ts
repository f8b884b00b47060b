/** Failures whose cause is something that happened earlier, or that a server skipped. */
import { sampledWhyCases, type WhyCase } from '../../../testing/why-cases.ts';

const UP = 'docker compose up -d; sleep 5';
const RESTART = 'docker compose restart -t 1; sleep 5';
const PING = "sh -c 'sleep 1; ping -c1 $CACHE && sleep 999'";
const project = (settings: string) => `services:
  cache:
    image: redis:7-alpine
  app:
    image: alpine
    command: ${PING.replace('$', () => '$$')}
    ${settings}
`;
const WRONG_HOST = {
  'compose.yaml': project('environment:\n      CACHE: redis\n      MODE: slow'),
};
const SCRIPT = {
  Dockerfile: 'FROM alpine\nCOPY . /\nCMD ["sh", "/run.sh"]\n',
  'run.sh': 'exit 3\n',
  notes: '',
};
const BUILT = 'docker build -t app .; docker run -d --name app app; sleep 2';

sampledWhyCases(2, [
  {
    name: 'a corrected Compose file, and a restart',
    files: WRONG_HOST,
    run: [UP, "sed -i 's/CACHE: redis/CACHE: cache/' compose.yaml", RESTART],
    ask: 'container:app',
    rule: 'Compose file changed since',
    kinds: ['name-unknown', 'settings-changed'],
    cures: 'up -d',
    never: /CACHE: cache/,
  },
  {
    name: 'decoy: another setting has changed',
    files: WRONG_HOST,
    run: [UP, 'sed -i s/slow/fast/ compose.yaml'],
    ask: 'container:app',
    rule: 'nothing has the name',
    kinds: ['name-unknown'],
  },
  {
    name: 'a corrected `env_file`',
    files: { 'compose.yaml': project('env_file: app.env'), 'app.env': 'CACHE=redis\n' },
    run: [UP, 'echo CACHE=cache > app.env', RESTART],
    ask: 'container:app',
    rule: 'Compose file changed since',
    kinds: ['settings-changed'],
    cures: true,
  },
  {
    name: 'a corrected --env-file',
    files: { 'app.env': 'CACHE=redis\n' },
    run: [
      `docker run --name app --env-file app.env alpine ${PING}`,
      'echo CACHE=localhost > app.env; docker start -a app',
    ],
    rule: 'env file changed since',
    kinds: ['env-file-changed'],
    cures: '--env-file',
  },
  {
    name: 'a corrected script that was not built',
    files: SCRIPT,
    run: [BUILT, 'echo true > run.sh; docker start -a app'],
    rule: 'file changed since the build',
    kinds: ['script-exit', 'not-rebuilt'],
    cures: 'docker build',
  },
  {
    name: 'a rebuilt image, and the old container',
    files: SCRIPT,
    run: [BUILT, 'echo true > run.sh; docker build -t app .; docker start -a app'],
    rule: 'container older than its image',
    kinds: ['script-exit', 'old-image'],
    cures: 'docker run',
  },
  {
    name: 'decoy: another file has changed',
    files: SCRIPT,
    run: [BUILT, 'echo a > notes'],
    rule: 'script chose its status',
    via: ['container has exited'],
    kinds: ['script-exit'],
  },
  {
    name: "a server's changed configuration",
    files: { 'redis.conf': 'port 6380\n' },
    run: [
      'docker run -d --name db -v /root/redis.conf:/redis.conf redis:7-alpine /redis.conf; sleep 2',
      'echo port 6379 > redis.conf; docker exec db redis-cli ping',
    ],
    rule: 'file changed since the start',
    kinds: ['wrong-port', 'changed-since-start'],
    cures: 'restart',
  },
]);

const SITE = 'server {\n  listen 80;\n  location /api { return 200; }\n}\n';
const nginx = (mount: string, change = 'true', path = 'api'): Pick<WhyCase, 'files' | 'run'> => ({
  files: { 'sites/shop.conf': SITE },
  run: [
    `docker run -d --name web -p 80:80 -v /root/${mount} nginx:alpine; sleep 2`,
    change,
    `curl localhost/${path}`,
  ],
});
const AS_DEFAULT = 'sites/shop.conf:/etc/nginx/conf.d/default.conf';
const EDIT = 'sed -i s/api/cart/ sites/shop.conf';

sampledWhyCases(2, [
  {
    name: 'a site in sites-enabled',
    ...nginx('sites/shop.conf:/etc/nginx/sites-enabled/shop'),
    rule: 'nginx site never read',
    kinds: ['server-answered', 'config-unread'],
    cures: 'conf.d/default.conf',
  },
  {
    name: 'a directory as sites-enabled',
    ...nginx('sites:/etc/nginx/sites-enabled'),
    rule: 'nginx site never read',
    kinds: ['config-unread'],
    cures: 'sites:/etc/nginx/conf.d',
  },
  {
    name: 'a copied site without .conf',
    files: { shop: SITE, Dockerfile: 'FROM nginx:alpine\nCOPY shop /etc/nginx/conf.d/\n' },
    run: ['docker build -t app .; docker run -d -p 80:80 app; sleep 2', 'curl localhost/api'],
    rule: 'nginx site never read',
    kinds: ['config-unread'],
    cures: 'default.conf',
  },
  {
    name: 'a site behind the default one',
    ...nginx('sites/shop.conf:/etc/nginx/conf.d/shop.conf'),
    rule: 'nginx default site answers',
    kinds: ['default-site'],
    cures: true,
  },
  {
    name: 'an edit without a reload',
    ...nginx('sites:/etc/nginx/conf.d', EDIT, 'cart'),
    rule: 'nginx not reloaded',
    kinds: ['not-reloaded'],
    cures: 'reload',
  },
  {
    name: 'an edit that replaces the mounted file',
    ...nginx(AS_DEFAULT, `${EDIT}; docker exec web nginx -s reload; sleep 1`, 'cart'),
    rule: 'mount of a replaced source',
    kinds: ['stale-mount', 'file-replaced'],
    cures: 'restart',
  },
  {
    name: 'decoy: a reloaded edit, and a backup',
    ...nginx(
      'sites:/etc/nginx/conf.d',
      `cp sites/shop.conf sites/old; ${EDIT}; docker exec web nginx -s reload; sleep 1`,
    ),
    rule: 'file not found',
    kinds: ['file-missing'],
    verdict: 'unknown',
  },
]);

const TUNNEL = 'docker run -d --name tunnel -p 80:80 alpine sleep infinity';
const PAIR = `${TUNNEL}; docker run -d --name web --network container:tunnel nginx:alpine; sleep 2`;
const SIDECAR = {
  'compose.yaml': `services:
  tunnel: {image: alpine, command: sleep infinity, ports: ["80:80"]}
  web: {image: "nginx:alpine", network_mode: "service:tunnel"}
`,
};
const stranded = (name: string, ...run: string[]): WhyCase => ({
  name,
  files: SIDECAR,
  run,
  rule: 'sidecar in an old namespace',
  kinds: ['network-owner-restarted'],
  cures: true,
});

sampledWhyCases(5, [
  stranded('a restarted network owner', UP, 'docker restart -t 0 root-tunnel-1', 'curl localhost'),
  stranded('a recreated network owner', PAIR, `docker rm -f tunnel; ${TUNNEL}`, 'curl localhost'),
  stranded(
    'a network owner that Compose recreated',
    UP,
    'docker compose up -d --force-recreate tunnel',
    'curl localhost',
  ),
  stranded(
    "a sidecar's own request",
    PAIR,
    'docker restart -t 0 tunnel',
    'docker exec web ping -c1 172.17.0.1',
  ),
  {
    name: 'a stopped sidecar',
    run: [PAIR, 'docker stop web', 'curl localhost'],
    rule: 'stopped through the API',
    via: ['server was not running'],
    kinds: ['target-stopped', 'stopped-by-command'],
    cures: 'docker start web',
  },
]);

const SAVED =
  'docker pull -q nginx:alpine; docker save -o a.tar nginx:alpine; docker import a.tar copy';
const EXPORTED =
  'docker run --name old -v data:/data alpine touch /data/a; docker export old | docker import - copy';

sampledWhyCases(2, [
  {
    name: 'a committed database',
    run: [
      'docker run -d --name db -e MYSQL_ROOT_PASSWORD=x mysql:8; sleep 30',
      'docker exec db mysql -px -e "create database shop"',
      'docker commit db copy; docker run -d --name new copy; sleep 30',
      'docker exec new mysql -px shop -e "select 1"',
    ],
    rule: 'data left in a mount',
    kinds: ['login-database', 'mount-left-out'],
    says: 'docker commit',
    cures: 'new-copy:/var/lib/mysql',
  },
  {
    name: 'a database that never existed',
    run: [
      'docker run -d --name db -e POSTGRES_PASSWORD=x postgres:17; sleep 5',
      'docker exec db psql -U postgres shop -c "select 1"',
    ],
    rule: 'refused by a database',
    via: ['command exited with an error'],
    kinds: ['login-database'],
    verdict: 'unknown',
  },
  {
    name: 'an exported volume',
    run: [EXPORTED, 'docker run copy cat /data/a'],
    rule: 'data left in a mount',
    kinds: ['mount-left-out'],
    says: 'docker export',
    cures: true,
  },
  {
    name: 'decoy: a file that the volume never had',
    run: [EXPORTED, 'docker run copy cat /data/b'],
    rule: 'file not found',
    kinds: ['file-missing'],
    verdict: 'unknown',
  },
  {
    name: 'an import without a command',
    run: [EXPORTED, 'docker run copy'],
    rule: 'imported image has no settings',
    kinds: ['no-command', 'import-lacks-settings'],
    cures: 'copy touch',
  },
  {
    name: 'save, then import',
    run: [SAVED, 'docker run -d copy /docker-entrypoint.sh nginx -g "daemon off;"'],
    rule: 'saved archive was imported',
    via: ['container failed to start'],
    kinds: ['saved-then-imported'],
    cures: 'docker load',
  },
  {
    name: 'save, then import, without a command',
    run: [SAVED, 'docker run -d copy'],
    rule: 'saved archive was imported',
    kinds: ['saved-then-imported'],
    cures: 'docker load',
  },
]);
