/** Advice and the learner's files: no repetition, no secret in an image, and a stack's file is edited. */
import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { sampledWhyCases, sourceOf, type WhyCase } from '../../testing/why-cases.ts';
import { compose } from '../../testing/why-rows.ts';
import { cause, link } from './finding.ts';
import { Inquiry } from './inquiry.ts';
import { withinFiles } from './learner-files.ts';
import { linesOf, rewrite } from './settings.ts';

const FILES = {
  Dockerfile:
    'ARG TAG\nFROM alpine\nRUN apk add curl\nRUN --mount=type=secret,id=tok true\nUSER app\nCMD app\n',
  '.dockerignore': '*\n.env\n',
  'compose.yaml': compose({ a: ['init: true', 'image: a'], b: ['image: b'] }),
};
const cluster = new InlineCluster({ nodes: 1 });
for (const [name, text] of Object.entries(FILES)) cluster.writeFile('node1', `/root/${name}`, text);

test.each([
  ['Dockerfile', 6, 'COPY app.py .', true],
  ['Dockerfile', 6, 'RUN apk add curl', false],
  ['Dockerfile', 6, 'ARG TAG', true],
  ['Dockerfile', 6, 'COPY tok /etc/app/', false],
  ['Dockerfile', 6, 'COPY .env /app/.env', false],
  ['Dockerfile', 6, 'COPY id_rsa /root/.ssh/', false],
  ['Dockerfile', 6, 'COPY db /run/secrets/db', false],
  ['Dockerfile', 6, 'ENV DB_PASSWORD=$DB_PASSWORD', false],
  ['.dockerignore', 2, '!.env', false],
  ['.dockerignore', 2, '!app.py', true],
  ['compose.yaml', 4, '    init: true', false],
  ['compose.yaml', 6, '    init: true', true],
])('%s, line %i: a fix may add `%s`: %s', async (name, line, added, isOffered) => {
  const q = new Inquiry(sourceOf(cluster), []);
  const place = (await linesOf(q, 'node1', `/root/${name}`))[line - 1]!;
  const probe = { node: 'node1', command: 'true' };
  const fix = { edits: [rewrite(place, added, place.text)], commands: [], probe };
  const found = cause(link({ kind: 'leader-changed' }, 'node1', 'true'), [fix]);
  expect((await withinFiles(q, found)).fixes).toEqual(isOffered ? [fix] : []);
});

const INIT = 'docker swarm init --advertise-addr eth0';
const DEPLOY = 'docker stack deploy -d -c s.yml s; sleep 6';
const PENDING = compose({
  web: [
    'image: nginx:${TAG:-nope}',
    'deploy:',
    '  placement:',
    '    constraints: [node.role == managr]',
  ],
});
const pending = {
  ask: 'service:s_web',
  rule: 'constraint on an unknown role',
  kinds: ['role-unknown'],
} as const;

const CASES: WhyCase[] = [
  {
    name: 'a build secret that was not passed',
    files: {
      Dockerfile: 'FROM alpine\nRUN --mount=type=secret,id=tok cat /run/secrets/tok\n',
      tok: 'x',
    },
    run: ['docker build .'],
    rule: 'build secret not passed',
    kinds: ['secret-not-passed'],
    never: /COPY/,
    cures: 'docker build . --secret id=tok,src=/root/tok',
  },
  {
    name: 'a line that the Dockerfile has by now',
    files: {
      Dockerfile: 'FROM php:8.3-apache\nCOPY index.php .\n',
      'index.php': "<?php ini_set('display_errors', '0'); new mysqli('db');",
    },
    run: [
      'docker build -q -t app .; docker run -d --name app -p 80:80 app; sleep 2; curl localhost',
      "echo 'RUN true && docker-php-ext-install pdo mysqli' >> Dockerfile",
    ],
    ask: 'request:80',
    rule: 'fatal error in PHP',
    kinds: ['php-fatal', 'advice-followed'],
    verdict: 'unknown',
    says: 'line 3 of `/root/Dockerfile` already has that',
  },
  {
    ...pending,
    name: "a stack's file is edited, and deployed with its variables",
    files: { 's.yml': PENDING },
    run: [INIT, `TAG=alpine ${DEPLOY}`],
    cures: 'constraints: []\nTAG=alpine docker stack deploy',
  },
  {
    ...pending,
    name: "a stack's file is gone",
    files: { 's.yml': PENDING },
    run: [INIT, `TAG=alpine ${DEPLOY}; rm s.yml`],
    cures: 'docker service update',
    costs: 'The next `docker stack deploy` of `s` undoes this',
  },
  {
    name: "a stack's service is overloaded",
    files: { 's.yml': compose({ shop: ['image: lab/shop', 'ports: ["80:80"]'] }) },
    run: [
      INIT,
      DEPLOY,
      'docker service update -q --limit-cpu 0.1 s_shop; chaos traffic 80 3; sleep 9',
    ],
    rule: 'CPU limit reached',
    kinds: ['overloaded', 'cpu-quota-reached'],
    cures: 'replicas: 2\ndocker stack deploy',
    costs: 'also undoes `docker service update -q --limit-cpu 0.1 s_shop`',
  },
  {
    name: "a stack's service publishes the wrong port",
    files: { 's.yml': compose({ web: ['image: nginx:alpine', 'ports:', '  - "80:8080"'] }) },
    run: [INIT, DEPLOY, 'curl 127.0.0.1'],
    rule: 'mapping to a closed port',
    kinds: ['wrong-mapping'],
    cures: '- "80:80"\ndocker stack deploy',
  },
];

sampledWhyCases(5, CASES);
