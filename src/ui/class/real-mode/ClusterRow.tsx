/** One cluster in the teacher's panel, with its View and End buttons. */
import { form, inContext, plural, t } from '../../../i18n/index.ts';
import type { ClassCluster } from '../../../host/index.ts';
import { LossButton } from './Buttons.tsx';
import { minutes } from './lists.ts';

interface Props {
  readonly cluster: ClassCluster;
  /** Reloads the list. */
  readonly done: () => Promise<unknown>;
}

export const deleteCluster = (id: string): Promise<unknown> =>
  fetch(`/class/clusters/${id}`, { method: 'DELETE' });

export const nameOf = ({ name, number }: Pick<ClassCluster, 'name' | 'number'>): string =>
  name || t`Cluster ${number}`;

export function ClusterRow({ cluster, done }: Props) {
  const { id, number, name, own, from } = cluster;
  const viewLabel = name === '' ? t`View cluster ${number}` : t`View ${name}’s cluster`;
  const endLabel = name === '' ? t`End cluster ${number}` : t`End ${name}’s cluster`;
  return (
    <li>
      <strong translate="no">{nameOf(cluster)}</strong>
      <span>{own ? t`yours` : from === '' ? t`not connected` : from}</span>
      <small>{stateOf(cluster)}</small>
      {!own && (
        <a href={`/?of=${id}`} target="_blank" rel="noopener" aria-label={viewLabel}>{inContext(
          'verb',
        )`View`}</a>
      )}
      <LossButton
        text={inContext('verb')`End`}
        label={endLabel}
        loss={t`This deletes the cluster’s nodes, with all their containers, volumes and files.`}
        act={() => deleteCluster(id).then(done)}
      />
    </li>
  );
}

function stateOf({ machines, idleMs, leftMs }: ClassCluster): string {
  if (machines.length === 0) return t`starting`;
  const off = machines.filter(({ power }) => power === 'off').length;
  const nodes = plural(
    machines.length,
    form`${machines.length} node`,
    form`${machines.length} nodes`,
  );
  const idle = idleMs < 60_000 ? t`in use` : t`idle for ${minutes(idleMs)}`;
  const duration = minutes(Math.max(leftMs, 60_000));
  const size =
    off > 0 ? plural(off, form`${nodes}, ${off} off`, form`${nodes}, ${off} off`) : nodes;
  return [size, idle, t`ends in ${duration}`].join(' · ');
}
