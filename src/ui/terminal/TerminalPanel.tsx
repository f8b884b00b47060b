/** The terminal panel below the canvas: tabs, and one or more visible terminals. */
import { ChevronsDown, ChevronsUp, Plus } from 'lucide-react';
import { useEffect, useMemo, type ReactNode } from 'react';
import { t } from '../../i18n/index.ts';
import { runShortcut } from '../kit/controls/action.ts';
import { MenuButton } from '../kit/controls/Menu.tsx';
import { hostCan, PAGE_ACTIONS } from '../state/page-actions.ts';
import { hideEditor, useEditor } from './editor/editor-store.ts';
import { Boundary } from '../errors/Boundary.tsx';
import { lazyPart } from '../errors/lazy-part.tsx';
import { useIsPhone } from '../kit/use-is-phone.ts';
import { useNodeNames } from '../state/cluster-store.ts';
import { setFinding, setShells, usePage } from '../state/page-store.ts';
import { useSeek } from '../state/seek.ts';
import { frontShell, shellsOn } from '../state/shells.ts';
import { hasTouch, useIsBare } from './bars.ts';
import { Editor, EditorBeside, useIsEditing } from './editor/EditorPlace.tsx';
import { FindBar } from './FindBar.tsx';
import { Panes } from './Panes.tsx';
import { TerminalTabs } from './TerminalTabs.tsx';
import './terminal.css';
import {
  frontTerminal,
  keepTerminals,
  readTerminalsAloud,
  themeTerminals,
} from './terminal-session.ts';

export const KeyRow = lazyPart(() => import('./KeyRow.tsx').then((m) => m.KeyRow));

interface Props {
  readonly canEnlarge?: boolean;
  /** Whether the layout shows the editor in a column of its own. */
  readonly isEditorAbove?: boolean;
  /** A note, which floats over the terminals. */
  readonly children?: ReactNode;
}

export function TerminalPanel({ canEnlarge = false, isEditorAbove = false, children }: Props) {
  const names = useNodeNames();
  const theme = usePage((s) => s.theme);
  const screenReader = usePage((s) => s.screenReader);
  const wanted = usePage((s) => s.shells);
  const finding = usePage((s) => s.finding);
  const editing = useEditor((s) => s.shown);
  // The phone layout places the keys itself, below its hints.
  const hasKeys = !useIsPhone() && hasTouch();
  const shells = useMemo(() => shellsOn(wanted, names), [wanted, names]);
  const isBare = useIsBare();
  const isPast = useSeek((s) => s.present !== undefined);
  const isMeasured = useIsEditing();

  useEffect(() => themeTerminals(theme), [theme]);
  useEffect(() => readTerminalsAloud(screenReader), [screenReader]);
  useEffect(() => {
    // Closing a terminal in the past would change the run, and a node may only be missing until the return.
    if (names.length === 0 || isPast) return;
    if (shells !== wanted) setShells(() => shells);
    keepTerminals(names, shells);
  }, [names, shells, wanted, isPast]);
  useFindKey();

  if (names.length === 0) return <section className="terminals" aria-label={t`Terminals`} />;
  const front = frontShell(shells);
  return (
    <section className="terminals" aria-label={t`Terminals`} data-bare={isBare}>
      <div className="terminal-bar">
        <TerminalTabs front={front} />
        <Tools />
        <span className="terminal-space" />
        {canEnlarge && <Enlarge />}
      </div>
      <div>
        {finding && (
          <FindBar
            find={(text, way) => frontTerminal().find(text, way)}
            close={() => {
              setFinding(false);
              frontTerminal().terminal.focus();
            }}
          />
        )}
      </div>
      <div className="terminal-panes">
        <Panes shells={shells} />
        {children}
      </div>
      {editing && <Editor hasRoom={isEditorAbove} />}
      {isMeasured && !isEditorAbove && <EditorBeside />}
      {hasKeys && (
        <Boundary name={t`The key row`}>
          <KeyRow />
        </Boundary>
      )}
    </section>
  );
}

function Tools() {
  const isPhone = useIsPhone();
  const { newTerminal, splitTerminal, find } = PAGE_ACTIONS;
  const items = () => [
    newTerminal,
    { ...splitTerminal, applies: () => !isPhone },
    useEditor.getState().shown
      ? { label: t`Hide the editor`, run: hideEditor }
      : {
          label: t`Edit a file`,
          command: 'edit',
          applies: hostCan('own'),
          run: () => void import('./editor/front-project.ts').then((m) => m.showTerminalProject()),
        },
    { ...find, hint: find.shortcut.text },
  ];
  const label = t`Terminal tools`;
  return (
    <MenuButton className="terminal-tool" label={label} title={label} items={items}>
      <Plus size={14} aria-hidden />
    </MenuButton>
  );
}

function Enlarge() {
  const Icon = usePage((s) => s.isTerminalLarge) ? ChevronsDown : ChevronsUp;
  const { label, shortcut, run } = PAGE_ACTIONS.enlargeTerminal;
  return (
    <button
      type="button"
      className="terminal-tool"
      aria-label={label}
      aria-keyshortcuts={shortcut.name}
      title={`${label} (${shortcut.text})`}
      onMouseDown={(event) => event.preventDefault()}
      onClick={run}
    >
      <Icon size={16} aria-hidden />
    </button>
  );
}

/** An embed has this shortcut too, but none of the page's others. */
function useFindKey(): void {
  useEffect(() => {
    const listen = (event: KeyboardEvent) => runShortcut([PAGE_ACTIONS.find], event);
    addEventListener('keydown', listen);
    return () => removeEventListener('keydown', listen);
  }, []);
}
