/** The connections of `fetch`, with the timeouts and errors of undici. */
'use strict';
const { Agent, request } = require('_http_client');
const { ReadableStream } = require('_readable_stream');
const CONNECT_MS = 10000;
const SILENCE_MS = 300000;
const IDLE_MS = 4000;
const IDLE_MS_MAX = 600000;
let opened = 0;
class Pool extends Agent {
  createConnection(options) {
    return Object.assign(super.createConnection(options), { __number: opened++ });
  }
  __idleMs(announced) {
    return announced === undefined ? IDLE_MS : Math.min(announced, IDLE_MS_MAX);
  }
  __pick(free) {
    return free.sort((a, b) => a.__number - b.__number).shift();
  }
  /** A connection rests for one turn of the loop, so requests in a row alternate between two. */
  __release(socket, name) {
    setImmediate(() => super.__release(socket, name));
  }
}
const agent = new Pool({ keepAlive: true, keepAliveMsecs: 60000 });
const failure = (name, code, message) => Object.assign(new Error(message), { name, code });
const timeout = (phase) =>
  failure(
    phase + 'TimeoutError',
    `UND_ERR_${phase.toUpperCase()}_TIMEOUT`,
    `${phase} Timeout Error`,
  );
/** Sends one request. `answered` gets the response and a stream of its body. */
module.exports = function dispatch(url, { method, headers, body, signal }, reject, answered) {
  if (signal?.aborted) return reject(signal.reason);
  const sent = request(url, {
    method,
    headers: { host: url.host, connection: 'keep-alive', ...Object.fromEntries(headers) },
    agent,
  });
  let breakBody, connectTimer;
  const stop = (error) => {
    (breakBody ?? reject)(error);
    sent.destroy();
  };
  const fail = (error) => {
    const cause =
      error.code === 'ECONNRESET' && !error.syscall
        ? failure('SocketError', 'UND_ERR_SOCKET', 'other side closed')
        : error;
    stop(new TypeError(breakBody ? 'terminated' : 'fetch failed', { cause }));
  };
  const ignoreSignal = $.onAbort(signal, () => stop(signal.reason));
  sent.on('socket', (socket) => {
    if (!socket.connecting) return;
    connectTimer = setTimeout(() => fail(timeout('Connect')), CONNECT_MS);
    socket.once('connect', () => clearTimeout(connectTimer));
  });
  sent.setTimeout(SILENCE_MS, () => fail(timeout(breakBody ? 'Body' : 'Headers')));
  sent.on('error', fail);
  sent.on('close', () => {
    clearTimeout(connectTimer);
    ignoreSignal();
  });
  sent.on('response', (response) => {
    let isCanceled = false;
    const stream = new ReadableStream({
      start(controller) {
        breakBody = controller.error;
        response.on('data', (part) => {
          if (isCanceled) return;
          controller.enqueue(new Uint8Array(part.buffer, part.byteOffset, part.length));
          // A slow reader holds up the server. A body that nobody reads frees its connection.
          if (stream.locked && controller.desiredSize < 0) response.pause();
        });
        response.on('end', controller.close);
        response.on('error', fail);
      },
      pull: () => response.resume(),
      cancel() {
        isCanceled = true;
        sent.destroy();
      },
    });
    answered(response, stream);
  });
  sent.end(body);
};
