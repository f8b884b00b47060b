import { expect, test } from 'vitest';
import type { HopStep } from '../../api/index.ts';
import { hopStep } from './hops.ts';
import { withPrintedEdits } from './printed-edit.ts';

const HOPS: readonly HopStep[] = [
  {
    step: 'dns',
    in: 'web.1',
    server: '127.0.0.11',
    name: 'db',
    addresses: ['10.0.1.2', '10.0.1.3'],
  },
  { step: 'dns', in: 'node1', server: '192.168.0.1', name: 'example.com', addresses: [] },
  { step: 'dns', in: 'node1', server: '192.168.0.1', name: 'nowhere', addresses: undefined },
  { step: 'connect', in: 'node1', program: 'curl', to: '127.0.0.1', port: 80 },
  { step: 'published-port', by: 'DOCKER-INGRESS', port: 80, to: '172.18.0.2', toPort: 80 },
  { step: 'published-port', by: 'DOCKER', port: 8080, to: '172.17.0.2', toPort: 80 },
  { step: 'published-port', by: 'docker-proxy', port: 8080, to: '172.17.0.2', toPort: 80 },
  { step: 'ingress-sandbox', in: 'ingress_sbox', port: 80, mark: 256 },
  { step: 'ipvs', service: 'mark 256', to: '10.0.0.5', of: 3 },
  { step: 'vxlan', vni: 4096, via: '192.168.0.12', to: '10.0.0.5' },
  { step: 'bridge', bridge: 'br0', to: '10.0.0.5', into: 'web.2', container: 'abc' },
  { step: 'accept', in: 'web.2', to: '10.0.0.5', port: 80, from: '10.0.0.2', container: 'abc' },
  {
    step: 'accept',
    in: 'node1',
    to: '127.0.0.1',
    port: 80,
    from: '127.0.0.1',
    container: undefined,
  },
  { step: 'refused', why: 'no-listener', to: '127.0.0.1', port: 81 },
  { step: 'refused', why: 'no-destination', mark: 256 },
  { step: 'answer', in: 'node1', to: '127.0.0.1', port: 80 },
];

/** The text that release 752ef0b reports for each network hop in `HOPS`, in the same order. */
const SENTENCES = [
  'web.1 asks 127.0.0.11 for db: 10.0.1.2, 10.0.1.3',
  'node1 asks 192.168.0.1 for example.com: no record',
  'node1 asks 192.168.0.1 for nowhere: no such name',
  'curl in node1 connects to 127.0.0.1:80',
  'port 80 of the node: DOCKER-INGRESS sends it to 172.18.0.2:80',
  'port 8080 of the node: DOCKER sends it to 172.17.0.2:80',
  'docker-proxy on port 8080 connects to 172.17.0.2:80',
  'ingress_sbox marks port 80 as 256',
  'mark 256: round robin chooses 10.0.0.5 of 3',
  'VXLAN 4096 to node 192.168.0.12 for 10.0.0.5',
  'br0 to 10.0.0.5 (web.2)',
  '10.0.0.5:80 of web.2 sees 10.0.0.2',
  '127.0.0.1:80 of node1 sees 127.0.0.1',
  'nobody listens at 127.0.0.1:81',
  'IPVS has no destination for mark 256',
  'node1 hears from 127.0.0.1:80',
];

test.each(HOPS)('parses a 752ef0b sentence about a connection: %o', (hop) => {
  const container = 'container' in hop ? hop.container : undefined;
  expect(hopStep(SENTENCES[HOPS.indexOf(hop)]!, container)).toEqual(hop);
});

test('leaves the location unset if the sentence does not name one', () => {
  const hop: HopStep = { step: 'timeout', in: 'node1', to: '10.0.0.9', port: 80 };
  expect(hopStep('no answer from 10.0.0.9:80', undefined)).toEqual({ ...hop, in: '' });
});

test('converts only the edit escape sequence of 752ef0b to a message', () => {
  const data =
    'a\x1b]7717;edit;/root/a b\x07\x1b]7717;chaos;crash node1\x07\x1b]7717;edit;/b\x1b\\\x1b]7717;edit;c\x07';
  const message = { kind: 'terminal', terminal: 'node1.1', data } as const;
  const edit = { kind: 'edit', terminal: 'node1.1', isPrinted: true };
  const asked = [
    { ...edit, path: '/root/a b' },
    { ...edit, path: '/b' },
  ];
  expect(withPrintedEdits(message)).toEqual([message, ...asked]);
  expect(withPrintedEdits({ ...message, data: 'edit a' })).toHaveLength(1);
});
