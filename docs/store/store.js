// A flawed store: it acknowledges a write before any other replica has it.
const { createServer } = require('node:http');

const peers = process.env.PEERS.split(',');
const values = new Map();

createServer(async (request, response) => {
  const { method, url } = request;
  if (method === 'GET') return response.writeHead(values.has(url) ? 200 : 404).end(values.get(url));
  let body = '';
  for await (const chunk of request) body += chunk;
  values.set(url, body);
  response.end();
  if (method !== 'PUT') return;
  for (const peer of peers)
    fetch(`http://${peer}:8000${url}`, { method: 'POST', body }).catch(() => {});
}).listen(8000);
