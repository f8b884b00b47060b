/** The help panel: a legend, keyboard shortcuts and how to inject faults. */
import { useState } from 'react';
import { Crown, X } from 'lucide-react';
import { rich } from '../../kit/language.ts';
import { inContext, localized, t } from '../../../i18n/index.ts';
import { Dialog } from '../../kit/controls/Dialog.tsx';
import { type Action } from '../../kit/controls/action.ts';
import { PAGE_ACTIONS } from '../../state/page-actions.ts';
import { isMac } from '../../state/page-keys.ts';
import { setHelp } from '../../state/page-store.ts';
import { About } from './About.tsx';
import { ManualPart } from './ManualPart.tsx';
import './help.css';

const SHORTCUTS = localized(
  () =>
    [
      ...Object.values<Action>(PAGE_ACTIONS).flatMap(({ shortcut, label }) =>
        shortcut ? [[shortcut.text, label] as const] : [],
      ),
      // The rest belong to the browser or to the focused control.
      isMac
        ? ['⌘ C, ⌘ V', t`Copy and paste in a terminal. A right-click also copies or pastes`]
        : [
            inContext('keys')`Ctrl C`,
            t`Copy the selection in a terminal, or interrupt if nothing is selected`,
          ],
      ...(isMac
        ? []
        : [
            [
              inContext('keys')`Ctrl V`,
              t`Paste in a terminal. A right-click also copies or pastes`,
            ] as const,
          ]),
      [t`Double-click`, t`Maximize or restore a pane, on the divider next to it`],
      [inContext('keys')`Tab, Enter`, t`Select and inspect an object in the picture`],
      [inContext('keys')`Shift F10`, t`Open the menu of the selected node or link`],
      [inContext('keys')`Escape`, t`Close a dialog or menu`],
    ] as const,
);

const LEGEND = localized(
  () =>
    [
      ['running', t`Running, healthy, committed or answered`],
      ['pending', t`In progress or not ready`],
      ['broken', t`Broken: failed, down, cut or refused`],
      ['stopped', t`Stopped, or an old version`],
      ['yours', t`Your selection, or changed by your last command`],
      ['leader', t`The leader of the managers`],
      ['raft', t`Raft message: managers agree on a log`],
      ['gossip', t`Gossip message: nodes detect failures`],
    ] as const,
);

/** The notices are a file next to the page, except in the single-file build (tools/build/single.ts). */
function noticesUrl(): string {
  const inline = document.getElementById('notices')?.textContent;
  if (!inline) return './notices.txt';
  return URL.createObjectURL(new Blob([inline], { type: 'text/plain;charset=utf-8' }));
}

export function Help() {
  const [notices] = useState(noticesUrl);
  return (
    <Dialog title={t`Help`} className="bar-panel help" onClose={() => setHelp(false)}>
      <ManualPart />
      <h3>{t`Legend`}</h3>
      <ul className="help-legend">
        {LEGEND.map(([kind, text]) => (
          <li key={kind}>
            <i data-kind={kind} aria-hidden>
              {kind === 'leader' && <Crown size={14} />}
              {kind === 'broken' && <X size={14} strokeWidth={3} />}
            </i>
            {text}
          </li>
        ))}
      </ul>
      <h3>{t`Shortcuts`}</h3>
      <dl className="help-keys">
        {SHORTCUTS.map(([keys, text]) => (
          <div key={keys}>
            <dt>
              <kbd>{keys}</kbd>
            </dt>
            <dd>{text}</dd>
          </div>
        ))}
      </dl>
      <h3>{t`Inject faults`}</h3>
      <p>{rich`Right-click a node or a link, draw a line with ${<b>{t`Cut links`}</b>}, or run ${<code>chaos help</code>} in any terminal. ${<code>chaos undo</code>} reverts the last fault.`}</p>
      <About />
      <p>
        <a href={notices} target="_blank" rel="noreferrer">{t`Third-party licenses`}</a>
      </p>
    </Dialog>
  );
}
