/** The calls and events that an embedded cluster offers its host page. */
import { useCluster } from '../state/cluster-store.ts';
import { leaderName } from '../state/session.ts';
import { CALLS } from './calls.ts';
import { clusterState } from './cluster-state.ts';
import { useMistakes } from './mistakes.ts';
import { whileItRuns } from './pace.ts';
import { watchCommands, watchReader } from './reader-input.ts';
import { startedAt } from './start-state.ts';
import { connect, type Emit } from './connection.ts';
import type { ClusterState } from './embed-api.ts';

/** The minimum interval between change events. */
const CHANGE_MS = 200;

export function listenToPage(started: Promise<void>): void {
  connect(CALLS, started, (event) => {
    // A host page that sends a port needs the cluster to start, even if it isn't visible yet.
    void whileItRuns(() => started).then(() => {
      event('ready', clusterState());
      for (const mistake of useMistakes.getState()) event('problem', mistake);
      watchReader(startedAt(), (input) => event('interact', input));
      follow(event);
    });
  });
}

/** The part of the state that counts as a change. Time doesn't. */
const gistOf = ({ leader, nodes, services }: ClusterState) =>
  JSON.stringify([leader, nodes, services]);

function follow(event: Emit): void {
  let leader = leaderName();
  let shown = gistOf(clusterState());
  let timer: ReturnType<typeof setTimeout> | undefined;
  const look = () => {
    timer = undefined;
    const state = clusterState();
    const text = gistOf(state);
    if (shown !== text) event('change', state);
    shown = text;
    if (state.leader === leader) return;
    ({ leader } = state);
    event('leader', { node: leader });
  };
  useCluster.subscribe(({ model }, before) => {
    if (model !== before.model) timer ??= setTimeout(look, CHANGE_MS);
  });
  watchCommands(startedAt(), (command) => event('command', command));
}
