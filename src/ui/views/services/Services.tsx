/** The Services panel: each service's desired and running replicas, and why its tasks are pending. */
import { useEffect, useState, type CSSProperties } from 'react';
import { t } from '../../../i18n/index.ts';
import { useCluster, useModel } from '../../state/cluster-store.ts';
import { select } from '../../state/page-store.ts';
import { imageColor } from '../parts/image-look.ts';
import { highlightService } from '../swarm/highlight.ts';
import { selectScene, type ServiceModel } from '../swarm/model.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { Loop } from './Loop.tsx';
import './services.css';
import { WhyPending } from './WhyPending.tsx';

export function Services() {
  const services = useCluster((s) => selectScene(s).services);
  const [wanted, setWanted] = useState<string>();
  const chosen = services.find(({ id }) => id === wanted)?.id;
  useEffect(() => {
    highlightService(chosen);
    return () => highlightService(undefined);
  }, [chosen]);
  if (services.length === 0) return <Empty />;
  return (
    <div className="services" tabIndex={0} role="region" aria-label={t`Service list`} data-scrolls>
      {services.toReversed().map((service) => (
        <ServiceCard
          key={service.id}
          service={service}
          isChosen={service.id === chosen}
          toggle={() => setWanted(service.id === chosen ? undefined : service.id)}
        />
      ))}
    </div>
  );
}

function Empty() {
  const hasSwarm = useModel(({ swarms }) => swarms.length > 0);
  return (
    <div className="services">
      <p>
        {hasSwarm
          ? t`There are no services yet. To create one, run this on a manager:`
          : t`Services need a swarm. To create one, run:`}
      </p>
      <code>
        {hasSwarm
          ? 'docker service create --name web --replicas 3 --publish 80:80 nginx'
          : 'docker swarm init --advertise-addr eth0'}
      </code>
    </div>
  );
}

interface CardProps {
  readonly service: ServiceModel;
  readonly isChosen: boolean;
  readonly toggle: () => void;
}

function ServiceCard({ service, isChosen, toggle }: CardProps) {
  const { id, name, image, pending } = service;
  // The tasks of a service are pending for the same reason, so one explanation is enough.
  const waiting = pending.find(({ error }) => error !== '');
  return (
    <section
      className="service"
      style={{ '--hue': imageColor(image) } as CSSProperties}
      aria-label={name}
    >
      <header>
        <button
          type="button"
          aria-pressed={isChosen}
          title={t`Highlight its tasks`}
          onClick={toggle}
        >
          <b translate="no">{name}</b> <span translate="no">{image}</span>
        </button>
        <button
          type="button"
          onClick={() => select({ kind: 'service', service: id })}
        >{t`Tasks`}</button>
      </header>
      <Loop service={service} />
      {waiting && <WhyPending task={waiting.id} />}
      {waiting && <WhyButton subject={{ type: 'task', name: waiting.id }} />}
    </section>
  );
}
