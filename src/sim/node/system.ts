/**
 * A powered-on node: its kernel, network stack and daemon, and its open terminals, commands and API calls.
 * All of this is lost on power-off; persistent state is on the `Disk`.
 */
import type {
  ApiCall,
  ApiRequest,
  ApiSink,
  Input,
  MachineFault,
  WorkloadNames,
} from '../../api/index.ts';
import { ApiCall as Call, workloadNames } from '../../api/index.ts';
import { readHostFile } from '../../docker/engine/index.ts';
import type { Runtime } from '../../lib/base/index.ts';
import {
  INTERNET,
  Kernel,
  NetworkStack,
  type KernelMessage,
  type KernelOutside,
  type HostRequest,
  type Process,
} from '../../linux/kernel/index.ts';
import { ApiCalls, type Daemon as CallTaker } from './api-calls.ts';
import type { Daemon } from './daemon.ts';
import type { Disk } from './disk.ts';
import { DockerService } from './docker-service.ts';
import { Execs } from './execs.ts';
import { installHostFiles, takeHostFile } from './host-files.ts';
import { Lan } from './lan.ts';
import type { Outbox } from './outbox.ts';
import { hostTools, programs } from './programs.ts';
import { writeKernelFiles } from './rsyslog.ts'; // deferred
import { SshServer } from './ssh-server.ts';
import { Terminals } from './terminals.ts';
import { Writes } from './writes.ts';
import { HostClock } from './host-clock.ts';
import { Journal } from './journal.ts';

/** The LAN's router and DNS server. In a cluster of 90 nodes or more, node90 shares the DNS server's address. */
const GATEWAY = '192.168.0.1';
const NAME_SERVER = '192.168.0.100';

/** The faults that the daemon holds, but that outlast its restarts. */
const DAEMON_FAULTS: readonly MachineFault['kind'][] = [
  'registry-down',
  'registry-limit',
  'container-start',
  'election-ticks',
  'gossip-fanout',
];

export class System implements KernelOutside, CallTaker {
  readonly runtime: Runtime;
  readonly outbox: Outbox;
  readonly disk: Disk;
  readonly kernel: Kernel;
  readonly stack: NetworkStack;
  readonly lan: Lan;
  readonly writes: Writes;
  readonly journal: Journal;
  private readonly clock: HostClock;
  readonly docker: DockerService;
  readonly terminals: Terminals;
  private readonly execs: Execs;
  private readonly apiCalls: ApiCalls;
  private lasting: Map<MachineFault['kind'], MachineFault> | undefined;

  constructor(runtime: Runtime, outbox: Outbox, disk: Disk) {
    this.runtime = runtime;
    this.outbox = outbox;
    this.disk = disk;
    const { config, rootFs } = disk;
    this.lan = new Lan(outbox, this);
    this.writes = new Writes(outbox, this);
    this.stack = new NetworkStack({
      runtime,
      lan: this.lan,
      hostNamespaceId: 4026531992,
      name: config.name,
      address: `${config.address}/${config.prefixLength ?? 24}`,
      gateway: GATEWAY,
      ...(!config.hosts?.some(({ address }) => address === NAME_SERVER) && {
        nameServer: NAME_SERVER,
      }),
      ...(config.hub === 'real' ? { internet: INTERNET } : {}),
    });
    for (const { name, address } of disk.interfaces) this.stack.addLanInterface(name, address);
    this.kernel = new Kernel(runtime, {
      hostname: config.name,
      epochUs: config.epochUs,
      cgroupVersion: config.cgroupVersion,
      cpus: config.cpus,
      memoryBytes: config.memoryBytes,
      programs,
      outside: this,
      network: this.stack,
      networkNamespace: this.stack.host,
      ...(rootFs ? { rootFs } : {}),
    });
    this.stack.kernelLog = this.kernel.log;
    disk.engine.mount(this.kernel);
    if (!rootFs) {
      disk.rootFs = this.kernel.rootFs;
      installHostFiles(this.kernel, config, hostTools(disk.engineVersion));
    }
    this.clock = new HostClock(this.kernel, disk, outbox);
    runtime.logger = this.journal = new Journal(this.kernel.wallClock, disk);
    if (rootFs) this.startUfw();
    this.docker = new DockerService(this);
    // Start no SSH server in conformance tests, because the real hosts in the recordings ran none.
    if (config.hub === 'real') new SshServer(this.kernel, this.stack).open();
    this.terminals = new Terminals(this.kernel, outbox);
    this.execs = new Execs(this.kernel, outbox);
    this.apiCalls = new ApiCalls(this, outbox);
  }

  /** Reloads ufw's saved rules at boot. Rules that were added directly with iptables don't survive a reboot. */
  private startUfw(): void {
    const { kernel } = this;
    if (readHostFile(kernel, '/etc/ufw/settings.json') === '') return;
    const file = kernel.nullFile();
    kernel.startProcess({
      program: 'ufw',
      argv: ['ufw', 'reload'],
      env: {},
      stdio: [file, file, file],
    });
  }

  get engineVersion(): string {
    return this.disk.engineVersion;
  }

  get daemon(): Daemon | undefined {
    return this.docker.daemon;
  }

