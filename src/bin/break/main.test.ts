import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { parseRun } from '../../host/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { inlinePool } from '../../testing/stack-trials.ts';
import { put } from '../../testing/writing-commands.ts';
import { readRun } from '../../ui/state/run/read-run.ts';
import { runBreak } from './main.ts';
import { parseOptions, splitArguments } from './options.ts';
import type { Outcome } from './output.ts';
import { decoded } from '../../testing/leaks/decode.ts';
import { expectNoTokens } from '../../testing/leaks/random-project.ts';
import { Progress } from './progress.ts';

const root = mkdtempSync(join(tmpdir(), 'drydock-stores-'));
afterAll(() => rmSync(root, { recursive: true }));
afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = 0;
});

function folderWith(name: string, files: Record<string, string>): string {
  for (const [path, text] of Object.entries(files)) put(join(root, name, path), text);
  return join(root, name);
}

async function run(...args: string[]) {
  const log = vi
    .spyOn(console, 'log')
    .mockImplementation(() => {})
    .mockClear();
  vi.spyOn(console, 'error').mockImplementation(() => {});
  await runBreak(args, inlinePool());
  return { text: log.mock.calls.join('\n'), exitCode: process.exitCode };
}

async function outcomeOf(...args: string[]) {
  const { text, exitCode } = await run('--json', ...args);
  return { ...(JSON.parse(text) as { stores: Outcome[] }).stores[0]!, exitCode };
}

const NODE = 'FROM node:22-alpine\nCOPY . /\n';

