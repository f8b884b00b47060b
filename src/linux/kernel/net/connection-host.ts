/** The interfaces through which connections reach the rest of the network stack, and the LAN. */
import type { Envelope } from '../../../api/index.ts';
import type { CallLog } from './call-log.ts';
import type { Captures } from './capture.ts';
import type { Internet } from './internet.ts';
import type { Netem } from './netem.ts';
import type { PathHost } from './path.ts';

/** The interface for traffic leaving the node, which forwards it to the simulated LAN. */
export interface LanPort {
  send(envelope: Envelope): void;
  /** Starts or stops receiving the LAN traffic for an address. */
  claim(address: string, held: boolean): void;
}

/** The parts of the network stack that connections depend on. */
export interface ConnectionHost extends PathHost {
  readonly lan: LanPort;
  readonly calls: CallLog;
  readonly captures: Captures | undefined;
  readonly netem: Netem | undefined;
  takeInode(): number;
  /** True if any traffic has arrived from that LAN address since the node started. */
  isKnownNeighbour(address: string): boolean;
  /** True for the LAN's router, which is not a cluster node. */
  isGateway(address: string): boolean;
  /** The simulated Internet behind the LAN's router. */
  readonly internet: Internet | undefined;
  /** True for the LAN's DNS server, which is reachable but listens on no other port. */
  isNameServer(address: string): boolean;
}
