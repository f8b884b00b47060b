/** Applies a step's view, split and highlights to the page. */
import { useEffect } from 'react';
import type { Lab, LabStep } from '../../../labs/index.ts';
import { openStory, setOpenNode, uncoverPicture } from '../../state/page-store.ts';
import {
  drawChart,
  drawTopics,
  followStep,
  hideRoles,
  highlightObjects,
  offerOnly,
  releaseScreen,
  useScreen,
} from '../../state/screen-store.ts';
import { lookAtNode } from '../../views/layers/layers-store.ts';
import { openView, VIEW_LINKS } from '../../views/links.ts';
import { chooseContainer, showTab } from '../../views/processes/chosen.ts';
import { useDrawnGoals } from './drawn-goals.ts';
import { useDrawnPage } from './drawn-page.ts';
import { stepScreen, stepTopics } from './lab-screen.ts';
import { nodeToOpen, stepOffer } from './step-offer.ts';
import { useStepRoom } from './step-room.ts';
import { DRAFT, isBusy, useLab } from '../../lab-state/lab-store.ts';

/** Directs the screen once per step, so that the learner's own changes last until the next one. */
export function directScreen(lab: Lab, step: LabStep): void {
  const { view, split, inside, highlight } = stepScreen(lab, step);
  const { directedBy } = useScreen.getState();
  followStep(step, split, highlight);
  drawTopics(stepTopics(lab, step));
  drawChart(step.show?.chart);
  if (directedBy === step) return;
  setOpenNode(nodeToOpen(lab, step));
  openStory(step.show?.story === true);
  // The highlights choose what these views show, unless the user has picked something else.
  lookAtNode(inside);
  chooseContainer(inside);
  showTab('diagram');
  if (directedBy === 'restored' || view === undefined) return;
  // The inspector and a web page would cover the picture.
  uncoverPicture();
  openView(view);
}

/** Lets the lab in the guide direct the screen. `step` is undefined at the end of the lab. */
export function useDirectedScreen(lab: Lab, step: LabStep | undefined): void {
  useDrawnGoals();
  useStepRoom(lab, step);
  useDrawnPage((step ?? lab.steps.at(-1))?.show);
  useEffect(() => {
    if (lab.steps.length === 0 || lab.id === DRAFT) return undefined;
    const offer = stepOffer(lab, step);
    offerOnly({ ...offer, views: offer.views.flatMap((name) => VIEW_LINKS.get(name)?.view ?? []) });
    const { offersAll, directedBy } = useScreen.getState();
    // In free play the guide shows the start of a lab that nobody asked for.
    const isIgnored = offersAll && step === lab.steps[0] && typeof directedBy !== 'object';
    if (step && !isIgnored) directScreen(lab, step);
    else releaseScreen();
    return () => {
      highlightObjects([]);
      drawTopics([]);
      drawChart(undefined);
    };
  }, [lab, step]);
  useCodingScreen(lab, step);
}

function useCodingScreen(lab: Lab, step: LabStep | undefined): void {
  const isAboutStore =
    step !== undefined &&
    lab.steps
      .slice(lab.steps.indexOf(step))
      .some(({ checks }) => checks.some(({ store }) => store));
  useEffect(() => {
    if (!isAboutStore) return undefined;
    hideRoles(true);
    return () => hideRoles(false);
  }, [isAboutStore]);
  // The setup writes the file.
  const isReady = useLab((s) => s.isStarted && !isBusy(s));
  const show = lab.id === DRAFT ? undefined : step?.show;
  useEffect(() => {
    if (!isReady || !(show?.edit ?? show?.speed ?? show?.chart)) return undefined;
    const directing = import('./coding-screen.ts').then((m) => m.directCoding(show));
    return () => void directing.then((stop) => stop());
  }, [show, isReady]);
}
