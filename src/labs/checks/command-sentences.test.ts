import { beforeAll, describe, expect, test } from 'vitest';
import { ShellMarks } from '../../backend/server/shell-marks.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { CommandLog } from '../../sim/loop/index.ts';
import { sample } from '../../testing/sample.ts';
import { parseCheck } from '../format/check.ts';
import { parseLab } from '../format/read-lab.ts';

function clusterAfter(command: string): InlineCluster {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  beforeAll(() => void cluster.exec('node1', command));
  return cluster;
}

/** Evaluates a sentence after one command line, on a copy of the cluster. */
function resultOf(base: InlineCluster, sentence: string, line: string) {
  const cluster = base.clone();
  const { stdout, stderr } = cluster.exec('node1', line, { timeoutUs: 120 * SECOND_US });
  return parseCheck(sentence)!.evaluate({
    screens: { node1: cluster.screen('node1') },
    printed: { node1: stdout + stderr },
    commands: cluster.commands().slice(base.commands().length),
    requests: cluster.requests(),
  });
}

const host = clusterAfter('docker run -d --name web -p 8080:80 -p 9090:81 nginx:alpine; sleep 2');

test.each([
  ['ran "docker ps"', 'docker container list -a | head', true],
  ['ran "docker ps"', 'echo docker ps', false],
  ['ran "docker ps"', 'docker ps --help', false],
  ['tried "docker ps"', 'docker service ps web', false],
  ['ran "docker ps --all --size"', 'docker ps -sa', true],
  ['ran "docker ps --all"', 'docker ps', false],
  ['ran "docker logs --tail 2"', 'docker logs --tail=2 web', true],
  ['ran "docker logs --tail=2"', 'docker logs -n 2 web', true],
  ['ran "docker logs --tail 2"', 'docker logs --tail=3 web', false],
  ['tried "docker exec --user"', 'docker exec web id --user', false],
  ['tried "docker exec --user"', 'docker exec -u 0 web id --user', true],
  ['ran "docker exec id -u"', 'docker exec web id -u', true],
  ['ran "docker inspect web"', 'docker container inspect web', true],
  ['ran "docker rm"', 'docker rm web || true', false],
  ['tried "kill" or "docker rm web"', 'docker rm web', true],
  ['ran "cat hosts"', 'docker exec web cat /etc/hosts', true],
  ['ran "cat hosts"', 'grep -E "local|node" /etc/hosts', true],
  ['ran "cat hosts"', 'ls /etc | grep hosts', false],
  ['ran "cat hosts"', 'sh -c "ls /etc | grep hosts"', false],
  ['ran "cat hosts"', 'grep hosts <<< hosts', false],
  ['ran "docker logs" and printed "GET /"', 'echo GET /', false],
  ['ran "docker logs" and printed "GET /"', 'docker logs web', false],
  ['got an answer from port 8080', 'wget -qO /dev/null 127.0.0.1:8080', true],
  ['got an answer from port 8080', 'curl localhost:8080/missing', false],
  ['got an answer from port 9090', 'curl localhost:9090 localhost:8080', false],
  ['sent a request to port 80', 'curl localhost', true],
  ['sent a request to port 80', 'curl localhost:8080', false],
])('node1 %s, after `%s`: %s', (sentence, line, done) => {
  expect(resultOf(host, `node1 ${sentence}`, line).done).toBe(done);
});

