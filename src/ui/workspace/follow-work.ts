/** In free play, the picture follows the user's commands until they choose a view. */
import { useLab } from '../lab-state/lab-store.ts';
import { lastChange, useCommands } from '../state/command-store.ts';
import { suggestView, usePage } from '../state/page-store.ts';
import { followCommandRequests } from '../state/request-store.ts';
import { useSeek } from '../state/seek.ts';
import { moveSelection } from '../views/focus/selected.ts';
import { lookAtNode } from '../views/layers/layers-store.ts';

function isFree(): boolean {
  const { isViewChosen, stageOpen } = usePage.getState();
  const lab = useLab.getState();
  return !(
    isViewChosen ||
    stageOpen ||
    lab.isStarted ||
    lab.awaitsRun ||
    useSeek.getState().underway
  );
}

/** Returns a function that stops. */
export function followWork(): () => void {
  const stops = [followChanges(), followCommandRequests(() => isFree() && suggestView('request'))];
  return () => stops.forEach((stop) => stop());
}

function followChanges(): () => void {
  let followed = '';
  return useCommands.subscribe(({ commands }) => {
    const { id, facts } = lastChange(commands) ?? {};
    const call = facts?.docker.at(-1);
    const key = `${id} ${call?.at}`;
    if (!facts || key === followed) return;
    followed = key;
    if (!isFree() || / (tag|login)$|^login$/.test(call?.command ?? '')) return;
    const [, verb] = /^(?:image|buildx|builder) (build|push)$/.exec(call?.command ?? '') ?? [];
    if (!call || !verb) return suggestView('topology');
    // Layers would show a selected container instead of the work.
    moveSelection(call.node);
    lookAtNode(call.node);
    suggestView('layers');
  });
}
