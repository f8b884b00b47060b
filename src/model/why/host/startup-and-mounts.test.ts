/** Containers that fail at startup: health checks, mounts, shell syntax and secrets. */
import { sampledWhyCases } from '../../../testing/why-cases.ts';

const INIT = 'docker swarm init --advertise-addr eth0';
const BUILD_AND_RUN = 'docker build -t app . && docker run -d --name app -p 80:80 app; sleep 3';

const web = (rest: string) => `docker service create -d --name web ${rest}; sleep 25`;
const slowStarter = (seconds: number) =>
  web(
    `--health-cmd 'wget -qO- 127.0.0.1' --health-interval 2s nginx:alpine sh -c 'sleep ${seconds}; nginx; sleep 999'`,
  );
const renaming = (flags: string) =>
  `docker run ${flags} python:3.13-alpine python -c "import os; os.rename('/media', '/old')"`;

const checked = (...test: string[]) => ({
  files: {
    Dockerfile: `FROM nginx\nENV HOST=localhost\nHEALTHCHECK --interval=2s CMD ${JSON.stringify(test)}\n`,
  },
  run: ['docker build -t app .', 'docker run -d --name app app; sleep 10'],
});

const OVERLAY = 'docker swarm init --advertise-addr eth0; docker network create -d overlay net';
const SECRET = 'printf x | docker secret create pw -';
const service = (name: string, rest: string) =>
  `docker service create -d --name ${name} --network net ${rest}`;
const wordpress = (variable: string) =>
  service(
    'web',
    `-p 80:80 -e WORDPRESS_DB_HOST=db -e WORDPRESS_DB_USER=root ${variable} wordpress`,
  );
const MARIADB = service('db', '-e MARIADB_ROOT_PASSWORD=x -e MARIADB_DATABASE=wordpress mariadb');

