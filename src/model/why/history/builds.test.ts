/** Builds whose result an earlier step or command decided. */
import { versionNamed } from '../../../api/versions/index.ts';
import { sampledWhyCases } from '../../../testing/why-cases.ts';

const NEW = { engineVersion: versionNamed('29')! };
const OLD = { engineVersion: '20.10.24' } as const;
const BUILD = 'docker build -t app .';
const RUN = `${BUILD} && docker run -d --name app app; sleep 2`;
const COPIED = { Dockerfile: 'FROM alpine\nCOPY --chmod=755 a /\nRUN true\n', a: '1' };
const PLAIN = { Dockerfile: 'FROM alpine\nCOPY a /\nRUN true\n', a: '1' };

sampledWhyCases(3, [
  {
    name: 'modules in a cache mount',
    options: NEW,
    files: {
      Dockerfile:
        'FROM node:22-alpine\nWORKDIR /app\nCOPY . .\nRUN --mount=type=cache,target=/app/node_modules npm install\nCMD ["node", "a.js"]\n',
      'package.json': '{"dependencies": {"express": "^4"}}',
      'a.js': 'require("express").application; setInterval(() => {}, 1000);',
    },
    run: [RUN],
    rule: 'written to a build mount',
    kinds: ['module-missing', 'left-in-mount'],
    says: '`/app/node_modules`',
    cures: 'RUN npm install',
  },
  {
    name: "a stage's output in a cache mount",
    options: NEW,
    files: {
      Dockerfile:
        'FROM alpine AS b\nWORKDIR /src\nRUN \\\n --mount=type=cache,target=out mkdir -p out && touch out/app\nFROM alpine\nCOPY --from=b /src/out/app /\n',
    },
    run: [BUILD],
    rule: 'written to a build mount',
    via: ['source missing from a stage'],
    kinds: ['not-in-stage', 'left-in-mount'],
    cures: true,
  },
  {
    name: "decoy: a package manager's cache mount",
    options: NEW,
    files: {
      Dockerfile: 'FROM alpine\nRUN --mount=type=cache,target=/var/cache true\nCMD ["cat", "/a"]\n',
      a: '',
    },
    run: [RUN],
    rule: 'file not copied in time',
    kinds: ['not-copied'],
  },
  {
    name: 'a file in a VOLUME of the legacy builder',
    options: OLD,
    files: {
      Dockerfile:
        'FROM alpine\nVOLUME /data\nRUN mkdir -p /data && echo 1 > /data/a\nCMD ["cat", "/data/a"]\n',
    },
    run: [RUN],
    rule: 'written after VOLUME',
    kinds: ['file-missing', 'left-in-volume'],
    cures: 'VOLUME /data',
  },
  {
    name: 'an owner in a VOLUME of the legacy builder',
    options: OLD,
    files: {
      Dockerfile:
        'FROM alpine\nRUN mkdir /data\nVOLUME ["/data"]\nRUN chown nobody /data\nUSER nobody\nCMD ["touch", "/data/a"]\n',
    },
    run: [RUN],
    rule: 'written after VOLUME',
    via: ['file of another user'],
    kinds: ['wrong-owner', 'left-in-volume'],
    cures: true,
  },
  {
    name: 'a changed mode',
    options: NEW,
    files: COPIED,
    run: [BUILD, 'chmod 664 a', BUILD],
    rule: 'first cache miss',
    via: ['step ran again'],
    kinds: ['cache-rerun', 'cache-mode'],
    says: 'from 644 to 664',
  },
  {
    name: 'a changed mode with the legacy builder',
    options: OLD,
    files: PLAIN,
    run: [BUILD, 'chmod +x a', BUILD],
    rule: 'first cache miss',
    kinds: ['cache-mode'],
  },
  {
    name: 'decoy: a changed mode and content',
    options: NEW,
    files: COPIED,
    run: [BUILD, 'chmod 664 a; echo 2 > a', BUILD],
    rule: 'first cache miss',
    kinds: ['cache-files'],
  },
  {
    name: 'a pruned cache',
    options: NEW,
    files: PLAIN,
    run: [BUILD, 'docker builder prune -af', `${BUILD} --cache-from localhost:5000/app`],
    ask: 'build',
    rule: 'build cache deleted',
    kinds: ['cache-unchanged', 'cache-deleted'],
    says: '`docker builder prune -af`',
  },
  {
    name: "a removed image, which was the legacy builder's cache",
    options: OLD,
    files: PLAIN,
    run: [BUILD, 'docker rmi app', BUILD],
    rule: 'build cache deleted',
    kinds: ['cache-unchanged', 'cache-deleted'],
  },
  {
    name: 'decoy: a new instruction after a prune',
    options: NEW,
    files: PLAIN,
    run: [BUILD, 'docker builder prune -af', "sed -i 's,a /,a /b,' Dockerfile", BUILD],
    rule: 'first cache miss',
    kinds: ['cache-instruction'],
  },
  {
    name: 'an image that is built from itself until it has too many layers',
    options: OLD,
    files: { Dockerfile: `FROM app\n${'COPY a /\n'.repeat(64)}`, a: '' },
    run: ['docker pull -q alpine; docker tag alpine app', BUILD, BUILD],
    rule: 'image built from itself',
    via: ['layer limit reached'],
    kinds: ['too-many-layers', 'built-from-itself'],
  },
  {
    name: 'an image that is built from itself, and so never from the cache',
    options: NEW,
    files: { Dockerfile: 'FROM app:latest\nRUN date >> /a\n' },
    run: ['docker pull -q alpine; docker tag alpine app', BUILD, BUILD],
    ask: 'build',
    rule: 'image built from itself',
    kinds: ['cache-base', 'built-from-itself'],
  },
]);
