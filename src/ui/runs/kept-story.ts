/** The story of a stored run's last command. It comes from watching the run, so a replay doesn't recover it. */
import { toldCommand } from '../state/command-store.ts';
import { NO_EVENTS, type KnownEvents } from '../state/known-events.ts';
import type { KeptRun } from './kept-run.ts';

/** The record is written every few seconds. */
const MAX_EVENTS = 300;

export function storyToKeep({ commands, story }: KnownEvents) {
  const from = toldCommand(commands)?.at ?? Infinity;
  const events = story.filter(({ at }) => at >= from).slice(0, MAX_EVENTS);
  return { release: DRYDOCK_VERSION, events };
}

/** Events are no stored format: another release tells the story from the cluster's state alone. */
export const keptStory = ({ story }: KeptRun): KnownEvents =>
  story?.release === DRYDOCK_VERSION ? { ...NO_EVENTS, story: story.events } : NO_EVENTS;
