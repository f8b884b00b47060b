/**
 * A node's Docker daemon: the engine and swarm behind one API, and the glue between them. It lives from boot
 * to shutdown or power loss; persistent state is on the disk.
 */
import { FORWARD_CHAIN, releaseOf, valueIn, INTERNAL_CHAIN } from '../../api/versions/index.ts';
import { MILLISECOND_US, type Wakeable, english } from '../../lib/base/index.ts';
import {
  answerBeforeRoutes,
  answerNotFound,
  type ApiCall,
  type MachineFault,
  type SwarmStatus,
} from '../../api/index.ts';
import {
  readHostFile,
  Engine,
  hideStoreFiles,
  NetworkController,
  type Completion,
  type ContainerDirectory,
  type DaemonSettings,
  type HubName,
  type NetworkEventSink,
  type SwarmFace,
} from '../../docker/engine/index.ts';
import {
  NO_LIVE_RESTORE,
  SwarmNode,
  type ExecutorEvent,
  type ExecutorListener,
  type StatusReceiver,
} from '../../cluster/swarm/index.ts';
import { attempt, SysError } from '../../linux/kernel/index.ts';
import { ContainerAttachments } from './attachments.ts';
import { RaftConsensusFactory, type ConsensusPorts } from './consensus/index.ts';
import { TaskExecutor } from './executor.ts';
import { GossipAgent } from './gossip-agent.ts';
import { MachineForSwarm } from './swarm-host.ts';
import { answerBuildLimits } from './limits/route.ts';
import { openPortTunnel } from './port-tunnel.ts';
import { RequestGuard } from './request-guard.ts';
import { takeSharedFiles } from './shared-files.ts';
import { loadSwarmFolder, noteSwarmFault } from './swarm-folder/index.ts'; // deferred
import { ClusterNetworks } from './swarm-networks.ts';
import { socketConfig } from './socket/daemon-config.ts';
import { listenWarnings } from './socket/listeners.ts';
import { Metrics } from './socket/metrics.ts';
import { raftContentOf } from './message-kind.ts';
import type { System } from './system.ts';
import type { Writer } from './writes.ts';
import { markDataRoot } from './dockerd/data-root.ts';

/** Time from the last container's exit until the daemon process exits. */
const EXIT_US = 1_500 * MILLISECOND_US;

const WAL_FULL = Object.freeze({
  error:
    'failed to save entries to storage: failed to save raft log entries: write /var/lib/docker/swarm/raft/wal-v3-encrypted/0000000000000000-0000000000000000.wal: no space left on device',
  module: 'node',
});

export class Daemon implements ConsensusPorts, ExecutorListener, SwarmFace, Writer {
  private readonly system: System;
  readonly engine: Engine;
  readonly swarm: SwarmNode;
  readonly gossip: GossipAgent;
  private readonly host: MachineForSwarm;
  private readonly networks: NetworkController;
  private readonly consensus: RaftConsensusFactory;
  /** The swarm status received from the leader, kept only while a `GET /info` is being answered with it. */
  private askedStatus: SwarmStatus | undefined;

  constructor(system: System, settings: DaemonSettings) {
    this.system = system;
    const { runtime, kernel, stack, disk, lan } = system;
    const { config, engineVersion } = disk;
    const { name, address } = config;
    const hub: HubName = config.hub === 'real' && config.isCurrent ? 'current' : config.hub;
    const made: NetworkController[] = [];
    const makeNetworks = (containers: ContainerDirectory, events: NetworkEventSink) => {
      const clock = kernel.wallClock;
      made.push(
        new NetworkController({
          runtime,
          stack,
          clock,
          containers,
          events,
          address,
          host: this,
          settings,
          release: releaseOf(engineVersion),
          disk: disk.engine.networks,
          namespaceFiles: kernel.namespaceFiles,
          proxies: system.docker.processes,
        }),
      );
      return made[0]!;
    };
    const options = {
      name,
      hub,
      engineVersion,
      containerStartUs: config.containerStartUs,
      stack,
      swarm: this,
      makeNetworks,
      outside: this,
      warnings: listenWarnings(socketConfig(settings)),
      settings,
    };
    this.engine = new Engine(runtime, kernel, options, disk.engine);
    const networks = made[0]!;
    this.networks = networks;
    this.gossip = new GossipAgent(runtime, lan, networks, disk.gossipBaseline);
    const executor = new TaskExecutor(runtime, this.engine, name);
    executor.listener = this;
    const host = new MachineForSwarm(system, networks, this.gossip, this.engine.core);
    this.host = host;
    this.consensus = new RaftConsensusFactory(runtime, this, disk.raft);
    this.swarm = new SwarmNode({
      runtime,
      epochUs: config.epochUs,
      wallClock: kernel.wallClock,
      address,
      disk: disk.swarm,
      transport: lan,
      consensus: this.consensus,
      executor,
      host,
    });
    const attachments = new ContainerAttachments(runtime, networks, this.swarm);
    executor.attachments = attachments;
    networks.swarm = new ClusterNetworks(this.swarm, attachments);
  }

