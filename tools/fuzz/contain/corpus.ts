/**
 * The fuzzer's corpus of realistic inputs, by kind: taken from the recordings and the guest languages' test
 * cases, plus a few written here where those have none. The fuzzer mutates them.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(import.meta.dirname, '../../..');
const RECORDINGS = join(ROOT, 'e2e/recordings');

export const KINDS = [
  'sql',
  'javascript',
  'python',
  'shell',
  'tools',
  'nginx',
  'dockerfile',
  'yaml',
  'json',
  'keys',
  'ruby',
] as const;
export type Kind = (typeof KINDS)[number];

function read(path: string): unknown {
  return JSON.parse(readFileSync(path, 'utf8'));
}

/** Collects all strings stored under a matching key, at any depth of a JSON value. */
function under(value: unknown, key: string | RegExp, found: string[] = []): string[] {
  if (Array.isArray(value)) for (const item of value) under(item, key, found);
  else if (typeof value === 'object' && value !== null) {
    for (const [name, inner] of Object.entries(value)) {
      const isIt = typeof key === 'string' ? name === key : key.test(name);
      if (isIt && typeof inner === 'string') found.push(inner);
      else if (isIt && Array.isArray(inner) && inner.every((line) => typeof line === 'string'))
        found.push(inner.join('\n'));
      else under(inner, key, found);
    }
  }
  return found;
}

function recorded(kind: string, names: RegExp, key: string | RegExp): string[] {
  const folder = join(RECORDINGS, kind);
  const files = readdirSync(folder).filter((name) => names.test(name) && name.endsWith('.json'));
  return files.flatMap((name) => under(read(join(folder, name)), key));
}

const NGINX = [
  'server { listen 80; location / { return 200 "hi $host $request_uri\\n"; } }',
  'upstream a { server 127.0.0.1:81 weight=2 max_fails=1; server 127.0.0.1:82 backup; ip_hash; }\nserver { listen 80; location / { proxy_pass http://a/x/; proxy_set_header Host $host; } }',
  'map $uri $new { default 0; ~^/a/(.*)$ /b/$1; }\nserver { listen 80 default_server; server_name ~^(?<who>.+)\\.example$; if ($new) { rewrite ^ $new redirect; } location ~* \\.(png|txt)$ { expires 1h; try_files $uri $uri/ =404; } }',
  "log_format x '$remote_addr [$time_local] $status';\nlimit_req_zone $binary_remote_addr zone=z:1m rate=1r/s;\nserver { listen 80; access_log /dev/stdout x; limit_req zone=z burst=2 nodelay; root /usr/share/nginx/html; index index.html; error_page 404 500 /50x.html; location = /50x.html { internal; } }",
  'server { listen 80; location /a/ { alias /usr/share/nginx/html/; autoindex on; } location ^~ /b { auth_basic "x"; auth_basic_user_file /etc/passwd; deny all; } rewrite ^/(.)(.)$ /$2$1 last; gzip on; add_header X-A "b" always; }',
];
const YAML = [
  'version: "3.8"\nservices:\n  a:\n    image: nginx\n    ports: ["81:80", {target: 80, published: 82, mode: host}]\n    environment: {A: 1, B: "${HOME:-x}"}\n    deploy: {replicas: 2, resources: {limits: {cpus: "0.5", memory: 50M}}}\n    healthcheck: {test: ["CMD", "true"], interval: 1m30s}\nnetworks: {n: {driver: overlay}}\n',
  'x-a: &a\n  image: alpine\n  command: sleep 100\nservices:\n  b:\n    <<: *a\n    volumes: ["v:/data:ro", "./x:/x"]\n    depends_on: [c]\n  c: {<<: *a, networks: {d: {aliases: [e]}}}\nvolumes: {v: }\nnetworks: {d: {ipam: {config: [{subnet: 10.9.0.0/24}]}}}\n',
  'services:\n  a:\n    build: {context: ., args: [A=1], target: x}\n    entrypoint: >-\n      sh -c "echo a\n      b"\n    labels:\n      - "a=b"\n    secrets: [s]\n    configs: [{source: c, target: /c, mode: 0440}]\nsecrets: {s: {file: ./s}}\nconfigs: {c: {external: true}}\n',
];

/** Requests of recorded clients as `METHOD PATH\nBODY`. */
function requests(): string[] {
  const folder = join(RECORDINGS, 'api');
  const files = readdirSync(folder).filter((name) => name.endsWith('.json'));
  return files.flatMap((name) => {
    const { steps } = read(join(folder, name)) as {
      steps: { request?: { method: string; path: string; body?: unknown } }[];
    };
    return steps.flatMap(({ request }) =>
      request ? [`${request.method} ${request.path}\n${JSON.stringify(request.body ?? {})}`] : [],
    );
  });
}

const SOURCES: Readonly<Record<Kind, () => string[]>> = {
  sql: () => under(read(join(ROOT, 'src/guests/servers/postgres/testdata/psql.json')), 'sql'),
  javascript: () =>
    under(read(join(ROOT, 'src/guests/javascript/testdata/node-cases.json')), 'code'),
  python: () => [
    ...under(read(join(ROOT, 'src/guests/python/testdata/programs.json')), 'code'),
    ...under(read(join(ROOT, 'src/host/inline/testdata/python-cases.json')), 'code'),
  ],
  shell: () => recorded('shell', /^(script|tool)/, 'script'),
  tools: () => recorded('shell', /^tool/, 'script'),
  nginx: () => NGINX,
  dockerfile: () => recorded('dockerfile', /./, /^Dockerfile$/),
  yaml: () => YAML,
  json: requests,
  keys: () => recorded('shell', /^terminal/, 'send'),
  // Each line of the Ruby test files is a separate input, since the lines are self-contained or nearly so.
  ruby: () =>
    ['language', 'library'].flatMap((name) =>
      readFileSync(join(ROOT, `src/guests/ruby/testdata/${name}.rb`), 'utf8')
        .split('\n')
        .filter(Boolean),
    ),
};
const known = new Map<Kind, readonly string[]>();

export function textsOf(kind: Kind): readonly string[] {
  const texts = known.get(kind) ?? SOURCES[kind]();
  known.set(kind, texts);
  return texts;
}
