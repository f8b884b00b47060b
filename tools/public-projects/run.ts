/** One project's trial: starts it on a new simulated node, and checks its containers and ports. */
import { lstatSync, readFileSync, readlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { newMachine } from '../projects/play.ts';
import type { Project } from './find.ts';
import { APP, failed, probePort, quoted, type Shell, type Verdict } from './probe.ts';

export interface Trial {
  /** Commands that the project's instructions tell the user to run first. */
  readonly setup?: string;
  /** The port of a Dockerfile project, if its first EXPOSE doesn't name it. */
  readonly port?: number;
  /** Container ports on which nothing listens on real Docker either. */
  readonly unusedPorts?: readonly number[];
  /** The name under which the project's reverse proxy serves the app. */
  readonly host?: string;
  readonly cpuSeconds: number;
  readonly log: (text: string) => void;
}

interface Container {
  readonly Name: string;
  readonly RestartCount: number;
  readonly State: { Status: string; ExitCode: number; Health?: { Status: string } };
  readonly HostConfig: { PortBindings: object | null };
  readonly NetworkSettings: { Ports: Record<string, { HostPort: string }[] | null> | null };
}

const HOUR_US = 3_600_000_000;
const PLACEHOLDER = /\bplaceholder: .*|not simulated: .* only as a placeholder/;

function errorIn(output: string): string {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  const error = lines.findLast((line) => /not simulated|error|fail|denied/i.test(line));
  return (error ?? lines.at(-1) ?? '').trim().slice(0, 240);
}

function newNode(root: string, { name, files }: Project, { cpuSeconds, log }: Trial): Shell {
  const cluster = newMachine();
  const before = process.cpuUsage();
  for (const file of files) {
    const from = join(root, file);
    const to = `/root/${file}`;
    const stat = lstatSync(from);
    if (stat.isSymbolicLink()) {
      const link = `ln -s ${quoted(readlinkSync(from))} ${quoted(to)}`;
      cluster.exec('node1', `mkdir -p ${quoted(dirname(to))}; ${link}`);
    } else cluster.writeFile('node1', to, new Uint8Array(readFileSync(from)), stat.mode & 0o777);
  }
  let windows = 0;
  const isLate = () => ++windows % 16 === 0 && process.cpuUsage(before).user > cpuSeconds * 1e6;
  return (command) => {
    const run = cluster.startExec('node1', `cd /root/${quoted(name)}; { ${command}\n} 2>&1`);
    cluster.runUntil(() => run.exitCode !== undefined || isLate(), HOUR_US);
    if (!command.includes('inspect')) log(`$ ${command}\n${run.stdout.slice(-100_000)}\n`);
    if (run.exitCode === undefined) throw new Error(`time limit reached in: ${command}`);
    return { exitCode: run.exitCode, text: run.stdout };
  };
}

function start(shell: Shell, { isCompose }: Project, { port }: Trial) {
  if (isCompose) return shell('docker compose up -d --build');
  const exposed = /^EXPOSE\s+(\d+)/im.exec(shell('cat Dockerfile').text)?.[1];
  return shell(`docker build -t app . && docker run -d -p 8000:${port ?? exposed ?? 80} app`);
}

function containersOf(shell: Shell): Container[] {
  const { exitCode, text } = shell('docker inspect $(docker ps -aq)');
  return exitCode === 0 ? (JSON.parse(text) as Container[]) : [];
}

function checkContainer(shell: Shell, now: Container, earlier: Container | undefined): Verdict {
  const { Status, ExitCode, Health } = now.State;
  const name = now.Name.slice(1);
  const logs = shell(`docker logs ${name}`).text;
  const fails = (state: string) => failed(`${name} ${state}: ${errorIn(logs)}`);
  const hasPorts = Object.keys(now.HostConfig.PortBindings ?? {}).length > 0;
  const isFinishedJob = Status === 'exited' && ExitCode === 0 && !hasPorts;
  if (Status !== 'running' && !isFinishedJob) return fails(`${Status} (${ExitCode})`);
  if (now.RestartCount !== earlier?.RestartCount) return fails('keeps restarting');
  if (Status === 'running' && Health?.Status === 'unhealthy') return fails('is unhealthy');
  const label = PLACEHOLDER.exec(logs)?.[0];
  if (label !== undefined) return { result: 'placeholder', reason: label.slice(0, 160) };
  // Look for a crash in the logs, because a file watcher such as nodemon keeps the container running after one.
  return /app crashed.*\s*$/.test(logs) ? fails('crashed') : APP;
}

function checkPorts(shell: Shell, { NetworkSettings }: Container, trial: Trial): Verdict[] {
  return Object.entries(NetworkSettings.Ports ?? {}).flatMap(([target, bindings]) => {
    const ports = new Set(target.endsWith('/tcp') ? bindings?.map((b) => Number(b.HostPort)) : []);
    return [...ports]
      .filter(() => !trial.unusedPorts?.includes(parseInt(target)))
      .map((port) => {
        const verdict = probePort(shell, port, parseInt(target), trial.host);
        return { ...verdict, reason: `port ${port}: ${verdict.reason}` };
      });
  });
}

export function runProject(root: string, project: Project, trial: Trial): Verdict {
  const shell = newNode(root, project, trial);
  shell('chaos placeholder on');
  if (trial.host !== undefined) shell(`echo 127.0.0.1 ${trial.host} >> /etc/hosts`);
  if (trial.setup !== undefined) shell(trial.setup);
  const up = start(shell, project, trial);
  if (up.exitCode !== 0 && project.isCompose) shell('docker compose logs');
  if (up.exitCode !== 0) return failed(`not up: ${errorIn(up.text)}`);
  shell('sleep 60');
  const earlier = new Map(containersOf(shell).map((each) => [each.Name, each]));
  const ports = [...earlier.values()].flatMap((each) => checkPorts(shell, each, trial));
  shell('sleep 40');
  shell('chaos limits --used'); // Adds the notices to the log.
  const containers = containersOf(shell);
  if (containers.length === 0) return failed('no containers');
  const states = containers.map((each) => checkContainer(shell, each, earlier.get(each.Name)));
  const skipped = PLACEHOLDER.exec(up.text)?.[0];
  const verdicts = [...states, ...ports];
  if (skipped !== undefined) verdicts.push({ result: 'placeholder', reason: skipped });
  const first = (result: Verdict['result']) => verdicts.find((each) => each.result === result);
  return first('failed') ?? first('placeholder') ?? APP;
}
