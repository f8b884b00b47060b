/** Selection state of the Processes view. Other views use it to open a container. */
import { create } from 'zustand';
import { setView } from '../../state/page-store.ts';

export type ProcessesTab = 'diagram' | 'tree' | 'namespaces' | 'network' | 'mounts';

interface Chosen {
  readonly tab: ProcessesTab;
  /** Defaults to the node of a highlighted container, then to that of the active terminal. */
  readonly node: string | undefined;
  readonly container: string | undefined;
}

export const useChosen = create<Chosen>(() => ({
  tab: 'diagram',
  node: undefined,
  container: undefined,
}));

export const showTab = (tab: ProcessesTab): void => useChosen.setState({ tab });

export function showContainer(node: string, container: string): void {
  useChosen.setState({ tab: 'diagram', node, container });
  setView('containers');
}

/** Without a container, the view picks one of the node's. */
export const chooseContainer = (node: string | undefined, container?: string): void =>
  useChosen.setState({ node, container });
