/** Databases, their clients and PHP: default names, removed options and missing parts. */
import { expect, test } from 'vitest';
import { InlineCluster } from '../../../host/inline/index.ts';
import { sample } from '../../../testing/sample.ts';
import { whyCases, type WhyCase } from '../../../testing/why-cases.ts';
import { compose } from '../../../testing/why-rows.ts';

const UP = 'docker compose up -d; sleep 10';
const db = (rest: string) => `docker run -d --name db ${rest}; sleep 10`;
const POSTGRES = '-e POSTGRES_PASSWORD=pw';
const MYSQL = '-e MYSQL_ROOT_PASSWORD=pw';
const NATIVE = '--default-authentication-plugin=mysql_native_password';

const build = (from: string, step: string) => ({
  files: { Dockerfile: `FROM ${from}\nRUN ${step}\n` },
  run: ['docker build .'],
});

const site = (path: string, ...php: string[]) => ({
  files: {
    'site/index.php': '<?php echo "hello";\n',
    'site.conf': `server {
  root /srv/site;
  location ~ \\.php$ {
    include fastcgi_params;
    fastcgi_param SCRIPT_FILENAME $document_root$fastcgi_script_name;
    fastcgi_pass php:9000;
  }
}
`,
    'compose.yaml': compose({
      php: ['image: php:8.3-fpm', ...php],
      web: [
        'image: nginx',
        'ports: ["80:80"]',
        'depends_on: [php]',
        'volumes: ["./site:/srv/site", "./site.conf:/etc/nginx/conf.d/default.conf"]',
      ],
    }),
  },
  run: [UP, `curl localhost${path}`],
});

const listed = (image: string, ...items: string[]) => ({
  files: {
    'compose.yaml': compose({ app: [`image: ${image}`, `command: ${JSON.stringify(items)}`] }),
  },
  run: [UP],
});

const page = (code: string) => ({
  files: { 'site/index.php': `<?php\n${code}\n` },
  run: [
    'docker run -dp 80:80 -v /root/site:/var/www/html php:8.3-apache; sleep 2',
    'curl localhost',
  ],
});

const QUESTIONS: WhyCase[] = [
  {
    name: 'psql without -U',
    run: [db(`${POSTGRES} postgres:16`), 'docker exec db psql'],
    rule: 'client filled in a name',
    kinds: ['login-user', 'default-user'],
    cures: 'psql -U postgres',
  },
  {
    name: 'pg_isready without -U',
    run: [
      db(
        `${POSTGRES} -e POSTGRES_USER=shop --health-cmd pg_isready --health-interval 3s postgres:16`,
      ),
    ],
    rule: 'client filled in a name',
    kinds: ['login-user', 'default-user', 'client-is-check'],
    cures: 'pg_isready -U shop',
  },
  {
    name: 'psycopg2 on a slim image',
    ...build('python:3.12-slim', 'pip install psycopg2'),
    rule: 'reason stated by a program',
    kinds: ['no-build-tools'],
    says: 'psycopg2-binary',
    cures: 'install -y libpq-dev gcc',
  },
  {
    name: 'php-fpm has the code at another path',
    ...site('/index.php', 'volumes: ["./site:/var/www/html"]'),
    rule: 'script at another path',
    via: ['script unknown to php-fpm'],
    kinds: ['server-answered', 'fpm-lacks-script', 'fpm-other-path'],
    cures: 'SCRIPT_FILENAME /var/www/html$fastcgi_script_name;',
  },
  {
    name: 'an option that MySQL 8.4 removed',
    run: [db(`${MYSQL} mysql:8 ${NATIVE}`)],
    rule: 'option removed from a server',
    kinds: ['config-invalid', 'option-removed'],
    says: 'MySQL 8.4',
    cures: true,
  },
  {
    name: 'the mongo shell',
    run: ['docker run -d --name mongo mongo:7; sleep 5', 'docker exec mongo mongo'],
    rule: 'program removed from an image',
    kinds: ['not-installed', 'program-removed'],
    says: 'MongoDB 6.0',
    cures: 'exec mongo mongosh',
  },
  {
    name: 'a list of two commands',
    ...listed('alpine', 'touch /ready', 'sleep 999'),
    rule: 'whole command in one word',
    kinds: ['one-word-command', 'list-of-commands'],
    cures: '["sh", "-c", "touch /ready && sleep 999"]',
  },
  {
    name: 'a space in a variable',
    run: ['docker run -e GREETING=Hello World alpine'],
    rule: 'value split at a space',
    kinds: ['split-argument'],
    cures: "-e 'GREETING=Hello World' alpine",
  },
  {
    name: 'replicas with a container_name',
    files: { 'compose.yaml': compose({ web: ['image: nginx:alpine', 'container_name: site'] }) },
    run: ['docker compose up -d --scale web=3'],
    rule: 'reason stated by a program',
    kinds: ['fixed-name'],
    cures: '--scale web=3',
  },
  {
    name: 'a build on a network',
    files: { Dockerfile: 'FROM alpine\n' },
    run: ['docker network create back; docker build --network back .'],
    rule: 'reason stated by a program',
    kinds: ['build-network'],
  },
];

