/**
 * Attachment to an existing swarm. Each engine whose address was given is reached through our own proxy,
 * which forwards only read-only requests, and is watched like a node of a cluster that we created. All other
 * nodes are shown as the managers report them.
 */
import { rmSync } from 'node:fs';
import type { Server } from 'node:net';
import { join } from 'node:path';
import type { Node, NodeScreen, SystemInfo } from '../../api/index.ts';
import type { LinkState, NodeState } from '../../host/index.ts';
import type { RealCluster, RealMachine } from '../engine/cluster.ts';
import { giveSocket, openProxy, openGuardedProxy } from '../engine/engine-proxy.ts';
import { NO_ANSWERS, screenOf, type Cluster } from '../engine/screen.ts';
import { EngineWatch } from '../engine/watch.ts';
import { ControlGroups } from '../cluster/control-groups.ts';
import { NODE_ROOT } from '../cluster/user-namespace.ts';
import type { EngineAddress } from './address.ts';
import { greetAll } from './one-swarm.ts';
import { refusalOf } from './permitted.ts';
import { makeSocketFolder, openBench, prepareBenches, printAndExit } from './workbench.ts';

interface Engine {
  readonly plan: { readonly name: string; readonly address: string };
  readonly power: 'on';
  /** The socket of the proxy that gives read-only access to this engine. */
  readonly socket: string;
  /** The proxy socket for users who may change the swarm. */
  readonly open: string | undefined;
  readonly watch: EngineWatch;
}

const LOOKING = 'This swarm is attached read-only. Commands that could change it are refused.';
const CHANGING = 'This is a real swarm. Your commands change it.';
const WITHOUT_PROXY = `Drydock is not attached to this node's engine. To open a terminal here, add its address to "--attach".`;
const NOT_OURS = "Drydock doesn't control the nodes or links of an attached swarm";

/** The placeholder for a swarm node whose engine address wasn't passed to `--attach`. */
const UNNAMED: RealMachine = {
  power: 'on',
  socket: '/dev/null',
  openTerminal: (cols, rows) => printAndExit(cols, rows, WITHOUT_PROXY),
};

export class AttachedSwarm {
  private readonly groups: ControlGroups;
  private readonly folder: string;
  version = 0;
  private readonly engines: Engine[] = [];
  private readonly proxies: Server[] = [];

  private constructor(groups: ControlGroups, folder: string) {
    this.groups = groups;
    this.folder = folder;
  }

  /**
   * Connects to the engines at these addresses. Rejects with an error that has one line for each host that
   * cannot be used.
   */
  static async open(
    addresses: readonly EngineAddress[],
    writable: boolean,
    groups: ControlGroups,
    folder: string,
  ): Promise<AttachedSwarm> {
    const infos = await greetAll(addresses);
    makeSocketFolder(folder);
    await prepareBenches(groups);
    const swarm = new AttachedSwarm(groups, folder);
    for (const [at, address] of addresses.entries()) {
      await swarm.reach(address, infos[at]!, writable);
    }
    return swarm;
  }

  private async reach({ dial }: EngineAddress, info: SystemInfo, writable: boolean): Promise<void> {
    const number = this.engines.length + 1;
    const socket = join(this.folder, `look${number}.sock`);
    this.proxies.push(await openGuardedProxy(socket, dial, refusalOf));
    giveSocket(socket, NODE_ROOT);
    const open = writable ? join(this.folder, `open${number}.sock`) : undefined;
    if (open !== undefined) {
      this.proxies.push(await openProxy(open, dial));
      giveSocket(open, NODE_ROOT);
    }
    const taken = this.engines.some(({ plan }) => plan.name === info.Name);
    const name = taken ? `${info.Name}-${number}` : info.Name;
    const target = { plan: { name, address: info.Swarm.NodeAddr }, power: 'on' as const, socket };
    const watch = new EngineWatch(target, () => this.version++);
    this.engines.push({ ...target, open, watch });
    watch.start();
  }

  memoryBytes(): number {
    return this.groups.memoryBytes('.');
  }

