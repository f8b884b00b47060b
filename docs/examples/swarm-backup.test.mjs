/** Tests that a swarm can be restored from a backup after losing all of its managers. */
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { startSwarm } from 'drydock-swarm';

const FOLDER = '/var/lib/docker';

const BACKUP = `
  systemctl stop docker
  tar cz -C ${FOLDER} swarm | base64
  systemctl start docker`;

const RESTORE = `
  base64 -d > backup.tgz
  systemctl stop docker
  rm -rf ${FOLDER}/swarm
  tar xzf backup.tgz -C ${FOLDER}
  systemctl start docker
  docker swarm init --force-new-cluster --advertise-addr eth0`;

/** Time advances only during calls and starts at a fixed date, so the test is deterministic. */
const OPTIONS = { speed: 0, date: '2026-08-22' };

let lost;
let fresh;
before(async () => {
  lost = await startSwarm({ ...OPTIONS, managers: 3 });
  fresh = await startSwarm({ ...OPTIONS, nodes: 1, seed: 2 });
});
after(() => Promise.all([lost.stop(), fresh.stop()]));

test('the swarm is restored on a new host', async () => {
  await lost.exec('docker secret create key -', { stdin: 'precious' });
  await lost.exec('docker service create -d --name reader --secret key alpine sleep 1000');
  await lost.wait('service reader 1/1');
  // Back up a follower, so the swarm keeps its leader while Docker is stopped.
  const { stdout: backup } = await lost.exec(BACKUP, { node: 'node2' });
  await lost.stop();

  const restored = await fresh.exec(RESTORE, { stdin: backup });
  assert.equal(restored.exitCode, 0, restored.stderr);
  // The task is rescheduled once the lost nodes are marked Down.
  await fresh.wait('ok docker exec $(docker ps -q) grep precious /run/secrets/key');
});
