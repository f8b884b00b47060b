/**
 * The terminal layout: which shells are visible side by side, and which is active. Each node has one permanent
 * shell and any number of extra ones.
 */
export interface Shell {
  readonly node: string;
  /** 0 is the node's permanent shell. */
  readonly slot: number;
  /** Created to fill a new pane. It closes when it is replaced, unless it was used. */
  readonly isFiller?: boolean;
}

export interface Shells {
  readonly more: readonly Shell[];
  readonly panes: readonly Shell[];
  /** The index of the active pane. */
  readonly front: number;
}

const own = (node: string): Shell => ({ node, slot: 0 });
export const isSame = (a: Shell, b: Shell): boolean => a.node === b.node && a.slot === b.slot;
export const idOf = ({ node, slot }: Shell): string => `${node}/${slot}`;
export const nameOf = ({ node, slot = 0 }: { node: string; slot?: number }): string =>
  slot === 0 ? node : `${node}:${slot + 1}`;
export const frontShell = ({ panes, front }: Shells): Shell => panes[front]!;
export const firstShells = (node: string): Shells => ({ more: [], panes: [own(node)], front: 0 });

const isShell = (value: unknown): boolean => {
  const { node, slot } = (value ?? {}) as Partial<Shell>;
  return typeof node === 'string' && Number.isInteger(slot) && slot! >= 0;
};

/** Validates a stored layout. */
export function areShells(value: unknown): value is Shells {
  const { more, panes, front } = (value ?? {}) as Partial<Shells>;
  return (
    Array.isArray(more) &&
    Array.isArray(panes) &&
    [...more, ...panes].every(isShell) &&
    panes[front ?? -1] !== undefined
  );
}

/** Activates a shell. If it isn't visible, it replaces the active pane's shell. */
export function showShell(shells: Shells, shell: Shell): Shells {
  const { panes, front } = shells;
  const at = panes.findIndex((pane) => isSame(pane, shell));
  if (at >= 0) return { ...shells, front: at };
  return { ...shells, panes: panes.map((pane, i) => (i === front ? shell : pane)) };
}

/** Adds a shell on the active node, in a new pane or in the active one. */
export function addShell(shells: Shells, isBeside: boolean): Shells {
  const { more, panes, front } = shells;
  const { node } = frontShell(shells);
  let slot = 1;
  while (more.some((shell) => isSame(shell, { node, slot }))) slot++;
  const shell = { node, slot, isFiller: isBeside };
  const added = { ...shells, more: [...more, shell] };
  if (!isBeside) return showShell(added, shell);
  return { ...added, panes: panes.toSpliced(front + 1, 0, shell), front: front + 1 };
}

/** Activates a shell named by a lab, and creates its tab if necessary. */
export function openShell(shells: Shells, shell: Shell): Shells {
  const { more } = shells;
  const isThere = shell.slot === 0 || more.some((own) => isSame(own, shell));
  return showShell(isThere ? shells : { ...shells, more: [...more, shell] }, shell);
}

/** Closes a shell. A node's permanent shell is only hidden. */
export function closeShell(shells: Shells, closed: Shell): Shells {
  const stays = (shell: Shell) => !isSame(shell, closed);
  const panes = shells.panes.filter(stays);
  const at = shells.panes.findIndex((pane) => isSame(pane, closed));
  const before = at >= 0 && at < shells.front ? shells.front - 1 : shells.front;
  return {
    more: shells.more.filter(stays),
    panes: panes.length > 0 ? panes : [own(closed.node)],
    front: Math.max(0, Math.min(before, panes.length - 1)),
  };
}

/** The layout without the shells of removed nodes. */
export function shellsOn(shells: Shells, nodes: readonly string[]): Shells {
  const gone = [...shells.panes, ...shells.more].filter(({ node }) => !nodes.includes(node));
  if (gone.length === 0 || nodes.length === 0) return shells;
  const left = gone.reduce(closeShell, shells);
  return nodes.includes(frontShell(left).node)
    ? left
    : { ...firstShells(nodes[0]!), more: left.more };
}
