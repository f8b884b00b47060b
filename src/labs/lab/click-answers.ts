/** Predictions that the learner answers by clicking in the picture. The right answer is read from the run. */
import { commandFacts, containerName } from '../../model/index.ts';
import { clusterOf, leaderOf, type LabView } from '../../sim/conditions/view.ts';

export type ClickTarget =
  | { readonly kind: 'request' | 'leader' }
  | { readonly kind: 'task'; readonly service: string; readonly slot: number };

/**
 * Returns the objects that count as right, as `KIND:NAME` and the most exact one first. There are none while the
 * run doesn't say. Commands that ended before the virtual time `since` are ignored.
 */
export function clickAnswers(target: ClickTarget, view: LabView, since = 0): string[] {
  if (target.kind === 'request') return requestEnd(view, since);
  const node = target.kind === 'task' ? nodeOfTask(target, view) : leaderOf(view.screens)?.name;
  return node === undefined ? [] : [`node:${node}`];
}

function nodeOfTask({ service, slot }: ClickTarget & { kind: 'task' }, view: LabView) {
  const { services = [], tasks = [], nodes = [] } = clusterOf(view) ?? {};
  const id = services.find(({ Spec }) => Spec.Name === service)?.ID;
  const wanted = tasks.filter(
    ({ ServiceID, Slot, DesiredState }) =>
      ServiceID === id && Slot === slot && ['ready', 'running'].includes(DesiredState),
  );
  // During a start-first update, the slot has two tasks until Swarm shuts down the old one.
  if (wanted.length !== 1) return undefined;
  return nodes.find(({ ID }) => ID === wanted[0]!.NodeID)?.Description.Hostname;
}

/** The place that accepted or refused the latest connection. A timeout doesn't say where the packets were lost. */
function requestEnd({ commands = [], screens }: LabView, since: number): string[] {
  const trace = commands.findLast((each) => commandFacts(each).requests.length > 0);
  if (!trace) return [];
  const { requests, endedAt = -1 } = commandFacts(trace);
  const { flow, node: sender } = requests.at(-1)!;
  const hops = trace.events.flatMap(({ event, node }) =>
    event.kind === 'hop' && event.flow === flow ? { ...event, node } : [],
  );
  // A client may try several addresses. On the last, docker-proxy accepts even what the container has refused.
  const attempt = hops.slice(hops.findLastIndex(({ step }) => step === 'connect'));
  const hop = attempt.find(({ step }) => step === 'accept' || step === 'refused');
  if (endedAt < since || !hop) return [];
  const start = attempt[0]!;
  const { node } = hop;
  const containers = screens[node]?.containers ?? [];
  const address = 'to' in hop ? hop.to : undefined;
  // A loopback address belongs to whoever connects to it.
  const isLoopback = address === '::1' || address?.startsWith('127.');
  const place = 'in' in hop ? hop.in : isLoopback && 'in' in start ? start.in : undefined;
  const container = containers.find(({ Names, NetworkSettings }) =>
    place === undefined
      ? Object.values(NetworkSettings.Networks ?? {}).some(({ IPAddress }) => IPAddress === address)
      : containerName(Names[0]) === containerName(place),
  );
  // A container that has been removed since isn't in the picture.
  if (!container) return (place ?? node) === node ? [`node:${node}`] : [];
  const kind = 'com.docker.swarm.task.id' in container.Labels ? 'task' : 'container';
  // Among several nodes, naming the one that the request traveled to is right too.
  return [
    `${kind}:${containerName(container.Names[0])}`,
    ...(node === sender ? [] : [`node:${node}`]),
  ];
}
