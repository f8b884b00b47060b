import { globSync, readFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { jsonRequest, type Evidence } from '../api/index.ts';
import { InlineCluster } from '../host/inline/index.ts';
import { NO_BYTES, decodeUtf8 } from '../lib/base/index.ts';

const UDP = 'socket.socket(type=socket.SOCK_DGRAM)';
const swallowed = (code: string) => `try: ${code}\nexcept Exception: pass\n`;
const WASM = 'try { new WebAssembly.Module() } catch {}';
const go = (imports: string, body: string) =>
  `package main\nimport "${imports}"\nfunc main() { ${body} }\n`;

const COMMANDS: Readonly<Record<string, string>> = {
  py: 'python:3.12-slim python',
  js: 'node:22-alpine node',
  go: 'golang:1.23-alpine go run',
  sh: 'alpine sh',
};
/** A package for each language, which probes when it loads, and ignores a refusal when it is called. */
const PACKAGES = {
  'lib/python3/probing.py': `import socket\n${swallowed(UDP)}def send():\n  try: ${UDP}\n  except OSError: pass\n`,
  'node_modules/probing/index.js': `${WASM}\nexports.send = () => { ${WASM} };`,
};
const IMPORT = 'import sys; sys.path.append("/app/lib/python3"); import probing\n';

const cluster = new InlineCluster({ nodes: 1 });

function evidenceOf(id: string): string[] {
  const { body = NO_BYTES } =
    cluster.machine('node1').look?.(jsonRequest('GET', '/xray/evidence'), 0) ?? {};
  return (JSON.parse(decodeUtf8(body)) as Evidence[]).flatMap(({ fact, container }) =>
    fact.kind === 'not-simulated' && container === id ? fact.text : [],
  );
}

beforeAll(() => {
  cluster.exec('node1', 'mkdir -p /app/lib/python3 /app/node_modules/probing');
  for (const [path, text] of Object.entries(PACKAGES))
    cluster.writeFile('node1', `/app/${path}`, text);
});

it.each([
  ['py', `import socket\n${swallowed(UDP)}`, 'UDP in Python'],
  ['py', `import socket\n${swallowed('socket.socket().sendfile')}`, 'socket.sendfile'],
  ['py', `${IMPORT}probing.send()`, 'UDP in Python'],
  ['py', `${IMPORT}hasattr(probing.socket.socket(), "sendfile")\n${swallowed('import ujson')}`, ''],
  ['py', `${swallowed('{}.typo')}open("/notes", "w").write("not simulated")`, ''],
  ['js', WASM, 'WebAssembly'],
  ['js', '(async () => require("fs").opendirSync("/"))().catch(() => {})', 'opendirSync'],
  ['js', 'setTimeout(require("probing").send)', 'WebAssembly'],
  ['js', 'require("probing"); try { null.typo } catch {}', ''],
  ['go', go('net', 'net.Dial("udp", "127.0.0.1:1")'), 'network udp'],
  ['go', go('reflect', 'defer func() { recover() }(); reflect.ValueOf(1).Call(nil)'), 'Value.Call'],
  ['sh', 'hwclock >/dev/null 2>&1 || true', 'hwclock'],
  ['sh', 'apk fix 2>/dev/null || true', 'apk'],
  ['sh', 'echo "clock skew is not simulated by this app" | cat >/dev/null', ''],
])(
  'records what a program in %s met and ignored: %j',
  (extension, source, expected) => {
    const file = `/app/main.${extension}`;
    cluster.writeFile('node1', file, source);
    const { stdout } = cluster.exec(
      'node1',
      `docker run -d -v /app:/app ${COMMANDS[extension]} ${file}`,
    );
    const id = stdout.trim();
    expect(cluster.exec('node1', `docker wait ${id}; docker logs ${id} 2>&1`).stdout).toBe('0\n');
    expect(evidenceOf(id)).toEqual(expected ? [expect.stringContaining(expected)] : []);
  },
  60_000,
);

const POSTGRES = '-e POSTGRES_PASSWORD=x postgres:16';
const MYSQL = '-e MYSQL_ALLOW_EMPTY_PASSWORD=1 mysql:8';

it.each([
  ['redis:7', 'redis-cli client pause 1', 'CLIENT PAUSE'],
  ['redis:7', `redis-cli eval "redis.pcall('memory', 'stats')" 0`, 'MEMORY STATS'],
  ['redis:7', `redis-cli eval "pcall(string.rep, 'a', 2e7)" 0`, '16 million bytes'],
  ['redis:7', 'redis-cli echo "not simulated: a value"', ''],
  ['redis:7', 'redis-server --replicaof a 1', 'replication'],
  [POSTGRES, `psql -U postgres -c 'create publication p'`, 'not simulated'],
  [POSTGRES, `psql -U postgres -c '\\o |cat'`, 'piping'],
  [MYSQL, `mysql -e 'create event e on schedule every 1 day do select 1'`, 'not simulated'],
  ['mongo:7', `mongosh --eval 'db.runCommand({ mapReduce: "a" })'`, '^not simulated: .*mapReduce'],
  ['httpd:2.4', `sh -c 'echo "CustomLog |cat common" >> conf/httpd.conf; httpd -t'`, 'piping logs'],
  ['nginx', `sh -c 'echo "stream {}" >> /etc/nginx/nginx.conf; nginx -t'`, 'stream'],
  ['-t ruby:3.3', `ruby -e 'Dir.chdir("/") {}'`, 'Dir.chdir'],
  ['-t php:8.3', 'php -a', 'interactive shell'],
])('records what %s refuses: %s', (image, command, expected) => {
  const id = cluster.exec('node1', `docker run -di ${image}`).stdout.trim();
  const { stdout } = cluster.exec('node1', `sleep 20; docker exec ${id} ${command} 2>&1`);
  const [first] = evidenceOf(id);
  expect(first, stdout).toEqual(expected ? expect.stringMatching(expected) : undefined);
  cluster.exec('node1', `docker rm -f ${id}`);
});

it('no program prints a "not simulated" message without recording it', () => {
  const printed =
    /(?:write\(\s*2,|\b(?:say|err|stderr|log|warn)\()\s*(?:english)?(?:`[^`]*|'[^'\n]*)not simulated/;
  const files = globSync('src/{guests,linux}/**/*.ts', { exclude: ['**/*.test.ts'] });
  expect(files.length).toBeGreaterThan(500);
  expect(files.filter((file) => printed.test(readFileSync(file, 'utf8')))).toEqual([]);
});
