import { expect, test } from 'vitest';
import { hopText } from './hop-words.ts';

test('describes each hop of a request through the routing mesh', () => {
  const to = '10.0.0.6';
  const port = 8080;
  const container = undefined;
  const mesh = { port, to: '172.18.0.2', toPort: port };
  expect(
    [
      hopText({ step: 'connect', in: 'node1', program: 'curl', to: 'localhost', port }),
      hopText({ step: 'published-port', by: 'DOCKER-INGRESS', ...mesh }),
      hopText({ step: 'ingress-sandbox', in: 'ingress-sbox', port, mark: 256 }),
      hopText({ step: 'ipvs', service: 'web', to, of: 2 }),
      hopText({ step: 'vxlan', vni: 4096, via: '192.168.0.12', to }),
      hopText({ step: 'bridge', bridge: 'br0', to, into: 'web.1', container }),
      hopText({ step: 'accept', in: 'web.1', to, port: 80, from: '10.0.0.2', container }),
      hopText({ step: 'answer', in: 'node1', to: '127.0.0.1', port }),
    ].join('\n'),
  ).toBe(`curl in node1 connects to localhost:8080
the iptables chain DOCKER-INGRESS forwards port 8080 to 172.18.0.2:8080
ingress-sbox sets firewall mark 256 for port 8080
round robin picks 10.0.0.6 for web (1 of 2)
VXLAN 4096 carries the packet for 10.0.0.6 to the node at 192.168.0.12
bridge br0 delivers the packet to web.1 at 10.0.0.6
web.1 accepts the connection on 10.0.0.6:80 from 10.0.0.2
node1 receives a response from 127.0.0.1:8080`);
});

test('leaves out details that a real kernel does not expose', () => {
  const real = { in: '', to: '172.17.0.2', port: 80, from: '', container: 'c0ffee' };
  expect(hopText({ step: 'accept', ...real })).toBe(
    'the server accepts the connection on 172.17.0.2:80',
  );
  expect(hopText({ step: 'connect', in: '', program: '', to: 'localhost', port: 80 })).toBe(
    'a program connects to localhost:80',
  );
});
