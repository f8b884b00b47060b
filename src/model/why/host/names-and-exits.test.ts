/** Wrong names and pasted characters in commands, and the ways in which a container or a build ends. */
import { sampledWhyCases, whyCases } from '../../../testing/why-cases.ts';

const WEB = 'docker run -d --name web nginx:alpine; sleep 2';
const app = (rest: string) => `docker run -d --name app ${rest}; sleep 2`;
const BUILD = 'docker build -t app .';
const building = (Dockerfile: string, ...run: string[]) => ({
  files: { Dockerfile },
  run: [BUILD, ...run],
});
const compose = (text: string) => ({ 'compose.yaml': `services:\n${text}` });
const ask = 'container:app';

whyCases([
  {
    name: 'a pasted dash',
    run: ['docker run –d nginx'],
    rule: 'pasted dash or quote',
    kinds: ['typographic-character'],
  },
  {
    name: 'an uppercase image',
    run: ['docker run Alpine'],
    rule: 'uppercase image name',
    kinds: ['uppercase-name'],
  },
  {
    name: 'a wildcard in docker cp',
    run: [WEB, 'docker cp "web:/etc/*.conf" .'],
    rule: 'wildcard in docker cp',
    kinds: ['cp-wildcard'],
  },
  {
    name: 'the logs of a removed container',
    run: [WEB, 'docker rm -f web', 'docker logs web'],
    ask: 'last',
    rule: 'container was removed',
    kinds: ['container-deleted'],
  },
  {
    name: 'the logs of a container with --rm',
    run: [app('--rm alpine echo hi'), 'docker logs app'],
    ask: 'last',
    rule: 'main process is done',
    via: ['container removed by --rm'],
    kinds: ['auto-removed', 'main-finished'],
  },
  {
    name: "a Compose service's name in docker logs",
    files: compose('  web: {image: nginx:alpine}\n'),
    run: ['docker compose up -d', 'docker logs web'],
    rule: 'service name for a container',
    kinds: ['service-not-container'],
  },
  {
    name: "a container's name in docker compose exec",
    files: compose('  web: {image: nginx:alpine, container_name: site}\n'),
    run: ['docker compose up -d', 'docker compose exec site ls'],
    rule: 'container name for a service',
    kinds: ['no-service'],
  },
  {
    name: "a container's name in docker run",
    run: [WEB, 'docker run web'],
    rule: 'container name for an image',
    kinds: ['container-not-image'],
  },
  {
    name: 'a template from before Docker 29',
    options: { engineVersion: '29.7.2' },
    run: [WEB, "docker inspect -f '{{.NetworkSettings.IPAddress}}' web"],
    rule: 'template reads a moved field',
    kinds: ['field-moved'],
    cures: 'Networks.bridge',
  },
  {
    name: 'a volume that never existed',
    run: ['docker volume inspect data'],
    rule: 'no such volume',
    kinds: ['no-volume'],
    verdict: 'unknown',
  },
  {
    name: 'an image that was never pulled',
    run: ['docker image inspect qqqqqq'],
    rule: 'no such local image',
    kinds: ['no-local-image'],
  },
  {
    name: 'two CPU limits that conflict',
    run: ['docker run --cpus 1 --cpu-period 50000 alpine'],
    rule: 'value refused by the daemon',
    kinds: ['bad-value'],
    verdict: 'unknown',
  },
  {
    name: 'a client in a container without the socket',
    run: ['docker run docker:cli docker -H unix:///var/run/docker.sock ps'],
    rule: 'Docker socket not mounted',
    kinds: ['socket-not-mounted'],
  },
  {
    name: 'a dependency that became healthy too late',
    files:
      compose(`  db: {image: alpine, command: sh -c 'sleep 9; touch /up; sleep 99', healthcheck: {test: test -e /up, interval: 1s}}
  app: {image: alpine, depends_on: {db: {condition: service_healthy}}}
`),
    run: ['docker compose up -d; sleep 15'],
    rule: 'dependency healthy too late',
    kinds: ['probe-too-early'],
  },
]);