  close(): void {
    for (const { watch } of this.engines) watch.stop();
    for (const proxy of this.proxies) proxy.close();
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** Returns an interface to the swarm that is read-only unless `mayChange` is set. */
  seenBy(mayChange: boolean): RealCluster {
    const machine = (name: string) => this.machine(name, mayChange);
    const refuse = () => Promise.reject(new Error(NOT_OURS));
    const swarm = this as AttachedSwarm;
    return {
      get version() {
        return swarm.version;
      },
      get nodes() {
        return swarm.nodes();
      },
      get links() {
        return linksOf(swarm.nodes());
      },
      screens: () => this.screens(),
      machine,
      dial: () => {
        throw new Error(NOT_OURS);
      },
      add: refuse,
      remove: refuse,
      refuses: {},
      break: () => Promise.resolve({ text: `chaos: ${NOT_OURS}\n`, exitCode: 1 }),
    };
  }

  private machine(name: string, mayChange: boolean): RealMachine | undefined {
    const engine = this.engines.find(({ plan }) => plan.name === name);
    if (!engine) return this.others().some((node) => nameOf(node) === name) ? UNNAMED : undefined;
    const { open, power } = engine;
    const socket = mayChange && open !== undefined ? open : engine.socket;
    const greeting = socket === open ? CHANGING : LOOKING;
    const bench = { name, proxy: socket, greeting };
    const openTerminal = (cols: number, rows: number) => openBench(this.groups, bench, cols, rows);
    return { power, socket, openTerminal };
  }

  /** The cluster state as reported by one of the managers, preferably one that is responding. */
  private get cluster(): Cluster | undefined {
    const managers = this.engines.filter(({ watch }) => watch.cluster);
    return (managers.find(({ watch }) => !watch.silent) ?? managers[0])?.watch.cluster;
  }

  private others(): readonly Node[] {
    const known = new Set(this.engines.map(({ watch }) => watch.nodeId));
    return this.cluster?.nodes.filter(({ ID }) => !known.has(ID)) ?? [];
  }

  private nodes(): NodeState[] {
    const records = this.cluster?.nodes ?? [];
    const stateOf = (name: string, address: string, id: string, trouble?: string): NodeState => {
      const { Status } = records.find(({ ID }) => ID === id) ?? {};
      const down = Status?.State === 'down' ? 'the managers report it as Down' : undefined;
      const text = down ?? trouble;
      const faults = text === undefined ? [] : [{ of: 'engine', text, mend: '' } as const];
      return { name, address, power: 'on', frozen: false, faults };
    };
    return [
      ...this.engines.map(({ plan: { name, address }, watch }) =>
        stateOf(
          name,
          address,
          watch.nodeId,
          watch.silent ? 'its engine is not responding' : undefined,
        ),
      ),
      ...this.others().map((node) => stateOf(nameOf(node), node.Status.Addr, node.ID)),
    ];
  }

  private screens(): NodeScreen[] {
    const { cluster } = this;
    const unattached = this.others().map((node) => {
      const answers = { ...NO_ANSWERS, info: infoOf(node), ...(cluster ? { cluster } : {}) };
      const target = { name: nameOf(node), address: node.Status.Addr, power: 'on' as const };
      const screen = screenOf({ ...target, answers, raft: undefined, raftIds: new Map() });
      return { ...screen, isUnattached: true };
    });
    return [...this.engines.map(({ watch }) => watch.screen(new Map())), ...unattached];
  }
}

function nameOf({ Description: { Hostname }, ID }: Node): string {
  return Hostname || ID.slice(0, 12);
}

/** Builds an engine's system info from what the managers know about it. */
function infoOf({ ID, Spec, Status, Description }: Node): SystemInfo {
  const { Hostname: Name, Engine, Resources } = Description;
  const numbers = { Containers: 0, ContainersRunning: 0, Images: 0 };
  return {
    ID,
    Name,
    ServerVersion: Engine.EngineVersion,
    ...numbers,
    NCPU: Math.round((Resources.NanoCPUs ?? 0) / 1e9),
    MemTotal: Resources.MemoryBytes ?? 0,
    Swarm: {
      NodeID: ID,
      NodeAddr: Status.Addr,
      LocalNodeState: 'active',
      Error: '',
      ControlAvailable: Spec.Role === 'manager',
      RemoteManagers: null,
    },
  };
}

function linksOf(nodes: readonly NodeState[]): LinkState[] {
  return nodes.flatMap(({ name: from }) =>
    nodes
      .filter(({ name: to }) => to !== from)
      .map(({ name: to }) => ({ from, to, cut: false, delayUs: 0, lossPermille: 0 })),
  );
}
