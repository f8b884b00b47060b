// Correct, but only eventually consistent: a Lamport clock orders the writes, which are sent until they arrive.
const fs = require('node:fs');
const http = require('node:http');

const FILE = '/data/store.json';
const ME = process.env.NODE;
const PEERS = ['node1', 'node2', 'node3'].filter((node) => node !== ME);
const store = fs.existsSync(FILE) ? JSON.parse(fs.readFileSync(FILE, 'utf8')) : {};
let clock = Math.max(0, ...Object.values(store).map(({ time }) => time));

function save(key, entry) {
  store[key] = entry;
  fs.writeFileSync(`${FILE}.new`, JSON.stringify(store), { flush: true });
  fs.renameSync(`${FILE}.new`, FILE);
}

function receive(key, entry) {
  const { time = 0, node = '' } = store[key] ?? {};
  clock = Math.max(clock, entry.time);
  if (entry.time > time || (entry.time === time && entry.node > node)) save(key, entry);
}

// A peer answers with its clock.
function deliver(node, key) {
  const body = JSON.stringify(store[key]);
  fetch(`http://${node}:8000/copy/${key}`, {
    method: 'POST',
    body,
    signal: AbortSignal.timeout(500),
  })
    .then((response) => response.json())
    .then((time) => (clock = Math.max(clock, time)))
    .catch(() => setTimeout(deliver, 1000, node, key));
}

// A crash may have interrupted a delivery.
for (const key of Object.keys(store)) for (const node of PEERS) deliver(node, key);

function handle(method, key, body) {
  if (method === 'GET') return store[key] ? [200, store[key].value] : [404, ''];
  if (method === 'POST') receive(key, JSON.parse(body));
  else {
    save(key, { time: ++clock, node: ME, value: body });
    for (const node of PEERS) deliver(node, key);
  }
  return [200, String(clock)];
}

const server = http.createServer((request, response) => {
  let body = '';
  request.on('data', (chunk) => (body += chunk));
  request.on('end', () => {
    const [status, text] = handle(request.method, request.url.split('/').pop(), body);
    response.writeHead(status).end(text);
  });
});
server.listen(8000);
