/** The Request panel: recent requests, and the selected one hop by hop. */
import { useEffect, useMemo, useState } from 'react';
import { rich } from '../../kit/language';
import { t } from '../../../i18n';
import { OnlySimulated } from '../parts/OnlySimulated';
import { currentMode, host } from '../../state/cluster';
import { currentModel, useCluster } from '../../state/cluster-store';
import { formatClock } from '../../state/virtual-time';
import { showPathOf } from './chosen';
import { flowsOf, targetOf } from './flows';
import { Hops } from './Hops';
import { pathOf } from './path';
import { resultOf, statusOf } from './words';
import './request.css';

export function Requests() {
  const hops = useCluster((s) => s.hops);
  const requests = useMemo(
    () => flowsOf(hops).map((flow) => pathOf(flow, currentModel().nodes)),
    [hops],
  );
  // Without a selection, the panel follows the newest request.
  const [selected, select] = useState<string>();
  const request = requests.find(({ flow }) => flow === selected) ?? requests[0];
  useEffect(() => showPathOf(request), [request]);
  useEffect(() => () => showPathOf(undefined), []);
  if (!request) return <NoRequests />;
  return (
    <div className="requests">
      <ol className="request-list" aria-label={t`Requests, newest first`} data-scrolls>
        {requests.map((each) => (
          <li key={each.flow}>
            <button
              type="button"
              aria-current={each === request}
              data-status={statusOf(each)}
              onClick={() => select(each === requests[0] ? undefined : each.flow)}
            >
              <i className="request-mark" aria-hidden />
              <span translate="no">
                {each.from?.name ?? each.nodes[0]} → {targetOf(each)}
              </span>
              <small>{resultOf(each)}</small>
              <time>{formatClock(each.at).slice(-9, -4)}</time>
            </button>
          </li>
        ))}
      </ol>
      <Hops request={request} />
    </div>
  );
}

function NoRequests() {
  return (
    <div className="requests-empty">
      {currentMode() === 'real' && !host().can.own ? (
        <OnlySimulated>{t`Drydock can't trace requests in an attached swarm, because it has no access to the nodes' kernels.`}</OnlySimulated>
      ) : (
        <p>{rich`No requests to show. Run ${<code>curl localhost:PORT</code>} on a node to follow a request hop by hop. Requests from ${<code>chaos traffic</code>} appear in the request strip instead.`}</p>
      )}
    </div>
  );
}
