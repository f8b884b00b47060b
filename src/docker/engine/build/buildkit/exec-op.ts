/**
 * Execution of RUN: a process with its own namespaces, but not a container that `docker ps` would show
 * (moby/buildkit `executor/runcexecutor`, `solver/llbsolver/ops/exec.go`).
 */
import {
  MILLISECOND_US,
  NO_BYTES,
  decodeUtf8,
  encodeUtf8,
  type Wakeable,
} from '../../../../lib/base/index.ts';
import { NOTICES, recordEvidence, rejection, isApiError } from '../../../../api/index.ts';
import { RUN_FAILED } from '../../../../api/versions/index.ts';
import {
  describeExec,
  SysError,
  type Cgroup,
  type MountNamespace,
  type Namespaces,
  type TerminalRegistry,
} from '../../../../linux/kernel/index.ts';
import { startAsRunc } from '../../background.ts';
import { environmentOf, findCommand } from '../../containers/command.ts';
import { errnoWords } from '../../errno-words.ts';
import { defaultHostConfig } from '../../containers/host-config.ts';
import { privilegesOf } from '../../containers/privileges.ts';
import { Stdio, type StdioOwner } from '../../containers/stdio.ts';
import { makeWorkingDir } from '../../containers/working-dir.ts';
import type { UnionFs } from '../../files/union-fs.ts';
import { freezeUpper, layerLimitError } from '../../files/upper-tree.ts';
import { newId } from '../../ids.ts';
import { BuildFailure } from '../dockerfile/failure.ts';
import { execUser, type ExecUser } from './exec-user.ts';
import type { ExecOperation } from './llb.ts';
import { BUILD_INIT_LAYER, Mounter, type MountedStep } from './mounter.ts';
import { SecretFetch, type FetchedSecret, type SecretTaker } from './secret-fetch.ts';
import { Snapshot } from './snapshot.ts';
import type { StepHost } from './step-host.ts';
import { EMPTY_RESULT, inheritedNotes, type StepWork, type Vertex } from './vertex.ts';
import { RunNotes } from '../../placeholders/build-steps.ts';

/** Startup time for the sandbox, mounts and runc. */
const START_US = 260 * MILLISECOND_US;
/** Time from process exit until its layer is committed. */
const COMMIT_US = 60 * MILLISECOND_US;
/** How often a step that waits for a locked cache mount tries again. */
const LOCK_RETRY_US = 100 * MILLISECOND_US;
const HOSTNAME = 'buildkitsandbox';

/** Generates /etc/hosts for a RUN step (`makeHostsFile`). The contents are the same in every network mode. */
function hostsFile(extra: readonly string[]): string {
  const own = `127.0.0.1\tlocalhost ${HOSTNAME}\n::1\tlocalhost ip6-localhost ip6-loopback\n`;
  return own + extra.map((line) => `${line.replace(/^([^:]*):(.*)$/, '$2\t$1')}\n`).join('');
}

export class ExecWork implements StepWork, MountedStep, SecretTaker, StdioOwner, Wakeable {
  readonly solver: StepHost;
  readonly vertex: Vertex;
  readonly op: ExecOperation;
  readonly id: string;
  private fs: UnionFs | undefined;
  private pid: number | undefined;
  readonly cgroup: Cgroup;
  private exitCode = 0;
  private networked = false;
  private readonly run: RunNotes;
  private secrets: readonly FetchedSecret[] = [];

  constructor(solver: StepHost, vertex: Vertex, op: ExecOperation) {
    this.solver = solver;
    this.vertex = vertex;
    this.op = op;
    this.id = newId(solver.core.ids);
    this.run = new RunNotes(solver.core, this.id, op.args);
    const { rootCgroup, cgroupVersion } = solver.core.kernel;
    this.cgroup = rootCgroup.descendant(
      cgroupVersion === 2
        ? ['system.slice', `system.slice:docker:${this.id}`]
        : ['docker', 'buildkit', this.id],
    );
    this.cgroup.isBuildStep = true;
    this.cgroup.container = this.id;
  }

