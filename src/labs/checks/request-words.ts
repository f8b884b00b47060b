/** The wording of the sentences in request-sentences.ts and swarm-sentences.ts: their goals and reasons. */
import { form, plural, t } from '../../i18n/index.ts';

function requestGoal([port, host, how]: readonly (string | undefined)[]): string {
  if (how === 'answered')
    return host
      ? t`A request to port ${port} of ${host} was answered`
      : t`A request to port ${port} was answered`;
  if (how === 'refused')
    return host
      ? t`A request to port ${port} of ${host} was refused`
      : t`A request to port ${port} was refused`;
  return host
    ? t`A request to port ${port} of ${host} was sent`
    : t`A request to port ${port} was sent`;
}

export type Goals = Readonly<Record<string, (values: readonly (string | undefined)[]) => string>>;

export const REQUEST_GOALS: Goals = {
  'a request to port 80 of node2 was answered': requestGoal,
  'service web answered a request': ([name, client]) =>
    client
      ? t`Service ${name} answered a request from service ${client}`
      : t`Service ${name} answered a request`,
  'tasks of web on 3 nodes answered requests': ([name, n]) =>
    plural(
      Number(n),
      form`Tasks of ${name} on ${n} node answered requests`,
      form`Tasks of ${name} on ${n} nodes answered requests`,
    ),
  'container db answered another container on node1': ([name, network, node]) =>
    network
      ? t`Container ${name} answered another container in network ${network} on ${node}`
      : t`Container ${name} answered another container on ${node}`,
  'a change to service web failed without a quorum': ([name]) =>
    t`A change to service ${name} failed without a quorum`,
  'node2 was frozen and thawed': ([node]) => t`${node} was frozen and thawed`,
  'service web forwards port 8080 to port 80': ([name, port, target]) =>
    t`Service ${name} forwards port ${port} to port ${target}`,
  'service web calls service db': ([name, other]) => t`Service ${name} calls service ${other}`,
  'service web uses image nginx': ([name, image]) => t`Service ${name} uses image ${image}`,
  'service web mounts /etc/hostname at /srv/name': ([name, source, target]) =>
    t`Service ${name} mounts ${source} at ${target}`,
  'service web updates 2 tasks at a time, stop-first': ([name, n, order]) =>
    t`Service ${name} updates with parallelism ${n} and order ${order}`,
  'the last update of web stopped 2 tasks': ([name, n]) =>
    t`Tasks that the last update of ${name} stopped: ${n}`,
  'service web replaced a failed task': ([name]) => t`Service ${name} replaced a failed task`,
  'the managers agree on a leader': () => t`The managers agree on a leader`,
  'node3 is not in a swarm': ([node]) => t`${node} is not in a swarm`,
};
