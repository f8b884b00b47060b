/**
 * The one cluster that this page shows: made at start, driven through `ClusterHost` by whoever needs it.
 * Components call these functions; nothing else of the page knows how a cluster is made.
 */
import { jsonRequest, type LookAnswer, type SwarmInfo } from '../../api';
import type { Flight } from '../../host';
import { clusterOf, leaderOf, type LabView } from '../../labs';
import { host } from './cluster';
import { useCluster } from './cluster-store';
import { showError, select, showTerminal, usePage } from './page-store';

/** Name of the node that leads, as the managers see it; undefined while there is none. */
export function leaderName(): string | undefined {
  return leaderOf(useCluster.getState().screens)?.name;
}

/** The cluster's records as the leader holds them. */
export function clusterRecords(screens: LabView['screens']) {
  return clusterOf({ screens, printed: {} });
}

/** The swarm may be made already, and the page about to hear of it. */
const SOON_MS = 3000;
function leaderSoon(): Promise<string | undefined> {
  return new Promise((resolve) => {
    const look = () => {
      if (leaderName() !== undefined) end();
    };
    const stop = useCluster.subscribe(look);
    const timer = setTimeout(end, SOON_MS);
    function end() {
      stop();
      clearTimeout(timer);
      resolve(leaderName());
    }
  });
}

/** Whether `{worker-token}` or `{manager-token}` still stands there. */
export const lacksToken = (text: string): boolean => text.includes('-token}');

/** Fills `{worker-token}` and `{manager-token}` in a command from what the leader answers, or `of`. */
export async function fillTokens(text: string, of?: string): Promise<string> {
  if (!lacksToken(text)) return text;
  const leader = of ?? leaderName() ?? (await leaderSoon());
  if (leader === undefined) return text;
  return withTokens(text, await host().requestApi(leader, jsonRequest('GET', '/v1.41/swarm')));
}

/** The same for what is only shown: it is no input, and waits for nobody. */
export async function showTokens(text: string, of: string): Promise<string> {
  return withTokens(text, await host().look(of, jsonRequest('GET', '/v1.41/swarm')));
}

function withTokens(text: string, { status, body }: Pick<LookAnswer, 'status' | 'body'>): string {
  if (status !== 200) return text;
  const { JoinTokens } = JSON.parse(new TextDecoder().decode(body)) as SwarmInfo;
  return text
    .replaceAll('{worker-token}', JoinTokens.Worker)
    .replaceAll('{manager-token}', JoinTokens.Manager);
}

/** Breaks or mends something, with the words that a terminal would take too. */
export async function chaos(line: string): Promise<void> {
  showError('');
  try {
    const { text, exitCode } = await host().chaos(line);
    if (exitCode !== 0) showError(text.trim());
  } catch (error) {
    showError(error instanceof Error ? error.message : String(error));
  }
}

/** Takes a message off the wire, and shows it as lost. */
export async function dropFlight({ id }: Flight): Promise<void> {
  await chaos(`drop message ${id}`);
  if (usePage.getState().errorMessage !== '') return;
  useCluster.setState(({ flights }) => ({
    flights: flights.map((f) => (f.id === id ? { ...f, arrivesAt: undefined } : f)),
  }));
}

export async function addNode(): Promise<void> {
  const name = await host().addNode();
  showTerminal(name);
}

export async function removeNode(node: string): Promise<void> {
  select(undefined);
  await host().removeNode(node);
}