const NEIGHBORS: WhyCase[] = [
  {
    name: 'pg_isready without -d',
    files: {
      'compose.yaml': compose({
        db: [
          'image: postgres:16',
          'environment: [POSTGRES_PASSWORD=pw, POSTGRES_USER=ada, POSTGRES_DB=shop]',
          'healthcheck:',
          '  test: ["CMD", "pg_isready", "-U", "ada"]',
          '  interval: 3s',
        ],
      }),
    },
    run: [UP],
    rule: 'client filled in a name',
    kinds: ['login-database', 'default-database', 'client-is-check'],
    cures: '-d shop',
  },
  {
    name: 'pg_dump without -U and -d',
    run: [db(`${POSTGRES} -e POSTGRES_DB=shop postgres:16`), 'docker exec db pg_dump'],
    rule: 'client filled in a name',
    kinds: ['default-user'],
    cures: 'pg_dump -U postgres -d shop',
  },
  {
    name: 'decoy: root by name',
    run: [db(`${POSTGRES} postgres:16`), 'docker exec db psql -U root'],
    rule: 'refused by a database',
    kinds: ['login-user'],
    verdict: 'unknown',
  },
  {
    name: 'mysqlclient on Alpine',
    ...build('python:3.12-alpine', 'pip install mysqlclient'),
    rule: 'reason stated by a program',
    kinds: ['no-build-tools'],
    cures: 'apk add --no-cache pkgconf mariadb-dev gcc musl-dev',
  },
  ...['pdo_pgsql', 'zip', 'gd', 'intl', 'mbstring'].map((name): WhyCase => ({
    name: `PHP's ${name}`,
    ...build('php:8.3-fpm', `docker-php-ext-install ${name}`),
    rule: 'reason stated by a program',
    kinds: ['no-build-tools'],
    cures: '-dev',
  })),
  {
    name: 'php-fpm has no code',
    ...site('/index.php'),
    rule: 'script only in the proxy',
    kinds: ['fpm-lacks-script', 'fpm-no-code'],
    cures: ':/srv/site',
  },
  {
    name: 'decoy: a script that nobody has',
    ...site('/none.php', 'volumes: ["./site:/srv/site"]'),
    rule: 'file missing from a mount',
    kinds: ['fpm-lacks-script', 'not-in-mount'],
  },
  {
    name: 'a removed option that has spoiled a volume',
    files: {
      'compose.yaml': compose(
        {
          db: [
            'image: mysql:8',
            `command: ${NATIVE}`,
            'environment: [MYSQL_ROOT_PASSWORD=pw]',
            'volumes: ["data:/var/lib/mysql"]',
          ],
        },
        'volumes: {data: {}}\n',
      ),
    },
    run: [UP],
    rule: 'option removed from a server',
    kinds: ['option-removed'],
    cures: 'docker volume rm root_data',
    costs: 'lose all their data',
  },
  {
    name: 'a half-made database',
    run: [
      db(`-v data:/var/lib/mysql ${MYSQL} mysql:8 ${NATIVE}`),
      `docker rm db; ${db(`-v data:/var/lib/mysql ${MYSQL} mysql:8`)}`,
    ],
    rule: 'reason stated by a program',
    kinds: ['data-unfinished'],
    cures: 'docker volume rm data',
  },
  {
    name: 'a removed option in a file',
    files: { 'a.cnf': '[mysqld]\nquery_cache_size=0\n' },
    run: [db(`${MYSQL} -v /root/a.cnf:/etc/mysql/conf.d/a.cnf mysql:8.0`)],
    rule: 'option removed from a server',
    kinds: ['option-removed'],
    says: 'MySQL 8.0',
    cures: true,
  },
  {
    name: 'an option that PostgreSQL removed',
    run: [db(`${POSTGRES} postgres:16 -c wal_keep_segments=8`)],
    rule: 'option removed from a server',
    kinds: ['option-removed'],
    says: 'wal_keep_size',
    cures: true,
  },
  {
    name: 'decoy: an option that never existed',
    run: [db(`${MYSQL} mysql:8 --none=1`)],
    rule: 'configuration refused by a server',
    kinds: ['config-invalid'],
    verdict: 'unknown',
  },
  {
    name: 'a health check with the mongo shell',
    run: [
      db(`--health-cmd 'echo 1 | mongo localhost:27017/test --quiet' --health-interval 2s mongo:7`),
    ],
    rule: 'program removed from an image',
    kinds: ['unhealthy', 'program-removed'],
    cures: '| mongosh localhost',
  },
  {
    name: "MySQL's names in MariaDB 11",
    run: [
      db('-e MARIADB_ROOT_PASSWORD=pw mariadb:11'),
      'docker exec db sh -c "mysqladmin -ppw ping"',
    ],
    rule: 'program removed from an image',
    kinds: ['program-removed'],
    cures: 'mariadb-admin -ppw',
  },
  {
    name: 'decoy: the mongo shell in another image',
    run: ['docker run alpine mongo'],
    rule: 'program not in the image',
    kinds: ['not-installed'],
  },
  {
    name: 'a list of commands for Node.js',
    ...listed('node:22-alpine', 'node -v', 'node --version'),
    rule: 'whole command in one word',
    kinds: ['list-of-commands'],
    cures: 'node -v && node --version',
  },
  {
    name: 'decoy: a command and its script',
    ...listed('alpine', 'sh -c', 'sleep 999'),
    rule: 'whole command in one word',
    kinds: ['one-word-command'],
    cures: true,
    never: /&& sleep/,
  },
  {
    name: 'spaces before a lowercase word',
    run: ['docker run --label title=my new shop --rm alpine true'],
    rule: 'value split at a space',
    kinds: ['split-argument'],
    cures: "'title=my new shop' --rm",
  },
  {
    name: 'decoy: a missing image with a command',
    run: ['docker run -e A=1 shop python app.py'],
    rule: 'refused by the registry',
    kinds: ['registry-no-repository'],
  },
  {
    name: 'PDO without its driver',
    ...page("new PDO('mysql:host=db');"),
    rule: 'fatal error in PHP',
    kinds: ['php-fatal', 'php-extension'],
    says: 'docker-php-ext-install pdo_mysql',
  },
  {
    name: 'mysqli without its extension, and hidden errors',
    ...page("ini_set('display_errors', '0');\nnew mysqli('db');"),
    rule: 'fatal error in PHP',
    kinds: ['server-answered', 'php-fatal', 'php-extension'],
  },
  {
    name: "a page's own bug",
    ...page("throw new Exception('bug');"),
    rule: 'fatal error in PHP',
    kinds: ['php-fatal'],
    verdict: 'unknown',
  },
  {
    name: 'a lost backslash',
    ...build('alpine', 'echo a \\\n  && echo b\n  && echo c'),
    rule: 'line lost its backslash',
    kinds: ['dockerfile-syntax', 'no-backslash'],
    cures: '&& echo b \\',
  },
  {
    name: 'a dollar sign in a password',
    files: {
      'compose.yaml': compose({
        db: ['image: mysql:8', 'environment:', '  MYSQL_ROOT_PASSWORD: hello$world'],
      }),
    },
    run: [UP, "docker compose exec db mysql '-phello$world'"],
    rule: 'dollar sign within a value',
    kinds: ['login-password', 'variable-unset', 'dollar-in-value'],
  },
  {
    name: 'a large upload',
    run: [
      'docker run -dp 80:80 nginx:alpine; head -c 1100000 /dev/zero > big; sleep 2',
      'curl --data-binary @big localhost',
    ],
    rule: 'body over the limit',
    kinds: ['server-answered', 'body-too-large'],
  },
];

const options = { engineVersion: '29.7.2' };
whyCases([...sample(QUESTIONS, 2), ...sample(NEIGHBORS, 16)].map((each) => ({ ...each, options })));

test.each([
  ['mongodb://root:pw@localhost/shop', true],
  ['-u root -p pw shop', true],
  ['mongodb://root:pw@localhost/shop?authSource=admin', false],
  ['-u root -p pw shop --authenticationDatabase admin', false],
  ['-u root -p pw', false],
])(
  'a login that only Drydock allows has a notice: mongosh %s',
  { tags: ['slow'] },
  (login, hasNotice) => {
    const cluster = new InlineCluster({ nodes: 1, ...options });
    cluster.exec(
      'node1',
      db('-e MONGO_INITDB_ROOT_USERNAME=root -e MONGO_INITDB_ROOT_PASSWORD=pw mongo:7'),
    );
    expect(cluster.exec('node1', `docker exec db mongosh ${login} --eval 1`).exitCode).toBe(0);
    expect(JSON.stringify(cluster.notices()).includes('authSource')).toBe(hasNotice);
  },
);
