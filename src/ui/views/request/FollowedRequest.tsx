/** The waterfall below another view's drawing. It opens when a request is followed. */
import { X } from 'lucide-react';
import { t } from '../../../i18n/index.ts';
import { closeWaterfall, usePlaceForWaterfall } from '../../state/request-store.ts';
import { useNeededHeight } from '../../state/room-store.ts';
import { RequestPanel } from './RequestPanel.tsx';

/** A drawing, and the waterfall's height in request.css. */
const NEEDED_PX = 240 + 170;

export function FollowedRequest() {
  const isOpen = usePlaceForWaterfall();
  useNeededHeight(isOpen ? NEEDED_PX : 0);
  if (!isOpen) return null;
  return (
    <aside className="followed-request" aria-label={t`Request`}>
      <RequestPanel>
        <button type="button" aria-label={t`Close`} title={t`Close`} onClick={closeWaterfall}>
          <X size={14} aria-hidden />
        </button>
      </RequestPanel>
    </aside>
  );
}
