import { createSocket } from 'node:dgram';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { answerName } from './names.ts';

const asked: string[] = [];

function addressOf(name: string) {
  asked.push(name);
  if (name === 'slow.test') return Promise.reject(new Error('timed out'));
  return name === 'node1' ? '192.168.0.11' : undefined;
}

it("resolves the nodes for a real resolver, and reports that other names don't exist", async () => {
  const socket = createSocket('udp4').bind(0, '127.0.0.1');
  onTestFinished(() => void socket.close());
  socket.on(
    'message',
    (packet, { port, address }) =>
      void answerName(packet, addressOf).then((answer) => socket.send(answer!, port, address)),
  );
  await once(socket, 'listening');
  const resolver = new Resolver();
  resolver.setServers([`127.0.0.1:${socket.address().port}`]);
  expect(await resolver.resolve4('Node1')).toEqual(['192.168.0.11']);
  await expect(resolver.resolve6('node1')).rejects.toThrow('ENODATA');
  await expect(resolver.resolve4('cache')).rejects.toThrow('ENOTFOUND');
  await expect(resolver.resolve4('slow.test')).rejects.toThrow('ESERVFAIL');
  // apt asks this before each download, which must not count as a refused name.
  await expect(resolver.resolveSrv('_http._tcp.a.test')).rejects.toThrow('ENOTFOUND');
  expect(asked).not.toContain('_http._tcp.a.test');
});

it('ignores truncated packets and responses', async () => {
  const whole = Buffer.from('000101000001000000000000016100' + '00010001', 'hex');
  for (let size = 0; size < whole.length; size++)
    expect(await answerName(whole.subarray(0, size), addressOf)).toBeUndefined();
  expect(await answerName((await answerName(whole, addressOf))!, addressOf)).toBeUndefined();
});
