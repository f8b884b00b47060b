/** The Gossip view: who believes what about whom, how a loss is noticed, how news gets round. */
import { useEffect } from 'react';
import { create } from 'zustand';
import type { NodeState } from '../../../host';
import { currentMode } from '../../state/cluster';
import { useCluster } from '../../state/cluster-store';
import { useCommands } from '../../state/command-store';
import { virtualNow } from '../../state/virtual-time';
import { CutOff } from './CutOff';
import { Detectors } from './Detectors';
import { Grid, LETTERS_MAX } from './Grid';
import { LatestNews } from './LatestNews';
import { Lifeguard } from './Lifeguard';
import { Messages } from './Messages';
import { RealGossip } from './RealGossip';
import { Rumor } from './Rumor';
import { followLoss, lostNodes, type Loss } from './loss';
import { useBeliefs } from './use-beliefs';
import './gossip.css';

/** More than this are a sample, and the view says so. */
const SHOWN_MAX = 24;

/** Outlives the view, so that one can look elsewhere meanwhile. */
const useLoss = create<{ readonly loss: Loss | undefined }>(() => ({ loss: undefined }));

export function GossipView() {
  return currentMode() === 'real' ? <RealGossip /> : <SimulatedGossip />;
}

function SimulatedGossip() {
  const nodes = useCluster((s) => s.nodes);
  const links = useCluster((s) => s.links);
  const { loss } = useLoss();
  const lost = lostNodes({ nodes, links });
  const shown = sampleOf(nodes, lost);
  const beliefs = useBeliefs(shown.map(({ name }) => name));
  useEffect(() => {
    if (!beliefs) return;
    const state = useCluster.getState();
    const { commands } = useCommands.getState();
    const room = { ...state, now: state.clock.now, beliefs, commands };
    useLoss.setState((before) => ({ loss: followLoss(before.loss, room) }));
  }, [beliefs]);
  const now = virtualNow(useCluster.getState());
  const nameAt = (address: string) => nodes.find((n) => n.address === address)?.name ?? address;
  const views = Object.values(beliefs ?? {});
  // Below a long grid nobody would see them.
  const many = shown.length > LETTERS_MAX;
  const detectors = <Detectors loss={loss} now={now} />;
  return (
    <div className="gossip" tabIndex={0} role="region" aria-label="Gossip">
      {beliefs && views.length === 0 && <NoGossip />}
      {beliefs && views.length > 0 && (
        <>
          <div className="gossip-main">
            {many && detectors}
            <h2>
              Who believes what{' '}
              <small>
                a row is one engine&apos;s own view
                {shown.length < nodes.length &&
                  `; ${shown.length} of ${nodes.length} machines shown`}
              </small>
            </h2>
            <Grid nodes={shown} beliefs={beliefs} now={now} nameAt={nameAt} />
            {!many && detectors}
          </div>
          <aside className="gossip-side" aria-label="What gossip says">
            <CutOff there={shown.filter(({ name }) => name in beliefs)} lost={lost} />
            <LatestNews
              views={views.filter(({ address }) => lost.every((node) => node.address !== address))}
              nameAt={nameAt}
            />
            <Messages />
          </aside>
        </>
      )}
      <div className="gossip-crowd">
        <Rumor />
        <Lifeguard />
      </div>
    </div>
  );
}

/** The first machines, and any that is lost. */
function sampleOf(nodes: readonly NodeState[], lost: readonly NodeState[]): readonly NodeState[] {
  if (nodes.length <= SHOWN_MAX) return nodes;
  const missing = lost.filter((node) => nodes.indexOf(node) >= SHOWN_MAX).slice(0, 4);
  return [...nodes.slice(0, SHOWN_MAX - missing.length), ...missing];
}

function NoGossip() {
  return (
    <div className="gossip-none">
      <p>
        Engines gossip once they are in a swarm. Type{' '}
        <code>docker swarm init --advertise-addr eth0</code> on node1 and let the others join: this
        view then shows what each believes of the others. Below is the same gossip in a crowd.
      </p>
    </div>
  );
}
