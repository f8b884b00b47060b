/** Tests of `startSwarm`, with which a user's own test drives a cluster. */
import {
  mkdirSync,
  mkdtempDisposableSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startSwarm } from '../../src/bin/testing.ts';
import { expectNoTokens } from '../../src/testing/leaks/random-project.ts';

test('invalid options and commands are rejected with a message', async () => {
  await expect(startSwarm({ managers: 9 })).rejects.toThrow(
    "--managers (9) can't be greater than --nodes (3)",
  );
  await expect(startSwarm({ run: '/nosuch' })).rejects.toThrow('no such file: /nosuch');
  await expect(startSwarm({ node: 5 } as object)).rejects.toThrow(
    'startSwarm has no option "node"',
  );
  await expect(startSwarm({ images: ['a/b=app'] as never })).rejects.toThrow('images must map');
  const swarm = await startSwarm({ nodes: 1, speed: 0 });
  try {
    await expect(swarm.exec('ls', { input: '' } as object)).rejects.toThrow('no option "input"');
    await expect(swarm.wait(1, { timeout: 5 } as object)).rejects.toThrow('no option "timeout"');
    await expect(swarm.exec('ls', { cwd: '/nosuch' })).rejects.toThrow('cwd is not a folder');
    expect((await swarm.exec('docker info -f {{.ServerVersion}}')).stdout).toBe('29.7.2\n');
    await expect(swarm.chaos('crash node7')).rejects.toThrow('no such node: node7');
    await expect(swarm.wait('nonsense')).rejects.toThrow('unknown wait: nonsense');
    await expect(swarm.exec('true', { node: 'node7' })).rejects.toThrow('no such node: node7');
    expect(await swarm.exec('cat; false', { stdin: 'ü' })).toEqual({
      exitCode: 1,
      stdout: 'ü',
      stderr: '',
    });
  } finally {
    await swarm.stop();
  }
});

test('a test sends traffic and reads its counts', async () => {
  const swarm = await startSwarm({ nodes: 1, speed: 0 });
  try {
    await swarm.exec('docker run -d --name web -p 8080:80 nginx:alpine');
    await swarm.wait('ok curl -sf localhost:8080');
    await swarm.chaos('traffic 8080 10');
    await swarm.wait('at least 20 requests were answered and none failed');
    await swarm.exec('docker kill web');
    await swarm.wait('at least 5 requests failed');
    const { answered, failed, time, attempts, seconds } = await swarm.traffic();
    expect(answered['nginx:alpine']).toBeGreaterThanOrEqual(20);
    expect(failed['refused']).toBeGreaterThanOrEqual(5);
    expect(attempts).toBe(answered['nginx:alpine']! + failed['refused']!);
    expect(time!.medianUs).toBeGreaterThan(0);
    expect(time!.p95Us).toBeGreaterThanOrEqual(time!.medianUs);
    expect(seconds.reduce((sum, each) => sum + each.attempts, 0)).toBe(attempts);
    expect(seconds[0]!.time!.p95Us).toBeLessThan(100_000);
  } finally {
    await swarm.stop();
  }
});

test('a test sets the container start time', async () => {
  const swarm = await startSwarm({ nodes: 1, speed: 0, containerStart: '5s' });
  try {
    await swarm.exec('docker create --name web nginx');
    const { stdout } = await swarm.exec(
      't=$(date +%s); docker start web; echo $(($(date +%s) - t))',
    );
    expect(stdout).toMatch(/^web\n[56]\n$/);
  } finally {
    await swarm.stop();
  }
});

test("a test uses its project's images and files", async () => {
  const project = mkdtempSync(join(tmpdir(), 'drydock-project-'));
  onTestFinished(() => rmSync(project, { recursive: true }));
  const at = (path: string) => join(project, path);
  const files = {
    'app/Dockerfile': 'FROM nginx:alpine\nCOPY page /usr/share/nginx/html/index.html\n',
    'app/page': 'mine\n',
    'app/.gitignore': 'page',
    'app/.env': 'TOKEN=hunter2',
    'site/index.html': '',
    'out/result': '',
    'node_modules/large/index.js': '',
    'stack.yml':
      'services:\n  web: { image: shop/web:1, ports: [80:80], deploy: { mode: global } }',
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(at(path)), { recursive: true });
    writeFileSync(at(path), text);
  }
  const images = { 'shop/web:1': at('app') };
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const swarm = await startSwarm({
    nodes: 2,
    managers: 1,
    speed: 0,
    images,
    include: [at('app/page')],
    writable: [at('out')],
  });
  onTestFinished(() => swarm.stop());
  expect(warn.mock.calls.join()).toMatch(
    /^Replaced TOKEN in .* use include: \["\S+app\/\.env"\]\.$/,
  );
  const output = async (command: string, options = {}) => {
    const { stdout, stderr, exitCode } = await swarm.exec(command, options);
    return exitCode === 0 ? stdout : stderr;
  };
  expect(await output(`docker run -q -v ${at('site')}:/src alpine ls /src`)).toBe('index.html\n');
  await output(`docker run -v ${at('out')}:/out alpine sh -c 'echo done > /out/result'`);
  expect(readFileSync(at('out/result'), 'utf8')).toBe('done\n');
  expect(await output(`docker build -q ${at('app')}`, { node: 'node2' })).toMatch(/^sha256:/);

  const cwd = project;
  await output('sed -i s/80:80/8080:80/ stack.yml', { cwd });
  await output('docker stack deploy -c stack.yml shop', { cwd });
  await swarm.wait('service shop_web 2/2');
  await swarm.wait('ok curl -s localhost:8080 | grep mine');
  expect(await output('ls', { cwd })).toBe('app\nout\nsite\nstack.yml\n');
  expect(readFileSync(at('stack.yml'), 'utf8')).toBe(files['stack.yml']);
});

test('random tokens stay out of an image', () =>
  expectNoTokens(1, async (files) => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'drydock-tokens-'));
    const project = { ...files, Dockerfile: 'FROM alpine\nCOPY . /app\n' };
    for (const [path, text] of Object.entries(project)) {
      mkdirSync(dirname(join(folder.path, path)), { recursive: true });
      writeFileSync(join(folder.path, path), text);
    }
    const warn = vi.spyOn(console, 'warn').mockReturnValue();
    onTestFinished(() => warn.mockRestore());
    const images = { 'shop/web:1': folder.path };
    const swarm = await startSwarm({ nodes: 1, managers: 1, speed: 0, images });
    try {
      const command = "docker run shop/web:1 find /app -type f -exec cat {} ';'";
      return [(await swarm.exec(command)).stdout];
    } finally {
      await swarm.stop();
    }
  }));
