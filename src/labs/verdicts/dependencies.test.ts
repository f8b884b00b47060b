import { expect, test } from 'vitest';
import type { LabCommand } from '../lab/lab.ts';
import { Dependencies } from './dependencies.ts';

const commandOf = (text: string) => ({ node: 'node1', text }) as LabCommand;

test.each([
  ['docker run --name "web" -dp 8080:80 nginx', 'curl localhost:8080', true],
  ['docker run --name web <your image>', 'docker logs web', true],
  ['docker run --no-such-flag --name web nginx', 'docker logs web', true],
  ['docker service create --name web --replicas many -p 81:80 nginx', 'curl node1:81', true],
  ['docker network create back --driver overlay', 'docker network inspect back', true],
  ['docker secret create --label a=b key -', 'docker secret inspect key', true],
  ['docker build -qt mine .', 'docker run mine', true],
  ['git clone https://github.com/a/shop.git --depth 1', 'cd shop', true],
  ['sudo apt-get -y install tree', 'tree', true],
  ['cd app && export TAG=<your tag>', 'echo $TAG', true],
  ['docker run alpine greet --name web', 'docker logs web', false],
  ['ls # mkdir app', 'cd app', false],
  ['export TAG=<your tag>', 'docker pull "app:${TAG}"', true],
  ['export TAG=<your tag>', 'cat > notes <<END\n$TAG\nEND', true],
  ['export TAG=<your tag>', "sh -c 'echo $TAG'", true],
  ['export TAG=<your tag>', "docker run alpine sh -c 'echo $TAG'", false],
  ['export TAG=<your tag>', "cat > notes <<'END'\n$TAG\nEND", false],
  ['export TAG=<your tag>', 'echo \\$TAG # $TAG', false],
  ['docker run --name web nginx', 'docker logs db # not web', false],
  ['docker build -t shop .', 'cd code/shop', false],
  ['docker build -t shop .', 'docker pull ada/shop', false],
  ['TAG=1 make', 'echo $TAG', false],
])('after %j fails, %j depends on it: %s', (first, second, depends) => {
  const dependencies = new Dependencies();
  const failed = commandOf(first);
  const next = commandOf(second);
  dependencies.note(failed, failed);
  const culprit = dependencies.missingName(next) ?? dependencies.missingVariable(next);
  expect(culprit).toBe(depends ? failed : undefined);
});
