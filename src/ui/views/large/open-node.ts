/** The map's cursor, and zooming in on a node. */
import { create } from 'zustand';
import { useCluster } from '../../state/cluster-store.ts';
import { lookInside, select, showTerminal, usePage } from '../../state/page-store.ts';
import { terminalOf } from '../../terminal/terminal-session.ts';

export const useCursor = create<{ readonly node?: string | undefined }>(() => ({}));
export const pointAt = (node: string | undefined): void => useCursor.setState({ node });

/** Shows a node's containers and terminal or, if it isn't running, its inspector. */
export function openNode(name: string | undefined): void {
  const node = useCluster.getState().model.nodes.find((each) => each.name === name);
  if (!node) return;
  if (node.power !== 'on') return select({ kind: 'node', node: node.name });
  lookInside(node.name);
  showTerminal(node.name);
  // The map and the search field are about to unmount, which would drop the focus.
  requestAnimationFrame(() => terminalOf(node.name, usePage.getState().theme).terminal.focus());
}
