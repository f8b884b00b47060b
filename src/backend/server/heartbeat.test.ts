import { once } from 'node:events';
import websocket from '@fastify/websocket';
import fastify from 'fastify';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import { keepAlive, partWithAll } from './heartbeat.ts';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
});
afterEach(() => {
  vi.useRealTimers();
});

/**
 * Starts a server and connects two WebSocket clients: one that responds and one that acts like a sleeping
 * laptop. Returns each client with the server's end of its socket.
 */
async function meet() {
  const server = fastify();
  await server.register(websocket, { preClose: partWithAll });
  const ends: WebSocket[] = [];
  server.get('/', { websocket: true }, (socket) => {
    keepAlive(socket);
    ends.push(socket);
  });
  const address = await server.listen({ port: 0, host: '127.0.0.1' });
  const enter = async () => {
    const page = new WebSocket(address.replace('http', 'ws'));
    await once(page, 'open');
    return page;
  };
  const awake = await enter();
  const asleep = await enter();
  asleep.pause();
  return { server, awake, asleep, ends };
}

it('disconnects only pages that stay unresponsive', async () => {
  const { server, awake, asleep, ends } = await meet();
  const left = once(ends[1]!, 'close');
  for (let round = 0; round < 3; round++) {
    const answered = once(ends[0]!, 'pong');
    vi.advanceTimersByTime(30_000);
    await answered;
  }
  await left;
  expect(awake.readyState).toBe(WebSocket.OPEN);
  asleep.terminate();
  awake.terminate();
  await server.close();
});

it('shuts down without waiting for a sleeping page', async () => {
  const { server, awake, asleep } = await meet();
  const told = once(awake, 'close');
  const closed = server.close();
  expect((await told)[0]).toBe(1001);
  vi.advanceTimersByTime(1000);
  await closed;
  asleep.terminate();
});
