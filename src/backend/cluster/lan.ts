/**
 * A session's LAN: a bridge in its own network namespace, with no outside access. Each node's eth0 is one end
 * of a link whose other end is a bridge port.
 */
import type { Socket } from 'node:dgram';
import type { Duplex } from 'node:stream';
import { logged } from '../faults.ts';
import { bothEnds, run } from './command.ts';
import { answerName, type AddressOf } from './names.ts';

/**
 * The IP address at which a cluster's nodes reach the services that the backend itself provides, such as DNS.
 */
export const BRIDGE_ADDRESS = '192.168.0.100';
const NAMES_PORT = 53;
const NOBODY = '65534';
/** The maximum number of concurrent connections from outside to one session's nodes. */
const DIALLED_MAX = 32;
const PORT_SHIFT = 10_000;

/** A listener on a port of a cluster's LAN. */
export interface PortListener {
  on(event: 'connection', take: (line: Duplex) => void): unknown;
  close(): void;
}

/** The link that connects a node to the bridge. */
export interface Cable {
  /** Returns the command line that runs `program` on the node's host. */
  command(program: readonly string[]): string[];
  /** Creates the link from a bridge port to `eth0` in a process's network namespace. */
  lay(port: string, pid: number): Promise<void>;
}

/** Operations that the backend can perform on the host that runs a cluster's LAN. */
export interface Reach {
  /** The path of the Node.js executable on the LAN's host. */
  readonly nodePath: string;
  /** Wraps a program's command line so that it runs on the LAN's host. */
  command(program: readonly string[]): string[];
  /** Listens on a port in the network namespace of process `pid`. A remote host ignores `address`. */
  listen(pid: number, port: number, address: string): Promise<PortListener>;
  /**
   * Like `listen`, but for UDP. Absent if the socket can't be passed to the backend's process, as when the
   * LAN is on a remote Docker host.
   */
  receive?(pid: number, port: number): Promise<Socket>;
}

/**
 * A fixed MAC address derived from an IP address. By default a bridge takes the lowest MAC address of its
 * ports, and a new link gets a random one. Peers with a stale ARP entry would then fail for half a minute
 * whenever a node is added or started.
 */
function hardwareAddress(address: string): string {
  const bytes = address.split('.').map((part) => Number(part).toString(16).padStart(2, '0'));
  return ['02', 'dd', ...bytes].join(':');
}

/**
 * Rules that move a range's port, because a socket for all addresses can't share its port with the Hub's. NAT
 * would do too, but then the kernel would track every connection between the nodes.
 */
function portShift(range: string, port: number): string {
  const shifted = port + PORT_SHIFT;
  return `table ip drydock_${port}
delete table ip drydock_${port}
table ip drydock_${port} {
  chain requests {
    type filter hook prerouting priority raw;
    ip daddr ${range} tcp dport ${port} tcp dport set ${shifted}
  }
  chain replies {
    type filter hook output priority raw;
    ip saddr ${range} tcp sport ${shifted} tcp sport set ${port}
  }
}
`;
}

export class Lan {
  readonly pid: number;
  private readonly reach: Reach;
  private dialled = 0;
  /** The link to nodes on the same host as the bridge: a veth pair. */
  private readonly short: Cable = {
    command: (program) => this.reach.command(program),
    lay: async (port, pid) => {
      const cable = `link add eth0 netns ${pid} type veth peer name ${port} netns ${this.pid}`;
      await run(this.reach.command(['ip', ...cable.split(' ')]));
    },
  };

  /** `pid` is a process in the LAN's network namespace. */
  constructor(pid: number, reach: Reach) {
    this.pid = pid;
    this.reach = reach;
  }

  /** Creates the bridge in an empty namespace. */
  async build(): Promise<void> {
    await this.ip(
      'link set lo up',
      `link add lan address ${hardwareAddress(BRIDGE_ADDRESS)} type bridge`,
      `addr add ${BRIDGE_ADDRESS}/24 dev lan`,
      'link set lan up',
    );
    // If no DNS server listens on this LAN, each query is refused with an ICMP error. Disable ICMP rate
    // limiting, or only one query per second would fail fast and the others would time out.
    await this.change(['sh', '-c', 'echo 0 >/proc/sys/net/ipv4/icmp_ratelimit']);
  }

