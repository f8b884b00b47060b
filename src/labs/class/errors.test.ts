import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { commandFacts, failureOf } from '../../model/index.ts';
import { parseLab } from '../format/read-lab.ts';
import { errorMessage } from './errors.ts';

const cluster = new InlineCluster({ seed: 1, nodes: 2 });
cluster.exec('node1', 'docker swarm init; docker run -d --name web nginx:alpine');
cluster.writeFile('node1', '/root/Dockerfile', 'FROM nginx:alpine\nRUN false\n');
const terminal = cluster.openTerminal('node1');

test.each([
  ['docker service scale shop-glj=3', /^shop-glj: Error .* service shop-glj not found$/],
  ['docker service ps shop | head', /^no such service: shop$/],
  ['ssh node2 docker node ls', /not a swarm manager/],
  ['docker run ngnix', /pull access denied/],
  ['docker run', /requires at least 1 argument/],
  ['docker service sacle', /unknown command/],
  ['docker build .', /did not complete successfully/],
  ['docker compose up', /no configuration file/],
  ['docker exec web bash', /^exit status 127$/],
  ['curl localhost:81 > page', /^curl: \(7\)/],
  ['chaos crash node9', /^chaos: /],
  ['cd nowhere', /No such file/],
  ['echo "Error: printed"; docker logs web', /^none$/],
  ['docker ps | grep db', /^none$/],
  ['docker rm db 2>/dev/null; true', /^none$/],
])('the error of %j is %s', (line, message) => {
  cluster.type(terminal, `${line}\r`);
  cluster.runFor(5 * SECOND_US);
  const failure = failureOf(commandFacts(cluster.commands().at(-1)!));
  expect((failure && errorMessage(failure, undefined)) ?? 'none').toMatch(message);
});

test.each([
  ['\nnode1 printed "denied" or "refused"', undefined],
  ['\nnode1 tried "curl" and printed "denied" or "refused"', undefined],
  ['\nnode1 is the leader while node1 printed "refused"', undefined],
  ['\nnode1 tried "refused"', 'refused'],
  [' node1 Nothing printed "refused"\ntrue', 'refused'],
])('with the check %j, the error to report is %s', (check, message) => {
  const [step] = parseLab('x', `---\nformat: 2\n---\n## A\n~~~check${check}\n~~~\n`).steps;
  expect(errorMessage({ text: 'curl', status: 7, error: 'refused' }, step)).toBe(message);
});
