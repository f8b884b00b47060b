import { sampledWhyCases, type WhyCase } from '../../../testing/why-cases.ts';

const BUILD_AND_RUN = 'docker build -qt app . && docker run -d --name app app; sleep 2';
const UP = 'docker compose up -d; sleep 5';

const CASES: WhyCase[] = [
  {
    name: 'a volume without the directory for a log',
    files: { 'site.conf': 'server {\n  access_log /data/log/access.log;\n}\n' },
    run: [
      'docker run -d --name app -v data:/data -v /root/site.conf:/etc/nginx/conf.d/default.conf nginx',
      'sleep 2',
    ],
    rule: 'file missing from a mount',
    kinds: ['file-missing', 'not-in-mount'],
    says: 'has no `log`.',
  },
  {
    name: 'a mount over node_modules',
    files: {
      'compose.yaml': 'services:\n  app:\n    build: .\n    volumes:\n      - .:/app\n',
      Dockerfile:
        'FROM node:22-alpine\nWORKDIR /app\nRUN mkdir -p node_modules/dep && touch node_modules/dep/index.js\nCMD ["node", "a.js"]\n',
      'a.js': 'require("dep")',
    },
    run: [UP],
    rule: 'mount covers a file',
    kinds: ['module-missing', 'mount-hides'],
    cures: '- /app/node_modules',
  },
  {
    name: 'a missing source for a single file',
    run: ['docker run -d --name app -v /root/nginx.conf:/etc/nginx/nginx.conf nginx; sleep 2'],
    rule: 'bind source created empty',
    kinds: ['directory-on-file', 'source-created'],
  },
  {
    name: 'a volume instead of a path',
    files: { 'site/a': '' },
    run: ['docker run -v site:/site alpine cat /site/a'],
    rule: 'volume name meant as a path',
    kinds: ['volume-not-path'],
  },
  {
    name: 'a replaced file',
    files: { a: '1' },
    run: ['docker run -d --name app -v /root/a:/a nginx; sleep 2', 'sed -i s/1/2/ a'],
    rule: 'mount of a replaced source',
    kinds: ['stale-mount', 'file-replaced'],
    cures: 'restart',
  },
  {
    name: 'sed on a mounted file',
    files: { a: '1' },
    run: ['docker run -v /root/a:/a debian:12 sed -i s/1/2/ /a'],
    rule: 'path is a mount point',
    kinds: ['mount-point-busy'],
  },
  {
    name: 'a read-only mount',
    run: ['docker run -v /srv:/data:ro alpine sh -c "echo > /data/a"'],
    rule: 'write to a read-only mount',
    via: ['write to a file failed'],
    kinds: ['read-only-mount'],
    cures: true,
  },
  {
    name: 'a read-only root',
    run: ['docker run -d --name app --read-only nginx; sleep 2'],
    rule: 'write to a read-only root',
    kinds: ['read-only-root'],
    cures: '--tmpfs /run',
  },
  {
    name: "USER in root's directory",
    files: { Dockerfile: 'FROM alpine\nWORKDIR /app\nUSER nobody\nCMD ["touch", "a"]\n' },
    run: [BUILD_AND_RUN],
    rule: 'USER in the Dockerfile',
    kinds: ['wrong-owner', 'user-instruction'],
    cures: 'chown',
  },
  {
    name: "a mount of root's directory",
    run: ['docker run -u 1000 -v /srv/data:/data alpine touch /data/a'],
    rule: 'owner comes from a mount',
    kinds: ['owner-from-mount'],
    cures: true,
  },
  {
    name: 'a full tmpfs',
    run: ['docker run --tmpfs /t:size=1m alpine dd if=/dev/zero of=/t/a bs=1M count=2'],
    rule: 'no space on a tmpfs',
    kinds: ['tmpfs-full'],
  },
  {
    name: 'a full disk',
    run: [
      'docker run -d --name app nginx; sleep 2',
      'fallocate -l $(df -B1 --output=avail / | tail -1) /big',
      'docker exec app dd if=/dev/zero of=/a bs=1M count=2',
    ],
    rule: 'no space on the disk',
    kinds: ['disk-full'],
  },
  {
    name: 'the wrong working directory',
    files: {
      Dockerfile: 'FROM python:3.13-alpine\nCOPY a.py /app/\nCMD ["python", "a.py"]\n',
      'a.py': '',
    },
    run: [BUILD_AND_RUN],
    rule: 'file in another directory',
    kinds: ['file-elsewhere'],
    cures: '/app/a.py',
  },
  {
    name: 'a file in an earlier container',
    run: ['docker run alpine touch /a', 'docker run alpine cat /a'],
    rule: 'data in an earlier layer',
    kinds: ['layer-of-other'],
  },
  {
    name: 'a volume at the wrong path',
    run: [
      'docker run --rm -v data:/data alpine touch /srv/a',
      'docker run --rm -v data:/data alpine cat /srv/a',
    ],
    rule: 'mount at the wrong path',
    kinds: ['layer-removed', 'wrong-mount-path'],
  },
  {
    name: 'an anonymous volume',
    run: [
      'docker run -d --name app -e POSTGRES_PASSWORD=x postgres:17; sleep 5',
      'docker exec app psql -U postgres -c "create table t (a int)"',
      'docker rm -f app',
      'docker run -d --name app -e POSTGRES_PASSWORD=x postgres:17; sleep 5',
      'docker exec app psql -U postgres -c "select * from t"',
    ],
    rule: 'data in an earlier volume',
    kinds: ['table-missing', 'anonymous-volume'],
  },
  {
    name: 'down -v',
    files: {
      'compose.yaml':
        'services:\n  app:\n    image: redis\n    volumes: [data:/data]\nvolumes: {data: {}}\n',
    },
    run: [UP, 'docker compose down -v', UP],
    rule: 'volume was deleted',
    via: ['data of a predecessor gone'],
    kinds: ['data-gone', 'volume-deleted-by'],
    ask: 'volume:root_data',
    says: 'down -v',
  },
  {
    name: 'an empty site',
    run: [
      'docker run -d --name app -p 80:80 -v /srv/none:/usr/share/nginx/html nginx; sleep 2',
      'curl -f localhost',
    ],
    rule: 'bind source created empty',
    kinds: ['source-created'],
  },
  {
    name: 'a symlink out of a mount',
    run: ['mkdir s; touch t; ln -s /root/t s/l; docker run -v /root/s:/s alpine cat /s/l'],
    rule: 'symlink to nowhere',
    kinds: ['broken-link'],
  },
];

sampledWhyCases(2, CASES);
