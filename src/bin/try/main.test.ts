import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { replanned } from '../../model/try/advice.ts';
import { inlinePool, trickyStack } from '../../testing/stack-trials.ts';
import { planOf } from './input.ts';
import { runTry } from './main.ts';
import { parseOptions } from './options.ts';
import { reportJson } from './output.ts';

const folder = mkdtempSync(join(tmpdir(), 'drydock-try-'));
afterAll(() => rmSync(folder, { recursive: true }));

const WEB = 'services:\n  web:\n    image: nginx:1.28-alpine\n    ports: ["80:80"]\n';

async function run(text: string, ...args: string[]) {
  writeFileSync(join(folder, 'stack.yml'), text);
  const spies = (['log', 'error'] as const).map((name) =>
    vi.spyOn(console, name).mockReturnValue(),
  );
  await runTry([folder, ...args], inlinePool());
  const [stdout, stderr] = spies.map(({ mock }) => mock.calls.join('\n'));
  for (const spy of spies) spy.mockRestore();
  const { exitCode } = process;
  process.exitCode = undefined;
  return { exitCode, stdout: stdout!, stderr };
}

it(
  'prints JSON, writes HTML, and fails on a verdict worse than the limit',
  { tags: ['slow'] },
  async () => {
    const html = join(folder, 'report.html');
    const { exitCode, stdout } = await run(
      WEB,
      '--json',
      '--nodes=1',
      '--fail-on=outage',
      '--html',
      html,
    );
    expect(exitCode).toBe(1);
    expect(JSON.parse(stdout).findings[0]).toMatchObject({
      verdict: 'down-until-someone-acts',
      failure: 'You update web to an image that answers 500',
      service: 'web',
      cause: expect.stringContaining('No health check'),
    });
    expect(readFileSync(html, 'utf8')).toContain('A container of web is killed');
  },
);

it('never passes a stack of which nothing could be tested', { tags: ['slow'] }, async () => {
  const { exitCode, stdout } = await run(
    `${WEB}    command: "false"\n`,
    '--nodes=1',
    '--fail-on=data-left-behind',
  );
  expect(stdout).toContain("web doesn't work after the deploy");
  expect(exitCode).toBe(2);
});

it('prints an incomplete report on Ctrl-C, and exits with 130', async () => {
  const { exitCode, stdout } = await runBriefly(WEB, '--json', '--nodes=1');
  expect(JSON.parse(stdout).complete).toBe(false);
  expect(exitCode).toBe(130);
}, 60_000);

it('tests on the engine that it is given, and refuses an unknown one', async () => {
  const engineOf = async (...args: string[]) =>
    JSON.parse((await runBriefly(WEB, '--json', '--nodes=1', ...args)).stdout).engine;
  expect([await engineOf(), await engineOf('--engine=28.5.2')]).toEqual(['29', '28']);
  expect(await run(WEB, '--engine=new')).toMatchObject({
    exitCode: 2,
    stderr: 'invalid --engine "new": expected one of 29, 28, 20.10',
  });
}, 60_000);

/** Stops a run as Ctrl-C would, before its first failure. */
async function runBriefly(text: string, ...args: string[]) {
  const on = vi
    .spyOn(process, 'on')
    .mockImplementation((event: string | symbol, stop: () => void) => {
      if (event === 'SIGINT') queueMicrotask(stop);
      return process;
    });
  return run(text, ...args).finally(() => on.mockRestore());
}

it('explains a Compose file, and tests a converted copy without overwriting anything', async () => {
  const compose = trickyStack('compose');
  const copy = join(folder, 'swarm.yml');
  expect(await run(compose)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringMatching(
      /must be a list[^]*doesn't build images[^]*--convert \S+swarm.yml/,
    ),
  });
  const { stdout } = await runBriefly(compose, '--json', '--convert', copy);
  expect(JSON.parse(stdout).warnings).toMatchObject([
    { kind: 'data-outside-volume', service: 'db' },
  ]);
  expect(readFileSync(copy, 'utf8')).not.toContain('service_healthy');
  expect((await run(compose, '--convert', join(folder, 'stack.yml'))).stderr).toContain(
    'already exists',
  );
}, 60_000);

it("masks the stack's secrets in the JSON of --advise", async () => {
  const text = `${WEB}    command: [nginx, --api-key, flagsecret1]
    environment:
      DB_PASSWORD: two words9
      DB_URL: postgres://app:urlsecret3@db/app
      API_TOKEN: |
        blocksecret4
        blocksecret5
      MODE: fast
`;
  writeFileSync(join(folder, 'stack.yml'), text);
  const plan = await planOf(parseOptions([folder]));
  const edits = [{ path: ['services', 'web', 'deploy', 'replicas'], value: 2 }];
  const report = { plan, findings: [], notes: [], total: 0, isComplete: true };
  const after = { ...report, plan: replanned(plan, edits)! };
  const json = reportJson(report, [], { changes: [], after, worse: [] });
  expect(JSON.stringify(json)).not.toMatch(/flagsecret1|words9|urlsecret3|blocksecret/);
  expect(parse(json.patch!.file).services.web).toMatchObject({
    environment: { DB_PASSWORD: 'masked', DB_URL: 'postgres://app:masked@db/app', MODE: 'fast' },
    deploy: { replicas: 2 },
  });
});

it('fails on a warning only when asked to', async () => {
  const text = `${WEB.replace('80:80', '80:81')}    deploy: {placement: {constraints: [node.id == a, node.id != a]}}\n`;
  const { exitCode, stdout } = await run(text, '--nodes=1', '--fail-on-warnings');
  expect(stdout).toMatch(
    /^1 warning[^]*What to do first[^]*Warning \(published-port\)[^]*after the deploy/,
  );
  expect([exitCode, (await run(text, '--nodes=1')).exitCode]).toEqual([1, 2]);
}, 60_000);

it.each([
  [/stack.yml\D+5.*replica/, `${WEB}    replica: 2\n`, []],
  [
    /only networks[^]*overlay driver: default[^]*--convert/i,
    `${WEB}networks: {default: {driver: bridge}}`,
    ['--nodes=1'],
  ],
  [/256/, WEB + '#'.repeat(1e6), []],
  [/invalid --fail-on/, WEB, ['--fail-on=bad']],
  [/invalid --nodes/, WEB, ['--nodes=0']],
  [/manager/, WEB, ['--nodes=2', '--managers=3']],
])('exits with code 2 and %s', async (message, text, args) => {
  expect(await run(text, ...args)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringMatching(message),
  });
});
