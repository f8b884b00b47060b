/**
 * Operations on the page's cluster, for components. They hide how the cluster is hosted.
 * Untranslated: chaos commands.
 */
import { jsonRequest, type LookAnswer, type SwarmInfo } from '../../api/index.ts';
import { t } from '../../i18n/index.ts';
import { confirmLoss } from '../kit/controls/confirm-loss.tsx';
import { fillValues, tokensIn, tokensOf } from '../../labs/index.ts';
import { host } from './cluster.ts';
import { currentModel } from './cluster-store.ts';
import { waitInCluster } from './cluster-waits.ts';
import { showError, select, showTerminal } from './page-store.ts';

/** The leader's name as the managers see it, or undefined if there is none. */
export function leaderName(): string | undefined {
  return currentModel().leader;
}

/** How long to wait for a swarm that exists but that the page hasn't heard about yet. */
const SOON_MS = 3000;
async function leaderSoon(): Promise<string | undefined> {
  await waitInCluster(() => leaderName() !== undefined, SOON_MS);
  return leaderName();
}

/** Whether the text still contains `{worker-token}` or `{manager-token}`. */
export const lacksToken = (text: string): boolean => tokensIn(text).length > 0;

/** Fills in `{worker-token}` and `{manager-token}` by asking the leader, or the node `of`. */
export async function fillTokens(text: string, of?: string): Promise<string> {
  if (!lacksToken(text)) return text;
  const leader = of ?? leaderName() ?? (await leaderSoon());
  if (leader === undefined) return text;
  return withTokens(text, await host().requestApi(leader, jsonRequest('GET', '/v1.41/swarm')));
}

/** Like `fillTokens`, for display only: it adds no input to the run and doesn't wait. */
export async function showTokens(text: string, of: string): Promise<string> {
  return withTokens(text, await host().look(of, jsonRequest('GET', '/v1.41/swarm')));
}

function withTokens(text: string, { status, body }: Pick<LookAnswer, 'status' | 'body'>): string {
  if (status !== 200) return text;
  return fillValues(text, tokensOf(JSON.parse(new TextDecoder().decode(body)) as SwarmInfo));
}

/** Injects or clears a fault. `line` is the arguments of the `chaos` command. */
export async function chaos(line: string): Promise<void> {
  showError('');
  try {
    const { text, exitCode } = await host().chaos(line);
    if (exitCode !== 0) showError(text.trim());
  } catch (error) {
    showError(error instanceof Error ? error.message : String(error));
  }
}

const REQUESTS_PER_SECOND = 10;

/** Starts or stops steady traffic to a published port. */
export function trafficAction(port: number, isFlowing: boolean) {
  const line = isFlowing ? 'traffic stop' : `traffic ${port} ${REQUESTS_PER_SECOND}`;
  const label = isFlowing ? t`Stop traffic to port ${port}` : t`Send traffic to port ${port}`;
  return { label, command: `chaos ${line}`, run: () => void chaos(line) };
}

export async function addNode(): Promise<void> {
  const name = await host().addNode();
  showTerminal(name);
}

export async function removeNode(node: string): Promise<void> {
  const loss = {
    question: t`Delete ${node}?`,
    loss: t`This deletes its containers, images, volumes and files, and can’t be undone.`,
    action: t`Delete node`,
  };
  if (!host().can.rewind && !(await confirmLoss(loss))) return;
  select(undefined);
  await host().removeNode(node);
}
