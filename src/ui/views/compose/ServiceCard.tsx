/** A service: how it stands, of which image, and why it has not started. */
import { imageOf } from '../../state/words';
import { PortLink } from '../../web/PortLink';
import { showContainer } from '../processes/chosen';
import { hueOf } from '../overview/facts';
import type { Need, ServiceView } from './project-view';

interface CardProps {
  readonly node: string;
  readonly service: ServiceView;
  /** In the order of their hues. */
  readonly names: readonly string[];
}

const PORTS_SHOWN = 3;
const CONDITIONS: Readonly<Record<Need['condition'], string>> = {
  service_started: 'started',
  service_healthy: 'healthy',
  service_completed_successfully: 'ended',
};

export const conditionWord = ({ condition }: Need): string => CONDITIONS[condition] ?? condition;

export function ServiceCard({ node, service, names }: CardProps) {
  const { name, image, standing, members, needs, preview } = service;
  const [first] = members;
  const ports = [...new Set(members.flatMap((member) => member.ports))];
  const isRestart = preview?.containers.some(({ step }) => step === 'recreate');
  return (
    <div
      className="compose-card"
      data-disc={standing.disc}
      data-absent={members.length === 0}
      style={{ borderLeftColor: hueOf(names, name) }}
    >
      <p className="compose-name">
        <i aria-hidden />
        {first ? (
          <button
            type="button"
            title={`${first.name}: its processes, namespaces and limits`}
            onClick={() => showContainer(node, first.id)}
          >
            {name}
          </button>
        ) : (
          <b>{name}</b>
        )}
        {members.length > 1 && <span>×{members.length}</span>}
        {isRestart && (
          <em title="The files have changed: up would make its container anew">
            <span aria-hidden>±</span>
            <span className="visually-hidden">its settings have changed</span>
          </em>
        )}
        {service.isGone && <em>not in the file</em>}
      </p>
      <p className="compose-image" title={imageOf(image)}>
        {imageOf(image)}
      </p>
      <p className="compose-state">{standing.text}</p>
      {ports.length > 0 && (
        <nav className="compose-ports" aria-label={`Published ports of ${name}`}>
          {ports.slice(0, PORTS_SHOWN).map((port) => (
            <PortLink key={port} node={node} port={port}>
              :{port}
            </PortLink>
          ))}
        </nav>
      )}
      {needs.length > 0 && (
        <p className="compose-after">
          after {needs.map((need) => `${need.service} (${conditionWord(need)})`).join(', ')}
        </p>
      )}
    </div>
  );
}
