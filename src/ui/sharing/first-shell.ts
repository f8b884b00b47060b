/**
 * The shells of a run that has none yet, such as a figure's after Take over. The run opens paused, and a new shell
 * needs virtual time to print its prompt.
 */
import { parseRun } from '../../host/index.ts';
import { t } from '../../i18n/index.ts';
import { simulated } from '../state/cluster.ts';
import { currentModel, useCluster } from '../state/cluster-store.ts';
import { syncState } from '../state/cluster-waits.ts';
import { showTerminal, usePage } from '../state/page-store.ts';
import { PROMPT_US } from '../terminal/paused-prompt.ts';
import { frontTerminal, remark } from '../terminal/terminal-session.ts';

export const hasTerminal = (run: string): boolean =>
  parseRun(run)!.inputs.some(
    ({ action }) => action.kind === 'input' && action.input.kind === 'terminal-open',
  );

/** Gives a prompt to each terminal that the reader opens, until the run resumes. */
export async function promptWhilePaused(): Promise<void> {
  await syncState();
  const [node] = runningNodes();
  if (node === undefined || !useCluster.getState().clock.paused) return;
  showTerminal(node);
  const prompted = new Set<object>();
  const showPrompt = async () => {
    const session = frontTerminal();
    if (prompted.has(session) || !runningNodes().includes(session.node)) return;
    prompted.add(session);
    session.terminal.write(remark(t`Paused. Type a command to resume.`));
    session.start();
    await simulated().runTo((await simulated().clock()).now + PROMPT_US);
  };
  const stopPrompting = usePage.subscribe(({ shells }, before) => {
    if (shells !== before.shells) void showPrompt();
  });
  const stop = useCluster.subscribe(({ clock }) => {
    if (clock.paused) return;
    stop();
    stopPrompting();
  });
  await showPrompt();
}

const runningNodes = () =>
  currentModel().nodes.flatMap(({ name, power }) => (power === 'on' ? name : []));
