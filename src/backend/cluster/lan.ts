/**
 * The LAN of one session: a bridge in a network namespace of its own, which has no way out. Each node's
 * eth0 is one end of a cable whose other end is a port of the bridge.
 */
import type { Socket } from 'node:dgram';
import type { Duplex } from 'node:stream';
import { bothEnds, run } from './command';
import { answerName } from './names';

/** Whatever the backend itself offers to a cluster is here. */
export const BRIDGE_ADDRESS = '192.168.0.100';
const NAMES_PORT = 53;
const NOBODY = '65534';
/** Connections to machines of one session, from outside. */
const DIALLED_MAX = 32;

/** What a cluster finds at a port of its LAN. */
export interface PortListener {
  on(event: 'connection', take: (line: Duplex) => void): unknown;
  close(): void;
}

/** How a machine is wired to the bridge. */
export interface Cable {
  /** The command that runs a program where the machine stands. */
  command(program: readonly string[]): string[];
  /** Lays it from a port of the bridge to `eth0` of a process' network. */
  lay(port: string, pid: number): Promise<void>;
}

/** How the backend gets to where a LAN is. */
export interface Reach {
  /** The command that runs a program there. */
  command(program: readonly string[]): string[];
  /** Opens a port at all addresses of the network that process `pid` lives in. */
  listen(pid: number, port: number): Promise<PortListener>;
  /** The same for UDP, where this process can have such a port. */
  receive?(pid: number, port: number): Promise<Socket>;
}

/**
 * Left alone, a bridge takes the lowest address of its ports, and a new cable a random one. Then who remembers the
 * old one calls in vain for half a minute, whenever a machine is added or started.
 */
function hardwareAddress(address: string): string {
  const bytes = address.split('.').map((part) => Number(part).toString(16).padStart(2, '0'));
  return ['02', 'dd', ...bytes].join(':');
}

export class Lan {
  private dialled = 0;
  /** To machines beside the bridge: a pair of virtual interfaces. */
  private readonly short: Cable = {
    command: (program) => this.reach.command(program),
    lay: async (port, pid) => {
      const cable = `link add eth0 netns ${pid} type veth peer name ${port} netns ${this.pid}`;
      await run(this.reach.command(['ip', ...cable.split(' ')]));
    },
  };

  /** `pid` is a process that lives in its namespace. */
  constructor(
    readonly pid: number,
    private readonly reach: Reach,
  ) {}

  /** Builds the bridge in a namespace that has nothing yet. */
  async build(): Promise<void> {
    await this.ip(
      'link set lo up',
      `link add lan address ${hardwareAddress(BRIDGE_ADDRESS)} type bridge`,
      `addr add ${BRIDGE_ADDRESS}/24 dev lan`,
      'link set lan up',
    );
    // Where nobody answers names, every question is refused at once, not only one in a second.
    await this.change(['sh', '-c', 'echo 0 >/proc/sys/net/ipv4/icmp_ratelimit']);
  }

  /** Wires the network namespace of a process to the bridge. */
  async connect(number: number, pid: number, address: string, cable = this.short): Promise<void> {
    const port = `port${number}`;
    // The kernel takes its time to clear away the cable of a machine that has lost its power.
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
   * A connection to a machine's port, made in this network by a nobody. The host itself has no way here, and
   * this network none out.
   */
  dial(address: string, port: number): Duplex {
    if (this.dialled >= DIALLED_MAX) throw new Error('too many connections at once');
    const enter = ['nsenter', '-t', String(this.pid), '-n', '-S', NOBODY, '-G', NOBODY, '--'];
    this.dialled++;
    const call = [...enter, 'busybox', 'nc', address, String(port)];
    return bothEnds(this.reach.command(call), () => this.dialled--);
  }

  /** Opens a port at the bridge's own address; who connects is served by this very process. */
  listen(port: number): Promise<PortListener> {
    return this.reach.listen(this.pid, port);
  }

  /** Answers names at the bridge's address, until that is closed. */
  async serveNames(addressOf: (name: string) => string | undefined): Promise<Socket | undefined> {
    const socket = await this.reach.receive?.(this.pid, NAMES_PORT);
    socket?.on('error', () => undefined);
    return socket?.on('message', (packet, { port, address }) => {
      const answer = answerName(packet, addressOf);
      if (answer && port > 0) socket.send(answer, port, address);
    });
  }

  /** Runs a program in its network (nft, tc); answers what it printed. */
  change(program: readonly string[], input = ''): Promise<string> {
    const enter = ['nsenter', '-t', String(this.pid), '-n'];
    return run(this.reach.command([...enter, ...program]), { input });
  }

  private ip(...lines: readonly string[]): Promise<string> {
    return this.change(['ip', '-batch', '-'], `${lines.join('\n')}\n`);
  }
}
