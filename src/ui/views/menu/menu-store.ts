/** The context menu: whether it is open, where, and for which object. */
import { create } from 'zustand';
import type { ActiveFault } from '../../../api/index.ts';
import { imageName, nodeNamed } from '../../../model/index.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { select, type Selection } from '../../state/page-store.ts';

export interface OpenMenu {
  /** Undefined for the whole cluster. */
  readonly target: Selection;
  /** The faults whose mark was clicked. */
  readonly faults?: readonly ActiveFault[] | undefined;
  readonly at: { readonly x: number; readonly y: number };
}

export const useMenu = create<{ readonly menu: OpenMenu | undefined }>(() => ({ menu: undefined }));

export function openMenu(
  event: MouseEvent | React.MouseEvent,
  target: Selection,
  faults?: OpenMenu['faults'],
): void {
  event.preventDefault();
  event.stopPropagation();
  // A click by keyboard has no position.
  const isKey = event.type === 'click' && event.detail === 0;
  const { left: x, bottom: y } = isKey
    ? (event.target as Element).getBoundingClientRect()
    : { left: event.clientX, bottom: event.clientY };
  useMenu.setState({ menu: { target, faults, at: { x, y } } });
}

/** For a view of one node: opens the menu of the container, image or node under the pointer. */
export function openMenuOn(node: string, event: React.MouseEvent): void {
  const object = (event.target as Element).closest('[data-object]')?.getAttribute('data-object');
  const { containers, images } = nodeNamed(currentModel(), node)?.engine ?? {};
  const { id, taskId } = containers?.find(({ name }) => object === `container:${name}`) ?? {};
  const image = images?.find((each) =>
    [imageName(each), ...(each.RepoTags ?? [])].some((name) => object === `image:${name}`),
  );
  if (taskId) openMenu(event, { kind: 'task', task: taskId });
  else if (id) openMenu(event, { kind: 'container', node, id });
  else if (image) openMenu(event, { kind: 'image', node, id: image.Id });
  else if (object === `node:${node}`) openMenu(event, { kind: 'node', node });
}

export const closeMenu = (): void => useMenu.setState({ menu: undefined });

/** For the mouse. The keyboard also reaches every link through the inspector of either node. */
export function linkHandlers({ from, to }: { readonly from: string; readonly to: string }) {
  return {
    onClick: (event: React.MouseEvent) => {
      event.stopPropagation();
      select({ kind: 'link', from, to });
    },
    onContextMenu: (event: React.MouseEvent) => openMenu(event, { kind: 'link', from, to }),
  };
}
