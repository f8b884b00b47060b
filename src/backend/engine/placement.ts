/**
 * `GET /xray/tasks/ID`: the scheduler's filters, applied to a real swarm's records to say why a task is pending.
 */
import type { LookAnswer, Node, Service, Task } from '../../api/index.ts';
import {
  NodeInfo,
  placementOf,
  type StoredNode,
  type StoredTask,
} from '../../cluster/swarm/index.ts';
import { getJson, json } from './exchange.ts';

/** The states in which a task counts against its node. */
const HOLDS_NODE = /^(pending|assigned|accepted|preparing|ready|starting|running)$/;

export async function lookAtPlacement(socket: string, id: string): Promise<LookAnswer> {
  const [nodes, services, listed = []] = await Promise.all([
    getJson<Node[]>(socket, '/nodes'),
    getJson<Service[]>(socket, '/services'),
    getJson<Task[]>(socket, '/tasks'),
  ]);
  // The Engine API leaves out a task's copy of its service's ports.
  const tasks = listed.map((task) => ({
    ...task,
    Endpoint: services?.find(({ ID }) => ID === task.ServiceID)?.Endpoint,
  })) as StoredTask[];
  const task = tasks.find(({ ID, Status }) => ID === id && Status.State === 'pending');
  if (!task || !nodes) return json(404, { message: 'no such pending task' });
  const candidates = nodes.map((node) => {
    const info = new NodeInfo(node as StoredNode);
    for (const other of tasks)
      if (other !== task && other.NodeID === node.ID && HOLDS_NODE.test(other.Status.State))
        info.addTask(other);
    return info;
  });
  return json(200, placementOf(task, candidates));
}
