/** Demos of quorum, disk persistence, and slow or faulty environments. */
import type { Demonstration } from './demonstration';
import { WHO_LEADS } from './elections';

export const QUORUMS: readonly Demonstration[] = [
  {
    name: 'quorum-lost',
    title: 'Quorum is lost: 2 of 3 managers are down',
    watch:
      'The last manager cannot decide anything: every command about the swarm fails. Its containers run on, ' +
      'and one manager back is enough.',
    view: 'raft',
    managers: 3,
    workers: 0,
    script: `
      {leader}$ docker service create -d --name demo-web --mode global nginx:1.13
      until {leader}$ docker ps | grep demo-web # its task runs
      chaos crash {follower1} {follower2}
      until {leader}$ docker node ls 2>&1 | grep 'does not have a leader' # it has given up leading
      # Nothing can be changed, yet the container is there:
      {leader}$ docker ps --format '{{.Names}} {{.Status}}' | grep demo-web
      chaos start {follower1}
      until {leader}$ docker node ls # there is a leader
      # 2 of 3 are a majority again.
    `,
  },
  {
    name: 'four-managers',
    title: 'Four managers tolerate no more than three do',
    watch:
      'The majority of 4 is 3. One may be lost, as with 3 managers; the second stops the swarm.',
    view: 'raft',
    managers: 4,
    workers: 0,
    script: `
      chaos crash {follower1}
      {leader}$ docker node update --label-add left=3 {leader}
      # 3 of 4: a majority, writes go on.
      chaos crash {follower2}
      until {leader}$ docker node ls 2>&1 | grep 'does not have a leader' # it has given up leading
      # 2 of 4: no majority. The fourth manager has bought nothing.
    `,
  },
  {
    name: 'force-new-cluster',
    title: 'Two of three managers never come back',
    watch:
      'Only a new cluster of one, made from the log that the survivor holds, can decide again. Services and ' +
      'workers stay what they were.',
    view: 'raft',
    managers: 3,
    workers: 0,
    script: `
      {leader}$ docker service create -d --name demo-kept --replicas 1 nginx:1.13
      chaos crash {follower1} {follower2}
      until {leader}$ docker node ls 2>&1 | grep 'does not have a leader' # it has given up leading
      {leader}$ docker swarm init --force-new-cluster --advertise-addr eth0
      until {leader}$ docker service ls | grep demo-kept # the service is still there
      # One manager, majority 1. Now others should join, or be promoted.
    `,
  },
  {
    name: 'power-cut',
    title: 'The whole room loses power',
    watch:
      'Terms, votes and logs are on the disks. When all machines are back they elect a leader, who finds ' +
      'every service in the log and starts its tasks again.',
    view: 'topology',
    managers: 3,
    workers: 0,
    script: `
      {leader}$ docker service create -d --name demo-web --replicas 3 nginx:1.13
      until {leader}$ docker service ls | grep 3/3 # three run
      chaos power-cut
      wait 5s
      chaos start {leader} {follower1} {follower2}
      new = until {follower1}$ ${WHO_LEADS} # there is a leader
      until {new}$ docker service ls | grep 3/3 # three run
      # All is there again, though nobody typed anything.
    `,
  },
  {
    name: 'disk-full',
    title: 'The disk of the leader is full',
    watch:
      'A leader has to write each entry to its own disk before it sends it. It cannot, falls silent, and the ' +
      'others elect one with room.',
    view: 'raft',
    managers: 3,
    workers: 0,
    script: `
      chaos disk-full {leader}
      {leader}& docker node update --label-add disk=full {leader}
      new = until {follower1}$ [ "$(${WHO_LEADS})" != {leader} ] && ${WHO_LEADS} # another one leads
      # {new} leads. A full disk stops a manager as surely as a crash.
      chaos disk-full {leader} off
      until {leader}$ [ "$(${WHO_LEADS})" = {new} ] # it knows the new leader
    `,
  },
  {
    name: 'slow-disk',
    title: 'The disk of the leader is slow',
    watch:
      'Each write waits for a majority of disks, and the leader sends nothing that it has not written. ' +
      'One second a write is felt in every command.',
    view: 'raft',
    managers: 3,
    workers: 0,
    script: `
      chaos slow-disk {leader} 1s
      {leader}$ docker node update --label-add disk=slow {leader}
      # That took more than a second. A slow follower would not be noticed:
      chaos slow-disk {leader} off
      chaos slow-disk {follower1} 1s
      {leader}$ docker node update --label-add disk=quick {leader}
    `,
  },
  {
    name: 'slow-network',
    title: 'Managers on two continents',
    watch:
      'Every change needs an answer from a majority: one round trip at least. Heartbeats still arrive in ' +
      'time, so nobody stands for election.',
    view: 'raft',
    managers: 3,
    workers: 0,
    script: `
      chaos delay all 150ms 20ms
      {leader}$ docker node update --label-add far=away {leader}
      wait 20s
      until {leader}$ [ "$(${WHO_LEADS})" = {leader} ] # it still leads
      # {leader} still leads.
    `,
  },
  {
    name: 'lossy-network',
    title: 'One message in five is lost',
    watch:
      'Heartbeats are lost too, but hardly ten in a row. What was lost in the log is found missing at the ' +
      'next heartbeat and sent again.',
    view: 'raft',
    managers: 3,
    workers: 0,
    script: `
      chaos loss all 20%
      {leader}& docker node update --label-add loss=20 {leader}
      until {leader}$ [ "$(docker node inspect -f '{{.Spec.Labels.loss}}' {leader})" = 20 ] # the label is there
      chaos heal
    `,
  },
  {
    name: 'wrong-clock',
    title: 'A manager whose clock is an hour behind',
    watch:
      'Raft counts ticks and does not ask what time it is: terms and indices order everything. Only what ' +
      'people read is wrong.',
    view: 'raft',
    managers: 3,
    workers: 0,
    script: `
      chaos skew {leader} -1h
      {leader}$ date
      {follower1}$ date
      {leader}$ docker node update --label-add clock=wrong {leader}
      until {follower1}$ [ "$(${WHO_LEADS})" = {leader} ] # it still leads
    `,
  },
  {
    name: 'replace-dead-manager',
    title: 'A dead manager is removed from the count',
    watch:
      'As long as it is a member it counts: majority 2 of 3. Demoted, it leaves two managers, who need both; ' +
      'so promote another one first if there is one.',
    view: 'raft',
    managers: 3,
    workers: 1,
    script: `
      chaos crash {follower2}
      until {leader}$ docker node ls | grep {follower2}.*Unreachable # {follower2} is unreachable
      {leader}$ docker node promote {worker1}
      until {leader}$ docker node ls | grep {worker1}.*Reachable # {worker1} is a manager
      {leader}$ docker node demote {follower2}
      until {leader}$ docker node ls | grep {follower2}.*Down # {follower2} counts as down
      until {leader}$ docker node rm {follower2} # {follower2} can be removed
      # Three managers again, all alive.
    `,
  },
];
