/** The part of a script driver that reads the page's cluster. The guide and embedded clusters share it. */
import { answerWith, type ScriptDriver } from '../../host/run/play-script.ts';
import { currentModel } from '../state/cluster-store.ts';
import { lacksToken, leaderName, showTokens } from '../state/session.ts';

/** `sync` waits until the page has the cluster's current state. */
export const scriptReads = (
  sync?: () => Promise<unknown>,
): Pick<ScriptDriver, 'nodes' | 'leader' | 'token'> => ({
  nodes: () => currentModel().nodes.map(({ name }) => name),
  async leader() {
    await sync?.();
    return answerWith(leaderName());
  },
  async token({ token }) {
    await sync?.();
    const leader = leaderName();
    if (leader === undefined) return false;
    const text = await showTokens(`{${token}}`, leader);
    return { isOk: !lacksToken(text), text };
  },
});
