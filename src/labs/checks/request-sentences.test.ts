import { beforeAll, expect, test } from 'vitest';
import { ShellMarks } from '../../backend/server/shell-marks.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { CommandLog } from '../../sim/loop/index.ts';
import { parseCheck } from '../format/check.ts';
import { reasonText } from '../translation/check-words.ts';
import { parseLab } from '../format/read-lab.ts';
import { REQUEST_SENTENCES } from './request-sentences.ts';
import { SWARM_SENTENCES } from './swarm-sentences.ts';

const NODES = ['node1', 'node2', 'node3'];
const swarm = new InlineCluster({ seed: 1, nodes: 3, managers: 3, hub: 'real' });
const run = (cluster: InlineCluster, line: string) =>
  cluster.exec('node1', line, { timeoutUs: 120 * SECOND_US });
const screensOf = (cluster: InlineCluster) =>
  Object.fromEntries(NODES.map((node) => [node, cluster.screen(node)]));

beforeAll(() => {
  const create = 'docker service create -q --network back --name';
  run(
    swarm,
    `docker network create -d overlay back
    ${create} web --replicas 3 -p 80:80 -p 81:81 --mount src=data,dst=/data nginx:alpine
    ${create} shop --constraint node.hostname==node1 alpine sleep 1d
    docker run -d --name store redis; sleep 2`,
  );
});

const IN_SHOP = 'docker exec $(docker ps -qf name=shop)';
const NO_QUORUM = 'a change to service web failed without a quorum';
const FROM_PEER = 'container store answered another container on node1';
const AGREE = 'the managers agree on a leader';

// The last column is true if the sentence holds, and otherwise its reason.
test.each([
  ['a request to port 80 of node2 was answered', 'curl 192.168.0.12', true],
  ['a request to port 80 of node2 was answered', 'ssh node2 wget -qO- 127.0.0.1', true],
  [
    'a request to port 80 of node2 was answered',
    'curl localhost; echo curl node2',
    'no such request has been sent yet',
  ],
  [
    'a request to port 80 was answered',
    'curl node2/x',
    'the request to port 80 got HTTP status 404',
  ],
  ['a request to port 82 was answered', 'curl node2:82', 'the request to port 82 was refused'],
  ['a request to port 80 was refused', 'curl node2', 'port 80 answers, but not as this step needs'],
  ['a request to port 82 of node1 was refused', 'curl localhost:82', true],
  ['a request to port 80 of node2 was sent', 'chaos crash node2; curl -m 1 node2', true],
  [
    'a request to port 80 of node1 was sent',
    `${IN_SHOP} wget localhost`,
    'no such request has been sent yet',
  ],
  ['a request to port 80 of localhost was sent', `${IN_SHOP} wget localhost`, true],
  ['service web answered a request', 'curl node3', true],
  ['service web answered a request', 'curl node3:81', 'the request to port 81 was refused'],
  ['service shop answered a request', 'curl node3', 'no such request has been sent yet'],
  ['service db answered a request', 'curl node3', 'no service is named db'],
  [
    'service web answered a request',
    'curl node3; docker service update -d --env-add A=1 web',
    'a task with the earlier settings of web answered',
  ],
  ['service web answered a request from service shop', `${IN_SHOP} wget -qO- web`, true],
  [
    'service web answered a request from service shop',
    'curl node3',
    'no such request has been sent yet',
  ],
  ['tasks of web on 3 nodes answered requests', 'curl node2; curl node2; curl node2', true],
  ['tasks of web on 3 nodes answered requests', 'curl node2; curl node2', '2 of 3 so far'],
  [NO_QUORUM, 'chaos crash node2 node3; docker service scale -d web=4', true],
  [NO_QUORUM, 'chaos crash node2 node3; sleep 30; docker service rm web', true],
  [
    NO_QUORUM,
    'chaos crash node2 node3; sleep 30; docker service ps web',
    'no command has done this yet',
  ],
  [NO_QUORUM, 'docker service scale -d web=x', 'no command has done this yet'],
  [NO_QUORUM, 'docker service scale -d web=4', 'the swarm accepted the change to web'],
  ['node2 was frozen and thawed', 'chaos freeze node2; chaos thaw node2', true],
  ['node2 was frozen and thawed', 'chaos thaw node2', 'no command has done this yet'],
  ['service web forwards port 80 to port 80', 'true', true],
  ['service web forwards port 81 to port 80', 'true', "it's going to port 81"],
  ['service web forwards port 82 to port 80', 'true', 'it publishes 80, 81'],
  ['service shop calls service web', `${IN_SHOP} wget -qO- web`, true],
  ['service shop calls service web', 'curl node3', 'no such request has been sent yet'],
  [
    'service web calls service shop',
    `${IN_SHOP} wget -qO- web`,
    'no such request has been sent yet',
  ],
  ['service shop calls service db', 'true', 'no service is named db'],
  ['service web uses image nginx', 'true', true],
  ['service web uses image nginx:1.28', 'true', 'its image is nginx:alpine'],
  ['every running task of web uses nginx:1.28', 'true', 'its image is nginx:alpine'],
  ['every running task of db uses redis', 'true', 'no service is named db'],
  ['service db has 3 running tasks', 'true', 'no service is named db'],
  ['service db has 1 running task on node2', 'true', 'no service is named db'],
  ['service db has 0 running tasks', 'true', true],
  ['service web mounts data at /data', 'true', true],
  ['service web mounts data at /srv', 'true', "it's mounted at /data"],
  ['service shop mounts data at /data', 'true', "it doesn't mount data"],
  [AGREE, 'chaos crash node3', true],
  [AGREE, 'chaos crash node2 node3', '1 of 2 so far'],
  [AGREE, 'chaos partition node3; sleep 25', '2 of 3 so far'],
  ['node3 is not in a swarm', 'ssh node3 docker swarm leave -f', true],
  ['node3 is not in a swarm', 'chaos crash node3', "it's off"],
])('%s, after `%s`: %s', (sentence, line, expected) => {
  const cluster = swarm.clone();
  run(cluster, line);
  const commands = cluster.commands().slice(swarm.commands().length);
  const view = { screens: screensOf(cluster), printed: {}, commands };
  const result = parseCheck(sentence)!.evaluate(view);
  expect(result.done || reasonText(result)).toBe(expected);
});