test.each([
  ['ran "docker ps"', 'docker container ls', 0, true],
  ['ran "ls" and printed "own"', 'ls', 0, true],
  ['ran "ls" and printed "later"', 'ls', 0, false],
  ['ran "docker ps"', 'echo docker ps', 0, false],
  ['ran "docker logs"', 'docker logs $(docker ps -lq)', 0, true],
  ['tried "nslookup cache"', 'docker exec $ID nslookup cache', 1, true],
  ['got an answer from port 8080', 'curl localhost:8080/a', 0, true],
  ['got an answer from port 80', 'curl localhost', 7, false],
  ['sent a request to port 80', 'curl localhost', 7, true],
  ['got an answer from port 80 and printed "own"', 'sh visit.sh', 0, true],
  ['got an answer from port 80 and printed "own"', 'echo own', 0, false],
  ['got an answer from port 80 and printed "other"', './visit.sh', 0, false],
  ['got an answer from port 80', 'sh visit.sh', 0, false],
])('in a real shell, node1 %s, after `%s` with status %i: %s', (sentence, line, status, done) => {
  const log = new CommandLog();
  const marks = new ShellMarks('key', (_, pid, event) =>
    log.add(1, { at: 0, node: 'node1', pid, event }),
  );
  marks.take(`\x1b]7717;key;run;;${line}\x07own\x1b]7717;key;end;${status}\x07later`);
  const view = { screens: {}, printed: {}, commands: log.all() };
  expect(parseCheck(`node1 ${sentence}`)!.evaluate(view).done).toBe(done);
});

test.each([
  ['"docker logs" and printed "GET /"', ['curl localhost:8080', 'docker logs web | tail'], true],
  ['"docker logs" and printed "GET /"', ['docker logs web', 'echo GET /'], false],
  ['"docker logs" and printed "GET /"', ['docker logs web | grep "GET /"'], false],
  ['"docker logs" and printed "nginx"', ['docker logs -f web'], true],
  ['"docker rm" and printed "No such"', ['docker rm db'], true],
  ['"uname" and printed "Linux"', ['uname > file'], false],
  ['"uname" and printed "Linux"', ['docker exec -it web uname'], true],
  ['"uname" and printed "Linux"', ['docker exec -it web sh', 'uname'], true],
  ['"unshare" and printed "Linux"', ['unshare --uts sh', 'uname'], true],
  ['"seq" and printed "4999"', ['seq 5000'], true],
])('node1 ran %s, after typing %j: %s', (sentence, lines, done) => {
  const cluster = host.clone();
  const terminal = cluster.openTerminal('node1');
  for (const line of ['', ...lines]) {
    cluster.type(terminal, `${line}\r`);
    cluster.runFor(2 * SECOND_US);
  }
  const view = { screens: {}, printed: { node1: terminal.text }, commands: cluster.commands() };
  expect(parseCheck(`node1 ran ${sentence}`)!.evaluate(view).done).toBe(done);
});

test.each([
  ['container web is running on node1 while node1 is switched on', true],
  ['container web is running on node1 while node1 is switched off', false],
  ['container db is running on node1 while node1 is switched on', false],
  ['node1 printed "a while ago"', true],
])('%s: %s', (sentence, done) => {
  expect(resultOf(host, sentence, 'echo a while ago').done).toBe(done);
});

test('only a cluster without traces falls back on the terminal', () => {
  const check = parseCheck('node1 ran "docker ps"')!;
  const view = { screens: {}, printed: { node1: '# docker ps' } };
  expect([check.evaluate(view).done, check.evaluate({ ...view, commands: [] }).done]).toEqual([
    true,
    false,
  ]);
});

test('format 1 refuses the sentences', () => {
  expect(() => parseLab('x', '## A\n~~~check\nnode1 ran "ls"\n~~~')).toThrow('"format: 2"');
});

describe('a goal about failed requests counts the latest update', () => {
  const goal = 'at least 5 requests were answered and none failed since the last update of web';
  const swarm = clusterAfter(
    'docker swarm init; docker service create --name web -p 80:80 nginx; chaos traffic 80 2',
  );
  const bad = 'docker service update --force web';
  const good = `${bad} --update-order start-first`;
  test.each(
    sample(
      [
        ['sleep 5', false],
        [bad, false],
        [`${bad}; ${good}`, true],
        [`${good}; docker service update web`, true],
        [`${bad}; docker service update web`, false],
        [`${bad}; chaos traffic reset`, false],
      ],
      6,
    ),
  )('%s: %s', (line, done) => {
    expect(resultOf(swarm, goal, `${line}; sleep 8`).done).toBe(done);
  });
});
