/** Details of an overlay network, a secret or a config. */
import { localized, t } from '../../../i18n/index.ts';
import { useModel, useCluster } from '../../state/cluster-store.ts';
import { select } from '../../state/page-store.ts';
import { selectScene, type ResourceModel } from '../swarm/model.ts';
import { Facts, type Fact } from '../parts/Facts.tsx';

const MEANINGS = localized(() => ({
  network: t`An overlay network connects containers on different nodes.`,
  secret: t`A secret is stored in the Raft log, and sent only to the nodes whose tasks use it.`,
  config: t`A config is a file that is stored in the Raft log and mounted into tasks.`,
}));

const GONE = localized(() => ({
  network: t`This network no longer exists.`,
  secret: t`This secret no longer exists.`,
  config: t`This config no longer exists.`,
}));

const UNUSED = localized(() => ({
  network: t`No service uses this network.`,
  secret: t`No service uses this secret.`,
  config: t`No service uses this config.`,
}));

export function ResourceFacts({ type, name }: Pick<ResourceModel, 'type' | 'name'>) {
  const { resources, services } = useCluster(selectScene);
  const records = useModel((model) => model.records);
  const resource = resources.find((one) => one.type === type && one.name === name);
  const record = records?.[`${type}s`].find(({ Spec }) => Spec.Name === name);
  if (!resource || !record) return <p>{GONE[type]}</p>;
  const facts: Fact[] = [['ID', record.ID, 'id']];
  if ('DriverState' in record) {
    const subnets = (record.IPAMOptions?.Configs ?? []).flatMap(({ Subnet }) => Subnet ?? []);
    if (subnets.length > 0) facts.push([t`Subnet`, subnets.join(', ')]);
    facts.push([t`Attachable`, record.Spec.Attachable ? t`yes` : t`no`]);
  }
  if (resource.containers.length > 0) facts.push([t`Containers`, resource.containers.join(', ')]);
  const users = services.filter(({ id }) => resource.services.includes(id));
  return (
    <>
      <h2 translate="no">{name}</h2>
      <p>{MEANINGS[type]}</p>
      <Facts facts={facts} />
      <h3>{t`Services`}</h3>
      {users.length === 0 && <p>{UNUSED[type]}</p>}
      <ul className="inspector-list">
        {users.map(({ id, name: label }) => (
          <li key={id} translate="no">
            <button type="button" onClick={() => select({ kind: 'service', service: id })}>
              {label}
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}
