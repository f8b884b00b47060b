import { sampledWhyCases } from '../../../testing/why-cases.ts';

const UP = 'docker compose up -d';
const DEPLOY = 'docker stack deploy -c compose.yaml shop';
const INIT = 'docker swarm init --advertise-addr eth0';
const RENAME = 'sed -i s/web:/site:/ compose.yaml';
const WEB = 'services:\n  web:\n    image: nginx\n    ports: ["80:80"]\n';
const DB = `services:
  db:
    image: postgres:17
    container_name: db
    environment: [POSTGRES_PASSWORD=secret]
    volumes: ["data:/var/lib/postgresql/data"]
volumes:
  data:
`;
const sql = (text: string) => `docker exec db psql -U postgres -c '${text}'`;
const MOVE = 'mv shop store && cd store';

sampledWhyCases(7, [
  {
    name: 'a renamed service of a stack keeps its port',
    files: { 'compose.yaml': WEB },
    run: [INIT, `${DEPLOY}; sleep 10`, RENAME, DEPLOY],
    rule: 'service left in its stack',
    kinds: ['service-port-taken', 'stack-not-pruned'],
    cures: 'deploy --prune',
  },
  {
    name: 'the port of another stack is no leftover',
    files: { 'compose.yaml': WEB },
    run: [INIT, DEPLOY, RENAME, 'docker stack deploy -c compose.yaml other'],
    rule: 'port of another service',
    kinds: ['service-port-taken'],
    never: /prune/,
  },
  {
    name: 'a renamed Compose service keeps its port',
    files: { 'compose.yaml': WEB },
    run: [UP, RENAME, UP],
    rule: 'service left in its project',
    kinds: ['port-held-by-container', 'compose-orphan'],
    cures: '--remove-orphans',
  },
  {
    name: 'a renamed folder leaves a container name taken',
    files: { 'shop/compose.yaml': DB },
    run: [`cd shop && ${UP}; sleep 8`, `${MOVE} && ${UP}`],
    rule: 'project folder renamed',
    via: ['container of an earlier project'],
    kinds: ['name-taken', 'other-project', 'folder-renamed'],
    cures: 'compose -p shop up',
  },
  {
    name: 'a renamed folder gives an empty database',
    files: { 'shop/compose.yaml': DB },
    run: [
      `cd shop && ${UP}; sleep 8; ${sql('create table orders (id int)')}`,
      `${MOVE} && docker rm -f db && ${UP}; sleep 8`,
      sql('select * from orders'),
    ],
    rule: 'project folder renamed',
    kinds: ['other-volume', 'folder-renamed'],
    says: '`-p shop`',
  },
  {
    name: 'a changed project name leaves a container name taken',
    files: { 'compose.yaml': `${WEB}    container_name: web\n` },
    run: ['docker compose -p shop up -d', 'docker compose -p store up -d'],
    rule: 'container of an earlier project',
    kinds: ['name-taken', 'other-project'],
    cures: 'compose -p shop up',
  },
  {
    name: 'a copied folder is a project of its own',
    files: { 'shop/compose.yaml': WEB, 'store/compose.yaml': WEB },
    run: [`cd shop && ${UP}`, `cd store && ${UP}`],
    rule: 'port held by a container',
    kinds: ['port-held-by-container'],
  },
]);
