/**
 * The clients' test environment: a served cluster, a folder with a build context, and a separate home
 * directory.
 */
import { spawn } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pluginOf } from './found.ts';
import type { ClientStep } from './steps.ts';

/** Timeout, long enough for a build on a busy computer. */
const PATIENCE_MS = 120_000;

const FILES: Readonly<Record<string, string>> = {
  'context/Dockerfile':
    'FROM alpine\nARG who=world\nWORKDIR /app\nCOPY a.txt sub ./\n' +
    'RUN echo "hi $who" > hi.txt\nCMD ["cat", "/app/hi.txt"]\n',
  'context/Failing': 'FROM alpine\nRUN exit 1\n',
  'context/Secret': 'FROM alpine\nRUN --mount=type=secret,id=s cat /run/secrets/s\n',
  'context/Cache':
    'FROM alpine AS tools\nARG who=world\nRUN --mount=type=cache,target=/c date >> /c/log; wc -l < /c/log > /n\n' +
    'FROM alpine\nARG who=world\nRUN echo "$who" > /who\nCOPY --from=tools /n /n\nCMD cat /n /who\n',
  'context/bake.hcl':
    'group "default" { targets = ["one", "two"] }\n' +
    'target "one" { tags = ["baked:1"] }\n' +
    'target "two" {\n  inherits = ["one"]\n  args = { who = "baker" }\n  tags = ["baked:2"]\n}\n',
  'context/a.txt': 'one\n',
  'context/sub/b.txt': 'two\n',
  'context/script': 'echo typed in $(pwd)\n',
  'context/stack.yaml':
    'version: "3.8"\nservices:\n  app:\n    image: nginx\n    secrets: [key]\n' +
    'secrets:\n  key:\n    external: true\n',
  'compose.yaml':
    'name: shop\nservices:\n  web:\n    image: nginx\n    ports: ["28081:80"]\n' +
    '  app:\n    build: context\n    command: sleep 300\n',
};

export interface Outcome {
  readonly step: string;
  /** The reason for the failure; undefined on success. */
  readonly why?: string | undefined;
}

interface Ended {
  readonly exit: number | null;
  readonly output: string;
}

export class Bench {
  readonly folder: string;
  private readonly port: number;

  private constructor(folder: string, port: number) {
    this.folder = folder;
    this.port = port;
  }

  static async open(port: number): Promise<Bench> {
    const folder = await mkdtemp(join(tmpdir(), 'drydock-clients-'));
    for (const sub of ['context/sub', 'out', 'home/.docker/cli-plugins'])
      await mkdir(join(folder, sub), { recursive: true });
    for (const [name, text] of Object.entries(FILES)) await writeFile(join(folder, name), text);
    return new Bench(folder, port);
  }

  close(): Promise<void> {
    return rm(this.folder, { recursive: true, force: true });
  }

  /** Installs buildx as a Docker CLI plugin. */
  plugIn(buildx: string): Promise<void> {
    const path = join(this.folder, 'home/.docker/cli-plugins/docker-buildx');
    return writeFile(path, pluginOf(buildx), { mode: 0o755 });
  }

  /** Installs the plugin for `docker compose`, which other tools such as Testcontainers call. */
  plugInCompose(compose: string): Promise<void> {
    return symlink(compose, join(this.folder, 'home/.docker/cli-plugins/docker-compose'));
  }

  private fill(text: string): string {
    const { folder } = this;
    return text
      .replace('@OUT@', join(folder, 'out'))
      .replaceAll('@CONTEXT@', join(folder, 'context'));
  }

  async take(program: string, step: ClientStep): Promise<Outcome> {
    const { cmd, says, fails = false } = step;
    const shown = cmd.replace(/@(\w+)@/g, '$1');
    const words = [...cmd.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, word]) => quoted ?? word!);
    const args = words.map((word) => this.fill(word));
    const stdin = step.stdin === undefined ? '' : await readFile(this.fill(step.stdin), 'utf8');
    const { exit, output } =
      step.port === undefined
        ? await this.run(program, args, step.env ?? {}, stdin)
        : await page(step.port);
    const last = output.trim().split('\n').slice(-3).join(' / ');
    if ((exit !== 0) !== fails)
      return { step: shown, why: `exit ${exit ?? 'on timeout'}: ${last}` };
    if (says && !says.test(output))
      return { step: shown, why: `output doesn't match ${says}: ${last}` };
    return { step: shown };
  }

  /** Runs a program that prints one line per step: `ok STEP` or `failed STEP: WHY`. */
  async report(program: string, args: readonly string[], script: string, cwd: string) {
    const { exit, output } = await this.run(program, args, {}, this.fill(script), cwd);
    const outcomes = output.split('\n').flatMap((line): Outcome[] => {
      const [, word, step = '', why] = /^(ok|failed) ([^:]+)(?:: (.*))?$/.exec(line) ?? [];
      if (word === undefined) return [];
      return [{ step, why: word === 'ok' ? undefined : (why ?? 'no reason given') }];
    });
    if (exit !== 0) outcomes.push({ step: 'to the end', why: output.trim().slice(-300) });
    return outcomes;
  }

  private run(
    program: string,
    args: readonly string[],
    more: Readonly<Record<string, string>>,
    stdin = '',
    cwd = this.folder,
  ): Promise<Ended> {
    const env = {
      PATH: process.env['PATH'],
      HOME: join(this.folder, 'home'),
      DOCKER_HOST: `tcp://127.0.0.1:${this.port}`,
      ...more,
    };
    return new Promise((resolve) => {
      const child = spawn(program, args, { env, cwd, timeout: PATIENCE_MS, killSignal: 'SIGKILL' });
      let output = '';
      child.stdout.on('data', (data: Buffer) => (output += data.toString()));
      child.stderr.on('data', (data: Buffer) => (output += data.toString()));
      child.on('error', (error) => resolve({ exit: null, output: error.message }));
      child.on('close', (exit) => resolve({ exit, output }));
      child.stdin.on('error', () => undefined);
      child.stdin.end(stdin);
    });
  }
}

async function page(port: number): Promise<Ended> {
  try {
    const answer = await fetch(`http://localhost:${port}/`);
    return { exit: answer.ok ? 0 : 1, output: await answer.text() };
  } catch (error) {
    return { exit: 1, output: String(error) };
  }
}
