/** The request that the waterfall follows. */
import { useEffect } from 'react';
import { create } from 'zustand';
import { SECOND_US } from '../../lib/base/index.ts';
import { useCluster } from './cluster-store.ts';
import { currentReport } from './host-report.ts';
import { setView, showCard, usePage } from './page-store.ts';

/** An older request is one that a seek or a reopened run has brought back. */
const RECENT_US = 2 * SECOND_US;

interface FollowState {
  /** The ID of a call or a connection. Without one, the waterfall follows the user's latest request. */
  readonly id: string | undefined;
  /** Set while a view has a place for the waterfall below its drawing. */
  readonly place: 'open' | 'closed' | undefined;
}

export const useFollow = create<FollowState>(() => ({
  id: undefined,
  place: undefined,
}));

function choose(id?: string): void {
  useFollow.setState(({ place }) => ({ id, place: place && 'open' }));
}

export function followRequest(id?: string): void {
  choose(id);
  if (!useFollow.getState().place && usePage.getState().view !== 'request') setView('request');
  // On a phone, the picture above the guide is too low.
  showCard('canvas');
}

/** Follows the request of a badge or a queue. Returns false if its client keeps no records. */
export function followMark(name: string): boolean {
  const isStreak = name.startsWith('traffic-');
  const streak = currentReport().requests?.streaks?.find(({ id }) => `traffic-${id}` === name);
  const id = isStreak ? streak?.last.id : name;
  if (id !== undefined) followRequest(id);
  return id !== undefined;
}

export const closeWaterfall = (): void => useFollow.setState({ id: undefined, place: 'closed' });

/** Offers the calling view's place for the waterfall, and returns whether the waterfall is open there. */
export function usePlaceForWaterfall(): boolean {
  useEffect(() => {
    useFollow.setState({ place: 'closed' });
    return () => useFollow.setState({ place: undefined });
  }, []);
  return useFollow(({ place }) => place === 'open');
}

/** Whether any container has called another. */
export const hasCalls = (): boolean =>
  Object.values(currentReport().screens).some((screen) => screen.hasCalls);

/** The path that `chaos traffic` asks for. */
export const trafficPath = (): string | undefined => currentReport().inFlight?.path;

/**
 * Follows the first request of each command. `onCalls` runs once for a request in an app whose containers call
 * each other. Returns a function that stops.
 */
export function followCommandRequests(onCalls: () => void): () => void {
  let followed: number | undefined;
  let announced: number | undefined;
  return useCluster.subscribe(({ hops, clock }) => {
    const last = hops.findLast(
      ({ record }) => record.kind === 'hop' && record.step === 'connect' && record.isByCommand,
    );
    if (!last || clock.now - last.at > RECENT_US * Math.max(1, clock.speed)) return;
    if (last.cause !== followed) choose();
    followed = last.cause;
    if (last.cause === announced || !hasCalls()) return;
    announced = last.cause;
    onCalls();
  });
}
