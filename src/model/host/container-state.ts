/** A container's state, including the failures that `docker ps` doesn't show. */
import type { ContainerDetails } from '../../api/index.ts';
import type { ContainerFacts } from '../cluster/facts.ts';
import type { HostContainer, Trouble } from './objects.ts';

/** Success, SIGINT, SIGKILL and SIGTERM: it finished or somebody stopped it, so it isn't broken. */
export const STOPPED_CODES = [0, 130, 137, 143];

export function troubleOf({ State }: Pick<ContainerDetails, 'State'>): Trouble {
  return {
    isOomKilled: State.OOMKilled,
    startError: State.Error,
    probeOutput: State.Health?.Log?.at(-1)?.Output.trim() ?? '',
  };
}

export function stateOf(
  { state, health, exitCode: code = 0, isPlaceholder }: ContainerFacts,
  trouble?: Trouble,
): Pick<HostContainer, 'tone' | 'state' | 'reason'> {
  if (state === 'running') {
    if (health === 'unhealthy')
      return { tone: 'broken', state: { kind: health }, reason: trouble?.probeOutput };
    if (health === 'starting') return { tone: 'waiting', state: { kind: health } };
    return { tone: 'running', state: { kind: isPlaceholder ? 'placeholder' : (health ?? state) } };
  }
  if (state !== 'created' && state !== 'exited')
    return { tone: state === 'dead' ? 'broken' : 'waiting', state: { kind: state } };
  if (trouble?.startError)
    return { tone: 'broken', state: { kind: 'start-failed' }, reason: trouble.startError };
  if (state === 'created') return { tone: 'stopped', state: { kind: state } };
  if (trouble?.isOomKilled && code === 137) return { tone: 'broken', state: { kind: 'oom' } };
  return {
    tone: STOPPED_CODES.includes(code) ? 'stopped' : 'broken',
    state: { kind: state, code },
  };
}

export const isAlive = ({ state }: HostContainer): boolean =>
  ['running', 'placeholder', 'healthy', 'unhealthy', 'starting', 'paused'].includes(state.kind);

/** Whether the container is broken or surprising. Even a clean exit is, if it was meant to stay up. */
export function hasProblem({ tone, state, reason, kind, effect }: HostContainer): boolean {
  if (kind === 'service' || effect?.motion === 'remove') return false;
  return tone === 'broken' || ['exited', 'restarting'].includes(state.kind) || Boolean(reason);
}
