/** Prompt detection for scripts. A program's question has no marker, so it shows only as a pause in the output. */
import { endsInPrompt } from '../../labs/index.ts';
import { useCluster } from '../state/cluster-store.ts';
import type { TerminalSession } from '../terminal/terminal-session.ts';

/** Returns a test for whether the shell, or a program in it, is waiting for input. */
export function promptWatcher(
  session: Pick<TerminalSession, 'received' | 'tail' | 'atPrompt'>,
): () => boolean {
  let seen = -1;
  let since = 0;
  return () => {
    const { now } = useCluster.getState().clock;
    if (session.received !== seen) [seen, since] = [session.received, now];
    return session.atPrompt() || (now > since && endsInPrompt(session.tail, now - since));
  };
}
