import { beforeAll, expect, it } from 'vitest';
import { jsonRequest, type Evidence } from '../api';
import { InlineCluster } from '../host/inline';
import { NO_BYTES, decodeUtf8 } from '../lib/base';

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
    const { body = NO_BYTES } =
      cluster.machine('node1').look?.(jsonRequest('GET', '/xray/evidence'), 0) ?? {};
    const texts = (JSON.parse(decodeUtf8(body)) as Evidence[]).flatMap(({ fact, container }) =>
      fact.kind === 'not-simulated' && container === id ? fact.text : [],
    );
    expect(texts).toEqual(expected ? [expect.stringContaining(expected)] : []);
  },
  60_000,
);