  /** The IDs of the cache mounts that the step's process is using. */
  get heldCaches(): string[] {
    if (this.pid === undefined) return [];
    return this.op.mounts.flatMap(({ kind, id }) => (kind === 'cache' ? id : []));
  }

  begin(): void {
    this.vertex.work = this;
    new SecretFetch(this).begin();
  }

  /** Called when all secrets have arrived, or a required one is missing. */
  secretsFetched(secrets: readonly FetchedSecret[] | string): void {
    if (this.vertex.work !== this) return;
    if (typeof secrets === 'string') return this.solver.fail(this.vertex, secrets);
    this.secrets = secrets;
    this.solver.core.runtime.setTimer(START_US, this, 'start');
  }

  wake(tag: string, data: unknown): void {
    if (this.vertex.work !== this) return;
    if (tag === 'start') this.start();
    else if (tag === 'ended') this.finish();
    else this.solver.completeWritten(this.vertex, data as Snapshot);
  }

  // --- start

  private start(): void {
    const { solver, op } = this;
    const held = solver.heldCaches();
    const busy = op.mounts.filter(({ kind, id }) => kind === 'cache' && held.includes(id));
    if (busy.some(({ sharing }) => sharing === 'locked')) {
      solver.core.runtime.setTimer(LOCK_RETRY_US, this, 'start');
      return;
    }
    if (busy.some(({ sharing }) => sharing === 'private'))
      solver.core.runtime.notice('RUN --mount sharing=private', NOTICES.privateCache);
    const fs = solver.open(this.vertex.inputs[0]?.result ?? EMPTY_RESULT, BUILD_INIT_LAYER);
    this.fs = fs;
    const user = execUser(fs, op.user);
    if (typeof user === 'string') return this.failed(user, rejection('no-user', op.user));
    try {
      this.startProcess(fs, user);
    } catch (error) {
      if (error instanceof BuildFailure) return this.failed(error.message);
      if (!(error instanceof SysError)) throw error;
      this.runcFailed(errnoWords(error.errno));
    }
  }

  private failed(reason: string, evidence = rejection('step-failed', this.id)): void {
    this.fs?.release();
    this.cgroup.remove();
    this.leaveNetwork();
    const words = this.solver.core.inRelease(RUN_FAILED);
    this.solver.fail(this.vertex, words(this.op.args, reason), '', evidence);
  }

  /** Fails a RUN step whose process couldn't start, and prints runc's error in the step's output. */
  private runcFailed(reason: string): void {
    this.say(`runc run failed: unable to start container process: ${reason}\n`);
    this.failed('exit code: 1');
  }

  private say(text: string): void {
    this.solver.log(this.vertex, 2, encodeUtf8(text));
  }

  private startProcess(fs: UnionFs, user: ExecUser): void {
    const { solver, op } = this;
    const { kernel } = solver.core;
    const pids = kernel.newPidNamespace();
    const mounter = new Mounter(this, fs, pids, this.secrets);
    const net = this.joinNetwork(mounter);
    const { namespace, terminals } = mounter.mountAll();
    makeWorkingDir(fs, op.cwd);
    const env = this.environment(user.home);
    const zero = op.args.some((word) => word.includes('\0'));
    if (zero) {
      this.say(`exec ${op.args[0]!}: invalid argument\n`);
      return this.failed('exit code: 1');
    }
    const path = findCommand(kernel, namespace, op.args[0]!, env, op.cwd);
    if (typeof path !== 'string') {
      const fact = describeExec(kernel.walker(namespace), op.args, env, op.cwd);
      recordEvidence(kernel.runtime, fact, { container: this.id });
      const excuse = this.run.excuse(inheritedNotes(this.vertex));
      if (excuse === undefined) return this.runcFailed(path.reason);
      this.say(`${path.reason}\n${excuse}`);
      return this.streamsEnded();
    }
    const own = kernel.namespaces;
    const namespaces: Namespaces = {
      mnt: namespace,
      pid: pids,
      net,
      uts: kernel.newUtsNamespace(HOSTNAME),
      ipc: kernel.newIpcNamespace(),
      user: own.user,
      cgroup: kernel.cgroupVersion === 2 ? kernel.newCgroupNamespace(this.cgroup) : own.cgroup,
    };
    this.launch(fs, path, env, user, namespaces, terminals);
  }

