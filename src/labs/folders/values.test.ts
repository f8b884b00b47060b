import { expect, test } from 'vitest';
import { withoutSecrets } from './index.ts';

function protect(env: string, others: Record<string, string> = {}) {
  const files = Object.entries({ '.env': env, ...others });
  const safe = withoutSecrets(files.map(([path, text]) => ({ path, data: Buffer.from(text) })));
  return Buffer.from(safe.files[0]!.data).toString().replaceAll('drydock-stand-in-', '~');
}

const HARMLESS = {
  numbers: '0|-1|8080|0.75|50%|10737418240|107374182400|1000:1000|8000-8010:8000-8010|2024-01-31',
  'sizes and durations': '512M|1.5GiB|256mb|30s|1h30m|500ms|7 days|PT15M|*/5 * * * *',
  booleans: 'true|False|yes|OFF',
  flags: `-Xms256m -Xmx512m -XX:+UseG1GC -XX:MaxRAMPercentage=75.0|--max-old-space-size=4096|-v
    --log-level debug --workers=4|-Dspring.profiles.active=prod|-c shared_buffers=256MB|-Djava.awt.headless=true`,
  words: `production|development|My App|hello_flask_dev|en_US.UTF-8|utf8mb4_unicode_ci|HS256|eu-west-1|Zürich
    unless-stopped|django.db.backends.postgresql|app.main:app|notifications|TodoApplication|gpt-4o-mini|myapp_db`,
  versions: 'v1.2.3|16-alpine|3.12-slim-bookworm|1.0.0-rc.1|^18.2|8.0.21|2.4.1+build.5|22.04',
  'time zones': 'UTC|Europe/Berlin|Africa/Johannesburg|America/Argentina/Buenos_Aires|Etc/GMT+3',
  images: `nginx:alpine|postgres:17.2-alpine3.21|ghcr.io/acme/web:1.2.3|registry.example.com:5000/shop/api:v2
    docker.elastic.co/elasticsearch/elasticsearch:8.15.0|mcr.microsoft.com/dotnet/aspnet:8.0|bitnami/kafka`,
  paths: `/var/lib/postgresql/data|./config/nginx.conf|../www|~/projects/shop|.|.:/app|C:\\Users\\ann\\data
    project/__init__.py|/usr/local/bin:/usr/bin:/bin|/var/run/docker.sock|/etc/ssl/certs/ca-certificates.crt
    /api/v1|compose.yaml:compose.prod.yaml|/mnt/storage/media/movies|/opt/app/cfg.yml`,
  references:
    '${B}|$HOME/data|${B:-8080}|${B:-${C:-web}}|${B:?set it first}|http://${HOST}:${PORT}/api',
  'local addresses': `localhost|db:5432|0.0.0.0:8000|192.168.100.200|172.16.0.0/12|[::1]:80|:8080|app.localhost
    http://localhost:3000|redis://cache:6379/0|http://host.docker.internal:11434|http://elasticsearch:9200
    jdbc:postgresql://db:5432/shop?sslmode=disable|postgres://shop@db/shop|sqlite:///data/app.db|http://[::1]:80/
    mongodb://mongo1:27017,mongo2:27017/app?replicaSet=rs0|unix:///var/run/docker.sock|admin@localhost`,
  lists: `localhost 127.0.0.1 [::1]|web,worker,db|["http://localhost:3000","http://localhost"]|*|8080,8081,8082
    kafka1:9092,kafka2:9092|PLAINTEXT://kafka:9092,CONTROLLER://:9093|GET, POST|jpg,png,gif,webp,svg,pdf`,
};

test.each(Object.entries(HARMLESS))('%s stay', (_, values) => {
  const lines = values.split(/\||\n +/).map((value) => `A=${value}`);
  expect(lines.filter((line) => protect(line) !== line)).toEqual([]);
});

test.each([
  // Names
  [
    'API_KEY_PROD=a\nOPENAI_API_KEY_2=b\nGH_PAT=c',
    'API_KEY_PROD=~api-key-prod\nOPENAI_API_KEY_2=~openai-api-key-2\nGH_PAT=~gh-pat',
  ],
  ['TOKEN_MAX=123456789012\nKEY=./qzkxvwjhfmpt', 'TOKEN_MAX=~token-max\nKEY=./~key'],
  // Forms that aren't harmless
  ['A=P@ss!\nB=Summer2024\nC=admin:hunter\nD=$(cat x)', 'A=~a\nB=~b\nC=~c\nD=~d'],
  ['A=db.example.com\nB=8.8.8.8\nC=ann@example.org', 'A=~a\nB=~b\nC=~c@example.com'],
  ['A=localhost,shop.example.com', 'A=localhost,~a'],
  [
    'A=https://hooks.example.com/a/b\nB=db://me:x1@db.example.com/a',
    'A=https://~a.invalid\nB=db://~b.invalid',
  ],
  // Random parts
  ['A=x7Kp9q\nB=abcd efgh ijkl mnop\nC=4111-1111-1111-1111', 'A=~a\nB=~b\nC=~c'],
  ['A=/srv/qzkxvwjhfmpt/a\nB=web:3f9a1c7e5b2d', 'A=/~a\nB=~b'],
  ['A=http://web:80/qzkxvwjhfmpt?a=1', 'A=http://web:80/~a?a=1'],
  ['A=qzkxvwjhfmpt\nB=db://qzkxvwjhfmpt:x1@db/qzkxvwjhfmpt', 'A=~a\nB=db://~a:~b@db/~a'],
  // Defaults
  ['A=${B:-qzkxvwjhfmpt}\nPASS=${C:-x1}', 'A=${B:-~b}\nPASS=${C:-~c}'],
  ['A=db://${U:-me}:${P:-x1}@db/a', 'A=db://${U:-me}:${P:-~p}@db/a'],
  // Comments, and lines that set nothing
  ['# Note: see https://docs.docker.com/compose/ for the configuration.', undefined],
  [
    'A=1 # was qzkxvwjhfmpt\n#B=x!\n; password: x1',
    'A=1 # was ~comment\n#B=~b\n; password: ~comment.2',
  ],
  ['HTTP_PROXY\nqzkxvwjhfmpt\r\nq7ZkxV2wjhfmpt==', 'HTTP_PROXY\n# ~line\r\n# ~line.2'],
])('%j becomes %j', (env, expected = env) => {
  expect(protect(env)).toBe(expected);
});

test('a value or a word stays if a public file has it', () => {
  const env = 'A=https://api.example.com/v1\nB=/srv/qzkxvwjhfmpt/a';
  expect(protect(env, { 'README.md': 'qzkxvwjhfmpt calls https://api.example.com/v1' })).toBe(env);
});

test('a variable is a secret if Compose uses it as one', () => {
  const compose = 'services:\n  db:\n    environment:\n      POSTGRES_PASSWORD: ${MAIN}\n';
  expect(protect('MAIN=tiger', { 'compose.yaml': compose })).toBe('MAIN=~main');
});
