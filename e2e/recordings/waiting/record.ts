/** Records both tables from the real programs on the PATH. Each cell gets a new network namespace. */
import { execSync, spawn, type ChildProcess } from 'node:child_process';
import { closeSync, cpSync, mkdtempSync, openSync, readFileSync } from 'node:fs';
import { rmSync, writeFileSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { BUILD_GO, TABLES, WAITING_FOLDER } from '../../../tools/conformance/waiting-tables.ts';
import type { Cell, Place, Started } from '../../../tools/conformance/waiting-tables.ts';

const folder = mkdtempSync(join(tmpdir(), 'waiting-'));
/** No proxy settings reach the programs. */
const env = { PATH: process.env['PATH'], HOME: folder, GOTOOLCHAIN: 'local', GOPROXY: 'off' };
let logs = 0;

class Namespace implements Place {
  private readonly children: ChildProcess[] = [];

  async open(): Promise<void> {
    const holder = this.spawn(
      'unshare',
      '-n',
      'sh',
      '-c',
      'ip link set lo up && echo up && sleep 99',
    );
    await this.until(() => holder.output() === 'up\n', 10);
    if (holder.output() !== 'up\n') throw new Error(`No network namespace: ${holder.output()}`);
  }

  start([, command]: readonly [string, string]): Started {
    const holder = String(this.children[0]!.pid);
    return this.spawn('nsenter', '-n', '-t', holder, 'sh', '-c', `exec ${command}`);
  }

  async until(condition: () => boolean, seconds: number): Promise<void> {
    const end = this.seconds() + seconds;
    while (!condition() && this.seconds() < end) await sleep(20);
  }

  seconds(): number {
    return performance.now() / 1000;
  }

  close(): void {
    for (const { pid, exitCode, signalCode } of this.children)
      if (pid && exitCode === null && signalCode === null) process.kill(-pid, 'SIGKILL');
  }

  private spawn(program: string, ...args: string[]): Started {
    // nginx opens /dev/stdout, which fails on the sockets that Node uses as pipes.
    const path = join(folder, `${logs++}.log`);
    const log = openSync(path, 'a');
    const stdio = ['ignore' as const, log, log];
    const child = spawn(program, args, { cwd: folder, env, stdio, detached: true });
    closeSync(log);
    this.children.push(child);
    return {
      output: () => readFileSync(path, 'utf8'),
      exitCode: () =>
        child.signalCode
          ? 128 + constants.signals[child.signalCode]
          : (child.exitCode ?? undefined),
      terminate: () => void child.kill('SIGTERM'),
    };
  }
}

async function record(play: (place: Place) => Promise<Cell>): Promise<Cell> {
  const namespace = new Namespace();
  try {
    await namespace.open();
    const cell = await play(namespace);
    if (String(cell['outcome']).startsWith('no result')) throw new Error(String(cell['outcome']));
    return cell;
  } finally {
    namespace.close();
  }
}

cpSync(join(WAITING_FOLDER, 'programs'), folder, { recursive: true });
execSync(BUILD_GO, { cwd: folder, env, stdio: 'inherit' });
for (const { name, rows, columns, play } of TABLES) {
  const texts: string[] = [];
  for (const row of rows) {
    const lines = await Promise.all(
      columns.map(async (column) => {
        const cell = await record((place) => play(place, row, column));
        return `    "${column}": ${JSON.stringify(cell)}`;
      }),
    );
    texts.push(`  "${row}": {\n${lines.join(',\n')}\n  }`);
    console.log(texts.at(-1));
  }
  writeFileSync(join(WAITING_FOLDER, `${name}.json`), `{\n${texts.join(',\n')}\n}\n`);
}
rmSync(folder, { recursive: true });
