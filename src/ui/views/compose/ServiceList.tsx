/** The services one below the other, where there is no room for a picture: who is waited for comes first. */
import type { ServiceView } from './project-view';
import { ServiceCard } from './ServiceCard';

interface ListProps {
  readonly node: string;
  readonly services: readonly ServiceView[];
}

export function ServiceList({ node, services }: ListProps) {
  const names = services.map(({ name }) => name).sort();
  return (
    <ol className="compose-list">
      {services.map((service) => (
        <li key={service.name}>
          <ServiceCard node={node} service={service} names={names} />
        </li>
      ))}
    </ol>
  );
}
