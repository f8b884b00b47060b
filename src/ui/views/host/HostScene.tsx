/** One Docker host seen from inside: its containers above their images, with ports, networks and volumes. */
import type { NodeProps } from '@xyflow/react';
import { useMemo, useRef } from 'react';
import type { NodeScreen } from '../../../api';
import { useCluster } from '../../state/cluster-store';
import { lastChange, screensBefore, useCommands } from '../../state/command-store';
import { containerName, joinNames } from '../../state/words';
import { PortLink } from '../../web/PortLink';
import { rankOf } from '../overview/facts';
import { factsOf } from '../overview/machine-facts';
import type { MachineNode } from '../overview/MachineCard';
import { changesBetween, NO_CHANGES, type Changes } from './changes';
import { atLevel, useLevel } from './fit';
import './host.css';
import { modelOf, type HostModel, type HostPort } from './model';
import { ContainerBox, ImageStack, MountBox, NetworkBar } from './Objects';
import { requestOf, type HostRequest } from './request';
import { useDetails } from './use-details';
import { WireLayer } from './WireLayer';

/** Below this width there is no room for the client and the registry beside the host. */
const NARROW = 760;
/** In pixels, as in host.css. The header may take two lines. */
const HEADER = 56;
const PORT_HEIGHT = 28;

export function HostScene({ data, width = 0, height = 0 }: NodeProps<MachineNode>) {
  const screen = useCluster((s) => s.screens[data.name]);
  return screen ? <Scene key={data.name} screen={screen} width={width} height={height} /> : null;
}

/** What the learner's last command changed on the host, and the connection that it opened. */
function useLastCommand(screen: NodeScreen) {
  const { name, containers } = screen;
  const cause = useCommands((s) => lastChange(s.commands)?.id);
  const hops = useCluster((s) => s.hops);
  const isBuild = useCluster((s) => s.builds.some((event) => event.cause === cause));
  const changes = useMemo(() => {
    const before = cause === undefined ? undefined : screensBefore(cause)[name];
    return before?.power === 'on' ? changesBetween(before, screen, isBuild) : NO_CHANGES;
  }, [cause, name, screen, isBuild]);
  const request = useMemo(
    () => (cause === undefined ? undefined : requestOf(hops, cause, name, containers)),
    [hops, cause, name, containers],
  );
  return { ...changes, request };
}

interface SceneProps {
  readonly screen: NodeScreen;
  readonly width: number;
  readonly height: number;
}

function Scene({ screen, width, height }: SceneProps) {
  const { name: node } = screen;
  const scene = useRef<HTMLDivElement>(null);
  const facts = useCluster((s) => factsOf(s, node));
  const isPaused = useCluster((s) => s.clock.paused);
  const details = useDetails(screen);
  const { verbs, removed, transfer, request } = useLastCommand(screen);
  const whole = useMemo(() => modelOf(screen, details), [screen, details]);
  const isForHost = [screen.address, '127.0.0.1', '::1'].includes(request?.address ?? '');
  const closedPort =
    isForHost && request?.hasFailed && !request.from && !request.to ? request.port : undefined;
  const notes = [request?.outcome, removed, facts.length];
  const layoutKey = JSON.stringify([whole, width, height, notes], (key, value: unknown) =>
    key === 'writableBytes' ? undefined : value,
  );
  const level = useLevel(scene, layoutKey);
  const ports = Math.floor((height - HEADER) / PORT_HEIGHT) - Number(closedPort !== undefined);
  const model = useMemo(() => atLevel(whole, level, ports), [whole, level, ports]);
  const isNarrow = width < NARROW;
  return (
    <div
      ref={scene}
      className="host"
      data-compact={model.isCompact}
      data-narrow={isNarrow}
      data-paused={isPaused}
    >
      <div className="host-side">
        {request && !request.from && !isNarrow && (
          <p className="host-outside" data-anchor="client">
            <strong>You</strong> <code>{request.program}</code>
          </p>
        )}
      </div>
      <section
        className="machine host-box"
        data-object={`node:${node}`}
        data-rank={rankOf(screen)}
        aria-label={`node ${node}`}
      >
        <Header {...{ screen, facts, request, removed }} hidden={model.hidden} />
        <div className="host-wall">
          {model.ports.map((port) => (
            <Port key={port.name} node={node} port={port} />
          ))}
          {closedPort !== undefined && (
            <span className="host-port" data-anchor="closed" data-closed>
              ✕ {closedPort}
            </span>
          )}
        </div>
        <Inside {...{ node, model, verbs }} />
      </section>
      <div className="host-side" data-end>
        {transfer && !isNarrow && (
          <p
            className="host-outside"
            data-anchor="registry"
            data-object={`registry:${transfer.registry}`}
          >
            <strong>{transfer.registry}</strong> <span>{transfer.kind}</span>
          </p>
        )}
      </div>
      <WireLayer {...{ scene, model, transfer, request }} layout={layoutKey} />
    </div>
  );
}

