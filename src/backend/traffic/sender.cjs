/**
 * The HTTP client of `chaos traffic` (client.ts). It runs in the network namespace of a cluster's LAN. Each line
 * of its input describes a request, and it prints one line for each result. Response bodies are discarded here,
 * so they never reach the backend. It exits once its input is closed and the last request has finished.
 */
const { get } = require('node:http');
const { createInterface } = require('node:readline');

const NOBODY = 65534;
if (process.getuid?.() === 0) {
  process.setgroups([]);
  process.setgid(NOBODY);
  process.setuid(NOBODY);
}

function send({ id, address, port, path, timeoutMs }) {
  let localPort;
  let isConnected = false;
  let isDone = false;
  const finish = (reason, status) => {
    if (isDone) return;
    isDone = true;
    clearTimeout(timer);
    request.destroy();
    console.log(JSON.stringify({ id, reason, status, localPort, isConnected }));
  };
  const fail = ({ code = '' }) =>
    finish(code.startsWith('HPE_') ? 'invalid' : isConnected ? 'reset' : 'refused');
  const headers = { 'User-Agent': 'chaos-traffic', Connection: 'close' };
  // The lenient parser accepts hand-written responses, such as those from `nc`.
  const options = { host: address, port, path, headers, agent: false, insecureHTTPParser: true };
  const request = get(options, (response) => {
    const { statusCode } = response;
    response.on('end', () => finish(statusCode >= 500 ? '5xx' : undefined, statusCode));
    response.on('error', fail).resume();
  });
  request.on('error', fail).on('socket', (socket) => {
    // The local port is needed to trace a connection that is never established, too.
    setImmediate(() => (localPort ??= socket.localPort));
    socket.once('connect', () => {
      isConnected = true;
      localPort = socket.localPort;
    });
  });
  const timer = setTimeout(() => finish('timeout'), timeoutMs);
}

createInterface({ input: process.stdin }).on('line', (line) => send(JSON.parse(line)));
