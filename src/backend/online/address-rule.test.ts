/** The address rule, as a pure function. No test may send traffic to the addresses in this file. */
import { expect, it } from 'vitest';
import { isHostName, isListed, parseRange, refusalOf } from './address-rule.ts';

const words = (text: string) => text.trim().split(/\s+/);
const withMapped = (list: string[]) =>
  list.flatMap((each) => (each.includes(':') ? [each] : [each, `::ffff:${each}`]));
const NONE = { own: [], deny: [] };

it('refuses every address that is not global unicast, also as an IPv4-mapped one', () => {
  const refused = words(`
    0.0.0.0 0.255.255.255 10.0.0.0 10.255.255.255 100.64.0.0 100.100.100.200 100.127.255.255 127.0.0.1
    127.255.255.255 168.63.129.16 169.254.0.0 169.254.169.254 172.16.0.0 172.31.255.255 192.0.0.192
    192.88.99.1 192.168.0.100 198.18.0.1 198.19.255.255 224.0.0.1 239.255.255.255 240.0.0.1 255.255.255.255
    :: ::1 ::127.0.0.1 ::ffff:7f00:1 0:0:0:0:0:FFFF:a9fe:a9fe ::ffff:0:10.0.0.1 64:ff9b::10.0.0.1 100::1
    2001::1 2001:1ff::1 2002:a00:1::1 4000::1 fc00::1 fd00:ec2::254 fe80::1 fec0::1 ff02::1 2001:db8::1%eth0
    0x7f.1 2130706433 127.1 010.0.0.1 198.51.100.1/32 example.test`);
  for (const address of ['', ...withMapped(refused)])
    expect(refusalOf(address, NONE), address).toBe("its address isn't public");
});

it('allows the neighbors of those ranges, and documentation addresses', () => {
  const allowed = words(`
    1.0.0.0 9.255.255.255 11.0.0.0 100.63.255.255 100.128.0.0 126.255.255.255 128.0.0.0 169.253.255.255
    169.255.0.0 172.15.255.255 172.32.0.0 192.0.2.1 192.167.255.255 192.169.0.0 198.17.255.255 198.20.0.0
    198.51.100.7 203.0.113.9 223.255.255.255 2001:200::1 2001:db8::1 2003::1 ::ffff:c633:6407`);
  for (const address of withMapped(allowed))
    expect(refusalOf(address, NONE), address).toBeUndefined();
});

it("refuses the server's own addresses and denied ranges, however they are spelled", () => {
  const own = ['198.51.100.1', '2001:DB8:0::1'];
  const deny = ['203.0.113.0/25', '::ffff:192.0.2.0/120', '2001:db8:1::/48'];
  for (const address of withMapped(['198.51.100.1', '2001:db8::0:1']))
    expect(refusalOf(address, { own, deny }), address).toBe("its address is this server's");
  for (const address of withMapped(['203.0.113.127', '192.0.2.9', '2001:db8:1:2::3']))
    expect(refusalOf(address, { own, deny }), address).toBe('--deny lists its address');
  for (const address of ['198.51.100.2', '203.0.113.128', '2001:db8:2::1'])
    expect(refusalOf(address, { own, deny }), address).toBeUndefined();
  expect(refusalOf('198.51.100.2', { own, deny: ['::/0'] })).toBeUndefined();
  for (const text of words('10.0.0.0/33 ::/129 10.0.0/8 10.0.0.0/ a.test ::ffff:1.0.0.0/8'))
    expect(parseRange(text), text).toBeUndefined();
});

it('takes only names with a dot for host names, and matches whole labels', () => {
  expect(words('a.test _x.a-b.test a.xn--p1ai').every(isHostName)).toBe(true);
  const others = words(
    'web a..test .a.test 198.51.100.7 0x7f.0x1 a.test:80 [::1] a.test/x u@a.test',
  );
  expect([...others, 'a.test\n', `${'a'.repeat(64)}.test`].filter(isHostName)).toEqual([]);
  const names = words('a.test x.a.test b.test x.b.test y.x.b.test xb.test b.test.evil.test');
  expect(names.filter((name) => isListed(name, ['a.test', '*.b.test']))).toEqual(
    words('a.test x.b.test y.x.b.test'),
  );
});

it('judges a NAT64 address by the IPv4 address inside it', () => {
  const rule = { own: ['198.51.100.1', '64:ff9b::198.51.100.3'], deny: ['203.0.113.0/24'] };
  const inner = words(`
    198.51.100.7 192.0.2.0 1.0.0.0 0.0.0.0 0.0.0.1 10.0.0.0 127.0.0.1 169.254.169.254 192.168.0.1
    224.0.0.1 198.51.100.1 198.51.100.3 203.0.113.9`);
  const whys = inner.map((address) => refusalOf(`64:ff9b::${address}`, rule));
  expect(whys).toEqual(inner.map((address) => refusalOf(address, rule)));
  expect(whys.map(Boolean)).toEqual(inner.map((_, i) => i > 2));
  expect(refusalOf('0064:FF9B:0:0:0:0:7f00:1', NONE)).toBe("its address isn't public");
  expect(refusalOf('64:ff9b:1::c633:6407', NONE)).toBe("its address isn't public");
  expect(refusalOf('64:ff9b::c633:6407', { own: [], deny: ['64:ff9b::/96'] })).toContain('--deny');
});

it("lets a mirror's redirect reach private ranges, and nothing else that isn't public", () => {
  const rule = { own: ['10.0.0.1'], deny: ['10.9.0.0/16'], mayBePrivate: true };
  for (const address of withMapped(words('10.0.0.2 172.16.0.1 192.168.1.1 100.64.0.1 fd12::1')))
    expect(refusalOf(address, rule), address).toBeUndefined();
  const refused = words(`
    0.0.0.0 127.0.0.1 127.9.9.9 169.254.0.1 169.254.169.254 168.63.129.16 100.100.100.200 192.0.0.192
    198.18.0.1 224.0.0.1 :: ::1 fe80::1 fd00:ec2::254 fd20:ce::254 64:ff9b::127.0.0.1 2002:7f00:1::1
    64:ff9b::169.254.169.254 10.0.0.1 10.9.0.1`);
  for (const address of withMapped(refused))
    expect(refusalOf(address, rule), address).toBeDefined();
});
