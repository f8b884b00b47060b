/**
 * Directories nested as deep as a program can make them: the host's stack size must not limit the simulated
 * engine.
 */
import { expect, test } from 'vitest';
import { takeFaults } from '../../lib/base/index.ts';
import { InlineCluster } from './inline-cluster.ts';

const DIG = `import os
os.chdir('/tmp')
for i in range(3000):
    os.mkdir('d')
    os.chdir('d')
`;

const COPY = `FROM alpine
COPY --from=deep /tmp /x
`;

test('a container with very deep directories can be diffed, committed, exported, built on and run', () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  cluster.runFor(1_000_000);
  cluster.writeFile('node1', '/root/dig.py', DIG, 0o644);
  cluster.writeFile('node1', '/root/a/Dockerfile', COPY, 0o644);
  const run = (command: string) => {
    const { stdout, stderr, exitCode } = cluster.exec('node1', command);
    expect(exitCode, `${command}\n${stderr}`).toBe(0);
    return stdout.trim();
  };
  run('docker run -d --name py -v /root:/root python:3.10-alpine sleep 10000');
  run('docker exec py python /root/dig.py');
  expect(Number(run('docker diff py | wc -l'))).toBeGreaterThan(3000);
  expect(run('docker commit py deep')).toMatch(/^sha256:/);
  expect(Number(run('docker export py | wc -c'))).toBeGreaterThan(3_000_000);
  run('docker run --rm deep true');
  for (const builder of [0, 1]) run(`DOCKER_BUILDKIT=${builder} docker build -q /root/a`);
  run('docker run --name user -v kept:/tmp deep true');
  run('docker system df -v');
  run('docker rm user && docker volume rm kept');
  expect(cluster.clone().exec('node1', 'docker images -q deep | wc -l').stdout).toBe('1\n');
  expect(takeFaults().faults).toEqual([]);
});
