/** The calls that a host page's scripts can make to an embedded cluster. */
import { LATEST_FORMAT } from '../../labs/format/talk-script.ts';
import { simulated } from '../state/cluster.ts';
import { usePage } from '../state/page-store.ts';
import { linkTo } from '../state/run/run-link.ts';
import { runSoFar } from '../state/seek.ts';
import { clusterState } from './cluster-state.ts';
import type { ClusterCalls } from './protocol.ts';
import { screenOf, sessionOf } from './hands.ts';
import { stopTime, whileItRuns } from './pace.ts';
import { play, type Rules } from './play.ts';
import { noteScripted } from './reader-input.ts';
import { beginAgain, goTo, hasLeftStart, startedAt } from './start-state.ts';
import { forgetPrinted, waitFor } from './wait-for.ts';

/** The same calls, which may be asynchronous. */
type Calls = {
  readonly [Name in keyof ClusterCalls]: (
    ...words: Parameters<ClusterCalls[Name]>
  ) => ReturnType<ClusterCalls[Name]> | Promise<ReturnType<ClusterCalls[Name]>>;
};

const link = async () => linkTo(location.href.split('?')[0]!, await runSoFar());

const playHere = (commands: string, rules: Rules) =>
  whileItRuns(() => play(commands, usePage.getState().terminal, rules));

export const CALLS: Omit<Calls, 'theme' | 'lang'> = {
  type: (node, text) => {
    const session = sessionOf(node);
    forgetPrinted(node);
    noteScripted(text);
    session.type(text.replaceAll('\n', '\r'));
  },
  run: (node, command) => {
    sessionOf(node);
    return whileItRuns(async () => {
      const { exitCode = null, stdout, stderr } = await simulated().exec({ node, command });
      return { exitCode, stdout, stderr };
    });
  },
  // Without a timeout the script is waiting for the reader, so the cluster needn't run while off screen.
  waitFor: (what, seconds) =>
    seconds === undefined ? waitFor(what) : whileItRuns(() => waitFor(what, seconds)),
  screen: screenOf,
  state: async () => {
    // The last update may be a second old.
    const { now, paused } = await simulated().clock();
    return { ...clusterState(), seconds: now / 1_000_000, isPaused: paused };
  },
  pause: () => stopTime(true),
  resume: (speed) => {
    if (speed !== undefined) simulated().setSpeed(speed);
    stopTime(false);
  },
  play: (commands) => playHere(commands, { format: LATEST_FORMAT }),
  playOn: async (commands, format) => {
    const surprises: string[] = [];
    await playHere(commands, { format, onSurprise: (message) => surprises.push(message) });
    return surprises;
  },
  seek: (seconds) => {
    // untranslated: an error of the embed API
    if (!Number.isFinite(seconds) || seconds < 0)
      throw new Error(`can't seek to ${seconds} seconds`);
    return goTo(Math.round(seconds * 1_000_000));
  },
  reset: beginAgain,
  link,
  keep: async () => {
    // untranslated: an error of the embed API
    if (hasLeftStart()) throw new Error('the run no longer has its initial state');
    return { link: await link(), begun: startedAt() };
  },
};