  /** Returns an error message if the daemon can't start. */
  start(): string | undefined {
    const { kernel, disk } = this.system;
    markDataRoot(kernel, disk.engine);
    if (kernel.namespaces.uts.hostname !== disk.config.name)
      kernel.runtime.notice(
        'hostname',
        english`Docker and Swarm keep using the node's original hostname.`,
      );
    this.restoreFirewall();
    if (disk.swarmFolder || hasSwarmFiles(this.system)) loadSwarmFolder(this.system);
    const { effect, error } = disk.swarm.fault ?? {};
    const isLive = this.host.hasLiveRestore && disk.swarm.identity;
    const refusal = effect === 'exit' || effect === 'panic' ? error : isLive && NO_LIVE_RESTORE;
    const failure = refusal || this.engine.boot();
    const { host } = this.system.stack;
    host.hasForwardChain = valueIn(releaseOf(this.engineVersion), FORWARD_CHAIN);
    host.hasInternalChain = valueIn(releaseOf(this.engineVersion), INTERNAL_CHAIN);
    this.restoreFirewall();
    if (failure === undefined) this.swarm.boot();
    else closeDataRoot(this.system);
    if (effect === 'panic') return `panic: ${failure}`;
    return failure && `failed to start ${refusal ? 'cluster component' : 'daemon'}: ${failure}`;
  }

  private restoreFirewall(): void {
    const { host } = this.system.stack;
    host.filterTable?.restoreDockerRules();
    host.natTable = undefined;
    host.set('net/ipv4/ip_forward', '1');
  }

  get resolvConf(): string {
    return readHostFile(this.system.kernel, '/etc/resolv.conf');
  }

  /**
   * Stops supervising the containers but leaves them running, if `live-restore` applies. Returns whether it does.
   */
  detach(): boolean {
    const { core, lifecycle } = this.engine;
    if (!core.settings['live-restore'] || this.swarm.life || lifecycle.stdios.size === 0)
      return false;
    lifecycle.shuttingDown = true;
    core.events.shutdown();
    return true;
  }

  canReattach(settings: DaemonSettings): boolean {
    return (
      settings['live-restore'] === true &&
      this.engineVersion === this.system.disk.engineVersion &&
      settings['data-root'] === this.engine.core.settings['data-root']
    );
  }

  reattach(settings: DaemonSettings): void {
    const { core, lifecycle } = this.engine;
    core.settings = this.networks.settings = settings;
    core.warnings = listenWarnings(socketConfig(settings));
    core.runtime.log(
      'info',
      'there are running containers, updated network configuration will not take affect',
    );
    this.restoreFirewall();
    lifecycle.boot();
  }

  /**
   * Shuts the daemon down gracefully: its swarm component stops sending messages, containers stop, then
   * `completion` is called.
   */
  stop(completion: Completion): void {
    this.swarm.shutdown();
    this.host.stop();
    this.gossip.stop();
    this.engine.shutdown(new Stopped(this.system, this.networks, completion));
  }

  /** Handles a power loss. */
  lose(): void {
    this.swarm.powerOff();
  }

  /**
   * Publishes a change to Docker Hub's contents. The simulated outside world stores it and sends it to all
   * nodes.
   */
  publish(record: unknown): void {
    this.system.outbox.put({ kind: 'publish', record });
  }

  // --- API

  /** The metrics served at `metrics-addr`. */
  metrics(): Metrics {
    return new Metrics(this.engineVersion, this.engine);
  }

  get engineVersion(): string {
    return this.engine.core.engineVersion;
  }

  handle(call: ApiCall): void {
    const guard = new RequestGuard(this.system.runtime, call);
    call.guard = guard;
    call.minimumVersion = this.engine.core.settings['min-api-version'];
    guard.run(() => this.route(call, guard));
  }

