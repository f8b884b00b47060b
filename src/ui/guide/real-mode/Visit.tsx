/**
 * Replaces the guide when the page is attached to an existing swarm. It suggests commands and lists disabled
 * features.
 */
import { rich } from '../../kit/language.ts';
import { localized, t } from '../../../i18n/index.ts';
import { host } from '../../state/cluster.ts';
import { useModel, useCluster } from '../../state/cluster-store.ts';
import { changeMode } from '../../state/mode.ts';
import { leaderName } from '../../state/session.ts';
import { CommandBlock } from '../text/CommandBlock.tsx';

const QUESTIONS = localized(
  () =>
    [
      [t`Which nodes are in it, and which is the leader?`, 'docker node ls'],
      [t`Which services exist, and how many replicas are running?`, 'docker service ls'],
      [t`Which tasks run on this node?`, 'docker node ps self'],
      [t`What is happening right now? (Ctrl-C to stop)`, 'docker events'],
    ] as const,
);

export function Visit() {
  const first = useModel((model) => model.nodes[0]?.name);
  const node = useCluster(() => leaderName()) ?? first ?? '';
  const { change } = host().can;
  return (
    <aside className="guide visit" aria-label={t`Guide`}>
      <div className="guide-body" tabIndex={0} role="region" aria-label={t`This swarm`}>
        <h1>{t`Attached to an existing swarm`}</h1>
        <p>
          {change
            ? t`These are real nodes with real workloads. Your commands take effect on them.`
            : t`These are real nodes with real workloads. Your access is read-only.`}
        </p>
        {QUESTIONS.map(([question, text]) => (
          <div key={text}>
            <p>{question}</p>
            <CommandBlock command={{ node, text }} />
          </div>
        ))}
        <h2>{t`Disabled features`}</h2>
        <dl className="visit-off">
          {!change && (
            <>
              <dt>{t`Commands that change something`}</dt>
              <dd>{rich`The backend only forwards read requests to the engines. It was started without ${<code>--attach-write</code>}, or you didn’t use the teacher’s link.`}</dd>
            </>
          )}
          <dt>{t`Cutting links and crashing nodes`}</dt>
          <dd>{t`Other people depend on this swarm.`}</dd>
          <dt>{t`Pause and rewind`}</dt>
          <dd>{t`Real engines run in real time.`}</dd>
          <dt>{t`The Raft log, gossip and packets`}</dt>
          <dd>{t`The Engine API doesn’t expose them.`}</dd>
          <dt>{t`Labs`}</dt>
          <dd>{t`They need nodes that aren’t in a swarm yet.`}</dd>
        </dl>
        <button
          type="button"
          className="visit-other"
          onClick={() => changeMode('simulated')}
        >{t`Use these in the simulator`}</button>
      </div>
    </aside>
  );
}