it('gives each folder a row, and the reason why it has no verdict', async () => {
  const nested = folderWith('nested', { 'api/Dockerfile': NODE });
  const broken = folderWith('broken', { Dockerfile: 'FROM alpine\nRUN echo oops && false' });
  const { text, exitCode } = await run(nested, join(root, 'gone'), broken);
  expect(text).toMatch(
    /^FOLDER +VERDICT +TRIALS +RESULT\n\S+nested +no verdict +0 .* in it: api\.$/m,
  );
  expect(text).toMatch(/gone +no verdict .* it doesn't exist/);
  expect(text).toMatch(/The image didn't build\.\n\n[^]*oops/);
  expect(exitCode).toBe(2);
});

it('takes patterns and arguments as Windows shells pass them', async () => {
  const folders = ['class/ada', 'class/ben'].map((name) => folderWith(name, { 'a.txt': '' }));
  const words = [join(root, 'class', '*'), '--arg', '-id={node}', '--arg', '-h', '--', 'last'];
  expect(parseOptions(...splitArguments(words))).toMatchObject({
    folders,
    settings: { args: ['-id={node}', '-h', 'last'] },
  });
  await run(folders[0]!, '-id=1');
  expect(console.error).toHaveBeenCalledWith(expect.stringContaining('put --arg before it'));
});

it.each([
  ['SIGINT', 130],
  ['SIGTERM', 143],
] as const)('prints the verdicts so far at %s', async (signal, code) => {
  const others = process.listeners(signal);
  vi.spyOn(Progress.prototype, 'finish').mockImplementationOnce(() =>
    process.listeners(signal).find((each) => !others.includes(each))!(signal),
  );
  const { text, exitCode } = await run(join(root, 'gone'), 'docs/store');
  expect(text).toMatch(/gone .* it doesn't exist[^]*docs\/store .* interrupted/);
  expect(exitCode).toBe(code);
});

it('names what a store lacks, and refuses a misspelled --include before any search', async () => {
  const files = { '.gitignore': 'dist', 'dist/a.js': '', 'Dockerfile.old': 'COPY dist /' };
  const folder = folderWith('ignoring', files);
  const told = vi.spyOn(Progress.prototype, 'tell').mockReturnValue();
  await run(folder, '-e', 'TOKEN=k3Jx9QwLp2Zr', '-e', 'PEERS={peers}');
  expect(told.mock.calls.join('\n')).toMatch(
    /Left dist\/ out: .* needs it.* --include \S+ignoring.dist\.\n.*Replaced TOKEN of --env/,
  );
  told.mockClear();
  await run(folder, '--include', join(root, 'ignor*', 'dist'));
  expect(told.mock.calls).toEqual([]);
  const { text, exitCode } = await run('--json', folder, '--include', join(folder, 'dust'));
  expect(JSON.parse(text).error).toMatch(/dust: no such file or folder$/);
  expect(exitCode).toBe(2);
});

it("prints the manual's failure, with a link that replays it", { tags: ['slow'] }, async () => {
  const { text, exitCode } = await run('docs/store', '-e', 'PEERS={peers}');
  const [verdict = ''] = text.split(/http:\S+/);
  expect(readFileSync('docs/reference/stores.md', 'utf8')).toContain(verdict);
  expect(exitCode).toBe(1);
  const shared = readRun(text);
  if (typeof shared === 'string') return expect.unreachable(shared);
  const answers = InlineCluster.replay(parseRun(shared.run)!, {}).chaos('traffic status').text;
  expect(answers).toMatch(/PUT \/kv\/fruit\d+ to node\d: 200/);
});

/** Only the first replica serves, with an API of its own. */
const LEADER = `
const values: Record<string, string> = {};
require('http').createServer(async (request: any, response: any) => {
  let body = '';
  for await (const chunk of request) body += chunk;
  const answer = (json: object) => response.end(JSON.stringify(json));
  if (process.argv.at(-1) !== '1') return answer({ error: 'go away' });
  if (request.headers['content-type'] !== 'application/json') return response.writeHead(415).end();
  const { k, v } = JSON.parse(body);
  if (v) values[k] = v;
  answer({ data: { v: values[k] ?? null } });
}).listen(9000);`;

it('tests a store with templates, under ts-node', { tags: ['slow'] }, async () => {
  const folder = folderWith('templates', {
    Dockerfile: `FROM node:22-alpine\nWORKDIR /app\nCOPY . .\nRUN npm install ts-node typescript\nEXPOSE 9000\n`,
    'store.ts': LEADER,
    '.env': 'API_TOKEN=hunter2hunter2',
  });
  const requests = [
    '--write',
    'POST /w {"k": "{key}", "v": "{value}"}',
    '--read',
    'POST /r {"k":"{key}"}',
  ];
  const answers = ['--field', 'data.v', '--absent', 'empty', '--not-leader', 'go away'];
  const command = ['--', 'npx', 'ts-node', 'store.ts', '{number}'];
  const secret = ['-e', 'PASSWORD=k3Jx9QwLp2Zr'];
  const outcome = await outcomeOf(folder, ...secret, ...requests, ...answers, ...command);
  expect(outcome).toMatchObject({ verdict: 'failure', port: 9000, exitCode: 1 });
  expect(outcome.sentence).toMatch(/^node1 said that “\w+” was saved/);
  const shared = readRun(outcome.link!);
  const { inputs } = parseRun(typeof shared === 'string' ? '' : shared.run)!;
  const written = inputs.map(({ action }) =>
    action.kind === 'input' && action.input.kind === 'write-file'
      ? Buffer.from(action.input.data)
      : '',
  );
  expect(written.join()).toMatch(/API_TOKEN=(?!hunter2)/);
  expect(JSON.stringify(inputs)).toContain('-e PASSWORD=drydock-stand-in-password ');
});

it.each([
  ['FROM python:3.12-slim\nRUN pip install some-rare-package', 'some-rare-package'],
  ['FROM golang:1.23-alpine\nCOPY a.go /\nRUN go build -o /a /a.go\nCMD ["/a"]', 'Symlink of os'],
])('names what Drydock lacks for %j', { tags: ['slow'] }, async (Dockerfile, missing) => {
  const code = 'package main\nimport "os"\nfunc main() { os.Symlink("a", "b") }';
  const { sentence } = await outcomeOf(folderWith('lacking', { Dockerfile, 'a.go': code }));
  expect(sentence).toMatch(new RegExp(`doesn't simulate: .*${missing}`));
});

it.each([
  ['exits', 'throw new Error("no PEERS")', 'The replica on node1 keeps exiting.', 'no PEERS'],
  [
    'has another API',
    'console.log("up"); require("http").createServer((_, r) => r.writeHead(405).end("use POST")).listen(8000)',
    'node1 answered GET /kv/KEY with status 405. Its body was “use POST”.',
    'up',
  ],
])(
  'says why a store that %s has no verdict',
  { tags: ['slow'] },
  async (name, code, why, output) => {
    const folder = folderWith(name, { Dockerfile: `${NODE}CMD ["node", "/a.js"]`, 'a.js': code });
    expect(await outcomeOf(folder)).toMatchObject({
      verdict: 'no-verdict',
      sentence: expect.stringContaining(why),
      output: expect.stringContaining(output),
      exitCode: 2,
    });
  },
);

it('keeps random tokens out of its link and its saved file', { tags: ['slow'] }, () =>
  expectNoTokens(1, async (files) => {
    const store = (name: string) => readFileSync(`docs/store/${name}`, 'utf8');
    const own = { Dockerfile: store('Dockerfile'), 'store.js': store('store.js') };
    const folder = folderWith('random', { ...files, ...own });
    const saved = join(root, 'random-runs');
    const { text } = await run(folder, '-e', 'PEERS={peers}');
    await run(folder, '-e', 'PEERS={peers}', '--save', saved);
    const sent = [text, readFileSync(join(saved, readdirSync(saved)[0]!))];
    for (const each of sent) expect(decoded(each)).toContain('seenProject');
    return sent;
  }),
);
