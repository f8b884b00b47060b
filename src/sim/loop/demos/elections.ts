/** Demos of Raft on managers: leaders change, and logs diverge and are repaired. */
import type { Demonstration } from './demonstration';

/** A shell command that prints the leader's hostname, and fails if there is no leader. */
export const WHO_LEADS =
  "docker node ls --format '{{.Hostname}} {{.ManagerStatus}}' | sed -n 's/ Leader//p' | grep .";
const LABEL = "docker node inspect -f '{{.Spec.Labels.from}}' {follower1}";

export const ELECTIONS: readonly Demonstration[] = [
  {
    name: 'leader-crash',
    title: 'The leader crashes, and another one is elected',
    watch: 'Nothing happens for 10 to 19 seconds: that is how long followers wait for a leader.',
    view: 'raft',
    managers: 3,
    workers: 0,
    script: `
      chaos crash {leader}
      new = until {follower1}$ ${WHO_LEADS} # there is a leader
      # {new} leads now, and writes go on.
      {follower1}$ docker node update --label-add after=crash {new}
    `,
  },
  {
    name: 'two-leaders',
    title: 'The leader is cut off: two leaders at once',
    watch:
      'The old leader does not know that it is one no more. What it is asked to write waits, because no ' +
      'majority answers, and after 10 to 20 seconds it steps down.',
    view: 'raft',
    managers: 3,
    workers: 0,
    script: `
      chaos partition {leader}
      {leader}& docker node update --label-add from=minority {follower1}
      new = until {follower2}$ ${WHO_LEADS} # there is a leader
      # {new} leads a later term; {leader} has no majority.
      {new}$ docker node update --label-add from=majority {follower1}
      chaos heal
      until {leader}$ [ "$(${LABEL})" = majority ] # it has what the majority wrote
      # {leader} follows again and has what the majority wrote.
    `,
  },
  {
    name: 'leader-with-one-follower',
    title: 'The leader is isolated with one follower',
    watch:
      'Two of five hold the new entry: not enough to commit it. The other three are a majority and elect ' +
      'a leader of their own.',
    view: 'raft',
    managers: 5,
    workers: 0,
    script: `
      chaos partition {leader},{follower1}
      {leader}& docker node update --label-add from=minority {follower1}
      new = until {follower2}$ ${WHO_LEADS} # there is a leader
      {new}$ docker node update --label-add from=majority {follower1}
      # 3 of 5 go on with {new}; 2 of 5 cannot commit.
    `,
  },
  {
    name: 'log-conflict',
    title: 'Two logs part and are repaired',
    watch:
      'The entry that the cut-off pair holds at its end has the same index as one of the majority, but an ' +
      'earlier term. After healing the new leader replaces it.',
    view: 'raft',
    managers: 5,
    workers: 0,
    script: `
      chaos partition {leader},{follower1}
      {leader}& docker config create demo-lost /etc/hostname
      new = until {follower2}$ ${WHO_LEADS} # there is a leader
      {new}$ docker node update --label-add from=majority {follower1}
      # Two histories now. Healing shows which one counts.
      wait 4s
      chaos heal
      until {follower1}$ [ "$(${LABEL})" = majority ] # it has what the majority wrote
      until {leader}$ [ -z "$(docker config ls -q --filter name=demo-lost)" ] # the config is gone
      # The entry of the minority is gone from every log.
    `,
  },
  {
    name: 'returning-manager',
    title: 'A returning manager deposes the leader',
    watch:
      'Alone, it stands for election again and again, and each time its term grows. When it is back, its ' +
      'higher term makes the leader step down, though nothing was wrong with it.',
    view: 'raft',
    managers: 3,
    workers: 0,
    script: `
      chaos partition {follower2}
      wait 30s
      # {follower2} has lost every election of its own; its term is far ahead.
      chaos heal
      wait 3s
      new = until {follower1}$ ${WHO_LEADS} # there is a leader
      # {new} leads, in a term that is higher than all that {follower2} tried.
    `,
  },
  {
    name: 'split-vote',
    title: 'A split vote',
    watch:
      'Two candidates of the same term get two votes each; three are needed. Nobody wins, and random ' +
      'timers make it unlikely that the same happens again.',
    view: 'raft',
    managers: 5,
    workers: 0,
    script: `
      chaos crash {leader}
      # Started anew, the others do not wait for the old leader any more.
      chaos restart {follower1} {follower2} {follower3} {follower4}
      wait 6s
      chaos delay {follower1} {follower4} 400ms
      chaos delay {follower2} {follower3} 400ms
      chaos campaign {follower1} {follower2}
      # {follower3} hears {follower1} first, {follower4} hears {follower2} first.
      wait 2s
      new = until {follower3}$ ${WHO_LEADS} # there is a leader
      # {new} has won a later term.
    `,
  },
  {
    name: 'figure-8',
    title: 'Figure 8: on a majority, and still lost',
    watch:
      'An entry of an old term reaches three of five managers and is overwritten all the same. That is why ' +
      'a leader counts only entries of its own term (Figure 8 of the Raft paper).',
    view: 'raft',
    managers: 5,
    workers: 0,
    script: `
      # (a) {leader} writes an entry that only {follower1} gets. Both stand still.
      chaos partition {leader},{follower1}
      {leader}& docker node update --label-add figure=8 {leader}
      wait 1s
      chaos freeze {leader} {follower1}
      chaos restart {follower2} {follower3} {follower4}
      wait 6s
      # (b) {follower4} is elected and puts another entry at the same index, which nobody else gets.
      chaos delay all 200ms
      chaos campaign {follower4}
      wait 600ms
      chaos cut {follower4} to {follower2}
      chaos cut {follower4} to {follower3}
      wait 800ms
      chaos freeze {follower4}
      # (c) {leader} leads again and brings its old entry to {follower2}: three have it.
      chaos heal {leader} {follower2}
      chaos heal {leader} {follower3}
      chaos thaw {leader}
      wait 2s
      chaos delay {leader} {follower2} 200ms
      chaos delay {leader} {follower3} 200ms
      chaos campaign {leader}
      wait 600ms
      chaos cut {leader} to {follower3}
      wait 2s
      # (d) {leader} stands still, {follower4} is elected: its entry replaces that one.
      chaos freeze {leader} {follower2}
      chaos heal
      chaos thaw {follower1} {follower4}
      chaos restart {follower1} {follower3}
      wait 6s
      chaos campaign {follower4}
      until {follower4}$ [ "$(${WHO_LEADS})" = {follower4} ] # it leads
      chaos thaw {follower2}
      {follower4}$ ! docker node inspect -f '{{.Spec.Labels}}' {leader} | grep figure
      # The entry that three of five had is gone. It was never committed.
    `,
  },
  {
    name: 'snapshot',
    title: 'A manager that was away too long gets a snapshot',
    watch:
      'Logs do not grow for ever: after a snapshot the leader keeps the last 500 entries. Who is further ' +
      'behind gets the whole store instead, and goes on from there.',
    view: 'raft',
    managers: 3,
    workers: 0,
    script: `
      {leader}$ docker swarm update --snapshot-interval 100
      chaos crash {follower2}
      # 620 changes without {follower2}:
      {leader}$ for i in $(seq 620); do docker node update --label-add n=$i {leader}; done >/dev/null
      chaos start {follower2}
      until {follower2}$ [ "$(docker node inspect -f '{{.Spec.Labels.n}}' {leader})" = 620 ] # it has the last change
      until {leader}$ docker node ls | grep {follower2}.*Reachable # {follower2} is reachable
      {leader}$ docker swarm update --snapshot-interval 10000
      # {follower2} has all of it, though the entries that made it are gone from every log.
    `,
  },
  {
    name: 'frozen-leader',
    title: 'A frozen leader wakes up',
    watch:
      'To the others a leader that stands still is a dead one. When it goes on it believes that no time ' +
      'has passed, until the first message of a later term arrives.',
    view: 'raft',
    managers: 3,
    workers: 0,
    script: `
      chaos freeze {leader}
      new = until {follower1}$ ${WHO_LEADS} # there is a leader
      # {new} leads. Now {leader} goes on where it stood still.
      chaos thaw {leader}
      until {leader}$ [ "$(${WHO_LEADS})" = {new} ] # it knows the new leader
    `,
  },
  {
    name: 'one-way-cut',
    title: 'The leader speaks but does not hear',
    watch:
      'Followers get heartbeats and see no reason for an election. The leader gets no answers, so after 10 ' +
      'to 20 seconds it steps down by itself.',
    view: 'raft',
    managers: 3,
    workers: 0,
    script: `
      chaos cut {follower1} to {leader}
      chaos cut {follower2} to {leader}
      new = until {follower1}$ [ "$(${WHO_LEADS})" != {leader} ] && ${WHO_LEADS} # another one leads
      # {new} leads. {leader} would still hear nobody.
    `,
  },
];
