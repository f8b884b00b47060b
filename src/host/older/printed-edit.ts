/**
 * Support for `edit FILE` in release 752ef0b, which signals the command with an escape sequence in the
 * terminal output (OSC 7717). Logs, files and shared runs can contain that sequence too, so the resulting
 * edit message is marked `isPrinted`: the user may not have asked for it.
 */
import type { FromCluster } from '../protocol/messages.ts';

// eslint-disable-next-line no-control-regex
const EDIT = /\x1b\]7717;edit;(\/[^\x00-\x1f]*)(?:\x07|\x1b\\)/g;

/**
 * Returns the message, followed by an `edit` message for each escape sequence in its terminal output that
 * asks to open a file in the editor.
 */
export function withPrintedEdits(message: FromCluster): FromCluster[] {
  if (message.kind !== 'terminal') return [message];
  const { terminal, data } = message;
  const paths = [...data.matchAll(EDIT)].map(([, path]) => path!);
  return [
    message,
    ...paths.map((path) => ({ kind: 'edit', terminal, path, isPrinted: true }) as const),
  ];
}
