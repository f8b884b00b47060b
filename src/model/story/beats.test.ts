import { describe, expect, test } from 'vitest';
import {
  commandFacts,
  modelOf,
  withEvents,
  type ClusterEvent,
  type CommandFacts,
} from '../index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { beatsOf, statementText } from './index.ts';

const STEP_US = 250_000;

/** Follows a cluster as the page does. */
function watch(nodes: number, unseen: Partial<CommandFacts> = {}) {
  const cluster = new InlineCluster({ seed: 1, nodes, hub: 'real' });
  cluster.runFor(2_000_000);
  let model = modelOf(cluster.report());
  let events: readonly ClusterEvent[] = [];
  const terminal = cluster.openTerminal('node1');
  cluster.runFor(STEP_US);
  let since = cluster.now;
  const step = () => {
    const before = model;
    cluster.runFor(STEP_US);
    model = modelOf(cluster.report(), before);
    events = withEvents(events, before, model, since, cluster.now);
    since = cluster.now;
  };
  /** The story of a line, some seconds after it has ended. The page gets no update between `previous` and it. */
  return (line: string, seconds = 1, previous?: string) => {
    if (previous) expect(cluster.exec('node1', previous).exitCode).toBe(0);
    if (line.startsWith('chaos ')) cluster.chaos(line.slice(6));
    else cluster.type(terminal, `${line}\r`);
    step();
    const facts = () => commandFacts(cluster.commands().at(-1)!);
    for (let i = 0; i < 240 && facts().lines.length > 0 && facts().endedAt === undefined; i++)
      step();
    for (let us = 0; us < seconds * 1e6; us += STEP_US) step();
    const command = { ...facts(), facts: { ...facts(), ...unseen } };
    const beats = beatsOf({ command, model, events, records: cluster.takeXray() });
    expect(beats.length).toBeLessThanOrEqual(5);
    return beats
      .map((beat) => statementText(beat) + (beat.why ? ` (why: ${beat.why.type})` : ''))
      .join(' | ');
  };
}

