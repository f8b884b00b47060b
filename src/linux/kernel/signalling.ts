/**
 * Signal delivery and actions. Models `kernel/signal.c`. Instead of running a handler in the middle of a
 * program, a caught signal interrupts the blocked call (EINTR) and stays pending until the program consumes
 * it with `sigpending`.
 */
import { capable } from './capabilities.ts';
import type { Kernel } from './kernel.ts';
import type { Process, ProcessGroup, Session } from './process.ts';
import { defaultAction } from './signals.ts';
import { SysError, type Signal } from './syscalls.ts';

export class Signalling {
  private readonly kernel: Kernel;

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  /** Signals a whole process group, as the terminal does. */
  toGroup(group: ProcessGroup, signal: Signal): void {
    for (const member of Array.from(group.members)) this.send(member, signal);
  }

  /**
   * Sends a signal. `sender` is undefined if it comes from the kernel or the Docker daemon. PID 1 of a namespace
   * ignores signals that it has no handler for, except KILL and STOP from an ancestor namespace.
   */
  send(process: Process, signal: Signal, sender?: Process): void {
    if (!process.isAlive) return;
    if (signal !== 'KILL') process.tracedBy?.signalled(process, signal);
    if (signal === 'CONT') this.resume(process);
    else if (defaultAction(signal) === 'stop') drop(process.heldSignals, 'CONT');
    const action = process.actions.get(signal) ?? 'default';
    const forced = signal === 'KILL' || signal === 'STOP';
    if (!forced && action === 'ignore') return;
    if (!forced && action === 'catch') {
      this.catch(process, signal);
      return;
    }
    if (process.isInit && !(forced && comesFromAbove(process, sender))) return;
    this.byDefault(process, signal);
  }

  private catch(process: Process, signal: Signal): void {
    if (!process.caught.includes(signal)) process.caught.push(signal);
    process.interrupt ??= signal;
    if (!process.isHeld) this.kernel.scheduler.interrupt(process);
  }

  private byDefault(process: Process, signal: Signal): void {
    switch (defaultAction(signal)) {
      case 'ignore':
      case 'continue':
        return;
      case 'stop':
        if (signal !== 'STOP' && this.isOrphaned(process.group)) return;
        this.stop(process, signal);
        return;
      default:
        // KILL terminates a stopped process immediately; other fatal signals wait until it is continued.
        if (process.stopped && signal !== 'KILL') {
          if (!process.heldSignals.includes(signal)) process.heldSignals.push(signal);
          return;
        }
        // As under cgroup v2, a fatal signal kills the process even if its cgroup is frozen.
        this.kernel.lifecycle.exit(process, { termSignal: signal });
    }
  }

  private stop(process: Process, signal: Signal): void {
    if (process.stopped) return;
    process.stopped = true;
    process.stopSignal = signal;
    process.report = { pid: 0, stopSignal: signal };
    this.notifyParent(process);
  }

  private resume(process: Process): void {
    if (!process.stopped) return;
    process.stopped = false;
    process.stopSignal = undefined;
    process.report = { pid: 0, continued: true };
    this.notifyParent(process);
    const held = process.heldSignals;
    process.heldSignals = [];
    for (const signal of held) this.send(process, signal);
    this.kernel.scheduler.release(process);
  }

  /** Notifies the parent of a child's state change: sends SIGCHLD and wakes waitpid. */
  notifyParent(process: Process): void {
    const { parent } = process;
    if (!parent || !parent.isAlive) return;
    this.send(parent, 'CHLD', process);
    parent.childWatchers?.wakeAll();
    if (parent.request?.call === 'waitpid') this.kernel.scheduler.wakeProcess(parent);
  }

  /**
   * Whether a process group is orphaned: no member has a parent in another group of the same session, so
   * nothing could continue it.
   */
  isOrphaned(group: ProcessGroup): boolean {
    for (const member of group.members) {
      const { parent } = member;
      if (!member.isAlive || !parent) continue;
      if (parent.group !== group && parent.session === group.session) return false;
    }
    return true;
  }

  leaderOf(session: Session): Process | undefined {
    const leader = this.kernel.findProcess(session.id);
    return leader?.isAlive && leader.session === session ? leader : undefined;
  }

  /**
   * kill(2): a positive target is a process, 0 the sender's group, -1 all but the sender and PID 1, otherwise
   * a group.
   */
  kill(sender: Process, target: number, signal: Signal | 0): void {
    const targets = this.targets(sender, target);
    if (targets.length === 0) throw new SysError('ESRCH');
    const allowed = targets.filter((process) => mayKill(sender, process));
    if (allowed.length === 0) throw new SysError('EPERM');
    if (signal === 0) return;
    for (const process of allowed) this.send(process, signal, sender);
  }

  private targets(sender: Process, target: number): Process[] {
    const namespace = sender.pid.namespace;
    if (target > 0) {
      const found = namespace.processes.get(target);
      return found ? [found] : [];
    }
    const visible = [...namespace.processes.values()];
    if (target === -1) return visible.filter((other) => other !== sender && !isOne(other, sender));
    const group = target === 0 ? sender.group : undefined;
    return visible.filter((other) =>
      group ? other.group === group : other.group.id.in(namespace) === -target,
    );
  }
}

function isOne(process: Process, viewer: Process): boolean {
  return process.pid.in(viewer.pid.namespace) === 1;
}

function mayKill(sender: Process, target: Process): boolean {
  if (sender.credentials.uid === target.credentials.savedUid) return true;
  if (sender.credentials.uid === target.credentials.uid) return true;
  return capable(sender.credentials, 'KILL');
}

/** True if the signal's sender is outside the PID namespace in which the target is PID 1. */
function comesFromAbove(target: Process, sender: Process | undefined): boolean {
  if (!target.pid.namespace.parent) return false;
  return !sender || sender.pid.in(target.pid.namespace) === 0;
}

function drop(list: Signal[], signal: Signal): void {
  const at = list.indexOf(signal);
  if (at >= 0) list.splice(at, 1);
}
