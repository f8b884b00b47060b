/**
 * Adapter that lets lab verification run on a real cluster, by typing a lab's commands into its terminals.
 */
import { setTimeout } from 'node:timers/promises';
import type { IPty } from '@lydell/node-pty';
import type { LabCluster, LabTerminal } from '../../labs/writing.ts';
import { writeFile } from '../../backend/engine/look.ts';
import type { ManagedCluster } from '../../backend/cluster/cluster.ts';
import { ShellMarks } from '../../backend/server/shell-marks.ts';
import { CommandLog } from '../../sim/loop/index.ts';

const TRY_MS = 50;

class RealTerminal implements LabTerminal {
  readonly shell: IPty;
  readonly marks: ShellMarks;
  text = '';
  closed = false;

  constructor(shell: IPty, marks: ShellMarks) {
    this.shell = shell;
    this.marks = marks;
    shell.onData((data) => (this.text += marks.take(data)));
    shell.onExit(() => (this.closed = true));
  }
}

/**
 * Adapts a cluster of real engines for running labs. The lab's timeouts are multiplied by `slowness`, because
 * the host may be busy.
 */
export function realMachines(cluster: ManagedCluster, slowness = 2): LabCluster {
  const now = () => (performance.now() * 1000) / slowness;
  // As in the lab guide, scripts run with a terminal's environment, so they can call `chaos`.
  const { variable } = cluster.pageProxy.admit({
    chaos: (line) => cluster.break(line),
    edit: () => {},
  });
  const run = async (node: string, command: string, timeoutUs = 60_000_000) => {
    const timeoutMs = (timeoutUs / 1000) * slowness;
    const line = ['env', variable, 'sh', '-c', command];
    const answer = await cluster.machine(node)!.execute(line, { timeoutMs });
    const { code, stdout, stderr } = answer;
    return { stdout: stdout.toString(), stderr, exitCode: code < 0 ? undefined : code };
  };
  const runUntil = async (condition: () => boolean, limitUs: number) => {
    const end = now() + limitUs;
    while (!condition()) {
      if (now() >= end) return false;
      await setTimeout(TRY_MS);
    }
    return true;
  };
  const log = new CommandLog();
  let lastInput = 0;
  const marksOf = (node: string) =>
    new ShellMarks(variable.slice(-12), (id, pid, event) =>
      log.add(id, { at: Date.now() * 1000, node, pid, event }),
    );
  return {
    get now() {
      return now();
    },
    get nodes() {
      return cluster.nodes.map(({ name }) => name);
    },
    runFor: (us) => setTimeout(us / 1000),
    runUntil,
    openTerminal: (node, cols, rows) =>
      new RealTerminal(cluster.machine(node)!.openTerminal(cols, rows, variable), marksOf(node)),
    type: (terminal, data) => {
      const { shell, marks } = terminal as RealTerminal;
      if (data.includes('\r')) marks.input = ++lastInput;
      shell.write(data);
    },
    hidesRequests: true,
    commands: () => log.all(),
    exec: run,
    attempt: run,
    writeFile: (node, path, text) =>
      writeFile(cluster.machine(node), path, Buffer.from(text), 0o644),
    chaos: (line) => cluster.break(line),
    requests: () => cluster.requests(),
    screen: (node) => cluster.screens().find(({ name }) => name === node)!,
  };
}