interface HeaderProps {
  readonly screen: NodeScreen;
  readonly facts: string;
  readonly request: HostRequest | undefined;
  readonly removed: readonly string[];
  readonly hidden: number;
}

function Header({ screen, facts, request, removed, hidden }: HeaderProps) {
  const source = screen.containers.find(({ Id }) => Id === request?.from);
  return (
    <header>
      <strong>{screen.name}</strong>
      <span>{facts}</span>
      {!request && removed.length === 0 && <code>{screen.address}</code>}
      {request && <Outcome request={request} source={source && containerName(source.Names[0])} />}
      {removed.length > 0 && (
        <p className="host-note">
          Removed {removed.length > 2 ? `${removed.length} objects` : joinNames(removed)}
        </p>
      )}
      {hidden > 0 && <p className="host-more">{hidden} not shown</p>}
    </header>
  );
}

interface InsideProps {
  readonly node: string;
  readonly model: HostModel;
  readonly verbs: Changes['verbs'];
}

function Inside({ node, model, verbs }: InsideProps) {
  const isEmpty = model.images.length + model.networks.length + model.mounts.length === 0;
  return (
    <div className="host-inside" data-anchor="inside">
      <div data-fits>
        {model.networks.map((network, index) => (
          <NetworkBar key={network.name} {...{ node, verbs, network, index }} />
        ))}
        <div className="host-floor">
          {model.images.map((image) => (
            <div key={image.id} className="host-family">
              <div>
                {image.containers.map((container) => (
                  <ContainerBox
                    key={container.id}
                    {...{ node, verbs, container }}
                    networks={model.networks}
                  />
                ))}
              </div>
              <ImageStack {...{ node, verbs, image }} />
            </div>
          ))}
          {model.mounts.map((mount) => (
            <MountBox key={mount.name} node={node} mount={mount} />
          ))}
        </div>
        {isEmpty && <p className="host-empty">No images or containers yet.</p>}
      </div>
    </div>
  );
}

function Port({ node, port }: { readonly node: string; readonly port: HostPort }) {
  const { name, protocol } = port;
  return (
    <span className="host-port" data-anchor={`port:${name}`} data-object={`port:${node}:${name}`}>
      {protocol === 'tcp' ? (
        <PortLink node={node} port={port.port}>
          :{name}
        </PortLink>
      ) : (
        `:${name}`
      )}
    </span>
  );
}

function Outcome({
  request,
  source,
}: {
  readonly request: HostRequest;
  readonly source: string | undefined;
}) {
  const { target, outcome, hasFailed } = request;
  return (
    <p className="host-note" data-tone={hasFailed ? 'broken' : 'running'}>
      {hasFailed ? '✕' : '✓'} {source ?? 'You'} → {target}: {outcome}
    </p>
  );
}
