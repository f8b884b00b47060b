/** Tests of `startSwarm`, with which a user's own test drives a cluster. */
import { expect, test } from 'vitest';
import { startSwarm } from '../../src/bin/testing';

test('invalid options and commands are rejected with a message', async () => {
  await expect(startSwarm({ managers: 9 })).rejects.toThrow(
    "--managers (9) can't be greater than --nodes (3)",
  );
  await expect(startSwarm({ run: '/nosuch' })).rejects.toThrow('no such file: /nosuch');
  const swarm = await startSwarm({ nodes: 1, speed: 0 });
  try {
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
