/** A link to a published port. It opens a new tab in real mode, and the built-in browser in the simulator. */
import type { MouseEvent, ReactNode } from 'react';
import { Activity, Square } from 'lucide-react';
import { t } from '../../../i18n/index.ts';
import { nodeNamed } from '../../../model/index.ts';
import { currentMode, host } from '../../state/cluster.ts';
import { useModel, useCluster } from '../../state/cluster-store.ts';
import { aboutCluster } from '../../state/mode.ts';
import { useIsCalm } from '../../state/screen-store.ts';
import { trafficAction } from '../../state/session.ts';
import { openPort } from './open-link.ts';

interface Props {
  readonly node: string;
  readonly port: number;
  readonly children: ReactNode;
}

export function PortLink({ node, port, children }: Props) {
  const address = useModel((model) => nodeNamed(model, node)?.address);
  const title = t`Open port ${port} of ${node}`;
  if (currentMode() === 'simulated') {
    const open = (event: MouseEvent) => {
      event.stopPropagation();
      openPort(node, port);
    };
    return (
      <>
        <button type="button" className="nodrag" title={title} onClick={open}>
          {children}
        </button>
        {!host().isOlder && <TrafficButton port={port} />}
      </>
    );
  }
  const to = host().can.own ? aboutCluster(`/port/${node}/${port}/`) : `http://${address}:${port}/`;
  return (
    <>
      <a
        className="nodrag"
        href={to}
        target="_blank"
        rel="noopener noreferrer"
        title={t`Open port ${port} of ${node} in a new tab`}
      >
        {children}
      </a>
      {host().can.own && <TrafficButton port={port} />}
    </>
  );
}

/** Starts or stops steady traffic to the port. */
function TrafficButton({ port }: { readonly port: number }) {
  const isFlowing = useCluster((s) => s.requests?.port === port && s.requests.rate > 0);
  if (useIsCalm() && !isFlowing) return null;
  const { label, command, run } = trafficAction(port, isFlowing);
  const onClick = (event: MouseEvent) => {
    event.stopPropagation();
    run();
  };
  return (
    <button
      type="button"
      className="nodrag"
      aria-label={label}
      title={`${label}: ${command}`}
      onClick={onClick}
    >
      {isFlowing ? (
        <>
          <Square size={9} fill="currentColor" aria-hidden />
          <span className="port-stop">{t`Stop traffic`}</span>
        </>
      ) : (
        <Activity size={12} aria-hidden />
      )}
    </button>
  );
}
