/** Demos of services under faults: tasks that move, restart or wait, and updates that fail. */
import type { Demonstration } from './demonstration';

/** Succeeds once a service runs its desired number of replicas. */
const whole = (name: string) =>
  `docker service ls --filter name=${name} | grep -E ' ([0-9]+)/\\1 '`;

export const WORKLOADS: readonly Demonstration[] = [
  {
    name: 'worker-crash',
    title: 'A worker crashes, and its tasks move',
    watch:
      'Managers wait for three missed heartbeats before they call it Down. Then each lost slot gets a new ' +
      'task elsewhere; the old one stays in the list, as nobody can tell what became of it.',
    view: 'topology',
    managers: 1,
    workers: 2,
    script: `
      {leader}$ docker service create -d --name demo-web --replicas 6 nginx:1.13
      until {leader}$ ${whole('demo-web')} # all its tasks run
      chaos crash {worker1}
      until {leader}$ docker node ls | grep {worker1}.*Down # {worker1} counts as down
      until {leader}$ [ "$(docker service ps -f desired-state=running demo-web | grep -c 'Running  *Running')" = 6 ] # six run
      # Six run again, on the machines that are left.
    `,
  },
  {
    name: 'no-rebalancing',
    title: 'A worker comes back, and stays empty',
    watch:
      'Swarm does not move what runs. The returned machine gets tasks only when new ones are made, for ' +
      'instance by an update with --force.',
    view: 'topology',
    managers: 1,
    workers: 2,
    script: `
      {leader}$ docker service create -d --name demo-web --replicas 6 nginx:1.13
      until {leader}$ ${whole('demo-web')} # all its tasks run
      {leader}$ docker node update --availability drain {worker1}
      until {worker1}$ [ -z "$(docker ps -q)" ] # nothing runs there
      {leader}$ docker node update --availability active {worker1}
      wait 15s
      {worker1}$ [ -z "$(docker ps -q)" ] # nothing runs there
      # Active for 15 seconds, and nothing runs there.
      {leader}$ docker service update -d --force demo-web
      until {worker1}$ docker ps | grep demo-web # a task runs there
    `,
  },
  {
    name: 'frozen-worker',
    title: 'A frozen worker wakes up with tasks that were replaced',
    watch:
      'For a moment more containers run than were asked for: the frozen ones go on where they stood, until ' +
      'their machine hears that they are to stop.',
    view: 'topology',
    managers: 1,
    workers: 2,
    script: `
      {leader}$ docker service create -d --name demo-web --replicas 3 nginx:1.13
      until {leader}$ ${whole('demo-web')} # all its tasks run
      chaos freeze {worker1}
      until {leader}$ docker node ls | grep {worker1}.*Down # {worker1} counts as down
      until {leader}$ [ "$(docker service ps -f desired-state=running demo-web | grep -c Running)" = 3 ] # three are wanted and run
      chaos thaw {worker1}
      until {worker1}$ [ -z "$(docker ps -q)" ] # nothing runs there
      # It has stopped what others do now.
    `,
  },
  {
    name: 'container-killed',
    title: 'A container is killed, and its slot is filled again',
    watch:
      'The task fails; the orchestrator sees a slot with nothing in it and makes a new task, which starts ' +
      'after 5 seconds.',
    view: 'services',
    managers: 1,
    workers: 2,
    script: `
      {leader}$ docker service create -d --name demo-web --mode global nginx:1.13
      until {leader}$ ${whole('demo-web')} # all its tasks run
      victim = {leader}$ docker ps -q --filter name=demo-web | head -n 1
      chaos kill {victim} on {leader}
      until {leader}$ docker service ps demo-web | grep Failed # a task has failed
      until {leader}$ ${whole('demo-web')} # all its tasks run
    `,
  },
  {
    name: 'out-of-memory',
    title: 'A container is killed for its memory',
    watch:
      'Exit code 137 is 128 and signal 9: the kernel killed it. Swarm starts another one, which will do the ' +
      'same; a limit does not make a program smaller.',
    view: 'services',
    managers: 1,
    workers: 2,
    script: `
      {leader}$ docker service create -d --name demo-web --mode global --limit-memory 64m nginx:1.13
      until {leader}$ ${whole('demo-web')} # all its tasks run
      victim = {leader}$ docker ps -q --filter name=demo-web | head -n 1
      chaos oom {victim} on {leader}
      until {leader}$ docker service ps --no-trunc demo-web | grep 'non-zero exit (137)' # a task ended with exit code 137
      {leader}$ docker inspect -f '{{.State.OOMKilled}}' {victim}
      until {leader}$ ${whole('demo-web')} # all its tasks run
    `,
  },
  {
    name: 'registry-down',
    title: 'The registry is down during an update',
    watch:
      'The first new task cannot get its image and is rejected. The update pauses there: the other slots ' +
      'still run the old version.',
    view: 'services',
    managers: 1,
    workers: 2,
    script: `
      {leader}$ docker service create -d --name demo-web --replicas 3 nginx:1.12
      until {leader}$ ${whole('demo-web')} # all its tasks run
      chaos registry down
      {leader}$ docker service update -d --image nginx:1.13 demo-web
      until {leader}$ docker service inspect -f '{{.UpdateStatus.State}}' demo-web | grep paused # the update has paused
      {leader}$ docker service ps --format '{{.Name}} {{.Image}} {{.CurrentState}} {{.Error}}' demo-web
      chaos registry up
      wait 10s
      {leader}$ docker service update -d demo-web
      until {leader}$ docker service inspect -f '{{.UpdateStatus.State}}' demo-web | grep completed # the update is complete
    `,
  },
  {
    name: 'bad-update',
    title: 'A bad update rolls itself back',
    watch:
      'The new version ends at once. After the first failure the updater goes back, slot by slot, and two ' +
      'of three tasks have answered all the time.',
    view: 'services',
    managers: 1,
    workers: 2,
    script: `
      {leader}$ docker service create -d --name demo-web --replicas 3 \
        --update-failure-action rollback nginx:1.13
      until {leader}$ ${whole('demo-web')} # all its tasks run
      {leader}$ docker service update -d --args false demo-web
      until {leader}$ docker service inspect -f '{{.UpdateStatus.State}}' demo-web | grep rollback_completed # it is rolled back
      until {leader}$ ${whole('demo-web')} # all its tasks run
    `,
  },
  {
    name: 'nowhere-to-run',
    title: 'A task that fits on no node',
    watch:
      'The scheduler passes every node through its filters. The table in the Services view shows which one ' +
      'turned down which node, and what would help.',
    view: 'services',
    managers: 1,
    workers: 2,
    script: `
      {leader}$ docker service create -d --name demo-big --reserve-memory 64g nginx:1.13
      until {leader}$ docker service ps --no-trunc demo-big | grep 'insufficient resources on' # it fits on no node
      # Smaller, it fits:
      {leader}$ docker service update -d --reserve-memory 64m demo-big
      until {leader}$ ${whole('demo-big')} # all its tasks run
    `,
  },
  {
    name: 'port-taken',
    title: 'More replicas than nodes, each with the same host port',
    watch:
      'A port in host mode exists once a machine. The last task waits for one more machine; ' +
      'the routing mesh (mode ingress) has no such limit.',
    view: 'services',
    managers: 1,
    workers: 2,
    script: `
      {leader}$ docker service create -d --name demo-port --replicas {more} \
        --publish mode=host,published=8089,target=80 nginx:1.13
      until {leader}$ docker service ps --no-trunc demo-port | grep 'host-mode port already in use' # a task waits for a free port
      until {leader}$ docker service ls | grep {count}/{more} # all but one run
    `,
  },
  {
    name: 'mesh-cut',
    title: 'A request goes through the mesh and is lost there',
    watch:
      'Every node answers on the published port, but the task is elsewhere. With the link cut the balancer ' +
      'still chooses it: the request hangs, though node and service look well.',
    view: 'request',
    managers: 1,
    workers: 2,
    script: `
      {leader}$ docker service create -d --name demo-web \
        --constraint node.hostname=={worker1} --publish 8088:80 nginx:1.13
      until {leader}$ ${whole('demo-web')} # all its tasks run
      until {worker2}$ curl -s -o /dev/null -m 3 localhost:8088 # it answers
      # {worker2} has answered from {worker1}. Now the link between them is cut.
      chaos cut {worker1} {worker2}
      {worker2}$ ! curl -s -m 3 localhost:8088
      {leader}$ curl -s -o /dev/null -m 3 localhost:8088
      # From {leader} all is well.
    `,
  },
  {
    name: 'mixed-versions',
    title: 'An old engine joins, and is upgraded',
    watch:
      'A swarm holds together while its engines differ. The old machine is drained, gets the newer engine ' +
      'and comes back under its own name; the service has all its tasks the whole time.',
    view: 'services',
    managers: 1,
    workers: 2,
    script: `
      {leader}$ docker service create -d --name demo-web --replicas 4 nginx:1.13
      until {leader}$ ${whole('demo-web')} # all its tasks run
      machine 20.10
      worker = {leader}$ docker swarm join-token -q worker
      address = {leader}$ docker info --format '{{.Swarm.NodeAddr}}'
      until {new}$ docker swarm join --token {worker} {address}:2377 # {new} has joined
      {leader}$ docker service update -d --force --replicas 8 demo-web
      until {new}$ docker ps | grep demo-web # a task runs on the old engine
      until {leader}$ ${whole('demo-web')} # all its tasks run
      {leader}$ docker node ls --format 'table {{.Hostname}}\\t{{.Status}}\\t{{.EngineVersion}}'
      {leader}$ docker node update --availability drain {new}
      until {new}$ [ -z "$(docker ps -q)" ] # nothing runs there
      until {leader}$ ${whole('demo-web')} # all its tasks run elsewhere
      {new}$ apt-get install -y docker-ce docker-ce-cli | grep Setting
      {leader}$ docker node update --availability active {new}
      until {leader}$ docker node ls | grep '{new} .*Ready .*Active .* 2[89][.]' # it is back, with the newer engine
      {leader}$ docker node ls --format 'table {{.Hostname}}\\t{{.Status}}\\t{{.EngineVersion}}'
    `,
  },
];
