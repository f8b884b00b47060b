/** A container's process tree, with each process's PID inside and outside. */
import { inContext, localized, t } from '../../../i18n/index.ts';
import type { ContainerXray } from '../../../api/index.ts';
import { bytesSize } from '../../../lib/go-compat/index.ts';
import { inTreeOrder } from './model.ts';

interface Props {
  readonly node: string;
  readonly xray: ContainerXray;
}

export function ProcessTree({ node, xray }: Props) {
  return (
    <section className="fact-processes">
      <h2>
        {t`Processes`} <small>{t`each has one PID in the container and another on the host`}</small>
      </h2>
      <table>
        <thead>
          <tr>
            <th scope="col">{t`PID inside`}</th>
            <th scope="col">{t`PID on ${node}`}</th>
            <th scope="col">{t`Command`}</th>
            <th scope="col">{t`State`}</th>
            <th scope="col">{t`Memory`}</th>
          </tr>
        </thead>
        <tbody>
          {inTreeOrder(xray.processes).map(({ process, depth }) => (
            <tr key={process.pid} data-state={process.state}>
              <td>{process.innerPid || ''}</td>
              <td>{process.pid}</td>
              <td>
                <code style={{ paddingInlineStart: depth * 16 }}>
                  {depth > 0 && <i aria-hidden>└ </i>}
                  {process.command}
                </code>
              </td>
              <td>{STATES[process.state] ?? process.state}</td>
              <td translate="no">{bytesSize(process.memoryBytes)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

const STATES: Readonly<Record<string, string>> = localized(() => ({
  R: inContext('process')`running`,
  S: inContext('process')`sleeping`,
  D: inContext('process')`disk sleep`,
  T: inContext('process')`stopped`,
  Z: inContext('process')`zombie`,
}));
