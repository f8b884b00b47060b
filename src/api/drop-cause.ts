/** The causes of a dropped packet, and their explanations. */
import { english } from '../lib/base/index.ts';

/** `traffic` is a port such as "4789/udp", or a protocol such as "esp". */
export type DropCause =
  | { readonly by: 'iptables'; readonly traffic: string; readonly rule: string }
  | { readonly by: 'network'; readonly traffic: string }
  | { readonly by: 'mtu'; readonly bytes: number; readonly mtu: number }
  | { readonly by: 'ipvs'; readonly seconds: number }
  | { readonly by: 'backlog'; readonly limit: number; readonly container?: string | undefined };

/** Explains a dropped packet. The text starts in lowercase and has no period, so it can follow a node's name. */
export function dropText(cause: DropCause): string {
  switch (cause.by) {
    case 'iptables':
      return english`iptables blocks ${cause.traffic} (${cause.rule})`;
    case 'network':
      return english`a firewall in front of the node blocks ${cause.traffic}`;
    case 'mtu':
      return english`a packet of ${cause.bytes} bytes exceeds the MTU of ${cause.mtu}`;
    case 'ipvs':
      return english`IPVS forgot the connection after ${cause.seconds} idle seconds`;
    case 'backlog':
      return english`the server's backlog of ${cause.limit} waiting connections is full`;
  }
}
