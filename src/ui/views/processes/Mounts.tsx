/** A container's mounts: the union filesystem at /, and the mounts that cover parts of it. */
import { localized, t } from '../../../i18n/index.ts';
import type { ContainerXray, XrayMount } from '../../../api/index.ts';
import type { ContainerRecord } from './use-container.ts';

interface Props {
  readonly xray: ContainerXray;
  readonly record: ContainerRecord;
}

export function Mounts({ xray, record }: Props) {
  return (
    <section className="fact-mounts">
      <h2>
        {t`Mounts`} <small>{t`the image is at /, and other mounts cover parts of it`}</small>
      </h2>
      <table>
        <tbody>
          {xray.mounts.map((mount, i) => {
            const [kind, purpose] = kindOf(mount, record);
            return (
              <tr key={`${i} ${mount.path}`} data-kind={kind}>
                <th scope="row">
                  <code>{mount.path}</code>
                </th>
                <td translate="no">{mount.type}</td>
                <td>{purpose}</td>
                <td>{mount.readOnly ? t`read-only` : ''}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </section>
  );
}

function kindOf(mount: XrayMount, record: ContainerRecord): readonly [string, string] {
  const requested = record.Mounts.find((each) => each.Destination === mount.path);
  if (requested?.Type === 'volume') return ['own', t`volume ${requested.Name ?? ''}`];
  if (requested?.Type === 'bind') return ['own', t`bind mount of ${requested.Source} on the host`];
  if (mount.path === '/') return ['root', t`the image's layers and the writable layer`];
  if (/^\/etc\/(hosts|hostname|resolv\.conf)$/.test(mount.path)) {
    return ['default', t`bind mount of a file that Docker manages`];
  }
  return ['default', PURPOSES[mount.type] ?? mount.source];
}

const PURPOSES: Readonly<Record<string, string>> = localized(() => ({
  proc: t`its own processes only`,
  tmpfs: t`in memory; lost when the container stops`,
  sysfs: t`host devices`,
  devpts: t`its terminals`,
  mqueue: t`message queues`,
  cgroup: t`cgroups`,
  cgroup2: t`cgroups`,
}));
