/** The list below a Dockerfile in the editor: instructions in the saved file that aren't simulated. */
import { useEffect, useState } from 'react';
import { t } from '../../../i18n/index.ts';
import type { BuildLimit } from '../../../api/index.ts';
import { limitText, readBuildLimits } from './build-limits.ts';
import { isDockerfile } from './editor-store.ts';

interface Props {
  readonly node: string;
  readonly path: string;
  /** The text on the node's disk. A change reloads the list. */
  readonly text: string | undefined;
}

export function BuildLimits({ node, path, text }: Props) {
  const [limits, setLimits] = useState<readonly BuildLimit[]>([]);
  useEffect(() => {
    if (!isDockerfile(path)) return undefined;
    let wanted = true;
    readBuildLimits(node, path).then(
      (found) => wanted && setLimits(found),
      () => undefined,
    );
    return () => {
      wanted = false;
    };
  }, [node, path, text]);
  if (limits.length === 0) return null;
  return (
    // Focusable, so that a long list can be scrolled by keyboard.
    <section className="editor-limits" aria-label={t`Not simulated`} tabIndex={0}>
      <p>{t`Not everything in this file is simulated:`}</p>
      <ul>
        {limits.map((limit) => (
          <li key={limitText(limit)} data-stops={limit.stops}>
            {limitText(limit)}
          </li>
        ))}
      </ul>
    </section>
  );
}
