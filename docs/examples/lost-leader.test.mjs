/** Tests that a deploy script succeeds even if the swarm loses its leader. */
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { startSwarm } from 'drydock-swarm';

const TRIES = 30;

/** Updates a service's image, trying each manager in turn until one succeeds. */
async function deploy(managers, service, image) {
  for (let tries = 0; tries < TRIES; tries++) {
    const manager = managers[tries % managers.length];
    try {
      const { ID, Version, Spec } = await ask(`${manager}/services/${service}`);
      Spec.TaskTemplate.ContainerSpec.Image = image;
      await ask(`${manager}/services/${ID}/update?version=${Version.Index}`, Spec);
      return;
    } catch (error) {
      console.log(`${manager}: ${error.message}`);
      await setTimeout(100);
    }
  }
  throw new Error(`no manager could deploy ${image}`);
}

async function ask(address, body) {
  const headers = { 'Content-Type': 'application/json' };
  const post = body && { method: 'POST', headers, body: JSON.stringify(body) };
  const answer = await fetch(address, post);
  const value = await answer.json();
  if (!answer.ok) throw new Error(value.message);
  return value;
}

let swarm;
before(async () => {
  swarm = await startSwarm({ managers: 3, speed: 10 });
});
after(() => swarm.stop());

test('the deployment survives the loss of the leader', async () => {
  await swarm.exec('docker service create --detach --name web --replicas 3 nginx:1.25');
  await swarm.wait('service web 3/3');

  await swarm.chaos('crash node1');
  const managers = swarm.nodes.map(({ url }) => url);
  await deploy(managers, 'web', 'nginx:1.26');

  await swarm.wait('update web completed', { node: 'node2' });
  const images = "docker service ps web -f desired-state=running --format '{{.Image}}'";
  const { stdout } = await swarm.exec(images, { node: 'node2' });
  assert.deepEqual(new Set(stdout.trim().split('\n')), new Set(['nginx:1.26']));
});
