/** The button that accepts the offer of placeholders. */
import { useState } from 'react';
import { t } from '../../i18n/index.ts';
import { ALLOW_PLACEHOLDERS } from '../../api/index.ts';
import { useModel } from '../state/cluster-store.ts';
import { useSeek } from '../state/seek.ts';
import { chaos } from '../state/session.ts';
import './allow-placeholders.css';

export function AllowPlaceholders() {
  const isReported = useModel(({ nodes }) => nodes.some((node) => node.allowsPlaceholders));
  // An older simulator build may not report the setting.
  const isOlder = useSeek((s) => s.isOlder);
  const [wasClicked, setClicked] = useState(false);
  const isAllowed = isReported || (isOlder && wasClicked);
  const allow = () => void chaos(ALLOW_PLACEHOLDERS).then(() => setClicked(true));
  return (
    <button
      type="button"
      className="allow-placeholders"
      title={`chaos ${ALLOW_PLACEHOLDERS}`}
      aria-disabled={isAllowed}
      onClick={isAllowed ? undefined : allow}
    >
      {isAllowed ? t`Placeholders allowed` : t`Allow placeholders`}
    </button>
  );
}
