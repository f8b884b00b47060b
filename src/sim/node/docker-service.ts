/**
 * The node's docker.service systemd unit: starts the daemon as the unit files specify, stops it gracefully,
 * and keeps its systemd journal. Models as much of systemd as an administrator of this one unit sees
 * (`src/core/service.c`). Differs: there are no other units, and the journal is lost on power-off.
 */
import { readHostFile, type Completion } from '../../docker/engine';
import {
  attempt,
  SysError,
  type JournalLine,
  type Kernel,
  type ServiceRequest,
  type ServiceState,
} from '../../linux/kernel';
import { Daemon } from './daemon';
import { DaemonProcesses } from './daemon-processes';
import { ApiListeners, openWarnings } from './socket/listeners';
import {
  CONFIG_FILE,
  daemonConfig,
  parseDaemonFlags,
  type DaemonConfig,
} from './socket/daemon-config';
import { installTool } from './host-files';
import { clientTools } from './programs';
import type { System } from './system';

export const UNIT_FILE = '/usr/lib/systemd/system/docker.service';
const DROP_INS = '/etc/systemd/system/docker.service.d';
const ENVIRONMENT_FILE = '/etc/default/docker';
const DESCRIPTION = 'docker.service - Docker Application Container Engine';

interface Waiting {
  readonly token: number;
  readonly action: ServiceRequest['action'];
}

export class DockerService implements Completion {
  /** The daemon; undefined while it is not running. */
  daemon: Daemon | undefined;
  /** The entries for dockerd and its related daemons in the node's process table. */
  readonly processes = new DaemonProcesses(this);
  private listeners: ApiListeners | undefined;
  private metrics: ApiListeners | undefined;
  private active: ServiceState['active'] = 'inactive';
  private sinceUs = 0;
  private stopping = false;
  /** A start was requested while the unit was still stopping. */
  private startAgain = false;
  /** The dockerd command line, as of the last time that the systemd unit files were read. */
  private command = '';
  private waiting: Waiting[] = [];

  constructor(readonly system: System) {}

  /** Whether a daemon is listening on /var/run/docker.sock. */
  get isLocal(): boolean {
    return this.listeners?.isLocal ?? false;
  }

  /** Called when the node boots. */
  boot(): void {
    this.command = this.readCommand();
    this.start(this.unitArguments());
  }

  /** `systemctl start`; a daemon that is still stopping restarts once it has stopped. */
  startUnit(): boolean {
    if (!this.daemon) return this.start(this.unitArguments());
    this.startAgain = this.stopping;
    return true;
  }

  /** Starts the daemon and returns whether it is now running. */
  private start(args: readonly string[]): boolean {
    this.log('systemd', `Starting ${DESCRIPTION}...`);
    const config = this.configure(args);
    if ('failure' in config) return this.fail(config.failure);
    this.system.runtime.log('info', 'Starting up');
    this.processes.start(args);
    const { kernel, stack } = this.system;
    const daemon = new Daemon(this.system, config);
    const listeners = new ApiListeners(kernel, stack, daemon);
    let failure = listeners.loadCertificates(config);
    if (failure !== undefined) return this.fail(failure);
    for (const { host, text } of openWarnings(config))
      this.system.runtime.log('warning', text, { host });
    failure = listeners.open(config);
    if (failure !== undefined) return this.fail(failure);
    if (config.metrics !== '') {
      this.metrics = new ApiListeners(kernel, stack, daemon.metrics());
      failure = this.metrics.open({
        ...config,
        hosts: [`tcp://${config.metrics}`],
        tls: undefined,
      });
      if (failure !== undefined) {
        listeners.close();
        return this.fail(failure.replace('failed to load listeners: ', ''));
      }
    }
    this.daemon = daemon;
    this.listeners = listeners;
    daemon.start();
    this.system.runtime.log('info', 'Daemon has completed initialization');
    for (const host of config.hosts)
      this.system.runtime.log('info', `API listen on ${host.replace(/^\w+:\/\//, '')}`);
    this.enter('active');
    this.log('systemd', `Started ${DESCRIPTION}.`);
    this.system.outbox.put({ kind: 'power', on: true });
    return true;
  }

  private configure(args: readonly string[]): DaemonConfig | { readonly failure: string } {
    const flags = parseDaemonFlags(args);
    if ('failure' in flags) return flags as { readonly failure: string };
    const { kernel } = this.system;
    const there = hostNames(kernel, '/etc/docker').includes('daemon.json');
    return daemonConfig(flags, there ? readHostFile(kernel, CONFIG_FILE) : undefined);
  }

  private fail(why: string): false {
    this.processes.stop();
    this.log('dockerd', why);
    this.log('systemd', 'docker.service: Main process exited, code=exited, status=1/FAILURE');
    this.log('systemd', "docker.service: Failed with result 'exit-code'.");
    this.log('systemd', `Failed to start ${DESCRIPTION}.`);
    this.enter('failed');
    this.system.outbox.put({ kind: 'power', on: false });
    return false;
  }