describe('on one host', () => {
  const tell = watch(1);
  test.each([
    [
      'docker run -d --name web -p 80:80 nginx:1.25',
      1,
      /pulling nginx:1\.25 .*web starts \| web is running$/,
    ],
    ['docker run -d -p 80:80 nginx:1.25', 1, /fails with exit code 125 \(why: command\)$/],
    ['docker run --rm alpine true', 1, /starts.*The command succeeds$/],
    [
      'docker run -d --name job alpine sh -c "sleep 2; exit 3"',
      3,
      /job exits with code 3 \(why: container\)$/,
    ],
    [
      'docker run -d --name loop --restart always alpine false',
      8,
      /keeps restarting it \(why: container\)$/,
    ],
    // From here on, `loop` restarts in the background, and belongs to no story.
    [
      'docker run -d --name sick --health-cmd false --health-interval 1s alpine sleep 1d',
      5,
      /^Container sick starts \| sick is unhealthy \(why/,
    ],
    ['docker stop sick', 1, /^sick is killed \(exit code 137\) \(why: container\)$/],
    ['curl -s localhost', 1, /^The connection to \S+ reaches web$/],
    ['curl -s localhost/nope', 1, /web answers with HTTP error 404 \(why: request\)$/],
    ['curl localhost:81', 1, /^The connection to \S+ is refused \| The command fails/],
    ['docker exec web sh -c "echo >> /etc/issue"', 1, /issue is copied up to the writable layer$/],
    ['docker network create back && docker network connect back web', 1, /web joins network back$/],
    ['docker volume create data', 1, /^Volume data is ready$/],
    ['docker pull nginx:nope', 1, /^The command fails with exit code 1 \(why: command\)$/],
    ['docker build -t large', 1, /^The command fails with exit code 1 \(why: command\)$/],
    ['docker start nope; sleep 1', 1, /^docker container start fails \(why: command\)$/],
    ['docker exec job ls; docker logs job', 1, /^docker container exec fails \(why: command\)$/],
    ['docker exec job ls || docker exec web ls', 1, /The command succeeds$/],
    ['docker rm nope; docker volume create new', 1, /^Volume new is ready$/],
    [
      "printf 'FROM alpine\\nRUN touch /a\\n' > Dockerfile; docker build -t app .",
      1,
      /RUN touch \/a \| Image app\S* is built$/,
    ],
    [
      "echo 'RUN false' >> Dockerfile; docker build .",
      1,
      /cache \| The build fails at RUN false \(why: build\)$/,
    ],
    [
      'docker tag app localhost:5000/app; docker push localhost:5000/app',
      1,
      /^Image(?!.*registry now has).*The command fails/,
    ],
    [
      'docker run -d -p 5000:5000 registry:2; sleep 2; docker push localhost:5000/app',
      1,
      /The registry now has localhost:5000\/app$/,
    ],
    [
      "echo 'services: {a: {image: nginx:1.25}, b: {image: nginx:1.25}}' > compose.yaml; docker compose up -d",
      1,
      /root_default.* are running$/,
    ],
    ['docker compose down', 1, /removes root-.*removes network root_default$/],
    ['docker restart web', 1, /web starts again \| web is running$/],
    ['systemctl stop docker docker.socket', 1, /^(?!.*powers off).*daemon stops on node1/],
    ['systemctl start docker; docker start web', 1, /daemon starts on node1/],
    ['chaos hang web on node1', 1, /^web stops responding/],
    ['chaos oom web on node1', 1, /^web runs out of memory and is killed \(why: container\)$/],
  ])('%s', (line, seconds, story) => expect(tell(line, seconds)).toMatch(story));
});

describe('in a swarm', () => {
  const tell = watch(3);
  test.each([
    ['docker swarm init', 1, /^node1 creates a swarm.*node1 leads as the only manager$/],
    [
      'for n in 2 3; do ssh node$n docker swarm join --token $(docker swarm join-token -q manager) node1; done',
      3,
      /node2 and node3 become managers \| node1 leads, with 3 of 3 managers$/,
    ],
    [
      'docker service create --name web -p 80:80 --update-parallelism 2 --update-failure-action rollback nginx:1.25',
      1,
      /^Swarm creates service web.*1\/1 replicas running$/,
    ],
    ['chaos traffic 80 2', 1, /^Clients/],
    [
      'docker service update --image nginx:1.24 web',
      1,
      /to nginx:1.24.*client requests fail.*update of web is complete/,
    ],
    ['chaos traffic stop', 1, /^Clients/],
    ['docker service scale web=3', 1, /from 1 to 3.*web has 3\/3 replicas running$/],
    ['chaos kill web.2', 8, /^web\.2 .*137.*web has 3\/3 replicas running$/],
    ['chaos hang web.3', 1, /^web\.3 stops responding/],
    ['chaos hang web off', 1, /^(?!.*stops responding)./],
    [
      `docker service update --args "sh -c 'exit 1'" web`,
      15,
      /exit with code 1.*2 new tasks failed, so Swarm rolled back web \(why: service\)$/,
    ],
    [
      'docker node update --availability drain node3',
      8,
      /^Swarm drains node3.*3\/3 replicas running$/,
    ],
    [
      'docker service create -d --name gpu --constraint node.labels.a==b alpine',
      2,
      /gpu is stuck at 0\/1.*\(why: service\)$/,
    ],
    [
      'docker service create -d --name bad alpine false',
      18,
      /Tasks of bad fail.*\(why: service\)$/,
    ],
    ['docker service rm bad gpu', 2, /^Swarm removes services/],
    ['chaos partition node2', 40, /counts [45]\/3 replicas of web: .* still runs?$/],
    ['chaos heal', 30, /node2 is Ready again/],
    ['chaos freeze node3', 1, /no heartbeats from node3, and may mark it Down$/],
    // The node goes Down meanwhile, which isn't this command's doing.
    ['docker volume create logs', 20, /^Volume logs is ready$/],
    ['chaos thaw node3', 15, /node3 is Ready again/],
    [
      'chaos partition node1',
      1,
      /node1 \/ node2 and node3 \| node2 and node3 have a quorum, but no leader yet$/,
    ],
    ['timeout 2 docker service scale -d web=9', 1, /reached 1 of 3 managers, too few to commit it/],
    ['chaos heal', 20, /^Links are restored/],
    [
      'chaos crash node1',
      70,
      /^node1 powers off.*becomes the leader.*marks node1 as Down.*9\/9 replicas running; .* 13\/9, /,
    ],
    ['chaos crash node2', 2, /no quorum, with 1 of 3 managers \(why: node\)$/],
    [
      'chaos start node2',
      45,
      /^node2 powers on(?!.*copied up|.*becomes a manager).*9\/9 replicas running/,
    ],
  ])('%s', (line, seconds, story) => expect(tell(line, seconds)).toMatch(story));
});

test('the first state that is seen of a leader is no election', () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 1 });
  cluster.exec('node1', 'docker swarm init');
  const report = cluster.report();
  const unseen = modelOf({ ...report, screens: {} });
  expect(withEvents([], unseen, modelOf(report, unseen), 0, 1)).toEqual([]);
});

