/** A hook for checks of an open file that also depend on the rest of its node. */
import { useEffect, useState } from 'react';
import { useCluster } from '../../state/cluster-store.ts';
import { useCommands } from '../../state/command-store.ts';
import { onFileWritten } from './machine-files.ts';

/** Changes whenever other files, or the build cache, may have changed. */
export function useRevision(): string {
  const [saves, setSaves] = useState(0);
  useEffect(() => onFileWritten(() => setSaves((count) => count + 1)), []);
  const ended = useCommands(({ commands }) =>
    Math.max(0, ...commands.map(({ at, facts }) => facts?.endedAt ?? at)),
  );
  const built = useCluster(
    ({ builds }) => builds.findLast(({ record }) => record.kind === 'build-end')?.at,
  );
  return `${saves} ${ended} ${built}`;
}
