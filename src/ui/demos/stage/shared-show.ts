/** Plays a shared moment on the stage, with its picture and caption. Used for links and video export. */
import { viewNamed } from '../../state/view-names.ts';
import { speedOf, type SharedMoment } from '../../state/run/moment.ts';
import { host } from '../../state/cluster.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { setStage, setView, showTerminal } from '../../state/page-store.ts';
import type { Show } from '../../lab-state/show.ts';
import { arrange, goTo, putOn } from '../../lab-state/stage-store.ts';
import { scriptedShow } from './scripted-show.ts';

export async function showShared(moment: SharedMoment): Promise<void> {
  setScene(moment);
  await putOn(await showOf(moment));
  goTo(0);
}

export function setScene({ view, terminal, look, isFullView }: SharedMoment): void {
  const known = viewNamed(view);
  if (known) setView(known);
  if (currentModel().nodes.some(({ name }) => name === terminal)) showTerminal(terminal);
  const parts = terminal === '' ? 'picture' : 'both';
  arrange({ parts, panel: undefined, isSimple: look !== undefined && !isFullView });
  setStage(true);
}

/** The show of a moment of the page's run. */
export async function showOf(moment: SharedMoment): Promise<Show> {
  const { from, to, caption, title = '', look } = moment;
  return {
    title,
    about: '',
    moments: [
      { lines: [{ kind: 'said', text: caption }], ...(look && { look: { ...look, from, to } }) },
    ],
    ...scriptedShow(await host().saveRun(), [{ from, to }], () => speedOf(moment)),
  };
}
