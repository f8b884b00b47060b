import { expect, test } from 'vitest';
import { reachableNames } from './reachable-name.ts';

const adapter = (address: string, mac = 'a4:83:e7:00:00:01') => [
  { address, mac, family: 'IPv4' as const, internal: false, netmask: '', cidr: null },
];

test.each([
  ['vEthernet (WSL (Hyper-V firewall))', adapter('172.20.0.1')],
  ['vEthernet (Default Switch)', adapter('172.21.0.1')],
  ['Ethernet 2', adapter('192.168.56.1', '0a:00:27:00:00:05')],
  ['VMware Network Adapter VMnet8', adapter('192.168.80.1')],
  ['Ethernet', adapter('169.254.3.4')],
  ['docker0', adapter('172.17.0.1')],
  ['utun4', adapter('10.8.0.2')],
])('the room’s network comes before %s', (name, other) => {
  for (const real of ['Wi-Fi', 'en0', 'vEthernet (External)']) {
    const adapters = { [name]: other, [real]: adapter('10.1.2.3') };
    expect(reachableNames('0.0.0.0', adapters)).toEqual(['10.1.2.3', other[0]!.address]);
  }
});

test('a computer without a network has only its own name', () => {
  expect(reachableNames('::', {})).toEqual(['127.0.0.1']);
  expect(reachableNames('::1', {})).toEqual(['[::1]']);
});
