/** The active faults that concern an object, for its menu and its inspector. */
import type { ActiveFault, FaultPlace } from '../../../api/index.ts';
import {
  faultsOnContainer,
  faultsOnLink,
  nodeNamed,
  serviceWithId,
  taskWithId,
  type ClusterModel,
  type TaskFacts,
} from '../../../model/index.ts';
import type { Selection } from '../../state/page-store.ts';

/** The object's own faults come first. */
export function faultsOn(target: Selection, model: ClusterModel): readonly ActiveFault[] {
  const { faults } = model;
  switch (target?.kind) {
    case 'node':
      return faults
        .filter(({ place }) => touches(place, target.node))
        .sort((a, b) => Number(b.place.kind === 'node') - Number(a.place.kind === 'node'));
    case 'link': {
      const { from, to } = target;
      return [...new Set([...faultsOnLink(model, from, to), ...faultsOnLink(model, to, from)])];
    }
    case 'container': {
      const { node, id } = target;
      const container = nodeNamed(model, node)?.engine?.containers.find((each) => each.id === id);
      return container ? faultsOnContainer(model, node, container) : [];
    }
    case 'task':
      return faultsOnTask(taskWithId(model, target.task), model);
    case 'service': {
      const { name, tasks = [] } = serviceWithId(model, target.service) ?? {};
      const own = faults.filter(({ place }) => place.kind === 'service' && place.name === name);
      return [...new Set([...own, ...tasks.flatMap((task) => faultsOnTask(task, model))])];
    }
    default:
      return [];
  }
}

const faultsOnTask = (task: TaskFacts | undefined, model: ClusterModel) =>
  task?.node && task.container ? faultsOnContainer(model, task.node, task.container) : [];

function touches(place: FaultPlace, node: string): boolean {
  if (place.kind === 'node') return place.node === node;
  if (place.kind === 'links') return place.from.includes(node) || place.to.includes(node);
  if ('nodes' in place) return place.nodes?.includes(node) ?? false;
  return place.kind === 'all-links' || place.kind === 'registry' || place.kind === 'cluster';
}
