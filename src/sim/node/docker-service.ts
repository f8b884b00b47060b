/**
 * The node's docker.service systemd unit: starts the daemon as the unit files specify, stops it gracefully,
 * and keeps its systemd journal. Models as much of systemd as an administrator of this one unit sees
 * (`src/core/service.c`). Differs: there are no other units, and only a daemon that was running
 * is restarted after a failure.
 */
import { MINIMUM_API_SOURCES, releaseOf, valueIn } from '../../api/versions/index.ts';
import { english } from '../../lib/base/index.ts';
import { recordEvidence, rejection } from '../../api/index.ts';
import { readHostFile, type Completion, type DaemonSettings } from '../../docker/engine/index.ts';
import type { JournalLine, ServiceRequest, ServiceState } from '../../linux/kernel/index.ts';
import { openDataRoot } from './dockerd/data-root.ts';
import { Daemon } from './daemon.ts';
import { DaemonProcesses } from './daemon-processes.ts';
import { ApiListeners, openWarnings } from './socket/listeners.ts';
import { loadSettings, raiseNotices, reloadable } from './dockerd/load.ts'; // deferred
import {
  argumentsOf,
  assignmentsOf,
  environmentOf,
  hasPackagedCommand,
  ignoredDirectives,
  lacksEnvironmentFile,
  otherProgram,
  readUnit,
  valuesOf,
  type Unit,
} from './dockerd/unit.ts';
import { dumpStacks } from './dockerd/stack-dump.ts'; // deferred
import { minimumApiError, startErrors } from './dockerd/validate.ts'; // deferred
import { CONFIG_FILE, socketConfig } from './socket/daemon-config.ts';
import { installTool } from './host-files.ts';
import { clientTools } from './programs.ts';
import type { System } from './system.ts';

const DEFAULT_ARGUMENTS = '--containerd=/run/containerd/containerd.sock';
const PANICKED = '2/INVALIDARGUMENT';
const DESCRIPTION = 'docker.service - Docker Application Container Engine';
const HOSTS_CONFLICT = english`On a real host, docker.service passes -H fd://, so "hosts" in daemon.json keeps the daemon from starting. Override ExecStart with "systemctl edit docker" to remove that flag.`;
const NO_SOCKETS =
  'failed to load listeners: no sockets found via socket activation: make sure the service was started by systemd';

interface Waiting {
  readonly token: number;
  readonly action: ServiceRequest['action'];
}

export class DockerService implements Completion {
  readonly system: System;
  /** The daemon; undefined while it is not running. */
  daemon: Daemon | undefined;
  /** The entries for dockerd and its related daemons in the node's process table. */
  readonly processes = new DaemonProcesses(this);
  private listeners: ApiListeners | undefined;
  private metrics: ApiListeners | undefined;
  private active: ServiceState['active'] = 'inactive';
  private result: ServiceState['result'] = 'exit-code';
  private sinceUs = 0;
  private stopping = false;
  /** The daemon that is stopping has panicked. */
  private hasCrashed = false;
  /** A start was requested while the unit was still stopping. */
  private startAgain = false;
  /** The unit files as of the last `systemctl daemon-reload`. */
  private unit: Unit = { files: [], lines: [] };
  private args: readonly string[] = [];
  /** A stopped daemon whose containers keep running because of `live-restore`. */
  private detached: Daemon | undefined;
  private waiting: Waiting[] = [];

  constructor(system: System) {
    this.system = system;
  }

  /** Whether a daemon is listening on /var/run/docker.sock. */
  get isLocal(): boolean {
    return this.listeners?.isLocal ?? false;
  }

  /** Called when the node boots. */
  boot(): void {
    this.loadUnit();
    if (!this.system.disk.isDockerEnabled || !this.startUnit()) this.system.stopped();
  }

  private loadUnit(): void {
    this.unit = readUnit(this.system.kernel);
    for (const name of ignoredDirectives(this.unit))
      this.system.runtime.notice(
        `docker.service ${name}`,
        english`This systemd directive has no effect.`,
      );
    if (this.commands.length === 1) return;
    const problem =
      this.commands.length > 1
        ? 'more than one ExecStart= setting, which is only allowed for Type=oneshot services'
        : 'no ExecStart=, ExecStop=, or SuccessAction=';
    this.log('systemd', `docker.service: Service has ${problem}. Refusing.`);
  }