sampledWhyCases(2, [
  {
    name: 'a shell script in a Node.js image',
    files: { 'run.sh': 'echo a b\n' },
    run: [app('-v /root/run.sh:/run.sh node:22-alpine /run.sh')],
    rule: 'shell script run by Node.js',
    kinds: ['run-as-javascript'],
  },
  {
    name: 'pasted quotes around a program',
    run: [app('alpine “ls”')],
    rule: 'pasted character in a program',
    kinds: ['typographic-character'],
  },
  {
    name: 'a flag after the container in docker exec',
    run: [WEB, 'docker exec web -it sh'],
    rule: 'flag taken for a program',
    kinds: ['flag-after-container'],
  },
  {
    name: 'a carriage return after a program',
    run: [app(`alpine "$(printf 'ls\\r')"`)],
    rule: 'name ends in a carriage return',
    kinds: ['crlf-word'],
  },
  {
    name: 'an unquoted script',
    run: [app('alpine sh -c echo hi')],
    rule: 'script of sh -c not quoted',
    kinds: ['shell-takes-one-word'],
  },
  {
    name: 'a script with a syntax error',
    files: { 'run.sh': 'echo (\n' },
    run: [app('-v /root/run.sh:/run.sh alpine sh /run.sh')],
    rule: 'syntax error in a script',
    kinds: ['script-syntax'],
    verdict: 'unknown',
  },
  {
    name: 'input() without -i',
    run: [app("python:3.13-alpine python -c 'input()'")],
    rule: 'input read without stdin',
    kinds: ['uncaught', 'no-input'],
  },
  {
    name: 'a paused container',
    run: [app('alpine sleep 99'), 'docker pause app'],
    ask,
    rule: 'container is paused',
    kinds: ['container-paused'],
    cures: 'unpause',
  },
  {
    name: 'a container that chaos killed',
    run: [app('alpine sleep 99'), 'chaos kill app on node1; sleep 1'],
    ask,
    rule: 'killed by chaos',
    kinds: ['chaos-killed'],
  },
  {
    name: 'a trap that never exits',
    run: [app(`alpine sh -c 'trap "echo no" TERM; while sleep 1; do :; done'`), 'docker stop app'],
    rule: 'signal handler never exits',
    kinds: ['slow-stop', 'handler-too-slow'],
  },
  {
    name: 'quotes in an env file',
    files: { env: 'MYSQL_ROOT_PASSWORD="pw"\n' },
    run: [app('--env-file env mysql:8.4'), 'sleep 20', 'docker exec app mysql -ppw'],
    rule: 'quotes in a container variable',
    kinds: ['login-password', 'quotes-in-value'],
  },
  {
    name: 'two servers on one data directory',
    run: [
      'docker run -d -v data:/var/lib/mysql -e MYSQL_ROOT_PASSWORD=pw mysql:8.4; sleep 20',
      app('-v data:/var/lib/mysql mysql:8.4'),
      'sleep 9',
    ],
    ask,
    rule: 'data locked by another server',
    kinds: ['data-locked'],
  },
]);

