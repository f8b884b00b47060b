/** Terminal input and screen reading for scripts and initial commands. */
import { useCluster } from '../state/cluster-store';
import { usePage } from '../state/page-store';
import { terminalOf, type TerminalSession } from '../terminal/terminal-session';

/** How long to wait for a command, in virtual time. */
const PATIENCE_US = 120_000_000;
/** How long a background command gets before the next line is typed. */
const MOMENT_US = 1_000_000;

export function sessionOf(node: string): TerminalSession {
  const { nodes } = useCluster.getState();
  if (!nodes.some(({ name }) => name === node)) throw new Error(`there is no node named ${node}`);
  const session = terminalOf(node, usePage.getState().theme);
  session.start();
  return session;
}

/** Types a command at the next prompt, and resolves when the next command can follow. */
export async function typeLine(node: string, text: string, waitsForEnd: boolean): Promise<void> {
  const session = sessionOf(node);
  await settled(session, () => session.atPrompt(), PATIENCE_US);
  let isSent = false;
  const feed = session.terminal.onLineFeed(() => (isSent = true));
  session.type(`${text}\r`);
  const isOver = () => waitsForEnd && isSent && session.atPrompt();
  await settled(session, isOver, waitsForEnd ? PATIENCE_US : MOMENT_US);
  feed.dispose();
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
