/** Services and nodes whose state follows from an earlier event. */
import { sampledWhyCases } from '../../../testing/why-cases.ts';

const INIT = 'docker swarm init --advertise-addr eth0';
const join = (node: string, role = 'worker') =>
  `${node}: docker swarm join --token $(ssh node1 docker swarm join-token -q ${role}) node1:2377`;
const PAIR = [INIT, join('node2')];
const TRIO = [INIT, join('node2', 'manager'), join('node3', 'manager'), 'sleep 3'];
const web = (flags: string, image = 'nginx:alpine') =>
  `docker service create -d --name web ${flags} ${image}; sleep 20`;
const update = (flags: string) => `docker service update -d ${flags} web; sleep 20`;
const ROLLBACK = 'docker service rollback -d web; sleep 20';
const ON_2 = '--constraint node.hostname==node2';
const CUT = 'chaos cut node1 node2; sleep 40; chaos heal; sleep 40';
const DRAIN =
  'docker node update --availability drain node2; sleep 10; docker node update --availability active node2; sleep 10';
const REJOIN = ['node2: docker swarm leave', 'sleep 20', join('node2'), 'sleep 10'];
const STOP = 'systemctl stop docker docker.socket';
const SLOW = `--health-cmd 'test -e /up' --health-interval 2s --health-start-period 60s --update-order start-first`;

