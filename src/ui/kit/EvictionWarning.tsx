/** A warning for browsers that have not granted persistent storage. */
import { useEffect, useState, type ReactNode } from 'react';
import { t } from '../../i18n/index.ts';
import { isPersistent } from './persistence.ts';

interface Props {
  readonly what: string;
  /** The button that exports the data, unless one is nearby. */
  readonly children?: ReactNode;
}

export function EvictionWarning({ what, children }: Props) {
  const [isSafe, setSafe] = useState(true);
  useEffect(() => void isPersistent().then(setSafe), []);
  if (isSafe) return null;
  return (
    <p role="note">
      {t`This browser may delete ${what} when disk space is low. Safari does so after seven days without a visit. Export what you want to keep.`}
      {children}
    </p>
  );
}