  /** Called when the daemon has started. */
  started(): void {
    for (const fault of this.lasting?.values() ?? []) this.daemon?.fault(fault);
    this.outbox.put({ kind: 'power', on: true });
  }

  /** Called when the daemon has exited after a graceful stop. */
  stopped(): void {
    this.apiCalls.lose();
    this.outbox.put({ kind: 'power', on: false });
  }

  addInterface(name: string, address: string): void {
    this.stack.addLanInterface(name, address);
  }

  /** Handles a power loss by dropping the node's daemon, terminals, commands, API calls and pending writes. */
  lose(): void {
    this.docker.lose();
    this.terminals.lose();
    this.execs.lose();
    this.apiCalls.lose();
    this.writes.lose();
  }

  // --- inputs

  take(input: Input): void {
    switch (input.kind) {
      case 'shutdown':
        return this.docker.stop();
      case 'message':
        return this.receive(input);
      case 'reset':
        return this.reset(input.from, input.daemonOnly);
      case 'persisted':
        return this.writes.persisted(input.write);
      case 'computed':
        return this.kernel.answer(input.computation, input.result);
      case 'chaos-result': {
        const { chaos, text, exitCode, more = false } = input;
        return this.kernel.answer(chaos, { text, exitCode, more });
      }
      case 'write-file':
        return takeHostFile(this.kernel, input.path, input.data, input.mode);
      case 'fault':
        return this.fault(input.fault);
      default:
        return this.takeFromUser(input);
    }
  }

  private takeFromUser(input: Input): void {
    switch (input.kind) {
      case 'terminal-open':
        return this.terminals.open(input.terminal, input.cols, input.rows);
      case 'terminal-data':
        return this.terminals.type(input.terminal, input.data);
      case 'terminal-resize':
        return this.terminals.resize(input.terminal, input.cols, input.rows);
      case 'terminal-close':
        return this.terminals.close(input.terminal);
      case 'api-request':
        return this.apiCalls.open(input.call, input.request);
      case 'api-data':
        return this.apiCalls.data(input.call, input.data);
      case 'api-close-input':
        return this.apiCalls.closeInput(input.call);
      case 'api-hang-up':
        return this.apiCalls.hangUp(input.call);
      case 'exec':
        return this.execs.start(input);
      case 'exec-kill':
        return this.execs.kill(input.exec);
      default:
        return;
    }
  }

  private receive({ from, channel, payload, bytes = 0 }: Input & { kind: 'message' }): void {
    if (channel === 'request') return this.stack.receive(from, payload);
    this.stack.heard(from);
    if (this.lan.ports.passes('INPUT', from, channel, payload, bytes))
      this.daemon?.receive(from, channel, payload);
  }

  private reset(from: string, daemonOnly = false): void {
    if (!daemonOnly) this.stack.peerReset(from);
    this.lan.ports.disconnect(from);
    this.daemon?.reset(from);
  }

  private fault(fault: MachineFault): void {
    switch (fault.kind) {
      case 'disk-full':
        this.kernel.disk.full = fault.on;
        this.writes.wake();
        return;
      case 'blocked-ports':
        this.stack.startFilter().blocked = fault.traffic;
        return;
      case 'path-mtu':
        this.stack.startFilter().pathMtu = fault.bytes;
        return;
      case 'placeholders':
        this.kernel.placeholders = fault.settings;
        return;
      case 'clock-skew':
        this.clock.skew(fault.skewUs);
        return;
      case 'workload-delays':
        this.stack.startNetem(this).configure(fault.delays);
        return;
      default:
        if (DAEMON_FAULTS.includes(fault.kind)) (this.lasting ??= new Map()).set(fault.kind, fault);
        this.daemon?.fault(fault);
    }
  }

  namesOf(id: string): WorkloadNames | undefined {
    const container = this.disk.engine.containers.get(id);
    return container && workloadNames(container.name, container.config.Labels ?? {});
  }

  // --- outbound calls from the kernel

  openApi(request: ApiRequest, sink: ApiSink): ApiCall | undefined {
    if (!this.daemon || !this.docker.isLocal) return undefined;
    const call = new Call(request, sink, this.disk.engineVersion);
    this.daemon.handle(call);
    return call;
  }

  chaos(line: string, token: number): void {
    this.outbox.put({ kind: 'chaos', chaos: token, line });
  }

  rescue(process: Process, exitCode: number) {
    return this.daemon?.engine.rescue(process, exitCode);
  }

  describeContainer(process: Process) {
    return this.daemon?.engine.describeContainer(process);
  }

  logKernel(message: KernelMessage): void {
    this.journal.logKernel(message);
    writeKernelFiles(this.kernel, message);
  }

  edit(terminal: string, path: string): void {
    this.outbox.put({ kind: 'edit', terminal, path });
  }

  service(request: HostRequest, token: number): void {
    if (request.action === 'clock') this.kernel.answer(token, this.clock.request(request));
    else if (request.action === 'journal')
      this.kernel.answer(token, this.journal.after(request.after));
    else this.docker.request(request, token);
  }

  compute(job: unknown, token: number): void {
    this.outbox.put({ kind: 'compute', computation: token, job });
  }

  accept(call: ApiCall): boolean {
    if (!this.daemon) return false;
    this.daemon.handle(call);
    return true;
  }
}
