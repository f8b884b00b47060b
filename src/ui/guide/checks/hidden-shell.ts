/**
 * Commands that the guide runs itself. The simulator runs them on a throwaway copy of the cluster. Real nodes run
 * them in a hidden shell.
 */
import { t } from '../../../i18n/index.ts';
import { CHECK_LABEL, MAX_COPIED_NODES } from '../../../api/index.ts';
import { scriptCommand, type LabScript, type ScriptAnswer } from '../../../labs/index.ts';
import { currentMode, simulated } from '../../state/cluster.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { showError } from '../../state/page-store.ts';
import { askRealShell } from '../../terminal/real-shell.ts';

/** The timeout for a script on a real node. */
const PATIENCE_MS = 20_000;

/** Labels the containers that a check runs, so that the page can leave them out. */
// untranslated: a command
const LABELING = `docker() { [ "$1" = run ] && shift && set -- run -l ${CHECK_LABEL}=1 "$@"; command docker "$@"; }`;
/** Marks a check's requests, which the built-in nginx doesn't log (backend/images). */
// untranslated: a command
const UNLOGGED = 'curl() { command curl -A drydock-check "$@"; }';

export const setUpRealNode = ({ node, text }: LabScript, timeoutUs: number) =>
  askRealShell(node, 'setup', text, timeoutUs / 1000);

/** Runs a check's script. Its changes are discarded, except on real nodes. */
export async function tryScript(
  { node, text }: LabScript,
  timeoutUs?: number,
): Promise<ScriptAnswer> {
  if (currentMode() === 'real') {
    // A check may look for its own request in a log.
    const helpers = /\blogs?\b/.test(text) ? LABELING : `${LABELING}; ${UNLOGGED}`;
    return askRealShell(node, 'check', `${helpers}; ${text}`, PATIENCE_MS);
  }
  if (currentModel().nodes.length > MAX_COPIED_NODES) {
    showError(t`This step can be checked only in a cluster of at most ${MAX_COPIED_NODES} nodes.`);
    return { exitCode: undefined, stdout: '' };
  }
  return simulated().attempt({
    node,
    command: scriptCommand(text),
    ...(timeoutUs && { timeoutUs }),
  });
}