sampledWhyCases(2, [
  {
    name: 'a directory as a program',
    run: [app('alpine /etc')],
    rule: 'file of the wrong type',
    kinds: ['is-directory'],
    verdict: 'unknown',
  },
  {
    name: 'a file on a tmpfs',
    run: [app('--tmpfs /cache alpine cat /cache/a')],
    rule: 'file missing from a tmpfs',
    kinds: ['file-missing', 'tmpfs-emptied'],
  },
  {
    name: "a host's path in a container",
    files: { '/srv/notes.txt': 'a' },
    run: [app('alpine cat /srv/notes.txt')],
    rule: 'file only on the host',
    kinds: ['file-missing', 'host-path'],
  },
  {
    name: 'a file that its owner may not read',
    run: [app("-u 1000 alpine sh -c 'touch /tmp/a; chmod 0 /tmp/a; cat /tmp/a'")],
    rule: 'mode denies the owner',
    kinds: ['file-denied', 'wrong-mode'],
  },
  {
    name: "--user in root's directory",
    run: [app('-u 1000 alpine touch /etc/a')],
    rule: 'user set for the container',
    kinds: ['wrong-owner', 'user-setting'],
  },
  {
    name: 'a file that root made in a bind mount',
    run: [
      'docker run -v /srv/out:/out alpine touch /out/a',
      'useradd ada; su ada -c "rm -f /srv/out/a"',
    ],
    ask: 'last',
    rule: 'file created by a container',
    kinds: ['wrong-owner', 'written-by-container'],
  },
  {
    name: 'a module beside the working directory',
    files: { Dockerfile: 'FROM python:3.13-alpine\nCOPY shop.py /src/\n', 'shop.py': '' },
    run: [BUILD, app("app python -c 'import shop'")],
    rule: 'module in another directory',
    kinds: ['module-missing', 'module-elsewhere'],
  },
  {
    name: 'a glibc binary on Alpine',
    files: {
      Dockerfile:
        'FROM golang AS build\nCOPY main.go .\nRUN go build -o /app main.go\nFROM alpine\nCOPY --from=build /app /app\nCMD ["/app"]\n',
      'main.go':
        'package main\n\nimport "net/http"\n\nfunc main() { http.ListenAndServe(":80", nil) }\n',
    },
    run: [BUILD, app('app')],
    rule: 'binary without its loader',
    kinds: ['no-loader'],
  },
  {
    name: 'a volume from an older image',
    files: { Dockerfile: 'FROM alpine\nCOPY a /data/\nCMD sleep 99\n', a: 'old' },
    run: [
      BUILD,
      'docker run -v data:/data app true; echo new > a',
      BUILD,
      app('-v data:/data app'),
    ],
    ask,
    rule: 'volume keeps an old file',
    kinds: ['volume-outdated'],
  },
]);

sampledWhyCases(2, [
  {
    name: 'source in a RUN',
    ...building('FROM debian\nRUN source /etc/profile\n'),
    rule: 'Bash built-in under sh',
    kinds: ['bash-builtin'],
  },
  {
    name: 'an ARG without a value in FROM',
    ...building('ARG TAG\nFROM alpine:$TAG\n'),
    rule: 'base image from an empty ARG',
    kinds: ['blank-base'],
  },
  {
    name: 'an invalid port in EXPOSE',
    ...building('FROM alpine\nEXPOSE http\n'),
    rule: 'unexplained builder error',
    kinds: ['engine-error'],
    verdict: 'unknown',
  },
  {
    name: 'a comment after COPY',
    ...building('FROM alpine\nCOPY Dockerfile . # the recipe\n'),
    rule: 'comment after a COPY',
    kinds: ['inline-comment'],
  },
  {
    name: 'a variable from an earlier RUN',
    ...building('FROM alpine\nRUN export NAME=a\nRUN cat /$NAME.txt\n'),
    rule: 'export in an earlier RUN',
    kinds: ['export-forgotten'],
  },
  {
    name: 'a database in a RUN',
    ...building('FROM postgres:17\nRUN psql -U postgres -l\n'),
    rule: 'server needed during a build',
    kinds: ['server-at-build'],
  },
  {
    name: 'two CMDs',
    ...building('FROM alpine\nCMD ["sleep", "99"]\nCMD ["echo"]\n', app('app')),
    rule: 'two CMD instructions',
    kinds: ['main-finished', 'last-cmd-wins'],
  },
  {
    name: 'arguments for a shell-form ENTRYPOINT',
    ...building('FROM alpine\nENTRYPOINT sleep 99\n', app('app hello')),
    ask,
    rule: 'shell form of ENTRYPOINT',
    kinds: ['shell-entrypoint'],
  },
]);
