/**
 * The harness of the online tests: the servers of internet.ts, a backend, and commands on its nodes. It runs only
 * inside sandbox.sh.
 */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { Access } from '../../../src/backend/server/access.ts';
import { endBackend, startProgram, type OwnBackend } from '../../../tools/real/own-backend.ts';
import { openPage, prompt, rows, type } from '../../helpers/terminal.ts';
import { CERTIFICATE, FAULT, REQUESTS, STATE } from './places.ts';

export const BACKEND_FLAGS = ['--state', STATE, '--sessions', '3'];
export const BACKEND = [process.execPath, 'src/backend/main.ts', ...BACKEND_FLAGS];
export const TRUST = { SSL_CERT_FILE: CERTIFICATE };
/** The prefix of a command that runs beside the servers. */
export const ON_INTERNET = ['nsenter', '-t', process.env['DRYDOCK_INTERNET'] ?? '', '-n'];
export const COMMAND_MS = 600_000;

let latest: OwnBackend | undefined;

/** Runs the servers for a file's tests, with an empty registry (see content.ts). Each test has an empty cache. */
export function withInternet(): void {
  let internet: ChildProcess | undefined;
  test.beforeAll(async () => {
    const routes = execFileSync('ip', ['route'], { encoding: 'utf8' });
    expect(routes, 'Run: npm run real:test -- online').toMatch(
      /^198\.51\.100\.0\/24 dev uplink .*\n$/,
    );
    const [program, ...words] = [...ON_INTERNET, process.execPath, 'e2e/real/online/internet.ts'];
    internet = spawn(program!, words, { stdio: ['pipe', 'pipe', 'inherit'] });
    const [first] = await Promise.race([once(internet.stdout!, 'data'), once(internet, 'exit')]);
    expect(String(first)).toBe('ready\n');
  });
  test.afterAll(async () => {
    if (internet?.exitCode !== null) return;
    internet.stdin!.end();
    await once(internet, 'exit');
  });
  test.beforeEach(() => {
    for (const path of [`${STATE}/cache`, FAULT]) rmSync(path, { recursive: true, force: true });
    writeFileSync(REQUESTS, '');
  });
  test.afterEach(async () => {
    if (latest) await endBackend(latest);
    latest = undefined;
  });
}

/** The backend that was started last. It ends with the test, and deletes its clusters. */
export const backend = (): OwnBackend => latest!;

export async function start(
  flags: readonly string[],
  command: readonly string[] = BACKEND,
  env: NodeJS.ProcessEnv = {},
): Promise<void> {
  latest = await startProgram(command, { ...TRUST, ...env }, flags);
}

/** Stops the backend, and leaves its clusters to the next one. */
export async function stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
  backend().process.kill(signal);
  await backend().ended;
}

export function linkOf(role: 'teacher' | 'student', state = STATE): string {
  const { tokens } = new Access(readFileSync(`${state}/secret`));
  return `${new URL(backend().link).origin}/?join=${tokens[role]}`;
}

export async function join(page: Page, role: 'teacher' | 'student', nodes: number, state = STATE) {
  await openPage(page, `${linkOf(role, state)}&nodes=${nodes}`);
  if (page.url().includes('join=')) await page.getByRole('link', { name: /^Yes, resume/ }).click();
}

/** Runs a script in a terminal, and returns the end of its output. */
export async function run(page: Page, script: string, node = 'node1'): Promise<string> {
  const source = `eval "$(echo ${btoa(script)} | base64 -d)" >/tmp/out 2>&1`;
  await type(page, node, `${source}; clear; tail -n 8 /tmp/out; echo END$?`);
  await expect.poll(() => rows(page), { timeout: COMMAND_MS }).toContain('END0');
  await prompt(page);
  // Join the rows, because the terminal wraps long lines.
  const text = (await rows(page)).replace(/END0[^]*/, '');
  console.log(text);
  return text.replaceAll('\n', '');
}

/** Matches text that may have lost spaces at the ends of the terminal's rows. */
export const said = (pattern: string) => new RegExp(pattern.replaceAll(' ', ' ?'));
export const requests = () => readFileSync(REQUESTS, 'utf8').trim().split('\n');
export const downloads = () => requests().filter((line) => line.startsWith('GET cdn.test'));
