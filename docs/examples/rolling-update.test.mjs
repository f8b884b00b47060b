/** Tests that a rolling update drops no requests. It runs in virtual time and is deterministic. */
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { startSwarm } from 'drydock-swarm';

const UPDATE = '--update-order start-first --update-parallelism 1 --update-delay 2s';

let swarm;
before(async () => {
  swarm = await startSwarm({ managers: 1, speed: 0, date: '2026-08-22' });
});
after(() => swarm.stop());

async function run(command, node) {
  const { exitCode, stdout, stderr } = await swarm.exec(command, { node });
  assert.equal(exitCode, 0, `${command}: ${stderr}`);
  return stdout.trim();
}

test('the update drops no requests', async () => {
  await run(`docker service create -d --name web --replicas 3 -p 8080:80 ${UPDATE} nginx:1.25`);
  await swarm.wait('service web 3/3');

  await run('docker service update -d --image nginx:1.26 web');
  const answers = [];
  const state = "docker service inspect web -f '{{.UpdateStatus.State}}'";
  while ((await run(state)) === 'updating') {
    const request = "curl -s -m 2 -o /dev/null -w '%{http_code}' localhost:8080";
    const { stdout } = await swarm.exec(request, { node: 'node2' });
    answers.push(stdout);
    await swarm.wait(0.2);
  }

  assert.equal(await run(state), 'completed');
  assert.deepEqual(new Set(answers), new Set(['200']));
});
