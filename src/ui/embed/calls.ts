/** What scripts of the page around an embedded cluster may ask of it. */
import { simulated } from '../state/cluster';
import { usePage, type Theme } from '../state/page-store';
import { linkTo } from '../share/run-link';
import { wholeRun } from '../state/seek';
import { clusterState } from './cluster-state';
import type { ClusterCalls } from './protocol';
import { screenOf, sessionOf } from './hands';
import { stopTime, whileItRuns } from './pace';
import { beginAgain, goTo, play, startedAt } from './start-state';
import { forgetPrinted, waitFor } from './wait-for';

/** The same calls, whose answers come when they come. */
type Calls = {
  readonly [Name in keyof ClusterCalls]: (
    ...words: Parameters<ClusterCalls[Name]>
  ) => ReturnType<ClusterCalls[Name]> | Promise<ReturnType<ClusterCalls[Name]>>;
};

const link = async () => linkTo(location.href.split('?')[0]!, await wholeRun());

export const CALLS: Calls = {
  type: (node, text) => {
    const session = sessionOf(node);
    forgetPrinted(node);
    session.type(text.replaceAll('\n', '\r'));
  },
  run: (node, command) => {
    sessionOf(node);
    return whileItRuns(async () => {
      const { exitCode = null, stdout, stderr } = await simulated().exec({ node, command });
      return { exitCode, stdout, stderr };
    });
  },
  // A script that gives no time waits for the reader, who may be elsewhere.
  waitFor: (what, seconds) =>
    seconds === undefined ? waitFor(what) : whileItRuns(() => waitFor(what, seconds)),
  screen: screenOf,
  state: async () => {
    // The last that was heard of it may be a second old.
    const { now, paused } = await simulated().clock();
    return { ...clusterState(), seconds: now / 1_000_000, isPaused: paused };
  },
  pause: () => stopTime(true),
  resume: (speed) => {
    if (speed !== undefined) simulated().setSpeed(speed);
    stopTime(false);
  },
  play: (commands) => whileItRuns(() => play(commands, usePage.getState().terminal)),
  seek: (seconds) => goTo(Math.round(seconds * 1_000_000)),
  reset: beginAgain,
  link,
  keep: async () => ({ link: await link(), begun: startedAt() }),
  theme: (theme) => showTheme(theme === 'light' ? 'light' : 'dark'),
};

/** Nothing of it is kept. */
export function showTheme(theme: Theme): void {
  document.documentElement.dataset['theme'] = theme;
  usePage.setState({ theme });
}
