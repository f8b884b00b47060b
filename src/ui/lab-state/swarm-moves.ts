/** The actions on a live swarm's messages, timers and leader. Each is an ordinary input of the run. */
import type { Flight } from '../../host/index.ts';
import { t } from '../../i18n/index.ts';
import { managerNamed, nodeReference } from '../../model/index.ts';
import { host, simulated } from '../state/cluster.ts';
import { currentModel, useCluster } from '../state/cluster-store.ts';
import { chaos } from '../state/session.ts';
import { stayPaused } from '../state/stepping.ts';
import { PROMPT_US } from '../terminal/paused-prompt.ts';
import { freeShellOn, runCommand } from './run-command.ts';

/** Real engines and the simulator builds of earlier releases have neither the steps nor the timer commands. */
export const canMove = (): boolean => host().can.pacing && !host().isOlder;

function move(label: string, ...words: (string | number | undefined)[]) {
  const line = words.join(' ').trim();
  const run = () => {
    stayPaused();
    void chaos(line);
  };
  return { label, command: `chaos ${line}`, run };
}

export const dropMessage = ({ id }: Flight) => move(t`Drop`, 'drop', 'message', id);

/** Two seconds outlast a gossip probe and a Raft heartbeat interval. */
export const delayMessage = ({ id }: Flight) => move(t`Delay by 2 s`, 'delay', 'message', id, '2s');

export const fireElectionTimer = (node: string) => move(t`Time out`, 'campaign', node);

export const fireHeartbeatTimer = (node: string) => move(t`Send heartbeats`, 'heartbeat', node);

export const fireProbeTimer = (node: string, target?: string) =>
  move(target ? t`Ping ${target}` : t`Fire the probe timer`, 'probe', node, target);

export const fireSuspicionTimer = (node: string, suspect: string) =>
  move(t`Declare ${suspect} dead`, 'expire-suspicion', node, suspect);

/** Sets a label on the leader's own node, which every swarm has, and which starts no tasks. */
export function sendWrite(node: string) {
  const values = managerNamed(currentModel(), node)?.raft.log.map(({ change }) =>
    change?.kind === 'label' && change.key === 'x' ? Number(change.value) || 0 : 0,
  );
  const stored = currentModel().nodes.map(({ record }) => Number(record?.Spec.Labels?.['x']) || 0);
  const value = Math.max(0, ...stored, ...(values ?? [])) + 1;
  const command = `docker node update --label-add x=${value} ${nodeReference(currentModel(), node)}`;
  return { label: t`Send a write`, command, run: () => void write(node, command) };
}

async function write(node: string, text: string): Promise<void> {
  if (!useCluster.getState().clock.paused) return runCommand({ node, text });
  stayPaused();
  const session = await freeShellOn(node);
  // A paused shell needs a little time to show its prompt, and then to reach the daemon.
  if (!session.atPrompt()) await simulated().runTo(useCluster.getState().clock.now + PROMPT_US);
  session.type(`${text}\r`);
  await session.drawn();
  await host().stepToMessage('append');
}
