/**
 * Support for `edit FILE` in release 752ef0b, which signals it with an escape sequence in the terminal output
 * (OSC 7717). Logs, files and shared runs can contain that sequence too, so the resulting message is marked
 * as printed.
 */
import type { FromCluster } from '../messages';

// eslint-disable-next-line no-control-regex
const EDIT = /\x1b\]7717;edit;(\/[^\x00-\x1f]*)(?:\x07|\x1b\\)/g;

/** Returns the message, followed by an edit message for each file that its text asks to open. */
export function withPrintedEdits(message: FromCluster): FromCluster[] {
  if (message.kind !== 'terminal') return [message];
  const { terminal, data } = message;
  const paths = [...data.matchAll(EDIT)].map(([, path]) => path!);
  return [
    message,
    ...paths.map((path) => ({ kind: 'edit', terminal, path, isPrinted: true }) as const),
  ];
}