  private get commands(): readonly string[] {
    return valuesOf(this.unit, 'ExecStart');
  }

  /** `systemctl start`; a daemon that is still stopping restarts once it has stopped. */
  startUnit(): boolean {
    this.processes.cancelRestart();
    this.startAgain = this.stopping;
    if (this.daemon) return true;
    const environment = environmentOf(this.system.kernel, this.unit);
    const defaults: DaemonSettings = {};
    for (const key of ['http-proxy', 'https-proxy', 'no-proxy'] as const) {
      const name = key.replace('-', '_');
      const value = environment.get(name.toUpperCase()) ?? environment.get(name);
      if (value) defaults[key] = value;
    }
    const minimum = environment.get('DOCKER_MIN_API_VERSION');
    const sources = valueIn(releaseOf(this.system.disk.engineVersion), MINIMUM_API_SOURCES);
    if (minimum && sources.includes('variable')) defaults['min-api-version'] = minimum;
    if (this.commands.length !== 1 || !this.canSpawn()) return false;
    const isStarted = this.start(argumentsOf(this.unit, environment), defaults);
    if (this.hasHostsInFile && hasPackagedCommand(this.unit))
      this.system.runtime.notice('dockerd hosts', HOSTS_CONFLICT);
    return isStarted;
  }

  private get hasHostsInFile(): boolean {
    return (
      this.daemon?.engine.core.settings.hosts !== undefined &&
      !this.args.some((arg) => /^(-H|--host(=|$))/.test(arg))
    );
  }

  /**
   * Checks that the files in docker.service's `EnvironmentFile` and `ExecStart` exist. If one is missing, logs
   * systemd's error, marks the unit as failed and returns false.
   */
  private canSpawn(): boolean {
    const { kernel, runtime } = this.system;
    const logMissing = (step: string) =>
      this.log('systemd', `docker.service: Failed ${step}: No such file or directory`);
    if (lacksEnvironmentFile(kernel, this.unit)) {
      logMissing('to load environment files');
      logMissing("to run 'start' task");
      return this.enterFailed('resources');
    }
    const program = otherProgram(kernel, this.unit);
    if (program?.isMissing) {
      logMissing(`to locate executable ${program.path}`);
      logMissing(`at step EXEC spawning ${program.path}`);
      return this.exited('203/EXEC');
    }
    if (program)
      runtime.notice(
        'docker.service ExecStart',
        english`The unit always runs dockerd, even if it names another program.`,
      );
    return true;
  }

  /** Starts the daemon and returns whether it is now running. */
  private start(args: readonly string[], defaults: DaemonSettings = {}): boolean {
    const { runtime, kernel, disk } = this.system;
    this.log('systemd', `Starting ${DESCRIPTION}...`);
    this.args = args;
    this.processes.start(args);
    const settings = this.configure(defaults);
    if (typeof settings === 'string') {
      recordEvidence(runtime, rejection('daemon-config', settings));
      return this.fail(settings);
    }
    this.configureLog(settings);
    runtime.log('info', 'Starting up');
    const { detached } = this;
    if (detached && !detached.canReattach(settings)) {
      // The containers that `live-restore` left running can't continue with the new settings, so stop them first.
      this.stop();
      this.startAgain = true;
      return true;
    }
    const unusable = detached ? undefined : openDataRoot(kernel, disk, settings['data-root']);
    if (unusable) return this.fail(unusable);
    const daemon = detached ?? new Daemon(this.system, settings);
    const failure = this.listen(daemon, settings) ?? (detached ? undefined : daemon.start());
    if (failure !== undefined) return this.fail(failure);
    detached?.reattach(settings);
    this.detached = undefined;
    this.daemon = daemon;
    runtime.log('info', 'Daemon has completed initialization');
    for (const host of socketConfig(settings).hosts)
      runtime.log('info', `API listen on ${host.replace(/^\w+:\/\//, '') || '/run/docker.sock'}`);
    this.enter('active');
    this.log('systemd', `Started ${DESCRIPTION}.`);
    this.system.started();
    return true;
  }

