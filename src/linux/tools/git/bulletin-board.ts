/**
 * The Git branches for the later steps of the bulletin board lesson, which add a database, a health check, a
 * proxy and metrics. The programs are our own, and PostgreSQL replaces the lesson's SQL Server; names and
 * ports match the lesson.
 */
import { note } from './go-lessons.ts';

type Files = Readonly<Record<string, string>>;

const SERVER = `const express = require('express');
const { Pool } = require('pg');

const db = new Pool({ host: 'bb-db', user: 'postgres', password: 'board' });
db.on('error', (error) => console.error(error.message));
const safe = (text) => text.replace(/[<&]/g, (letter) => '&#' + letter.charCodeAt(0) + ';');
let requests = 0;

const app = express();
app.use(express.urlencoded({ extended: false }));
app.get('/metrics', (req, res) => res.type('text').send('http_requests_total ' + requests + '\\n'));
app.get('/', (req, res, next) => {
  requests++;
  db.query('SELECT id, title FROM events ORDER BY id').then(({ rows }) => {
    const items = rows.map(({ id, title }) =>
      '<li><form method="post">' + safe(title) + ' <button name="drop" value="' + id + '">Delete</button></form></li>');
    res.send('<h1>Welcome to the Bulletin Board</h1><ul>' + items.join('') +
      '</ul><form method="post"><input name="title"> <button>Add</button></form>\\n');
  }, next);
});
app.post('/', ({ body }, res, next) => {
  const change = body.drop
    ? db.query('DELETE FROM events WHERE id = $1', [body.drop])
    : db.query('INSERT INTO events (title) VALUES ($1)', [body.title || '']);
  change.then(() => res.redirect('/'), next);
});

// Without its database it ends, and is started again.
db.query('SELECT 1').then(
  () => app.listen(8080, () => console.log('Listening on port 8080')),
  (error) => {
    console.error(error.message);
    process.exit(1);
  },
);
`;

const PACKAGE = {
  name: 'vue-event-bulletin',
  version: '2.0.0',
  dependencies: { express: '^4.18.2', pg: '^8.11.3' },
};

const PROXY = `events {}

http {
  proxy_cache_path /tmp/cache keys_zone=board:1m;
  server {
    listen 80;
    location / {
      proxy_pass http://bb-app:8080;
      proxy_cache board;
      proxy_cache_valid 200 1s;
    }
  }
}
`;

const HEALTH = 'HEALTHCHECK --interval=5s CMD wget -qO /dev/null http://127.0.0.1:8080/\n';
const NEEDS: Files = { app: 'db', proxy: 'app' };
const PORTS: Files = { app: '8080:8080', proxy: '80:80', dashboard: '3000:3000' };

function branch(version: number): Files {
  const parts = ['db', 'app', 'proxy', 'metrics', 'dashboard'].slice(0, [2, 2, 3, 5][version - 2]);
  const services = (more: (part: string) => string) =>
    `services:\n${parts
      .map((part) => {
        const ports = PORTS[part] === undefined ? '' : `    ports:\n      - "${PORTS[part]}"\n`;
        const image = `\${dockerId}/bulletin-board-${part}:v${version}`;
        return `  bb-${part}:\n    image: ${image}\n${ports}${more(part)}`;
      })
      .join('\n')}`;
  const files: Files = {
    'bulletin-board-db/Dockerfile':
      '# The project itself has SQL Server here.\nFROM postgres:15-alpine\nENV POSTGRES_PASSWORD=board\n' +
      'COPY init-db.sql /docker-entrypoint-initdb.d/\n',
    'bulletin-board-db/init-db.sql':
      "CREATE TABLE events (id serial PRIMARY KEY, title text NOT NULL);\nINSERT INTO events (title) VALUES ('Docker Workshop');\n",
    'bulletin-board-app/Dockerfile':
      'FROM node:lts-alpine\nWORKDIR /usr/src/app\nCOPY package.json .\nRUN npm install\nEXPOSE 8080\n' +
      `${version >= 3 ? HEALTH : ''}CMD ["node", "server.js"]\nCOPY . .\n`,
    'bulletin-board-app/package.json': `${JSON.stringify(PACKAGE, null, 2)}\n`,
    'bulletin-board-app/server.js': SERVER,
    'bulletin-board-proxy/Dockerfile': 'FROM nginx:alpine\nCOPY nginx.conf /etc/nginx/nginx.conf\n',
    'bulletin-board-proxy/nginx.conf': PROXY,
    'bulletin-board-metrics/Dockerfile': 'FROM prom/prometheus\n',
    'bulletin-board-dashboard/Dockerfile': 'FROM grafana/grafana\n',
  };
  const waits = (part: string) =>
    NEEDS[part] === undefined
      ? ''
      : `    restart: on-failure\n    depends_on:\n      - bb-${NEEDS[part]}\n`;
  const stack = services((part) => (part === 'proxy' ? '    deploy:\n      replicas: 2\n' : ''));
  return {
    'README.md': BOARD_README,
    'docker-compose.yml': services((part) => `    build: ./bulletin-board-${part}\n${waits(part)}`),
    ...(version >= 3 && { 'docker-stack.yml': stack }),
    ...Object.fromEntries(
      Object.entries(files).filter(([path]) => parts.includes(/-(\w+)\//.exec(path)![1]!)),
    ),
  };
}

export const BOARD_README = note(
  'node-bulletin-board',
  'SQL Server: PostgreSQL stands in for it from branch v2 on',
  'the insides of Prometheus and Grafana, in branch v5',
);

export const BOARD_BRANCHES: Readonly<Record<string, Files>> = Object.fromEntries(
  [2, 3, 4, 5].map((version) => [`v${version}`, branch(version)]),
);