  /** Connects a process's network namespace to the bridge. */
  async connect(number: number, pid: number, address: string, cable = this.short): Promise<void> {
    const port = `port${number}`;
    // Delete any old link first: the kernel is slow to remove the link of a node that has lost power.
    await this.change(['ip', 'link', 'del', port]).catch(() => undefined);
    await cable.lay(port, pid);
    await this.ip(`link set ${port} master lan`, `link set ${port} up`);
    const lines = [
      `addr add ${address}/24 dev eth0`,
      `link set eth0 address ${hardwareAddress(address)} up`,
      'route add default dev eth0',
    ];
    const enter = ['nsenter', '-t', String(pid), '-n', 'ip', '-batch', '-'];
    await run(cable.command(enter), { input: `${lines.join('\n')}\n` });
  }

  /**
   * Connects to a node's port from inside this network, as the user nobody. The host itself has no route in,
   * and this network has no route out.
   */
  dial(address: string, port: number): Duplex {
    if (this.dialled >= DIALLED_MAX) throw new Error('too many connections at once');
    const enter = ['nsenter', '-t', String(this.pid), '-n', '-S', NOBODY, '-G', NOBODY, '--'];
    this.dialled++;
    const call = [...enter, 'busybox', 'nc', address, String(port)];
    return bothEnds(this.reach.command(call), () => this.dialled--);
  }

  /** Returns the command line that runs a script with Node.js inside this network. */
  scriptCommand(script: string): string[] {
    const enter = ['nsenter', '-t', String(this.pid), '-n', '--'];
    return this.reach.command([...enter, this.reach.nodePath, '-e', script]);
  }

  /** Listens on a port at the bridge's address. The backend's process handles the connections. */
  listen(port: number): Promise<PortListener> {
    return this.reach.listen(this.pid, port, BRIDGE_ADDRESS);
  }

  /** Listens on a port at every address of a range. Nodes reach it, because their default route has no gateway. */
  async listenInRange(range: string, port: number): Promise<PortListener> {
    await this.ip(`route replace local ${range} dev lo`);
    // The namespace inherits this setting from the host, and the bridge must answer ARP for the whole range.
    await this.change(['sh', '-c', 'echo 0 | tee /proc/sys/net/ipv4/conf/*/arp_ignore']);
    await this.change(['nft', '-f', '-'], portShift(range, port));
    return this.reach.listen(this.pid, port + PORT_SHIFT, '0.0.0.0');
  }

  /** Serves DNS at the bridge's address until the returned socket is closed. */
  async serveNames(addressOf: AddressOf): Promise<Socket | undefined> {
    const socket = await this.reach.receive?.(this.pid, NAMES_PORT);
    socket?.on('error', () => undefined);
    let isOpen = true;
    socket?.once('close', () => (isOpen = false));
    return socket?.on('message', (packet, { port, address }) => {
      answerName(packet, addressOf)
        .then((answer) => answer && isOpen && port > 0 && socket.send(answer, port, address))
        .catch(logged('DNS'));
    });
  }

  /** Runs a program (nft, tc) in the LAN's network namespace and returns its output. */
  change(program: readonly string[], input = ''): Promise<string> {
    const enter = ['nsenter', '-t', String(this.pid), '-n'];
    return run(this.reach.command([...enter, ...program]), { input });
  }

  /** Starts a program in the LAN's network namespace, and returns its stdin and stdout. */
  open(program: readonly string[]): Duplex {
    return bothEnds(this.reach.command(['nsenter', '-t', String(this.pid), '-n', ...program]));
  }

  private ip(...lines: readonly string[]): Promise<string> {
    return this.change(['ip', '-batch', '-'], `${lines.join('\n')}\n`);
  }
}