  /**
   * Sends SIGTERM to dockerd: containers stop, and the managers are not notified (rule 2 in
   * e2e/recordings/timing/README.md).
   */
  stop(): void {
    if (!this.daemon || this.stopping) return;
    this.stopping = true;
    this.log('systemd', `Stopping ${DESCRIPTION}...`);
    this.system.runtime.log('info', "Processing signal 'terminated'");
    this.daemon.stop(this);
  }

  /** Called when the daemon has stopped all containers and exited. */
  done(): void {
    this.daemon = undefined;
    this.processes.stop();
    this.listeners?.close();
    this.listeners = undefined;
    this.metrics?.close();
    this.metrics = undefined;
    this.stopping = false;
    this.log('systemd', 'docker.service: Deactivated successfully.');
    this.log('systemd', `Stopped ${DESCRIPTION}.`);
    this.enter('inactive');
    this.system.stopped();
    const again = this.startAgain || this.waiting.some(({ action }) => action === 'restart');
    this.startAgain = false;
    const started = again ? this.start(this.unitArguments()) : true;
    for (const { token, action } of this.waiting.splice(0))
      this.answer(token, action !== 'restart' || started);
  }

  /** Handles a power loss. */
  lose(): void {
    this.daemon?.lose();
  }

  // --- requests from `systemctl` and `dockerd`

  request(request: ServiceRequest, token: number): void {
    const { action } = request;
    if (action === 'reload-files') this.command = this.readCommand();
    if (action === 'show' || action === 'reload-files') return this.answer(token, true);
    if (action === 'run') return this.run(request.args, token);
    if (action === 'install') return this.install(request.program, request.version, token);
    if (action === 'start' || (action === 'restart' && !this.daemon)) {
      if (!this.stopping) return this.answer(token, this.startUnit());
    } else if (!this.daemon) return this.answer(token, true);
    this.waiting.push({ token, action: action === 'start' ? 'restart' : action });
    if (action !== 'wait') this.stop();
  }

  /** Runs `dockerd` by hand; the response contains only the journal lines from this run. */
  private run(args: readonly string[], token: number): void {
    const before = this.system.journal.last;
    let done = false;
    if (this.daemon) {
      this.system.runtime.log('info', 'Starting up');
      const file = '/var/run/docker.pid';
      const why = `pid file found, ensure docker is not running or delete ${file}`;
      this.log('dockerd', `failed to start daemon: ${why}`);
    } else done = this.start(args);
    const own = this.system.journal.after(before).filter((l) => l.program === 'dockerd');
    this.answer(token, done, own);
  }

  /** Installs the package's files. A running daemon keeps its version until it is restarted. */
  private install(program: 'engine' | 'client', version: string, token: number): void {
    const { disk, kernel } = this.system;
    if (program === 'engine') disk.engineVersion = version;
    else for (const tool of clientTools(version)) installTool(kernel, tool);
    this.answer(token, true);
  }

  private answer(
    token: number,
    done: boolean,
    journal = this.system.disk.journal.slice(-10),
  ): void {
    const state: ServiceState = {
      done,
      active: this.active,
      sinceUs: this.sinceUs,
      version: this.system.disk.engineVersion,
      stale: this.command !== this.readCommand(),
      journal,
    };
    this.system.kernel.answer(token, state);
  }

  // --- files

  /** Reads dockerd's command line: the last `ExecStart=` in the unit file and its drop-ins. */
  private readCommand(): string {
    const { kernel } = this.system;
    const texts = [readHostFile(kernel, UNIT_FILE), ...this.dropIns()];
    let command = '';
    for (const text of texts)
      for (const [, value = ''] of text.replace(/\\\n/g, ' ').matchAll(/^ExecStart=(.*)$/gm))
        command = value.trim();
    return command;
  }

  private dropIns(): readonly string[] {
    const { kernel } = this.system;
    const names = hostNames(kernel, DROP_INS).filter((name) => name.endsWith('.conf'));
    return names.sort().map((name) => readHostFile(kernel, `${DROP_INS}/${name}`));
  }

  /** The command-line arguments, with variables such as `$DOCKER_OPTS` expanded. */
  private unitArguments(): readonly string[] {
    const variables = new Map<string, string>();
    const file = readHostFile(this.system.kernel, ENVIRONMENT_FILE);
    for (const [, name, , value] of file.matchAll(/^\s*(\w+)=(["']?)(.*)\2\s*$/gm))
      variables.set(name!, value!);
    const words = this.command.split(/\s+/).slice(1);
    return words
      .flatMap((word) =>
        /^\$\w+$/.test(word) ? (variables.get(word.slice(1)) ?? '').split(/\s+/) : [word],
      )
      .filter((word) => word !== '')
      .map((word) => word.replace(/^(["'])(.*)\1$/, '$2'));
  }

  // --- the systemd journal

  private enter(active: ServiceState['active']): void {
    this.active = active;
    this.sinceUs = this.system.kernel.wallClock.now();
  }

  private log(program: JournalLine['program'], text: string): void {
    this.system.journal.write(program, text);
  }
}

/** The entries of a directory on the host; empty if the directory does not exist. */
function hostNames(kernel: Kernel, path: string): string[] {
  const found = attempt(() => kernel.find(path));
  if (found instanceof SysError || found.inode.type !== 'dir') return [];
  return found.inode.fs.entries(found.inode).map(({ name }) => name);
}
