import { expect, it } from 'vitest';
import { assignmentOf, doAssignment, handIn } from '../../testing/class/scripted-student.ts';
import { encodeUtf8 } from '../../lib/base/index.ts';
import { parseCheck } from '../format/check.ts';
import { grade, Intake } from '../class/index.ts';

it('reads a list of failures, from format 2 on', () => {
  const sentence = 'stack shop survives a drain, a lost node and an update without errors';
  expect(parseCheck(sentence, 2)!.survival).toEqual({
    scope: 'stack',
    name: 'shop',
    failures: ['drained', 'node-lost', 'leader-lost', 'update'],
    tolerated: 'unaffected',
  });
  expect(parseCheck(sentence, 1)).toBeUndefined();
  expect(parseCheck('stack shop survives a flood')).toBeUndefined();
});

const LAB = `---
format: 2
title: Survive
nodes: 1
---

## Survive a crash

~~~check
stack shop survives a killed container
~~~

~~~solution
node1$ docker swarm init --advertise-addr eth0
node1$ echo '{version: "3.8", services: {web: {image: "nginx:1.28-alpine", ports: ["80:80"], deploy: {replicas: 2}}}}' > shop.yml
node1$ docker stack deploy -c shop.yml shop
~~~
`.replaceAll('~~~', '```');

it('is played again by the grader, which rejects a false claim', { tags: ['slow'] }, async () => {
  const assignment = assignmentOf([[['lab.md', LAB]]]);
  const [ann] = await doAssignment(assignment, 'Ann', {});
  const [ben] = await doAssignment(assignment, 'Ben', {
    mistype: (line) => line.replace('replicas: 2', 'replicas: 1'),
  });
  const intake = new Intake(assignment);
  for (const [name, part] of Object.entries({ Ann: ann!, Ben: { ...ben!, steps: ann!.steps } })) {
    const bytes = encodeUtf8(handIn(assignment, name, [part]));
    await intake.add({ name, size: bytes.length, read: async () => bytes });
  }
  const states: string[] = [];
  await grade(assignment, intake.accepted, {
    workers: 1,
    host: 'inline',
    onResult: (result) => states.push('cause' in result ? result.cause : result.cells[0]!.state),
  });
  expect(states).toEqual(['passed', 'unconfirmed']);
});
