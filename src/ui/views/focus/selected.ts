/** The selected task, container or service, which the Processes and Layers views follow. */
import { useLayoutEffect } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { nodeNamed, serviceWithId, taskWithId, type ClusterModel } from '../../../model/index.ts';
import { currentModel, useModel } from '../../state/cluster-store.ts';
import { select, usePage, type Selection } from '../../state/page-store.ts';

/** A task whose node is powered off has a node, but no known container. */
function placeOf(selection: Selection, model: ClusterModel): { node?: string; id?: string } {
  if (selection?.kind === 'container') return { node: selection.node, id: selection.id };
  const task =
    selection?.kind === 'task'
      ? taskWithId(model, selection.task)
      : selection?.kind === 'service'
        ? serviceWithId(model, selection.service)?.tasks.find(({ phase }) => phase === 'running')
        : undefined;
  return task?.node ? { node: task.node, ...(task.container && { id: task.container.id }) } : {};
}

/** Calls `show` when the view opens, and whenever the selection leads to another container. */
export function useSelectedContainer(show: (node: string, id: string | undefined) => void): void {
  const selection = usePage((s) => s.selection);
  const { node, id } = useModel(useShallow((model) => placeOf(selection, model)));
  useLayoutEffect(() => {
    if (node !== undefined) show(node, id);
  }, [node, id, show]);
}

/** Takes an open inspector along to the container that the user picks in a view, or closes it if there is none. */
export function moveSelection(node: string, id?: string): void {
  const model = currentModel();
  const before = placeOf(usePage.getState().selection, model);
  if (before.node === undefined || (id !== undefined && id === before.id)) return;
  if (id === undefined) return select(undefined);
  const task = nodeNamed(model, node)?.tasks.find(({ container }) => container?.id === id)?.id;
  select(task ? { kind: 'task', task } : { kind: 'container', node, id });
}
