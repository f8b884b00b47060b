/** A command's story, updated as the cluster changes. */
import { useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { commandFacts, isFromRealShell, type Beat, type CommandFacts } from '../../model/index.ts';
import { beatsOf, protocolBeats } from '../../model/story/index.ts';
import { useCluster } from './cluster-store.ts';
import { useCommands, type CommandRecord } from './command-store.ts';
import { usePage } from './page-store.ts';
import type { Present } from './seek.ts';

/** A lab's checks use `docker exec` to read. */
function isChange(facts: CommandFacts): boolean {
  const { faults, writes, mayWrite, apiErrors, docker } = facts;
  if (isFromRealShell(facts))
    return mayWrite && apiErrors.length === 0 && docker.at(-1)?.command !== 'container exec';
  return (
    faults.length > 0 || writes.some(({ object, action }) => object !== 'exec' && action !== 'exec')
  );
}

/** With `present`, it is the story as it was before a rewind. */
export function useBeats(command: CommandRecord, present?: Present): readonly Beat[] {
  const commands = useCommands(
    useShallow((live) => ((present ?? live).traces ?? []).map(commandFacts).filter(isChange)),
  );
  const until = commands.find(({ id }) => id > command.id)?.at;
  const [model, events, builds, copyUps] = useCluster(
    useShallow((live) => {
      const s = present?.cluster ?? live;
      return [s.model, s.story, s.builds, s.copyUps] as const;
    }),
  );
  const protocol = usePage(({ view }) => (view === 'raft' || view === 'gossip' ? view : undefined));
  const steps = useCluster((s) => protocol && (present?.cluster ?? s).steps);
  return useMemo(() => {
    const records = [...builds, ...copyUps, ...(steps ?? [])];
    const source = { command, commands, model, events, records, until };
    return protocol ? protocolBeats(source, protocol) : beatsOf(source);
  }, [command, commands, model, events, builds, copyUps, steps, protocol, until]);
}
