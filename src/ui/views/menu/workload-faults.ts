/** The faults that the menu of a container, a task or a service offers. */
import { inContext, t } from '../../../i18n/index.ts';
import {
  nodeNamed,
  type ClusterModel,
  type ServiceFacts,
  type TaskFacts,
} from '../../../model/index.ts';
import type { Action } from '../../kit/controls/action.ts';
import { allowsHelp } from '../../lab-state/allowed-help.ts';
import { host } from '../../state/cluster.ts';
import type { ObjectSelection, Selection } from '../../state/page-store.ts';
import { faultAction } from './actions.ts';
import { faultsOn } from './faults-on.ts';

/** `on` narrows the name to a node. */
function workloadFaults(
  killLabel: string,
  name: string,
  on: string | undefined,
  hangs: boolean,
): readonly Action[] {
  // untranslated: part of a command
  const where = on === undefined ? '' : ` on ${on}`;
  const hang = faultAction(inContext('verb')`Hang`, `chaos hang ${name}${where}`);
  const delay = faultAction(t`Delay by 300 ms`, `chaos delay ${name} 300ms${where}`);
  return [
    faultAction(killLabel, `chaos kill ${name}${where}`),
    faultAction(t`Trigger an out-of-memory kill`, `chaos oom ${name}${where}`),
    ...(hangs ? [] : [hang]),
    ...(host().isOlder || 'delay SERVICE' in host().can.refuses ? [] : [delay]),
  ];
}

const narrowed = (node: string, { nodes }: ClusterModel) =>
  nodes.length > 1 || host().isOlder ? node : undefined;

/** Where a lab withholds the repair, a missing Hang would give the fault away. */
const isHung = (target: Selection, model: ClusterModel) =>
  allowsHelp('heal') && faultsOn(target, model).some(({ detail }) => detail.kind === 'hang');

export const containerFaults = (target: ObjectSelection, name: string, model: ClusterModel) =>
  workloadFaults(t`Kill the container`, name, narrowed(target.node, model), isHung(target, model));

const runs = ({ believed, actual }: TaskFacts) =>
  (actual === 'unknown' ? believed : actual) === 'running';

export function taskFaults(task: TaskFacts, model: ClusterModel): readonly Action[] {
  const { node, container, record } = task;
  const id = container?.id ?? record.Status.ContainerStatus?.ContainerID;
  if (!runs(task) || !id || !node) return [];
  // During an update, the old and the new task of a slot can run on one node. Earlier builds know no tasks.
  const twins =
    nodeNamed(model, node)?.tasks.filter((each) => each.name === task.name && runs(each)) ?? [];
  const name = host().isOlder || twins.length > 1 ? id.slice(0, 12) : task.name;
  return workloadFaults(
    t`Kill the container`,
    name,
    narrowed(node, model),
    isHung({ kind: 'task', task: task.id }, model),
  );
}

export function serviceFaults(service: ServiceFacts, model: ClusterModel): readonly Action[] {
  const running = service.tasks.filter(runs);
  if (running.length === 0 || host().isOlder) return [];
  const areHung = running.every(({ id }) => isHung({ kind: 'task', task: id }, model));
  return workloadFaults(t`Kill all tasks`, chaosName(service, model), undefined, areHung);
}

/** `chaos` prefers a node or a container to a service with the same name, so then it gets a list of tasks. */
export function chaosName({ name, tasks }: ServiceFacts, { nodes }: ClusterModel): string {
  const isTaken = nodes.some(
    (node) => node.name === name || node.engine?.containers.some((each) => each.name === name),
  );
  return isTaken ? [...new Set(tasks.filter(runs).map((task) => task.name))].join() : name;
}
