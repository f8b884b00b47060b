/** The powered-off clusters in the teacher's panel. Deleting one frees its disk space. */
import { formatNumber, t } from '../../../i18n/index.ts';
import type { KeptCluster } from '../../../host/index.ts';
import { LossButton } from './Buttons.tsx';
import { deleteCluster, nameOf } from './ClusterRow.tsx';
import { localTime } from './lists.ts';

interface Props {
  readonly clusters: readonly KeptCluster[];
  /** Reloads the list. */
  readonly done: () => Promise<unknown>;
}

export function Kept({ clusters, done }: Props) {
  if (clusters.length === 0) return null;
  return (
    <details className="classroom-kept">
      <summary>{t`Powered off and kept (${clusters.length})`}</summary>
      <ul>
        {clusters.map((cluster) => {
          const { id, number, name, usedAt, diskBytes } = cluster;
          const size = diskBytes > 0 ? [`${formatNumber(Math.round(diskBytes / 2 ** 20))} MB`] : [];
          return (
            <li key={id}>
              <strong translate="no">{nameOf(cluster)}</strong>
              <small>{[t`last used ${localTime(usedAt)}`, ...size].join(' · ')}</small>
              <LossButton
                text={t`Delete`}
                label={name === '' ? t`Delete cluster ${number}` : t`Delete ${name}’s cluster`}
                loss={t`This deletes the cluster’s nodes, with all their containers, volumes and files.`}
                act={() => deleteCluster(id).then(done)}
              />
            </li>
          );
        })}
      </ul>
    </details>
  );
}