test('real mode, which sees no API writes, has stories too', () => {
  const tell = watch(1, { writes: [], apiErrors: [], requests: [], changeCount: 0 });
  expect(tell('docker run -d --name web nginx:1.25')).toMatch(/web starts \| web is running$/);
  expect(tell('docker stop web')).toBe('web stops');
  expect(tell('docker swarm init')).toMatch(/^node1 becomes a manager/);
});

test('a story leaves the error to the terminal, and tells a removal before the replacement', () => {
  const tell = watch(1);
  expect(tell('docker run --rm alpine false')).toMatch(/is now on.*starts.*fails with exit code 1/);
  expect(tell('docker run --env-file none alpine')).toBe(
    'The command fails with exit code 125 (why: command)',
  );
  const run = 'docker run -d --name box -v data:/data alpine sleep 99';
  tell(run);
  expect(tell('docker exec -it box bash')).toContain('fails with exit code 127');
  expect(tell(`docker rm -f box && ${run}`)).toMatch(/removes container box.*box starts/);
  expect(tell('docker rm -f box; docker volume rm data')).toMatch(/container box.*volume data/);
  tell(run);
  expect(tell('docker rm -f box && docker run -d --name box alpine')).not.toContain('stops');
});

describe('when one update spans two commands', () => {
  const tell = watch(1);
  test.each([
    [
      'docker pull alpine',
      'docker run -d --name box alpine sleep 1d',
      /^Container box starts \| box is running$/,
    ],
    [
      'docker tag alpine one',
      'docker pull busybox',
      /busybox:latest \| Image busybox:latest is now on node1$/,
    ],
    ['docker tag alpine two', 'docker tag alpine three', /^Image three:latest is now on node1$/],
    ['docker rmi one', 'docker commit box copy', /^Image copy:latest is now on node1$/],
    ['docker tag alpine four', 'docker rmi two', /^Docker removes image two:latest$/],
    ['docker network create back', 'docker volume create data', /^Volume data is ready$/],
    ['docker run -d alpine sleep 1d', 'docker volume create logs', /^Volume logs is ready$/],
    ['docker tag alpine six', 'docker start nope', /^The command fails/],
    ['docker tag alpine five', 'docker swarm init', /^(?!.*five).*leads/],
  ])('the effect of `%s` is no part of `%s`', (previous, line, story) =>
    expect(tell(line, 1, previous)).toMatch(story),
  );
});

describe('a request and a change on one line', () => {
  test.each([
    ['curl -s localhost && chaos partition node2', /^The connection.*reaches web \|.*node2/],
    ['curl -s localhost && chaos crash node2', /^The connection.*reaches web \|.*node2/],
    ['curl -s localhost && docker pause web', /^The connection.*reaches web \|.*paused/],
    ['curl -s localhost && docker rm -f web', /^The connection.*reaches web \|.*remove/],
    ['true && chaos partition node2 && curl -s localhost', /node2.*\| The connection/],
    ['docker rm -f web && curl -s localhost', /remove.*\|.*refuse/],
  ])('the events of `%s` are listed in order', (line, story) => {
    const tell = watch(2);
    tell('docker run -d --name web -p 80:80 nginx:1.25');
    expect(tell(line)).toMatch(story);
  });
});

test('a cut in one direction is told with that direction', () => {
  const tell = watch(3);
  expect(tell('chaos cut node3 to node1')).toBe('The link from node3 to node1 is cut');
  expect(tell('chaos cut node1 node2')).toBe('The link between node1 and node2 is cut');
});

test('an out-of-memory kill is told as one', { tags: ['slow'] }, () => {
  const tell = watch(1);
  tell('docker run -d --name box nginx:1.25');
  expect(tell('chaos oom box')).toBe('box runs out of memory and is killed (why: container)');
  tell('docker swarm init && docker service create --name web nginx:1.25');
  expect(tell('chaos oom web.1')).toContain('web.1 runs out of memory and is killed');
  expect(tell('chaos kill web.1', 1, 'sleep 10')).toContain('web.1 is killed (exit code 137)');
});
