/** A row of the keys that an on-screen keyboard lacks. */
import { useState } from 'react';
import { inContext, localized, t } from '../../i18n/index.ts';
import { frontTerminal } from './terminal-session.ts';
import './key-row.css';

const KEYS = localized(
  () =>
    [
      [inContext('key')`Esc`, '\x1b', t`Escape`],
      [inContext('key')`Tab`, '\t', t`Tab: complete`],
      ['↑', '\x1b[A', t`Up: earlier commands`],
      ['↓', '\x1b[B', inContext('key')`Down`],
      ['←', '\x1b[D', inContext('key')`Left`],
      ['→', '\x1b[C', inContext('key')`Right`],
      ['|', '|', inContext('key')`Pipe`],
      ['/', '/', t`Slash`],
      ['-', '-', t`Dash`],
    ] as const,
);

/** The keys shown after Ctrl is pressed. */
const CONTROLS = ['C', 'D', 'Z', 'R', 'L', 'A', 'E'] as const;

export function KeyRow() {
  const [control, setControl] = useState(false);
  const press = (text: string) => {
    const session = frontTerminal();
    session.type(text);
    session.terminal.focus();
    setControl(false);
  };
  const keep = (event: React.PointerEvent) => event.preventDefault();
  return (
    <div className="key-row" role="toolbar" aria-label={t`Keys`} onPointerDown={keep}>
      <button type="button" aria-pressed={control} onClick={() => setControl(!control)}>{inContext(
        'key',
      )`Ctrl`}</button>
      {control
        ? CONTROLS.map((letter) => (
            <button
              key={letter}
              type="button"
              aria-label={inContext('key')`Control ${letter}`}
              onClick={() => press(String.fromCharCode(letter.charCodeAt(0) - 64))}
            >
              ^{letter}
            </button>
          ))
        : KEYS.map(([label, text, name]) => (
            <button key={label} type="button" aria-label={name} onClick={() => press(text)}>
              {label}
            </button>
          ))}
    </div>
  );
}
