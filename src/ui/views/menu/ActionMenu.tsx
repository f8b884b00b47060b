/** The context menu of an object in any view. It opens by right click, long press or the menu key. */
import { useState } from 'react';
import type { ActiveFault } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import { nodeNamed, serviceWithId, taskWithId } from '../../../model/index.ts';
import { Menu, type MenuItem } from '../../kit/controls/Menu.tsx';
import { host } from '../../state/cluster.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { lookInside, select, type Selection } from '../../state/page-store.ts';
import { removeNode } from '../../state/session.ts';
import { closeMenu, type OpenMenu } from './menu-store.ts';
import { looksAt, otherActionsOn, referenceTo } from './object-actions.ts';
import { repairOf, repairsOn } from './repair.ts';

export function ActionMenu({ target, faults = [], at }: OpenMenu) {
  // The items stay as they were when the menu opened, so that none moves under the pointer.
  const [[title, items]] = useState(
    () => [titleOf(target), withRepair(faults, itemsOf(target))] as const,
  );
  return (
    <Menu label={t`Actions on ${title}`} onClose={closeMenu} title={title} items={items} at={at} />
  );
}

const group = (items: readonly MenuItem[]) =>
  items.map((item, i) => (i === 0 ? { ...item, startsGroup: true } : item));

function withRepair(
  faults: readonly ActiveFault[],
  items: readonly MenuItem[],
): readonly MenuItem[] {
  const [repair] = repairOf(faults);
  if (!repair) return items;
  const others = items.filter(({ command }) => command !== repair.command);
  return [repair, ...group(others)];
}

function itemsOf(target: Selection): MenuItem[] {
  const model = currentModel();
  const items: MenuItem[] = [
    ...repairsOn(target),
    ...group(looksAt(target)),
    ...group(otherActionsOn(target)),
  ];
  if (target) items.push({ label: t`Inspect`, startsGroup: true, run: () => select(target) });
  if (target?.kind !== 'node') return items;
  const { node } = target;
  if (model.nodes.length > 1 && nodeNamed(model, node)?.power !== 'off')
    items.push({ label: t`Look inside`, run: () => lookInside(node) });
  const hint = host().can.rewind ? t`A rewind brings it back` : t`Can't be undone`;
  if (host().can.own) items.push({ label: t`Delete node`, hint, run: () => void removeNode(node) });
  return items;
}

function titleOf(target: Selection): string {
  const model = currentModel();
  if (target?.kind === 'node') return target.node;
  if (target?.kind === 'link') return `${target.from} – ${target.to}`;
  if (target?.kind === 'service') return serviceWithId(model, target.service)?.name ?? t`service`;
  if (target?.kind === 'task') return taskWithId(model, target.task)?.name ?? t`task`;
  if (target?.kind === 'resource') return target.name;
  return target && 'node' in target ? referenceTo(target, model) : t`Cluster`;
}
