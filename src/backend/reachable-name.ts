/** The names by which others can reach a listen address. A wildcard address has one for each network adapter. */
import { networkInterfaces } from 'node:os';

/** Adapters of virtual machines, containers and VPNs, which other computers in the room usually can't reach. */
const VIRTUAL_NAME =
  /^(docker|br-|veth[\da-f]+$|virbr|vmnet|vboxnet|bridge\d{3}|u?tun|tap|wg|tailscale)|^vEthernet \((WSL|Default|nat|Docker)|VirtualBox|VMware/i;
/** Windows calls VirtualBox's host-only adapter "Ethernet 2", so only its MAC address identifies it. */
const VIRTUALBOX_MAC = '0a:00:27';

/** The most promising name comes first. */
export function reachableNames(listen: string, adapters = networkInterfaces()): string[] {
  if (listen !== '0.0.0.0' && listen !== '::')
    return [listen.includes(':') ? `[${listen}]` : listen];
  const likely: string[] = [];
  const unlikely: string[] = [];
  for (const [name, addresses = []] of Object.entries(adapters)) {
    for (const { address, family, internal, mac } of addresses) {
      if (family !== 'IPv4' || internal) continue;
      const isVirtual = VIRTUAL_NAME.test(name) || mac.startsWith(VIRTUALBOX_MAC);
      (isVirtual || address.startsWith('169.254.') ? unlikely : likely).push(address);
    }
  }
  const names = [...likely, ...unlikely];
  return names.length > 0 ? names : ['127.0.0.1'];
}

export const reachableName = (listen: string): string => reachableNames(listen)[0]!;
