// Correct, but only eventually consistent: the latest write wins, and updates are sent until they arrive.
const fs = require('node:fs');
const http = require('node:http');

const FILE = '/data/store.json';
const PEERS = ['node1', 'node2', 'node3'].filter((node) => node !== process.env.NODE);
const store = fs.existsSync(FILE) ? JSON.parse(fs.readFileSync(FILE, 'utf8')) : {};
const ABSENT = { version: 0, value: '' };

const newer = (a, b) => ((a.version - b.version || (a.value > b.value ? 1 : -1)) > 0 ? a : b);

function keep(key, entry = ABSENT) {
  const known = store[key] ?? ABSENT;
  if (newer(entry, known) === known) return known;
  store[key] = entry;
  fs.writeFileSync(`${FILE}.new`, JSON.stringify(store), { flush: true });
  fs.renameSync(`${FILE}.new`, FILE);
  return entry;
}

async function copy(node, key, entry) {
  const options = { method: 'POST', body: JSON.stringify(entry), signal: AbortSignal.timeout(500) };
  return (await fetch(`http://${node}:8000/copy/${key}`, options)).json();
}

function deliver(node, key) {
  copy(node, key, keep(key)).catch(() => setTimeout(deliver, 1000, node, key));
}

async function write(key, value) {
  keep(key, { version: Math.max(Date.now(), keep(key).version + 1), value });
  for (const node of PEERS) deliver(node, key);
}

const read = async (key) => keep(key);

// A crash may have interrupted a delivery.
for (const key of Object.keys(store)) for (const node of PEERS) deliver(node, key);

async function handle(method, key, body) {
  if (method === 'POST') return [200, JSON.stringify(keep(key, JSON.parse(body)))];
  if (method === 'PUT') return write(key, body).then(() => [200, 'saved']);
  const { version, value } = await read(key);
  return [version ? 200 : 404, value];
}

const server = http.createServer((request, response) => {
  let body = '';
  request.on('data', (chunk) => (body += chunk));
  request.on('end', () => {
    const key = request.url.split('/').pop();
    handle(request.method, key, body).then(
      ([status, text]) => response.writeHead(status).end(text),
      () => response.writeHead(503).end('unavailable'),
    );
  });
});
server.listen(8000);