  private configure(defaults: DaemonSettings): DaemonSettings | string {
    const { kernel, runtime } = this.system;
    // Skip parsing if dockerd has only its default flags, no variables, and an empty or missing daemon.json.
    // The browser downloads the parser's code lazily, and a new node shouldn't have to wait for that download to
    // boot.
    const isPlain = this.args.join(' ') === DEFAULT_ARGUMENTS && Object.keys(defaults).length === 0;
    if (isPlain && readHostFile(kernel, CONFIG_FILE) === '') return defaults;
    const loaded = loadSettings(kernel, this.args);
    if (typeof loaded === 'string') return loaded;
    const invalid = minimumApiError(defaults, loaded, releaseOf(this.system.disk.engineVersion));
    if (invalid) return invalid;
    const settings = { ...defaults, ...loaded };
    const [error] = startErrors(settings);
    if (error) return `failed to start daemon: ${error}`;
    raiseNotices(runtime, settings);
    return settings;
  }

  private configureLog(settings: DaemonSettings): void {
    const { journal } = this.system;
    journal.level = settings.debug ? 'debug' : (settings['log-level'] ?? 'info').toLowerCase();
    journal.isJson = settings['log-format'] === 'json';
  }

  /** Opens the API and metrics sockets. Returns an error message if that fails. */
  private listen(daemon: Daemon, settings: DaemonSettings): string | undefined {
    const { kernel, stack, runtime } = this.system;
    const config = socketConfig(settings);
    this.listeners = new ApiListeners(kernel, stack, daemon);
    for (const { host, text } of openWarnings(config)) runtime.log('warning', text, { host });
    const failure = this.listeners.loadCertificates(config) ?? this.listeners.open(config);
    if (failure !== undefined || config.metrics === '') return failure;
    this.metrics = new ApiListeners(kernel, stack, daemon.metrics());
    return this.metrics
      .open({ ...config, hosts: [`tcp://${config.metrics}`], tls: undefined })
      ?.replace('failed to load listeners: ', '');
  }

  /** Handles SIGHUP. An invalid file is logged, and the daemon keeps its settings. */
  private reload({ engine: { core } }: Daemon): void {
    const { kernel, runtime } = this.system;
    runtime.log('info', 'Got signal to reload configuration');
    const loaded = loadSettings(kernel, this.args);
    if (typeof loaded === 'string')
      return runtime.log('error', 'Error reloading configuration', { error: loaded });
    core.settings = { ...core.settings, ...reloadable(loaded) };
    raiseNotices(runtime, core.settings);
    this.configureLog(core.settings);
    core.events.publish('daemon', 'reload', core.disk.engineId, { name: core.name });
    runtime.log('info', 'Reloaded configuration');
  }

  private exit(): void {
    this.processes.stop();
    this.listeners?.close();
    this.metrics?.close();
    this.daemon = this.listeners = this.metrics = undefined;
  }

  private fail(why: string): false {
    this.exit();
    for (const line of why.split(/\n+/)) this.log('dockerd', line);
    return this.exited(why.startsWith('panic: ') ? PANICKED : '1/FAILURE');
  }

  private exited(status: string): false {
    this.log('systemd', `docker.service: Main process exited, code=exited, status=${status}`);
    return this.enterFailed('exit-code');
  }

  private enterFailed(result: ServiceState['result']): false {
    this.result = result;
    this.log('systemd', `docker.service: Failed with result '${result}'.`);
    this.log('systemd', `Failed to start ${DESCRIPTION}.`);
    this.enter('failed');
    this.system.outbox.put({ kind: 'power', on: false });
    return false;
  }

  /**
   * Sends SIGTERM to dockerd: containers stop, and the managers are not notified (rule 2 in
   * e2e/recordings/timing/README.md). With `mayDetach`, `live-restore` leaves the containers running.
   */
  stop(mayDetach = false): void {
    this.processes.cancelRestart();
    this.hasCrashed = false;
    this.daemon ??= this.detached;
    if (!this.daemon || this.stopping) return;
    this.stopping = true;
    this.log('systemd', `Stopping ${DESCRIPTION}...`);
    this.system.runtime.log('info', "Processing signal 'terminated'");
    this.detached = mayDetach && this.daemon.detach() ? this.daemon : undefined;
    if (this.detached) this.done();
    else this.daemon.stop(this);
  }

