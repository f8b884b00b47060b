/**
 * Traffic between engines, counted at the LAN's bridge: packets by sender, receiver and port. The contents
 * aren't visible, because both Raft connections and gossip are encrypted.
 */
import type { Talk } from '../engine/cluster.ts';
import type { Lan } from './lan.ts';
import { RepeatedCommand } from './repeated-command.ts';

/** The total packet count from one node to another, identified by their numbers. */
export interface PacketCount {
  readonly from: number;
  readonly to: number;
  readonly port: Talk['port'];
  readonly packets: number;
}

/** nftables rules that count packets by sender, receiver and port. TCP replies count under the server's port. */
const COUNTERS = `table bridge drydock_packets
delete table bridge drydock_packets
table bridge drydock_packets {
  set seen {
    type ifname . ifname . inet_service
    flags dynamic
    size 4096
    counter
  }
  chain count {
    type filter hook forward priority -10; policy accept;
    tcp dport { 2377, 7946 } add @seen { iifname . oifname . tcp dport }
    tcp sport { 2377, 7946 } add @seen { iifname . oifname . tcp sport }
    udp dport { 7946, 4789 } add @seen { iifname . oifname . udp dport }
  }
}
`;
const LIST = ['nft', '-j', 'list', 'set', 'bridge', 'drydock_packets', 'seen'];

interface Listing {
  readonly nftables: readonly {
    readonly set?: {
      readonly elem?: readonly {
        readonly elem: {
          readonly val: { readonly concat: readonly [string, string, Talk['port']] };
          readonly counter: { readonly packets: number };
        };
      }[];
    };
  }[];
}

const numberOf = (port: string) => Number(port.replace('port', ''));

export class PacketCounter {
  private readonly lan: Lan;
  private isThere = false;
  private readonly list = new RepeatedCommand(LIST, (program) => this.lan.open(program));

  constructor(lan: Lan) {
    this.lan = lan;
  }

  async read(): Promise<readonly PacketCount[]> {
    if (!this.isThere) await this.lan.change(['nft', '-f', '-'], COUNTERS);
    this.isThere = true;
    const { nftables } = JSON.parse(await this.list.run()) as Listing;
    return nftables.flatMap(({ set }) =>
      (set?.elem ?? []).map(({ elem: { val, counter } }) => {
        const [from, to, port] = val.concat;
        return { from: numberOf(from), to: numberOf(to), port, packets: counter.packets };
      }),
    );
  }
}
