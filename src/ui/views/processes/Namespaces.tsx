/** The table of a container's namespaces, next to those of its host. */
import { rich } from '../../kit/language.ts';
import { t } from '../../../i18n/index.ts';
import type { ContainerXray, NamespaceName } from '../../../api/index.ts';
import type { Boundary } from './model.ts';

interface Props {
  readonly node: string;
  readonly xray: ContainerXray;
  readonly boundaries: readonly Boundary[];
}

export function Namespaces({ node, xray, boundaries }: Props) {
  if (boundaries.length === 0) return <p>{t`This engine doesn't report namespaces.`}</p>;
  const own = boundaries.filter(({ sharing }) => sharing === 'own').length;
  return (
    <section className="fact-namespaces">
      <h2>
        {t`Namespaces`} <small>{t`${own} of ${boundaries.length} are private`}</small>
      </h2>
      <table>
        <thead>
          <tr>
            <th scope="col">{t`Type`}</th>
            <th scope="col">{t`Isolates`}</th>
            <th scope="col">{t`On ${node}`}</th>
            <th scope="col">{t`In the container`}</th>
          </tr>
        </thead>
        <tbody>
          {boundaries.map(({ name, isolates, sharing, sharedWith, outside, inside }) => (
            <tr key={name}>
              <th scope="row" translate="no">
                {name}
              </th>
              <td>{isolates}</td>
              <td>
                {outside} <code>{linkOf(name, xray.host[name])}</code>
              </td>
              <td>
                {inside}
                {sharing !== 'own' && `, ${t`shared with ${sharedWith}`}`}{' '}
                <code>{linkOf(name, xray.processes[0]!.namespaces[name])}</code>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p>{rich`cgroup: ${<code>{xray.cgroup?.path}</code>}`}</p>
    </section>
  );
}

/** The output of `readlink /proc/PID/ns/NAME`. */
function linkOf(name: NamespaceName, inode: number): string {
  return inode === 0 ? '' : `${name}:[${inode}]`;
}
