import { sampledWhyCases, type WhyCase } from '../../../testing/why-cases.ts';

const UP = 'docker compose up -d; sleep 5';

const CASES: WhyCase[] = [
  {
    name: 'no password',
    run: ['docker run -d --name app postgres:17; sleep 2'],
    rule: 'reason stated by a program',
    kinds: ['no-password'],
    cures: 'POSTGRES_PASSWORD',
  },
  {
    name: 'a password from an unset variable',
    files: {
      'compose.yaml':
        'services:\n  app:\n    image: mysql:8\n    environment:\n      MYSQL_ROOT_PASSWORD: ${PASS}\n',
    },
    run: [UP],
    rule: 'Compose variable unset',
    kinds: ['no-password', 'variable-unset'],
    says: 'line 5',
  },
  {
    name: 'a new password for old data',
    run: [
      'docker run -d --name app -v data:/var/lib/postgresql/data -e POSTGRES_PASSWORD=old postgres:17; sleep 5',
      'docker rm -f app',
      'docker run -d --name app -v data:/var/lib/postgresql/data -e POSTGRES_PASSWORD=x postgres:17; sleep 2',
      'docker run --link app -e PGPASSWORD=x postgres:17 psql -h app -U postgres -l',
    ],
    rule: 'data older than a variable',
    kinds: ['login-password', 'old-data'],
  },
  {
    name: 'a wrong password',
    run: [
      'docker run -d --name app -e POSTGRES_PASSWORD=x postgres:17; sleep 5',
      'docker run --link app -e PGPASSWORD=y postgres:17 psql -h app -U postgres -l',
    ],
    rule: 'two different passwords',
    kinds: ['passwords-differ'],
    cures: 'PGPASSWORD=x',
  },
  {
    name: 'another user',
    run: [
      'docker run -d --name app -e POSTGRES_PASSWORD=x -e POSTGRES_USER=shop postgres:17; sleep 5',
      'docker exec app psql -U postgres -c "select 1"',
    ],
    rule: 'server set up with another name',
    kinds: ['login-user', 'configured-name'],
  },
  {
    name: 'an init script for old data',
    files: { 'init/a.sql': 'create table orders (a int);' },
    run: [
      'docker run -d --name app -v data:/var/lib/postgresql/data -e POSTGRES_PASSWORD=x postgres:17; sleep 5',
      'docker rm -f app',
      'docker run -d --name app -v data:/var/lib/postgresql/data -e POSTGRES_PASSWORD=x -v /root/init:/docker-entrypoint-initdb.d postgres:17; sleep 2',
      'docker exec app psql -U postgres -c "select * from orders"',
    ],
    rule: 'init scripts were skipped',
    kinds: ['init-skipped'],
  },
  {
    name: 'data of another version',
    run: [
      'docker run -d --name app -v data:/var/lib/postgresql/data -e POSTGRES_PASSWORD=x postgres:16; sleep 5',
      'docker rm -f app',
      'docker run -d --name app -v data:/var/lib/postgresql/data postgres:17; sleep 2',
    ],
    rule: 'reason stated by a program',
    kinds: ['data-version'],
    cures: 'postgres:16',
  },
  {
    name: 'a site as nginx.conf',
    files: { 'a.conf': 'server {\n listen 80;\n}\n' },
    run: ['docker run -d --name app -v /root/a.conf:/etc/nginx/nginx.conf nginx; sleep 2'],
    rule: 'nginx file in the wrong place',
    kinds: ['config-line', 'site-as-main-config'],
    cures: 'conf.d',
  },
  {
    name: 'a missing semicolon',
    files: { 'a.conf': 'server {\n root /srv\n listen 80;\n}\n' },
    run: ['docker run -d --name app -v /root/a.conf:/etc/nginx/conf.d/default.conf nginx; sleep 2'],
    rule: 'nginx line without a semicolon',
    kinds: ['no-semicolon'],
    cures: '/srv;',
  },
  {
    name: 'a bad line for Redis',
    files: { 'a.conf': 'port 1\nnone 1\n' },
    run: ['docker run -d --name app -v /root/a.conf:/a.conf redis redis-server /a.conf; sleep 2'],
    rule: 'configuration refused by a server',
    kinds: ['config-line'],
    verdict: 'unknown',
    says: 'Line 2 of `/root/a.conf`',
  },
  {
    name: 'an error in an init script',
    files: { 'a.sql': 'create tabel x;' },
    run: [
      'docker run -d --name app -e POSTGRES_PASSWORD=x -v /root/a.sql:/docker-entrypoint-initdb.d/a.sql postgres:17; sleep 6',
    ],
    rule: 'process gave no reason',
    via: ['init script failed'],
    kinds: ['init-failed', 'process-output'],
  },
];

sampledWhyCases(2, CASES);