sampledWhyCases(2, [
  {
    name: 'partitions use up the restart attempts',
    nodes: 2,
    run: [...PAIR, web(`${ON_2} --restart-max-attempts 2`), CUT, CUT, CUT],
    rule: 'task shut down in an outage',
    via: ['restart attempts used up'],
    kinds: ['service-short', 'attempts-used', 'task-given-up', 'node-taken-out'],
    says: '`chaos cut node1 node2`',
    cures: '--restart-max-attempts 0',
  },
  {
    name: 'crashes use up the restart attempts',
    run: [INIT, web('--restart-max-attempts 1', 'alpine nosuch')],
    rule: 'program not in the image',
    kinds: ['attempts-used', 'task-failed', 'not-installed'],
  },
  {
    name: 'a drain under the restart condition none',
    nodes: 2,
    run: [...PAIR, web(`${ON_2} --restart-condition none`), DRAIN],
    rule: 'restart condition bars it',
    kinds: ['task-given-up', 'node-taken-out', 'restart-none'],
    says: 'drain node2',
  },
  {
    name: 'decoy: attempts that are left',
    nodes: 2,
    run: [...PAIR, web(`${ON_2} --restart-max-attempts 2`), CUT],
    kinds: [],
    verdict: 'no-failure',
  },
  {
    name: "a rejoined manager's old entry",
    nodes: 3,
    run: [
      ...TRIO,
      `node3: ${STOP}; rm -rf /var/lib/docker/swarm; systemctl start docker; sleep 20`,
      join('node3', 'manager'),
      `node2: sleep 5; ${STOP}`,
      'sleep 30; docker node ls',
    ],
    rule: 'entry from before a rejoin',
    kinds: ['quorum-lost', 'node-daemon-stopped', 'old-entry-counts'],
    cures: 'docker node demote',
  },
  {
    name: "a rejoined worker's old entry",
    nodes: 2,
    run: [...PAIR, ...REJOIN],
    rule: 'entry from before a rejoin',
    kinds: ['node-rejoined'],
    cures: 'docker node rm',
  },
  {
    name: 'a label on an old entry',
    nodes: 2,
    run: [
      ...PAIR,
      'docker node update --label-add db=1 node2',
      web('--constraint node.labels.db==1'),
      ...REJOIN,
    ],
    rule: 'constraint fits an old entry',
    kinds: ['constraint-unmet', 'label-on-old-entry'],
    cures: '--label-add db=1',
  },
  {
    name: 'a rollback to an equally broken spec',
    run: [INIT, web(''), update('--entrypoint nosuch'), update(''), ROLLBACK],
    rule: 'rollback to a failing spec',
    kinds: ['not-installed', 'rollback-too-short'],
    says: 'It undid `docker service update -d web`',
  },
  {
    name: 'a rollback that undoes only a scale',
    run: [
      INIT,
      web(''),
      'docker service update -d --image nginx:nope web; sleep 4',
      'docker service scale -d web=1; sleep 1',
      'docker service rollback -d web; sleep 4',
    ],
    rule: 'rollback to a failing spec',
    kinds: ['image-not-in-registry', 'rollback-too-short'],
    cures: '--image nginx:alpine',
  },
  {
    name: 'a second rollback',
    run: [INIT, web(''), update('--image nginx:nope'), ROLLBACK, ROLLBACK],
    rule: 'rollback to a failing spec',
    kinds: ['image-not-in-registry', 'rolled-back-twice'],
  },
  {
    name: 'docker kill during a start-first update',
    run: [
      INIT,
      web(SLOW, `alpine sh -c 'sleep 15; touch /up; sleep 9999'`),
      'docker service update -d --force web; sleep 5',
      'docker kill $(docker ps -ql); sleep 50',
    ],
    rule: 'task container stopped by hand',
    via: ['surplus after a paused update'],
    kinds: ['service-surplus', 'update-paused', 'exited', 'stopped-by-command'],
    says: '2/1',
    never: /docker start/,
  },
  {
    name: 'docker stop on a task that is not restarted after status 0',
    run: [INIT, web('--restart-condition on-failure'), 'docker stop $(docker ps -q); sleep 15'],
    rule: 'restart condition bars it',
    kinds: ['task-ended', 'stopped-by-command', 'restart-on-failure'],
  },
  {
    name: 'a kill on the host',
    run: [
      'docker run -d --name app alpine sleep 999',
      "kill -9 $(docker inspect -f '{{.State.Pid}}' app); sleep 1",
    ],
    rule: 'killed from the host',
    kinds: ['exited', 'stopped-by-command'],
    says: 'kill -9',
  },
  {
    name: 'a node that returns gets no replicas',
    nodes: 2,
    run: [...PAIR, web('--replicas 4'), DRAIN],
    rule: 'replicas spread unevenly',
    kinds: ['tasks-uneven', 'no-rebalancing'],
    cures: '--force',
  },
  {
    name: 'decoy: replicas that a constraint keeps together',
    nodes: 2,
    run: [...PAIR, web(`--replicas 3 ${ON_2}`)],
    kinds: [],
    verdict: 'no-failure',
  },
  {
    name: 'a task on a lost node still counts',
    nodes: 2,
    run: [...PAIR, web('--replicas 2'), 'chaos crash node2; sleep 40'],
    ask: 'service:web',
    rule: 'node off or frozen',
    via: ['lost task still counted'],
    kinds: ['lost-task-counted', 'node-off'],
  },
  {
    name: 'a new build under the same tag',
    files: { Dockerfile: 'FROM nginx:alpine\nRUN touch /a\n' },
    run: [
      INIT,
      'docker build -qt app .',
      web('', 'app'),
      'echo "RUN touch /b" >> Dockerfile; docker build -qt app .',
      update('--image app'),
    ],
    rule: 'task runs an older image',
    kinds: ['task-image-old', 'tag-unchanged'],
    cures: '--force',
  },
  {
    name: 'a bind mount that stays behind',
    nodes: 2,
    run: [
      ...PAIR,
      'mkdir /data; ssh node2 "mkdir /data; touch /data/a"',
      web(`${ON_2} --mount type=bind,src=/data,dst=/data`),
      update('--constraint-rm node.hostname==node2 --constraint-add node.role==manager'),
    ],
    rule: 'directory local to a node',
    kinds: ['task-moved', 'bind-is-local'],
  },
  {
    name: "a database in its image's anonymous volume",
    run: [INIT, web('-e POSTGRES_PASSWORD=x', 'postgres:17'), update('--force')],
    rule: 'task data in an anonymous volume',
    kinds: ['task-volume-anonymous'],
  },
]);
