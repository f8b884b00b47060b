/**
 * Which shells stand in sight side by side, and which one is in front. Each machine has one of its own, which
 * always is there; more of them come and go.
 */
export interface Shell {
  readonly node: string;
  /** 0 is the machine's own. */
  readonly slot: number;
  /** Made to fill a new place: it gives way to what is to be seen there, unless it was used. */
  readonly isFiller?: boolean;
}

export interface Shells {
  readonly more: readonly Shell[];
  readonly panes: readonly Shell[];
  /** Place among the panes. */
  readonly front: number;
}

const own = (node: string): Shell => ({ node, slot: 0 });
export const isSame = (a: Shell, b: Shell): boolean => a.node === b.node && a.slot === b.slot;
export const nameOf = ({ node, slot = 0 }: { node: string; slot?: number }): string =>
  slot === 0 ? node : `${node} ${slot + 1}`;
export const frontShell = ({ panes, front }: Shells): Shell => panes[front]!;
export const firstShells = (node: string): Shells => ({ more: [], panes: [own(node)], front: 0 });

const isShell = (value: unknown): boolean => {
  const { node, slot } = (value ?? {}) as Partial<Shell>;
  return typeof node === 'string' && Number.isInteger(slot) && slot! >= 0;
};

/** Whether something that was stored can be used. */
export function areShells(value: unknown): value is Shells {
  const { more, panes, front } = (value ?? {}) as Partial<Shells>;
  return (
    Array.isArray(more) &&
    Array.isArray(panes) &&
    [...more, ...panes].every(isShell) &&
    panes[front ?? -1] !== undefined
  );
}

/** Brings a shell to the front: where it is in sight, or in the place of the one that is in front. */
export function showShell(shells: Shells, shell: Shell): Shells {
  const { panes, front } = shells;
  const at = panes.findIndex((pane) => isSame(pane, shell));
  if (at >= 0) return { ...shells, front: at };
  return { ...shells, panes: panes.map((pane, i) => (i === front ? shell : pane)) };
}

/** Another shell of the machine in front, in a place of its own beside it or in its place. */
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

/** Brings a shell that a lab names to the front; it gets its tab if it has none yet. */
export function openShell(shells: Shells, shell: Shell): Shells {
  const { more } = shells;
  const isThere = shell.slot === 0 || more.some((own) => isSame(own, shell));
  return showShell(isThere ? shells : { ...shells, more: [...more, shell] }, shell);
}

/** Takes a shell out of sight; only a machine's own lives on. */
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

/** What is left of them on these machines. */
export function shellsOn(shells: Shells, nodes: readonly string[]): Shells {
  const gone = [...shells.panes, ...shells.more].filter(({ node }) => !nodes.includes(node));
  if (gone.length === 0 || nodes.length === 0) return shells;
  const left = gone.reduce(closeShell, shells);
  return nodes.includes(frontShell(left).node)
    ? left
    : { ...firstShells(nodes[0]!), more: left.more };
}
