/** The services above the nodes: desired and running replicas, and the progress of updates. */
import { Layers } from 'lucide-react';
import type { CSSProperties } from 'react';
import { rich } from '../../kit/language.ts';
import { t } from '../../../i18n/index.ts';
import { groupBy } from '../../../model/index.ts';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { shorten, textWidth } from '../../kit/measure-text.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { select } from '../../state/page-store.ts';
import { imageColor, imageLabel } from '../parts/image-look.ts';
import { useTimers } from '../parts/use-timers.ts';
import { whyWidth } from '../why/why-width.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { useHighlight, useIsSubject } from '../swarm/highlight.ts';
import { listedText, strayText } from './count-words.ts';
import { openMenu } from '../menu/menu-store.ts';
import { selectScene, type ServiceModel } from '../swarm/model.ts';
import { Replicas, updateText } from '../swarm/Replicas.tsx';
import { chipWidth } from './top-row.ts';

const Timers = lazyPart(() => import('../marks/Timers.tsx').then((m) => m.Timers));

/** The room for a timer's words, and for its seconds alone. */
const TIMER = 130;
const COMPACT_TIMER = 54;
/** The room that a note about a problem takes. */
const NOTE = 130;

const fullWidth = (service: ServiceModel) =>
  chipWidth(service) + (service.stale > 0 ? NOTE : 0) + (service.hasWhy ? whyWidth() : 0);

export function ServiceBar({ width }: { readonly width: number }) {
  const services = useCluster((s) => selectScene(s).services);
  // If the services don't fit on one line, they show only their names and counts.
  const spare = width - services.reduce((sum, service) => sum + fullWidth(service), 0);
  const isCompact = services.length > 1 && spare < 0;
  return [...groupBy(services, ({ stack }) => stack)].map(([stack, members]) => {
    const chips = members.map((service) => (
      <ServiceChip key={service.id} service={service} isCompact={isCompact} spare={spare} />
    ));
    if (stack === undefined) return chips;
    return (
      <div
        key={stack}
        className="stack-group"
        role="group"
        aria-label={t`stack ${stack}`}
        data-object={`stack:${stack}`}
      >
        <span>
          <Layers size={13} aria-hidden />{' '}
          {rich`stack ${<b translate="no">{shorten(stack, 24)}</b>}`}
        </span>
        {chips}
      </div>
    );
  });
}

interface ChipProps {
  readonly service: ServiceModel;
  readonly isCompact: boolean;
  /** The room that the line has left for an update and its timer. */
  readonly spare: number;
}

function ServiceChip({ service, isCompact, spare }: ChipProps) {
  const { id, name, label, image, mode, running, desired } = service;
  const highlight = useHighlight(id);
  const isSubject = useIsSubject(`service:${name}`);
  const timers = useTimers(id);
  const extra = strayText(service);
  const update = updateText(service);
  // A second line would move the nodes, so the image gives way first, and then the timer's words.
  const left = spare - (update ? textWidth(update) + 8 : 0);
  const hasImage = !isCompact && left >= (update ? TIMER : 0);
  const isRoomy = hasImage || left + textWidth(imageLabel(image)) >= TIMER;
  const count =
    mode === 'job' ? t`${running} of ${desired} completed` : t`${running} of ${desired} running`;
  const description = [t`service ${name}`, image, count, extra, update].filter(Boolean).join(', ');
  return (
    <span className="service-entry">
      <button
        type="button"
        className="service-chip"
        style={{ '--hue': imageColor(image) } as CSSProperties}
        data-object={`service:${name}`}
        data-highlight={highlight}
        data-subject={isSubject}
        aria-label={description}
        title={`${description}\n${listedText(service)}`.trim()}
        onClick={() => select({ kind: 'service', service: id })}
        onContextMenu={(event) => openMenu(event, { kind: 'service', service: id })}
      >
        <b translate="no">{shorten(label, 24)}</b>
        {!isCompact && <Replicas service={service} most={8} />}
        <span data-short={running !== desired}>
          {running}/{desired}
        </span>
        {mode !== 'replicated' && <small translate="no">{mode}</small>}
        {hasImage && <small translate="no">{imageLabel(image)}</small>}
        {update && <em data-update={service.update}>{update}</em>}
        {extra && !isCompact && <span data-short>{extra}</span>}
      </button>
      {timers.length > 0 && (
        <Timers
          timers={timers}
          width={isRoomy && !isCompact ? TIMER : COMPACT_TIMER}
          px={12}
          rowHeight={20}
        />
      )}
      {service.hasWhy && <WhyButton subject={{ type: 'service', name }} />}
    </span>
  );
}