sampledWhyCases(2, [
  {
    name: 'a slow starter that comes up while it is being stopped',
    run: [INIT, slowStarter(11)],
    rule: 'start period ran out',
    kinds: ['task-failed', 'killed-unhealthy', 'start-period-over'],
    cures: '--health-start-period',
  },
  {
    name: 'a slow starter that never gets to come up',
    run: [INIT, slowStarter(70)],
    rule: 'start period ran out',
    kinds: ['killed-unhealthy', 'start-period-over'],
    verdict: 'unknown',
    cures: '--health-start-period',
  },
  {
    name: 'decoy: a health check that can never pass',
    run: [INIT, web('--health-cmd none --health-interval 2s nginx:alpine')],
    rule: 'program not in the image',
    kinds: ['killed-unhealthy', 'not-installed'],
  },
  {
    name: "renaming an image's directory",
    run: [renaming('')],
    rule: 'rename between file systems',
    kinds: ['rename-in-layer'],
  },
  {
    name: 'renaming out of a mount',
    run: [
      renaming('-v /data').replace(
        "os.rename('/media'",
        "os.mkdir('/data/a'); os.rename('/data/a'",
      ),
    ],
    rule: 'rename between file systems',
    kinds: ['rename-across-mounts'],
  },
  {
    name: 'a secret that ends in a newline',
    files: {
      password: 'x\n',
      'a.sh':
        'IFS= read -rd "" PGPASSWORD < /secret; export PGPASSWORD; psql -h db -U postgres -l\n',
    },
    run: [
      'docker run -d --name db -v /root/password:/secret -e POSTGRES_PASSWORD_FILE=/secret postgres:17; sleep 5',
      'docker run --link db -v /root/password:/secret -v /root/a.sh:/a.sh postgres:17 bash /a.sh',
    ],
    rule: 'password with a newline',
    kinds: ['login-password', 'password-newline'],
    cures: 'printf',
  },
  {
    name: 'a site that is copied over nginx.conf',
    files: {
      Dockerfile: 'FROM nginx:alpine\nCOPY site /etc/nginx/nginx.conf\n',
      site: 'server {\n  listen 80;\n}\n',
    },
    run: [BUILD_AND_RUN],
    rule: 'nginx file in the wrong place',
    kinds: ['site-as-main-config'],
    cures: 'conf.d',
  },
  {
    name: 'a base image that sets USER',
    files: {
      'base/Dockerfile': 'FROM debian\nUSER 1001\n',
      Dockerfile: 'FROM base\nRUN apt-get update && \\\n  apt-get install -y curl\n',
    },
    run: ['docker build -t base base', 'docker build .'],
    rule: 'USER of the base image',
    kinds: ['user-from-base'],
    cures: 'USER root',
  },
  {
    name: 'a last stage without the programs of its packages',
    files: {
      Dockerfile:
        'FROM python:3.13-slim AS deps\nRUN pip install gunicorn\nFROM python:3.13-slim\nCOPY --from=deps /usr/local/lib /usr/local/lib\nCMD ["gunicorn", "--version"]\n',
    },
    run: [BUILD_AND_RUN],
    rule: 'installed in another stage',
    kinds: ['other-stage'],
    cures: 'COPY --from=deps /usr/local/bin',
  },
  {
    name: 'shell syntax that curl takes for hosts',
    ...checked('curl', '-f', 'localhost', '||', 'exit', '1'),
    rule: 'shell syntax without a shell',
    kinds: ['unhealthy', 'needs-shell'],
    cures: true,
  },
  {
    name: 'an unexpanded variable as a host',
    run: ["docker run -e HOST=localhost alpine ping -c1 '$HOST'"],
    rule: 'shell syntax without a shell',
    kinds: ['needs-shell'],
  },
  {
    name: 'decoy: an unexpanded variable beside an unknown host',
    ...checked('curl', '-f', 'none/$HOST'),
    rule: 'nothing has the name',
    kinds: ['unhealthy', 'name-unknown'],
  },
  {
    name: 'exit as a command',
    run: ['docker run -d alpine exit 0'],
    rule: 'shell word as a program',
    kinds: ['start-failed', 'needs-shell'],
    cures: 'sh -c',
  },
  {
    name: 'an entrypoint that is only beside the Compose file',
    files: {
      'compose.yaml': 'services:\n  app:\n    image: alpine\n    entrypoint: ./wait.sh\n',
      'wait.sh': '#!/bin/sh\n',
    },
    run: ['docker compose up -d'],
    rule: 'file only in the project',
    kinds: ['file-missing', 'only-in-project'],
    says: '/root/wait.sh',
  },
  {
    name: 'a directory without an index',
    files: { 'site/themes/a.css': '' },
    run: [
      'docker run -d -p 80:80 -v /root/site:/usr/share/nginx/html nginx:alpine; sleep 2',
      'curl localhost/themes/',
    ],
    rule: 'file missing from a mount',
    via: ['directory has no index'],
    kinds: ['server-answered', 'no-index', 'not-in-mount'],
  },
  {
    name: 'no logs after --rm',
    run: ['docker run --rm alpine sh -c "exit 3"'],
    rule: 'script chose its status',
    kinds: ['exited', 'script-exit'],
    says: "$ docker run --rm alpine sh -c 'exit 3'",
  },
  {
    name: 'no logs after -d --rm',
    run: ['docker run -d --rm --name app alpine sh -c "exit 3"; sleep 2'],
    rule: 'script chose its status',
    kinds: ['exited', 'script-exit'],
    says: 'line 1.  $ docker events',
  },
  {
    name: "a server that logs in with a secret's path",
    run: [
      OVERLAY,
      SECRET,
      MARIADB,
      `${wordpress('--secret pw -e WORDPRESS_DB_PASSWORD=/run/secrets/pw')}; sleep 40`,
      'curl -f 127.0.0.1',
    ],
    rule: 'path of a secret as a value',
    kinds: ['server-answered', 'login-password', 'path-as-value'],
    cures: 'WORDPRESS_DB_PASSWORD_FILE=/run/secrets/pw',
  },
  {
    name: "a database that was set up with a secret's path",
    run: [
      'docker run -d --name db -e POSTGRES_PASSWORD=/run/secrets/pw postgres:17; sleep 5',
      'docker run --link db -e PGPASSWORD=x postgres:17 psql -h db -U postgres -l',
    ],
    rule: 'path of a secret as a value',
    kinds: ['login-password', 'path-as-value'],
    says: '`POSTGRES_PASSWORD_FILE`',
  },
  {
    name: 'a container whose _FILE variable names no file',
    run: ['docker run -d -e POSTGRES_PASSWORD_FILE=/run/secrets/pw postgres:17; sleep 2'],
    rule: 'file of a variable absent',
    kinds: ['exited', 'variable-file-absent'],
  },
]);
