/** The actions that the context menu, the inspector and Search offer for an object. */
import { inContext, t } from '../../../i18n/index.ts';
import {
  linkBetween,
  nodeNamed,
  nodeReference,
  serviceWithId,
  taskWithId,
  type ClusterModel,
  type NodeFacts,
  type ServiceFacts,
} from '../../../model/index.ts';
import { applicable, type Action } from '../../kit/controls/action.ts';
import { host } from '../../state/cluster.ts';
import { currentModel } from '../../state/cluster-store.ts';
import type { ObjectSelection, Selection } from '../../state/page-store.ts';
import { containerActions, lookActions } from './container-actions.ts';
import { clusterActions, commandAction, linkActions, nodeActions } from './actions.ts';
import { isSameAs, repairsOn } from './repair.ts';
import { containerFaults, serviceFaults, taskFaults } from './workload-faults.ts';

/** The repairs of an object's faults, then its other actions. Without a target, those of the whole cluster. */
export const actionsOn = (target: Selection): readonly Action[] => [
  ...repairsOn(target),
  ...otherActionsOn(target),
];

export function otherActionsOn(target: Selection): readonly Action[] {
  const repairs = repairsOn(target);
  return applicable(allActions(target, currentModel())).filter(
    (one) => !repairs.some(isSameAs(one)),
  );
}

/** The commands that look into a task's or a node's container. */
export function looksAt(target: Selection): readonly Action[] {
  const model = currentModel();
  const task = target?.kind === 'task' ? taskWithId(model, target.task) : undefined;
  const { node, id } =
    target?.kind === 'container' ? target : { node: task?.node, id: task?.container?.id };
  const container = nodeNamed(model, node)?.engine?.containers.find((each) => each.id === id);
  if (!container || !host().can.own) return [];
  const { record, state } = container;
  return applicable(lookActions(node!, record.Names[0]!.slice(1), state === 'running'));
}

function allActions(target: Selection, model: ClusterModel): readonly Action[] {
  switch (target?.kind) {
    case undefined:
      return clusterActions(model.nodes);
    case 'node': {
      const node = nodeNamed(model, target.node);
      return node
        ? nodeActions(node, model.network).toSpliced(
            1,
            0,
            ...onLeader(model, node, membershipCommands(model, node)),
          )
        : [];
    }
    case 'link': {
      const { from, to } = target;
      return linkActions(
        from,
        to,
        linkBetween(model.network, from, to),
        linkBetween(model.network, to, from),
      );
    }
    case 'container':
    case 'image':
    case 'network':
    case 'volume':
    case 'secret':
    case 'config':
      return objectActions(target, model);
    case 'task': {
      const task = taskWithId(model, target.task);
      return task ? taskFaults(task, model) : [];
    }
    case 'service': {
      const service = serviceWithId(model, target.service);
      if (!service) return [];
      return [
        ...onLeader(model, service, serviceCommands(service)),
        ...serviceFaults(service, model),
      ];
    }
    default:
      return [];
  }
}

/** The name by which commands refer to an object on a node. */
export function referenceTo({ kind, node, id }: ObjectSelection, model: ClusterModel): string {
  const { containers, images } = nodeNamed(model, node)?.engine ?? {};
  const shortId = id.replace('sha256:', '').slice(0, 12);
  if (kind === 'container')
    return containers?.find((each) => each.id === id)?.record.Names[0]?.slice(1) ?? shortId;
  if (kind !== 'image') return id;
  const tags = images?.find(({ Id }) => Id === id)?.RepoTags;
  return tags?.find((tag) => !tag.startsWith('<none>')) ?? shortId;
}

function objectActions(target: ObjectSelection, model: ClusterModel): Action[] {
  const { kind, node, id } = target;
  const { engine, swarm = -1 } = nodeNamed(model, node) ?? {};
  if (!engine || !host().can.own) return [];
  // Unlike other names, a network's name may contain shell syntax.
  const name =
    kind === 'network'
      ? engine.networks.find(({ Name }) => Name === id)?.Id.slice(0, 12)
      : referenceTo(target, model);
  if (name === undefined) return [];
  const action = (label: string, verb: string) =>
    commandAction(label, node, `docker ${verb} ${name}`);
  if (kind === 'image') return [action(t`Show the history`, 'history'), action(t`Remove`, 'rmi')];
  // A Compose project's secret is only a file.
  if (
    kind === 'secret' &&
    !model.swarms[swarm]?.records?.secrets.some(({ Spec }) => Spec.Name === id)
  )
    return [];
  if (kind !== 'container')
    // untranslated: commands
    return [action(t`Print the details`, `${kind} inspect`), action(t`Remove`, `${kind} rm`)];
  const state = engine.containers.find((each) => each.id === id)?.record.State;
  const isUp = state === 'running' || state === 'restarting';
  return [
    ...containerActions(node, name, state === 'paused' ? state : isUp ? 'running' : 'stopped'),
    ...(state === 'running'
      ? [
          action(t`Restart`, 'restart'),
          action(t`Pause`, 'pause'),
          ...containerFaults(target, name, model),
        ]
      : []),
  ];
}

type Commands = readonly (readonly [label: string, line: string] | false)[];

/** Commands that run on the leader of an object's swarm; there are none while it has no leader. */
function onLeader(
  model: ClusterModel,
  { swarm = -1 }: NodeFacts | ServiceFacts,
  commands: Commands,
): Action[] {
  const node = model.swarms[swarm]?.leader;
  return commands.flatMap((one) => (one && node ? commandAction(one[0], node, one[1]) : []));
}

function membershipCommands(model: ClusterModel, node: NodeFacts): Commands {
  const { record, membership } = node;
  if (!record || membership === 'left' || membership === 'inactive') return [];
  const name = nodeReference(model, node.name);
  return [
    record.Spec.Availability === 'active'
      ? [inContext('verb')`Drain`, `docker node update --availability drain ${name}`]
      : [t`Activate`, `docker node update --availability active ${name}`],
    record.Spec.Role === 'manager'
      ? [t`Demote`, `docker node demote ${name}`]
      : [t`Promote`, `docker node promote ${name}`],
  ];
}

function serviceCommands({ name, mode, desired, record }: ServiceFacts): Commands {
  return [
    [t`Show the logs`, `docker service logs --tail 20 ${name}`],
    mode === 'replicated' && [t`Scale up`, `docker service scale -d ${name}=${desired + 1}`],
    mode === 'replicated' &&
      desired > 0 && [t`Scale down`, `docker service scale -d ${name}=${desired - 1}`],
    [t`Replace all tasks`, `docker service update -d --force ${name}`],
    record.PreviousSpec !== undefined && [t`Roll back`, `docker service rollback -d ${name}`],
  ];
}
