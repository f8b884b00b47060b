/** A device's further IPv4 addresses (`net/ipv4/devinet.c`). Its first address can't be changed. */
import { SysError } from '../syscalls.ts';
import { subnetOf } from './addresses.ts';
import type { LanPort } from './connection-host.ts';
import type { NetInterface, NetNamespace } from './namespace.ts';

const hostOf = (cidr: string) => cidr.split('/')[0]!;

export function addAddressTo(ns: NetNamespace, device: NetInterface, cidr: string, lan: LanPort) {
  if (device.addresses.includes(cidr)) throw new SysError('EEXIST');
  const destination = subnetOf(cidr)!;
  const isSecondary = device.addresses.some((other) => subnetOf(other) === destination);
  device.addresses.push(cidr);
  if (!isSecondary && !cidr.endsWith('/32') && device.kind !== 'loopback')
    ns.routes.push({ destination, device: device.name, source: hostOf(cidr) });
  if (device.kind === 'ethernet') lan.claim(hostOf(cidr), true);
}

/** Throws ENOTSUP for the device's first address. */
export function deleteAddress(ns: NetNamespace, device: NetInterface, cidr: string, lan: LanPort) {
  const at = device.addresses.findIndex(
    (other) => other === cidr || `${hostOf(other)}/32` === cidr,
  );
  if (at <= 0) throw new SysError(at < 0 ? 'EADDRNOTAVAIL' : 'ENOTSUP');
  device.addresses.splice(at, 1);
  ns.routes = ns.routes.filter(
    (route) => route.device !== device.name || route.source !== hostOf(cidr),
  );
  if (device.kind === 'ethernet') lan.claim(hostOf(cidr), false);
}
