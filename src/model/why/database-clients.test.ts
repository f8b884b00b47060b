/** Database clients whose failure crosses several areas, and one that does not fail. */
import { sample } from '../../testing/sample.ts';
import { whyCases, type WhyCase } from '../../testing/why-cases.ts';
import { compose } from '../../testing/why-rows.ts';

const UP = 'docker compose up -d; sleep 10';

const redis = (config: string) => ({
  files: {
    'redis.conf': config,
    'compose.yaml': compose({
      cache: [
        'image: redis:7',
        'command: redis-server /r.conf',
        'volumes: ["./redis.conf:/r.conf"]',
      ],
      app: ['image: redis:7', 'command: sleep 999'],
    }),
  },
  run: [UP, 'docker compose exec app redis-cli -h cache ping'],
});

const stack = (seconds: number) => ({
  files: {
    's.yml': compose({
      db: [
        'image: postgres:16',
        'environment: [POSTGRES_PASSWORD=pw]',
        'healthcheck: {test: pg_isready -U postgres, interval: 10s}',
      ],
      app: [
        'image: postgres:16',
        'depends_on: [db]',
        'environment: [PGPASSWORD=pw]',
        'command: sh -c "psql -h db -U postgres -l && sleep 999"',
      ],
    }),
  },
  run: [
    'docker swarm init --advertise-addr eth0; docker pull -q postgres:16',
    `docker stack deploy -d -c s.yml s; sleep ${seconds}`,
  ],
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
    name: "Redis's stock configuration",
    ...redis('bind 127.0.0.1\nprotected-mode yes\n'),
    rule: 'container socket on loopback',
    kinds: ['loopback-only', 'login-protected-mode'],
    cures: 'bind 0.0.0.0\nprotected-mode no',
  },
  {
    name: "a stack's client that has recovered",
    ...stack(60),
    ask: 'service:s_app',
    rule: 'key that a stack ignores',
    via: ['task came after the request'],
    kinds: ['task-failed', 'no-task', 'healthy-later', 'stack-ignores'],
    says: 'depends_on',
  },
];

const NEIGHBORS: WhyCase[] = [
  {
    name: 'protected mode alone',
    ...redis('protected-mode yes\n'),
    ask: 'container:cache',
    rule: 'refused by a database',
    kinds: ['login-protected-mode'],
    cures: 'protected-mode no',
  },
  {
    name: "a stack's client that still fails",
    ...stack(8),
    ask: 'service:s_app',
    rule: 'key that a stack ignores',
    via: ['task still starting'],
    kinds: ['no-task', 'stack-ignores'],
  },
  {
    name: 'decoy: an error that the page catches',
    ...page("try { new PDO('mysql:host=db'); } catch (PDOException $e) { echo 'later'; }"),
    kinds: [],
    verdict: 'no-failure',
  },
];

const options = { engineVersion: '29.7.2' };
whyCases([...sample(QUESTIONS, 2), ...sample(NEIGHBORS, 16)].map((each) => ({ ...each, options })));
