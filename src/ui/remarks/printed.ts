/** What each machine's terminals have printed since the last Return: whether a line failed, and who reads the next. */
import { create } from 'zustand';
import { stripControls } from '../../labs';
import { linesTyped } from '../state/command-store';
import { onPrinted } from '../terminal/terminal-session';

/** Errors and prompts stand at the end. */
const KEPT = 2000;
/** A flood of output is judged now and then, not chunk by chunk. */
const LOOK_MS = 150;

export const usePrinted = create<Readonly<Record<string, string>>>(() => ({}));

let texts: Record<string, string> = {};
let line = 0;
let looking: ReturnType<typeof setTimeout> | undefined;

onPrinted((node, text) => {
  if (line !== linesTyped()) {
    [line, texts] = [linesTyped(), {}];
    usePrinted.setState({}, true);
  }
  texts[node] = ((texts[node] ?? '') + text).slice(-KEPT);
  looking ??= setTimeout(() => {
    looking = undefined;
    const plain = Object.entries(texts).map(([name, all]) => [name, stripControls(all)] as const);
    usePrinted.setState(Object.fromEntries(plain), true);
  }, LOOK_MS);
});
