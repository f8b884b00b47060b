/**
 * What the container's processes see, beside what its machine sees: a namespace of one's own is a view of
 * one's own, a shared one is the machine's.
 */
import type { ContainerXray, NamespaceName } from '../../../api';
import { useCluster } from '../../state/cluster-store';
import type { ContainerRecord } from './use-container';

interface Props {
  readonly node: string;
  readonly xray: ContainerXray;
  readonly record: ContainerRecord;
}

interface Kind {
  readonly name: NamespaceName;
  /** What each one separates. */
  readonly of: string;
  readonly there: string;
  /** Of a namespace of its own. */
  readonly here: string;
}

export function Namespaces({ node, xray, record }: Props) {
  const address = useCluster((s) => s.nodes.find(({ name }) => name === node)?.address);
  const first = xray.processes[0];
  if (!first) return null;
  // 0 is what an engine that is only asked does not tell.
  const kinds = kindsOf(node, address ?? '', xray, record).filter(
    ({ name }) => first.namespaces[name] !== 0,
  );
  const own = kinds.filter(({ name }) => first.namespaces[name] !== xray.host[name]).length;
  return (
    <section className="fact-namespaces">
      <h2>
        Namespaces{' '}
        <small>
          {own} of {kinds.length} are its own
        </small>
      </h2>
      <table>
        <thead>
          <tr>
            <th scope="col">{node} sees</th>
            <th scope="col">
              <span className="visually-hidden">kind</span>
            </th>
            <th scope="col">the container sees</th>
          </tr>
        </thead>
        <tbody>
          {kinds.map(({ name, of, there, here }) => {
            const shared = xray.host[name] === first.namespaces[name];
            return (
              <tr key={name} data-shared={shared}>
                <td title={linkOf(name, xray.host[name])}>{there}</td>
                <th scope="row" title={of}>
                  <span>{name}</span>
                </th>
                <td title={linkOf(name, first.namespaces[name])}>{shared ? 'the same' : here}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </section>
  );
}

/** In the order of `lsns`. */
function kindsOf(
  node: string,
  address: string,
  { processes, interfaces }: ContainerXray,
  { Config }: ContainerRecord,
): readonly Kind[] {
  const first = processes[0]!;
  const program = /[^\s/:]+(?=[\s:]|$)/.exec(first.command)?.[0] ?? 'it';
  const own = interfaces.flatMap(({ kind, addresses }) => (kind === 'loopback' ? [] : addresses));
  return [
    {
      name: 'pid',
      of: 'Process numbers',
      there: `${program} as process ${first.pid}`,
      here: `${program} as process ${first.innerPid || 1}`,
    },
    {
      name: 'mnt',
      of: 'What is mounted, from / on',
      there: 'its own disk',
      here: 'files of its image',
    },
    {
      name: 'net',
      of: 'Interfaces, addresses, ports',
      there: address,
      here: own[0]?.split('/')[0] ?? 'no network',
    },
    { name: 'uts', of: 'The host name', there: node, here: Config.Hostname },
    { name: 'ipc', of: 'Shared memory and queues', there: 'its shared memory', here: 'none of it' },
    { name: 'cgroup', of: 'Control groups', there: 'all control groups', here: 'from its own on' },
    { name: 'user', of: 'User numbers', there: 'its users', here: 'users of its own' },
  ];
}

/** As `readlink /proc/PID/ns/net` prints it. */
function linkOf(name: NamespaceName, inode: number): string {
  return inode === 0 ? '' : `${name}:[${inode}]`;
}
