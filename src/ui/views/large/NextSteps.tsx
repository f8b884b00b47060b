/** The ways on from a large cluster's map: form the swarm, watch a rumor, and take the lab. */
import { t } from '../../../i18n/index.ts';
import { joinAll } from '../../state/join-all.ts';
import { setView } from '../../state/page-store.ts';
import { openTabRun } from '../../state/run/tab-run.ts';
import { useOffer } from '../../state/screen-store.ts';
import { chaos } from '../../state/session.ts';
import { useVictim } from './Faults.tsx';

const LAB = '12-scale';
const query = () => new URLSearchParams(location.search);

/** Nodes that start as a swarm share their gossip tables, which is far faster than joining each one. */
function restartAsSwarm(nodes: number): void {
  const options = query();
  options.set('nodes', String(nodes));
  options.set('managers', '3');
  history.replaceState(null, '', `?${options}`);
  openTabRun('fresh');
}

export function FormSwarm({ nodes }: { readonly nodes: number }) {
  // The page around an embedded cluster owns its URL.
  const canRestart = !query().has('embed');
  return (
    <>
      <p>{t`These nodes are standalone Docker hosts. A swarm lets them run services together.`}</p>
      <div className="racks-buttons">
        <button
          type="button"
          data-primary
          onClick={() => (canRestart ? restartAsSwarm(nodes) : void joinAll())}
        >{t`Form a swarm`}</button>
      </div>
      {canRestart && <small>{t`This starts a new run, with three managers.`}</small>}
    </>
  );
}

export function WatchRumor() {
  const victim = useVictim();
  if (useOffer() || victim === undefined) return null;
  return (
    <button
      type="button"
      data-primary
      title={t`Power off ${victim}, and open the Gossip view`}
      onClick={() => {
        setView('gossip');
        // untranslated: a chaos command
        void chaos(`crash ${victim}`);
      }}
    >{t`Watch a rumor`}</button>
  );
}

export function LabLink({ nodes }: { readonly nodes: number }) {
  if (query().has('embed') || query().has('lab')) return null;
  // The lab needs several racks.
  return <a href={`?lab=${LAB}&nodes=${Math.max(nodes, 100)}`}>{t`Start the lab`}</a>;
}
