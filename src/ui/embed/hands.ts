/**
 * Terminal input and screen reading for scripts and initial commands.
 * Untranslated: the embed API's errors are for programmers.
 */
import { keysOfLine, type ScriptDriver } from '../../host/run/play-script.ts';
import { currentModel, useCluster } from '../state/cluster-store.ts';
import { usePage } from '../state/page-store.ts';
import { terminalOf, type TerminalSession } from '../terminal/terminal-session.ts';
import { promptWatcher } from './prompt-watcher.ts';
import { noteScripted } from './reader-input.ts';

/** How long to wait for a command, in virtual time. */
const PATIENCE_US = 120_000_000;

export function sessionOf(node: string, slot = 0): TerminalSession {
  const { nodes } = currentModel();
  if (!nodes.some(({ name }) => name === node)) throw new Error(`there is no node named ${node}`);
  const session = terminalOf(node, usePage.getState().theme, slot);
  session.start();
  return session;
}

/** Types a command at the next prompt, and resolves when the next command can follow, or to false at a timeout. */
export async function typeLine(
  { shell, text, typed }: Omit<Parameters<ScriptDriver['type']>[0], 'kind'>,
  signal: AbortSignal,
): Promise<boolean> {
  const session = sessionOf(shell.node, shell.slot);
  const isReady = promptWatcher(session);
  if (typed !== 'program') await settled(session, isReady, PATIENCE_US);
  signal.throwIfAborted();
  noteScripted(text);
  let unsent = text.split('\n').length;
  const feed = session.terminal.onLineFeed(() => unsent--);
  session.type(keysOfLine(text));
  const hasEnded = () => typed === 'moment' || !session.isOpen || (unsent <= 0 && isReady());
  await settled(session, hasEnded, PATIENCE_US);
  feed.dispose();
  return hasEnded();
}

/** Resolves when the condition holds, or after `most` microseconds of virtual time. */
function settled({ terminal }: TerminalSession, holds: () => boolean, most: number): Promise<void> {
  const end = useCluster.getState().clock.now + most;
  return new Promise((resolve) => {
    if (holds()) return resolve();
    const look = () => {
      if (!holds() && useCluster.getState().clock.now < end) return;
      drawn.dispose();
      stop();
      resolve();
    };
    const drawn = terminal.onWriteParsed(look);
    const stop = useCluster.subscribe(look);
  });
}

/** The terminal's visible rows, without trailing whitespace. */
export function screenOf(node: string): string {
  const { buffer, rows } = sessionOf(node).terminal;
  const { active } = buffer;
  const lines = Array.from({ length: rows }, (_, row) =>
    (active.getLine(active.viewportY + row)?.translateToString(true) ?? '').trimEnd(),
  );
  return lines.join('\n').trimEnd();
}