  private route(call: ApiCall, guard: RequestGuard): void {
    const { kernel } = this.system;
    if (answerBeforeRoutes(call) || openPortTunnel(kernel, call)) return;
    if (takeSharedFiles(kernel, call) || answerBuildLimits(this.engine, call)) return;
    if (call.method === 'GET' && call.path === '/info') {
      this.swarm.requestStatus(new InfoRequest(this, call));
      return;
    }
    // `guard` turns an internal simulator error into a failure of this request alone. Passing `false` keeps it
    // from also covering timers set during the call: a Raft tick, for example, isn't part of any request.
    let taken = false;
    this.system.runtime.guarded(guard, () => (taken = this.swarm.handle(call)), false);
    if (taken || call.ended || this.engine.handle(call)) return;
    answerNotFound(call);
  }

  answerInfo(call: ApiCall, status: SwarmStatus): void {
    this.askedStatus = status;
    call.guard?.run(() => {
      if (!this.engine.handle(call)) answerNotFound(call);
    });
    this.askedStatus = undefined;
  }

  status(): SwarmStatus {
    return this.askedStatus ?? this.swarm.statusNow();
  }

  // --- incoming messages

  receive(from: string, channel: string, payload: unknown): void {
    if (channel === 'gossip') this.gossip.receive(from, payload);
    else this.swarm.receive(from, channel as 'raft' | 'dispatcher' | 'control', payload);
  }

  reset(from: string): void {
    this.swarm.reset(from);
  }

  fault(fault: MachineFault): void {
    if (fault.kind === 'election-timeout') this.consensus.fire('campaign');
    else if (fault.kind === 'heartbeat-timeout') this.consensus.fire('heartbeat');
    else if (fault.kind === 'probe-timeout') this.gossip.fireProbe(fault.address);
    else if (fault.kind === 'suspicion-timeout') this.gossip.fireSuspicion(fault.address);
    else if (fault.kind === 'election-ticks') this.consensus.setElectionTicks(fault.ticks);
    else if (fault.kind === 'gossip-fanout') this.gossip.setFanout(fault.peers);
    else this.engine.fault(fault);
  }

  onExecutor(event: ExecutorEvent): void {
    this.swarm.onExecutor(event);
  }

  // --- network and disk access for the Raft log

  send(address: string, label: string, bytes: number, payload: unknown): void {
    const content = raftContentOf(payload);
    this.system.lan.post({ to: address, channel: 'raft', label, content, bytes, payload });
  }

  persist(bytes: number, token: number): void {
    if (this.system.kernel.disk.freeBytes === 0)
      this.system.runtime.log('error', 'raft node stopped', WAL_FULL);
    this.system.writes.persist(this, bytes, token);
  }

  panic(error: string): void {
    noteSwarmFault(this.system, { file: 'wal', problem: 'behind', effect: 'panic', error });
    this.system.runtime.log('panic', error, { module: 'raft' });
    this.system.docker.crash(`panic: ${error}`);
  }

  persisted(token: number): void {
    this.swarm.persisted(token);
  }
}

/** A `GET /info` that is waiting for the leader's status. */
class InfoRequest implements StatusReceiver {
  private readonly daemon: Daemon;
  private readonly call: ApiCall;

  constructor(daemon: Daemon, call: ApiCall) {
    this.daemon = daemon;
    this.call = call;
  }

  onSwarmStatus(status: SwarmStatus): void {
    this.daemon.answerInfo(this.call, status);
  }
}

/** Runs after the last container stops: removes the network devices, and the daemon exits. */
class Stopped implements Completion, Wakeable {
  private readonly system: System;
  private readonly networks: NetworkController;
  private readonly completion: Completion;

  constructor(system: System, networks: NetworkController, completion: Completion) {
    this.system = system;
    this.networks = networks;
    this.completion = completion;
  }

  done(): void {
    this.networks.shutdown();
    this.system.runtime.setTimer(EXIT_US, this, 'exit', undefined);
  }

  wake(): void {
    closeDataRoot(this.system);
    this.completion.done(undefined);
  }
}

function hasSwarmFiles({ kernel, disk }: System): boolean {
  const folder = attempt(() => kernel.find(`${disk.engine.root}/swarm`).inode);
  return !(folder instanceof SysError) && folder.fs.entries(folder).length > 0;
}

function closeDataRoot({ kernel, disk }: System): void {
  disk.swarmFolder?.flush();
  hideStoreFiles(kernel, disk.engine);
}
