/** The visible terminals, side by side. */
import { X } from 'lucide-react';
import { Fragment, useRef } from 'react';
import { Group, Panel, type GroupImperativeHandle, type Layout } from 'react-resizable-panels';
import { t } from '../../i18n/index.ts';
import { PaneSeparator } from '../kit/PaneSeparator.tsx';
import { useIsPhone } from '../kit/use-is-phone.ts';
import { setShells } from '../state/page-store.ts';
import {
  frontShell,
  idOf,
  isSame,
  nameOf,
  showShell,
  type Shell,
  type Shells,
} from '../state/shells.ts';
import { TerminalScreen } from './TerminalScreen.tsx';
import { close } from './TerminalTabs.tsx';

export function Panes({ shells }: { readonly shells: Shells }) {
  const group = useRef<GroupImperativeHandle>(null);
  const front = frontShell(shells);
  const panes = useIsPhone() ? [front] : shells.panes;
  const before = useRef<Layout>(undefined);
  const toggleFront = () => {
    const layout = group.current!.getLayout();
    const ids = Object.keys(layout);
    const isEnlarged = before.current && ids.every((id) => id in before.current!);
    const enlarged = Object.fromEntries(ids.map((id) => [id, id === idOf(front) ? 100 : 0]));
    group.current!.setLayout(isEnlarged ? before.current! : enlarged);
    before.current = isEnlarged ? undefined : layout;
  };
  return (
    <Group orientation="horizontal" groupRef={group}>
      {panes.map((shell, i) => (
        <Fragment key={idOf(shell)}>
          {i > 0 && (
            <PaneSeparator
              onDoubleClick={toggleFront}
              label={t`Width of ${nameOf(panes[i - 1]!)}`}
              className="terminal-separator"
            />
          )}
          <Panel
            id={idOf(shell)}
            minSize="10%"
            className="terminal-pane"
            style={{ overflow: 'clip' }}
          >
            <div
              className="terminal-pane-inside"
              onFocus={() => isSame(shell, front) || setShells((now) => showShell(now, shell))}
            >
              {panes.length > 1 && <PaneBar shell={shell} isFront={isSame(shell, front)} />}
              <TerminalScreen node={shell.node} slot={shell.slot} />
            </div>
          </Panel>
        </Fragment>
      ))}
    </Group>
  );
}

function PaneBar({ shell, isFront }: { readonly shell: Shell; readonly isFront: boolean }) {
  const label = shell.slot === 0 ? t`Hide ${nameOf(shell)}` : t`Close ${nameOf(shell)}`;
  return (
    <div className="terminal-pane-bar" data-front={isFront}>
      {nameOf(shell)}
      <button type="button" aria-label={label} title={label} onClick={() => close(shell)}>
        <X size={14} aria-hidden />
      </button>
    </div>
  );
}