  /** Handles a panic of the running daemon. Differs: its containers stop with it. */
  crash(text: string): void {
    this.log('dockerd', text);
    this.stopping = this.hasCrashed = true;
    this.daemon!.stop(this);
  }

  /** Called when systemd has restarted a crashing daemon too often. */
  giveUp(): void {
    this.log('systemd', 'docker.service: Start request repeated too quickly.');
    this.enterFailed('exit-code');
  }

  /** Called when the daemon has stopped all containers and exited. */
  done(): void {
    this.exit();
    this.stopping = false;
    if (this.hasCrashed) {
      this.exited(PANICKED);
      this.processes.restartAfterCrash();
    } else {
      this.log('systemd', 'docker.service: Deactivated successfully.');
      this.log('systemd', `Stopped ${DESCRIPTION}.`);
      this.enter('inactive');
    }
    this.system.stopped();
    const again = this.startAgain || this.waiting.some(({ action }) => action === 'restart');
    this.startAgain = false;
    const started = again ? this.startUnit() : true;
    if (this.stopping) return;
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
    switch (action) {
      case 'run':
        return this.run(request.args, token);
      case 'install':
        return this.install(request.program, request.version, token);
      case 'start':
      case 'restart':
      case 'stop':
      case 'wait':
        return this.change(action, token);
      case 'reload':
        if (this.daemon) this.reload(this.daemon);
        return this.answer(token, this.daemon !== undefined);
      case 'dump-stacks':
        dumpStacks(this.system.kernel);
        break;
      case 'reload-files':
        this.loadUnit();
        break;
      case 'enable':
      case 'disable':
        this.system.disk.isDockerEnabled = action === 'enable';
        break;
      case 'reset-failed':
        if (this.active === 'failed') this.enter('inactive');
        break;
      case 'show':
    }
    this.answer(token, true);
  }

  private change(action: 'start' | 'restart' | 'stop' | 'wait', token: number): void {
    if (action === 'start' || (action === 'restart' && !this.daemon)) {
      const started = this.startUnit();
      if (!this.stopping) return this.answer(token, started);
    } else if (!this.daemon) {
      if (action === 'stop') this.processes.cancelRestart();
      return this.answer(token, true);
    }
    this.waiting.push({ token, action: action === 'start' ? 'restart' : action });
    if (action !== 'wait') this.stop(true);
  }

  /** Runs `dockerd` by hand; the response contains only the output of this run. */
  private run(args: readonly string[], token: number): void {
    const { journal, kernel } = this.system;
    const settings = loadSettings(kernel, args);
    if (typeof settings === 'string') return this.answer(token, false, { exitText: settings });
    if (settings.validate) return this.answer(token, true, { exitText: 'configuration OK' });
    if (this.daemon) {
      const exitText = `failed to start daemon, ensure docker is not running or delete /var/run/docker.pid: process with PID ${journal.pid} is still running`;
      return this.answer(token, false, { exitText });
    }
    if (settings.hosts?.some((host) => host.startsWith('fd://')))
      return this.answer(token, false, { exitText: NO_SOCKETS });
    const before = journal.last;
    const done = this.start(args);
    this.answer(token, done, {
      journal: journal.after(before).filter(({ program }) => program === 'dockerd'),
    });
  }

  /** Installs the package's files. A running daemon keeps its version until it is restarted. */
  private install(program: 'engine' | 'client', version: string, token: number): void {
    const { disk, kernel } = this.system;
    if (program === 'engine') disk.engineVersion = version;
    else for (const tool of clientTools(version)) installTool(kernel, tool);
    this.answer(token, true);
  }

  private answer(token: number, done: boolean, more: Partial<ServiceState> = {}): void {
    const state: ServiceState = {
      done,
      active: this.active,
      result: this.result,
      sinceUs: this.sinceUs,
      version: this.system.disk.engineVersion,
      isCurrent: this.system.disk.config.isCurrent,
      stale: JSON.stringify(this.unit) !== JSON.stringify(readUnit(this.system.kernel)),
      enabled: this.system.disk.isDockerEnabled,
      pid: this.daemon ? this.system.journal.pid : 0,
      files: this.unit.files,
      commands: this.commands,
      environment: assignmentsOf(this.unit),
      journal: this.system.disk.journal.filter(({ program }) => program !== 'kernel').slice(-10),
      ...more,
    };
    this.system.kernel.answer(token, state);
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
