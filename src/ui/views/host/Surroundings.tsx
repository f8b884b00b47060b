/** The ends of a host's connections: ports, sockets, the client and the registry. */
import { t } from '../../../i18n/index.ts';
import type { Subject } from '../../../model/index.ts';
import { hasFailed, type HostPort, type HostRequest } from '../../../model/host/index.ts';
import { PortLink } from '../../terminal/web/PortLink.tsx';
import { WhyButton } from '../why/WhyButton.tsx';
import { outcomeText, requestText, sourceText, DOCKER_HUB } from './host-words.ts';
import type { Layout } from './layout.ts';
import { styleOf, type Context } from './Objects.tsx';
import { deadEndText, shortName } from './sizes.ts';

export const subjectOf = ({ id, from, source }: HostRequest, node: string): Subject => ({
  type: 'request',
  name: id,
  node: from === undefined ? (source ?? node) : node,
});

export const toneOf = (request: HostRequest) =>
  hasFailed(request) ? 'broken' : request.outcome === 'connecting' ? 'waiting' : 'running';

export function Port({ context, port }: { readonly context: Context; readonly port: HostPort }) {
  const { node, layout } = context;
  const { key, name, protocol, target } = port;
  return (
    <span
      className="host-port"
      role="group"
      aria-label={
        target === undefined
          ? t`port ${name}`
          : t`port ${name}, published from container port ${target}`
      }
      style={styleOf(layout.boxes.get(key)!)}
      data-object={`port:${node}:${name}`}
      data-key={key}
      data-attached={layout.attachedPorts.includes(key)}
    >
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

/** The port that a refused connection asked for, beside the ports that its container listens on. */
export function Sockets({ context: { layout } }: { readonly context: Context }) {
  return layout.sockets.map(({ key, text, isOpen }) => {
    const label = isOpen
      ? t`The container listens on ${text}.`
      : t`Port ${text} refused a connection.`;
    return (
      <span
        key={key}
        className="host-port"
        role="img"
        aria-label={label}
        title={label}
        style={styleOf(layout.boxes.get(key)!)}
        data-socket={isOpen ? 'open' : 'closed'}
      >
        {text}
      </span>
    );
  });
}

/** The sender of a request from outside the containers, and the dead end where a request failed. */
export function Client({ context: { node, layout } }: { readonly context: Context }) {
  const [request] = layout.requests;
  const box = layout.boxes.get('client');
  const deadEnd = layout.boxes.get('failure');
  return (
    <>
      {request && box && (
        <div className="host-outside host-client" style={styleOf(box)} title={requestText(request)}>
          <strong translate="no">{shortName(sourceText(request), 8)}</strong>
          {!hasFailed(request) && <code>{shortName(request.program, 9)}</code>}
          <p className="host-outcome" data-tone={toneOf(request)}>
            {outcomeText(request)}
          </p>
          {hasFailed(request) && <WhyButton subject={subjectOf(request, node)} />}
        </div>
      )}
      {request && deadEnd && (
        <span className="host-port" style={styleOf(deadEnd)} data-socket="closed">
          {deadEndText(request)}
        </span>
      )}
    </>
  );
}

export function Registry({
  layout,
  isDown,
}: {
  readonly layout: Layout;
  readonly isDown: boolean | undefined;
}) {
  const { boxes, wall, model } = layout;
  const { registry = DOCKER_HUB, kind } = (!model.transfer?.container && model.transfer) || {};
  const box = boxes.get('registry');
  if (!box) return null;
  const state = kind ? { pull: t`pull`, push: t`push` }[kind] : isDown && t`down`;
  return (
    <div
      className="host-outside host-registry"
      role="group"
      tabIndex={0}
      aria-label={[t`registry ${registry}`, state].filter(Boolean).join(', ')}
      style={styleOf(box)}
      data-object={`registry:${registry}`}
      data-tone={kind ? 'changed' : isDown ? 'broken' : undefined}
      data-small={wall !== 'left'}
    >
      <strong translate="no">{shortName(registry, wall === 'left' ? 16 : 24)}</strong>
      <span>{[t`registry`, state].filter(Boolean).join(' · ')}</span>
    </div>
  );
}
