/** Terminal tabs: one per node, colored by its state, followed by one for each extra shell on that node. */
import { X } from 'lucide-react';
import type { MouseEvent } from 'react';
import { flushSync } from 'react-dom';
import { useShallow } from 'zustand/react/shallow';
import { localized, t } from '../../i18n/index.ts';
import { nodeNamed, activeRole, type NodeFacts } from '../../model/index.ts';
import { Tabs, type Tab } from '../kit/controls/Tabs.tsx';
import { useModel } from '../state/cluster-store.ts';
import { setShells, usePage } from '../state/page-store.ts';
import {
  closeShell,
  frontShell,
  idOf,
  isSame,
  nameOf,
  showShell,
  type Shell,
} from '../state/shells.ts';
import { terminalOf } from './terminal-session.ts';

export function TerminalTabs({ front }: { readonly front: Shell }) {
  const nodes = useModel(useShallow((model) => model.detailed.map(({ name }) => name)));
  const more = usePage((s) => s.shells.more);
  const shells = nodes.flatMap((node) => [
    { node, slot: 0 },
    ...more.filter((shell) => shell.node === node),
  ]);
  const states = useModel(
    useShallow((model) => shells.map(({ node }) => tabState(nodeNamed(model, node)))),
  );
  return (
    <Tabs
      className="terminal-tabs"
      label={t`Terminals`}
      tabs={shells.map((shell, index) => tabOf(shell, states[index]!))}
      selected={idOf(front)}
      // The click goes on to focus the terminal, which must be in the document by then.
      onSelect={(id) => flushSync(() => bring(shells.find((shell) => idOf(shell) === id)!))}
    />
  );
}

export const close = (shell: Shell): void => setShells((shells) => closeShell(shells, shell));

function bring(shell: Shell): void {
  const { shells, theme } = usePage.getState();
  const before = frontShell(shells);
  setShells((now) => showShell(now, shell));
  const { panes } = usePage.getState().shells;
  const isSeen = panes.some((pane) => isSame(pane, before));
  const isUsed = terminalOf(before.node, theme, before.slot).isUsed;
  if (before.isFiller === true && !isSeen && !isUsed) close(before);
}

function tabOf(shell: Shell, state: TabState): Tab<string> {
  const { node, slot } = shell;
  const end = (event: MouseEvent) => {
    event.stopPropagation();
    close(shell);
  };
  return {
    id: idOf(shell),
    attributes: {
      className: 'terminal-tab',
      'data-state': state,
      'aria-keyshortcuts': slot > 0 ? 'Delete' : undefined,
      // A click focuses the terminal. Arrow keys keep focus on the tabs.
      onMouseDown: (event) => event.preventDefault(),
      onClick: () => terminalOf(node, usePage.getState().theme, slot).terminal.focus(),
      onKeyDown: ({ key }) => key === 'Delete' && slot > 0 && close(shell),
    },
    label: (
      <>
        <span className="terminal-disc" aria-hidden />
        <span translate="no">{nameOf(shell)}</span>
        <span className="visually-hidden">, {STATE_WORDS[state]}</span>
        {slot > 0 && (
          <span className="terminal-end" title={t`Close this terminal`} aria-hidden onClick={end}>
            <X size={12} />
          </span>
        )}
      </>
    ),
  };
}

type TabState =
  | 'crashed'
  | 'off'
  | 'stopped'
  | 'frozen'
  | 'leader'
  | 'manager'
  | 'worker'
  | 'alone';

const STATE_WORDS: Readonly<Record<TabState, string>> = localized(() => ({
  crashed: t`crashed`,
  off: t`powered off`,
  frozen: t`frozen`,
  leader: t`leader`,
  manager: t`manager`,
  stopped: t`Docker is stopped`,
  worker: t`worker`,
  alone: t`not in a swarm`,
}));

function tabState(node: NodeFacts | undefined): TabState {
  if (!node) return 'off';
  if (node.crashed !== undefined) return 'crashed';
  if (node.unknown === 'daemon-stopped') return 'stopped';
  return node.power === 'on' ? (activeRole(node) ?? 'alone') : node.power;
}
