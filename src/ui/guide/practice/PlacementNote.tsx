/** The introduction to a task of the placement round. */
import { t } from '../../../i18n/index.ts';
import { PLACEMENT } from './links.ts';

export function PlacementNote({ id }: { readonly id: string }) {
  const place = PLACEMENT.indexOf(id) + 1;
  const count = PLACEMENT.length;
  if (place === 0) return null;
  return (
    <p className="guide-earlier" role="note">
      {t`Task ${place} of ${count}`}. {t`If this is new to you, choose Skip to see where to start.`}
    </p>
  );
}
