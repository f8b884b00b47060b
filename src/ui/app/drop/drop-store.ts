/** The state of the latest drop, and the node that receives it. */
import type { ServiceReport } from '../../../api/index.ts';
import type { CommandFacts } from '../../../model/index.ts';
import { create } from 'zustand';
import { currentModel } from '../../state/cluster-store.ts';
import { useCommands } from '../../state/command-store.ts';
import { usePage } from '../../state/page-store.ts';
import { useEditor } from '../../terminal/editor/editor-store.ts';

/** A file, folder or value that a drop left out or replaced. A folder's path ends with a slash. */
export interface Held {
  readonly reason: 'needed' | 'replaced' | 'private' | 'ignored';
  readonly path: string;
  readonly variable?: string;
}

export interface Loaded {
  readonly kind: 'loaded';
  readonly text: string;
  readonly withheld?: {
    readonly items: readonly Held[];
    readonly add: (chosen: readonly Held[]) => void;
  };
  /** Why the latest addition failed. */
  readonly problem?: string;
  readonly tryStack?: () => void;
  readonly breakStore?: () => void;
  readonly openLesson?: () => void;
  readonly services?: readonly ServiceReport[];
}

export type Drop =
  | { readonly kind: 'none' }
  /** A file is being dragged over the page. */
  | { readonly kind: 'over' }
  | { readonly kind: 'loading'; readonly name: string }
  | Loaded
  /** Only some of the files arrived. */
  | { readonly kind: 'failed'; readonly text: string }
  | { readonly kind: 'refused'; readonly name: string; readonly text: string };

interface DropState {
  readonly drop: Drop;
  /** The checked items of the notice. They outlast it while it is hidden. */
  readonly chosen: readonly Held[];
}

export const useDrop = create<DropState>(() => ({ drop: { kind: 'none' }, chosen: [] }));

export const setDrop = (drop: Drop): void => useDrop.setState({ drop });

export const setChosen = (chosen: readonly Held[]): void => useDrop.setState({ chosen });

// The report would cover the editor.
useEditor.subscribe(({ shown }, before) => {
  if (shown && !before.shown && useDrop.getState().drop.kind === 'loaded')
    setDrop({ kind: 'none' });
});

// Once the project has been started, the report is out of date. What was left out can still be added.
useCommands.subscribe(({ commands }, before) => {
  const { drop } = useDrop.getState();
  const last = commands.at(-1);
  if (drop.kind !== 'loaded' || !drop.services || last === before.commands.at(-1)) return;
  // untranslated: commands
  const isStart = ({ command, status }: CommandFacts['docker'][number]) =>
    status === 0 && /^(compose up|stack deploy)$/.test(command);
  if (!last?.facts?.docker.some(isStart)) return;
  const { services: _outdated, ...rest } = drop;
  setDrop(drop.withheld?.items.some(({ reason }) => reason === 'needed') ? rest : { kind: 'none' });
});

export function frontNode(): string {
  const { nodes } = currentModel();
  const { terminal } = usePage.getState();
  return nodes.some((node) => node.name === terminal) ? terminal : (nodes[0]?.name ?? 'node1');
}