  private launch(
    fs: UnionFs,
    path: string,
    env: Record<string, string>,
    user: ExecUser,
    namespaces: Namespaces & { mnt: MountNamespace },
    terminals: TerminalRegistry,
  ): void {
    const { kernel } = this.solver.core;
    const stdio = new Stdio(this);
    const options = { tty: false, stdin: false, cols: 80, rows: 24, terminals };
    this.pid = startAsRunc(kernel, {
      path,
      argv: [...this.op.args],
      env,
      cwd: this.op.cwd,
      ...privilegesOf(this.solver.core, fs, { ...defaultHostConfig(), ...this.op.resources }, user),
      namespaces,
      stdio: stdio.open(kernel, options),
      cgroup: this.cgroup,
      listener: stdio,
    });
  }

  private environment(home: string): Record<string, string> {
    // An optional secret that is missing still sets its variable.
    const secrets = this.op.mounts.flatMap((mount) => {
      const data = this.secrets.find((secret) => secret.mount === mount)?.data ?? NO_BYTES;
      return mount.env === undefined ? [] : `${mount.env}=${decodeUtf8(data)}`;
    });
    const env = environmentOf([...this.op.env, ...this.op.proxy, ...secrets]);
    return { ...env, HOME: env['HOME'] ?? home };
  }

  private joinNetwork(mounter: Mounter): Namespaces['net'] {
    const { core } = this.solver;
    const { network, extraHosts } = this.op;
    mounter.hosts = hostsFile(extraHosts);
    if (network === 'host') return core.kernel.namespaces.net;
    const refused = core.networks.addContainer({
      containerId: this.id,
      quiet: true,
      name: this.id,
      hostname: HOSTNAME,
      domainname: '',
      endpoints: {},
      networkMode: network === 'none' ? 'none' : 'default',
      exposedPorts: [],
      portBindings: {},
      publishAllPorts: false,
      links: [],
      dns: [],
      dnsSearch: [],
      dnsOptions: [],
      extraHosts,
    });
    if (refused) throw new BuildFailure(refused.message);
    this.networked = true;
    const sandbox = core.networks.startContainer(this.id);
    if (isApiError(sandbox)) throw new BuildFailure(sandbox.message);
    mounter.resolvConf = sandbox.resolvConf ?? mounter.resolvConf;
    return core.stack.namespaceOf(sandbox.namespace);
  }

  private leaveNetwork(): void {
    if (!this.networked) return;
    this.networked = false;
    this.solver.core.networks.stopContainer(this.id);
    this.solver.core.networks.removeContainer(this.id);
  }

  // --- events from the RUN step's process

  streamOutput(stream: 'stdout' | 'stderr', data: Uint8Array): void {
    this.run.read(data);
    this.solver.log(this.vertex, stream === 'stdout' ? 1 : 2, data);
  }

  processEnded(exitCode: number): void {
    this.exitCode = exitCode;
  }

  streamsEnded(): void {
    this.cgroup.remove();
    this.pid = undefined;
    this.leaveNetwork();
    this.solver.core.runtime.setTimer(0, this, 'ended');
  }

  private finish(): void {
    if (this.exitCode !== 0) {
      const excuse = this.run.excuse(inheritedNotes(this.vertex));
      if (excuse === undefined) return this.failed(`exit code: ${this.exitCode}`);
      this.say(excuse);
    }
    const tooLarge = layerLimitError(this.fs!.root.upper);
    if (tooLarge !== undefined) return this.failed(tooLarge);
    const snapshot = new Snapshot(freezeUpper(this.fs!.root.upper!));
    snapshot.notes = this.run.collect();
    this.fs!.release();
    this.solver.core.runtime.setTimer(COMMIT_US, this, 'written', snapshot);
  }

  cancel(): void {
    this.fs?.release();
    if (this.pid !== undefined) this.solver.core.kernel.signal(this.pid, 'KILL');
    else this.leaveNetwork();
  }
}