test.each([
  ['a request to port 80 of node2 was answered', ['curl -s http://node2/'], 0, true],
  ['a request to port 80 of node2 was answered', ['curl -s $n'], 0, true],
  ['a request to port 80 of node2 was answered', ['curl localhost'], 0, false],
  ['a request to port 80 of node2 was answered', ['curl node2:81'], 0, false],
  ['a request to port 80 of node2 was answered', ['echo curl node2'], 0, false],
  ['a request to port 80 of node1 was answered', ['curl localhost'], 7, false],
  ['a request to port 80 of node1 was refused', ['curl localhost'], 7, true],
  ['a request to port 80 of node1 was refused', ['curl localhost'], 28, false],
  ['service web answered a request', ['curl localhost:8080'], 0, false],
  ['service web answered a request', ["docker exec $ID sh -c 'echo | nc web 80'"], 0, true],
  ['tasks of web on 2 nodes answered requests', ['curl node1'], 0, false],
  ['tasks of web on 2 nodes answered requests', ['curl node1', 'curl node1'], 0, true],
  ['tasks of web on 3 nodes answered requests', ['sh visit.sh'], 0, true],
  ['tasks of web on 4 nodes answered requests', ['sh visit.sh'], 0, false],
  [NO_QUORUM, ['docker service scale web=4'], 1, true],
  [FROM_PEER, ['docker exec store redis-cli ping'], 0, false],
  [FROM_PEER, ['docker run --rm redis redis-cli -h $IP ping'], 0, true],
  ['a request to port 80 was answered', ["sh -c 'date;curl localhost;date'"], 0, true],
  ['a request to port 80 was answered', ["grep 'curl localhost' notes"], 0, false],
])('in a real shell, %s, after %j with status %i: %s', (sentence, programs, status, done) => {
  const log = new CommandLog();
  const marks = new ShellMarks('key', (_, pid, event) =>
    log.add(1, { at: 0, node: 'node1', pid, event }),
  );
  const error = 'Error response from daemon: rpc error: code = DeadlineExceeded';
  for (const program of programs) marks.take(`\x1b]7717;key;run;;${program}\x07`);
  marks.take(`${status === 1 ? error : ''}\x1b]7717;key;end;${status}\x07`);
  const view = { screens: screensOf(swarm), printed: {}, commands: log.all() };
  expect(parseCheck(sentence)!.evaluate(view).done).toBe(done);
});

test.each([
  ['', 'docker exec db redis-cli ping', 'the request came from db itself'],
  ['', 'docker exec db redis-cli -h db ping', 'the request came from db itself'],
  ['', 'docker run --net host redis redis-cli ping', 'the request came from node1 itself'],
  ['', 'docker run --net back redis redis-cli -h db ping', true],
  [' in network back', 'docker run --net back redis redis-cli -h db ping', true],
  [
    ' in network bridge',
    'docker run --net back redis redis-cli -h db ping',
    "the request didn't use the network bridge",
  ],
])('db answered another container%s, after `%s`: %s', (where, line, expected) => {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  const start = 'docker run -d --name db --net back -p 6379:6379 redis';
  run(cluster, `docker network create back; ${start}; sleep 1; ${line}`);
  const screens = { node1: cluster.screen('node1') };
  const check = parseCheck(`container db answered another container${where} on node1`)!;
  const result = check.evaluate({ screens, printed: {}, commands: cluster.commands() });
  expect(result.done || reasonText(result)).toBe(expected);
});

test('only a cluster without traces falls back on the terminal', () => {
  const check = parseCheck('a request to port 80 of node2 was sent')!;
  const view = { screens: {}, printed: { node1: '[node1] ~ # curl node2' } };
  expect(check.evaluate(view).done).toBe(true);
  expect(check.evaluate({ ...view, commands: [] }).done).toBe(false);
});

test.each([...REQUEST_SENTENCES, ...SWARM_SENTENCES])('format 1 refuses "%s"', (example) => {
  expect(() => parseLab('x', `## A\n~~~check\n${example}\n~~~`)).toThrow('"format: 2"');
});
