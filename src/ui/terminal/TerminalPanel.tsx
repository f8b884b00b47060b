/** The terminal panel below the canvas: tabs, and one or more visible terminals. */
import { Columns2, FilePen, Plus, Search } from 'lucide-react';
import { useEffect, useMemo } from 'react';
import { t } from '../../i18n';
import { runShortcut } from '../kit/controls/action';
import { PAGE_ACTIONS } from '../state/page-actions';
import { hideEditor, showFiles, useEditor } from './editor/editor-store';
import { Boundary } from '../errors/Boundary';
import { lazyPart } from '../errors/lazy-part';
import { useIsPhone } from '../kit/use-is-phone';
import { host } from '../state/cluster';
import { useNodeNames } from '../state/cluster-store';
import { setFinding, setShells, usePage } from '../state/page-store';
import { frontShell, shellsOn } from '../state/shells';
import { FindBar } from './FindBar';
import { Panes } from './Panes';
import { hasTouch } from './TerminalScreen';
import { TerminalTabs } from './TerminalTabs';
import './terminal.css';
import {
  frontTerminal,
  keepTerminals,
  readTerminalsAloud,
  themeTerminals,
} from './terminal-session';

const EditorPane = lazyPart(() => import('./editor/EditorPane').then((m) => m.EditorPane));
export const KeyRow = lazyPart(() => import('./KeyRow').then((m) => m.KeyRow));

export function TerminalPanel() {
  const names = useNodeNames();
  const theme = usePage((s) => s.theme);
  const screenReader = usePage((s) => s.screenReader);
  const wanted = usePage((s) => s.shells);
  const finding = usePage((s) => s.finding);
  const editing = useEditor((s) => s.shown);
  // The phone layout places the keys itself, below its hints.
  const hasKeys = !useIsPhone() && hasTouch();
  const shells = useMemo(() => shellsOn(wanted, names), [wanted, names]);

  useEffect(() => themeTerminals(theme), [theme]);
  useEffect(() => readTerminalsAloud(screenReader), [screenReader]);
  useEffect(() => {
    if (names.length === 0) return;
    if (shells !== wanted) setShells(() => shells);
    keepTerminals(names, shells);
  }, [names, shells, wanted]);
  useFindKey();

  if (names.length === 0) return <section className="terminals" aria-label={t`Terminals`} />;
  const front = frontShell(shells);
  return (
    <section className="terminals" aria-label={t`Terminals`}>
      <div className="terminal-bar">
        <TerminalTabs front={front} />
        <Add />
        <span className="terminal-space" />
        <Tools
          node={front.node}
          finding={finding}
          editing={editing}
          find={() => setFinding(!finding)}
        />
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
        {editing && (
          <Boundary name={t`The editor`}>
            <EditorPane />
          </Boundary>
        )}
      </div>
      {hasKeys && (
        <Boundary name={t`The key row`}>
          <KeyRow />
        </Boundary>
      )}
    </section>
  );
}

function Add() {
  const label = usePage(() => PAGE_ACTIONS.newTerminal.label);
  return (
    <button
      type="button"
      className="terminal-tool"
      aria-label={label}
      title={label}
      onClick={PAGE_ACTIONS.newTerminal.run}
    >
      <Plus size={14} aria-hidden />
    </button>
  );
}

interface ToolsProps {
  readonly node: string;
  readonly finding: boolean;
  readonly editing: boolean;
  readonly find: () => void;
}

function Tools({ node, finding, editing, find }: ToolsProps) {
  return (
    <>
      <button
        type="button"
        className="terminal-tool"
        data-tool="find"
        aria-label={PAGE_ACTIONS.find.label}
        title={`${PAGE_ACTIONS.find.label} (${PAGE_ACTIONS.find.shortcut.text})`}
        aria-pressed={finding}
        onClick={find}
      >
        <Search size={14} aria-hidden />
      </button>
      {host().can.own && (
        <button
          type="button"
          className="terminal-tool"
          aria-label={t`Edit a file`}
          title={t`Edit a file on this node (or type: edit app.py)`}
          aria-pressed={editing}
          onClick={() => (editing ? hideEditor() : showFiles(node))}
        >
          <FilePen size={14} aria-hidden />
        </button>
      )}
      <button
        type="button"
        className="terminal-tool terminal-split"
        aria-label={PAGE_ACTIONS.splitTerminal.label}
        title={PAGE_ACTIONS.splitTerminal.label}
        onClick={PAGE_ACTIONS.splitTerminal.run}
      >
        <Columns2 size={14} aria-hidden />
      </button>
    </>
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
