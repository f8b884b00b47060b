/** Shown instead of a component whose code failed to load. It keeps retrying. */
import { useCallback, useEffect, useState } from 'react';
import { t } from '../../i18n/index.ts';
import type { NotLoaded } from './lazy-part.tsx';
import { reload } from './reload.ts';

const AGAIN_MS = 10_000;

interface Props {
  readonly name: string;
  readonly error: NotLoaded;
  readonly onCome: () => void;
}

export function Absent({ name, error, onCome }: Props) {
  const [isTrying, setTrying] = useState(false);
  const again = useCallback(async () => {
    setTrying(true);
    const failed = await error.again();
    setTrying(false);
    if (!failed) onCome();
  }, [error, onCome]);
  useEffect(() => {
    const listen = () => void again();
    const timer = setInterval(listen, AGAIN_MS);
    addEventListener('online', listen);
    return () => {
      clearInterval(timer);
      removeEventListener('online', listen);
    };
  }, [again]);
  return (
    <>
      <p>
        {t`${name} could not be loaded. You may be offline, or Drydock may have been updated. The cluster is still running.`}
      </p>
      <button
        type="button"
        aria-disabled={isTrying}
        onClick={() => void again()}
      >{t`Try again`}</button>
      <button type="button" onClick={reload}>{t`Reload the page with this run`}</button>
    </>
  );
}
