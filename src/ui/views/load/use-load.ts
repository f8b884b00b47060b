/** The rule for drawing load: once requests wait or a CPU is short, or when a lab's step asks for it. */
import { useCallback } from 'react';
import { useIsPhone } from '../../kit/use-is-phone.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { useModel } from '../../state/cluster-store.ts';
import { usePage } from '../../state/page-store.ts';
import { useIsCalm, useScreen } from '../../state/screen-store.ts';

const useIsAsked = () =>
  useScreen((s) => s.topics.includes('load') || s.highlight.some((one) => one.startsWith('load:')));

/** Whether the load has a chart of its own. Only a step can keep that room free from its start. */
export function useHasChart(): boolean {
  const isAsked = useScreen((s) => s.topics.includes('load'));
  const isCalm = useIsCalm();
  const isPhone = useIsPhone();
  const sharesScreen = usePage((s) => isPhone && s.card === 'guide');
  const isNamed = useScreen((s) => s.chart !== undefined);
  return (isNamed || (isAsked && isCalm)) && !sharesScreen;
}

type Named = Readonly<Record<'kind' | 'name', string>>;

/** The name of a task's service, or a container's own. */
export const ownerOf = ({ kind, name }: Named): string =>
  kind === 'task' ? name.replace(/\.[^.]+$/, '') : name;

/** Whether the clients' bar and the request chart are about load. Real engines have those too. */
export function useIsAboutLoad(): boolean {
  const isStrained = useModel(({ load }) => load.strained.length > 0);
  const isAllowed = useHelp('reasons');
  const isAsked = useIsAsked();
  return isAsked || (isAllowed && isStrained);
}

/** A test for the tasks and containers that show their load. Undefined if none does. */
export function useShowsLoad(): ((named: Named) => boolean) | undefined {
  const isAsked = useIsAsked();
  const strained = useModel(({ load }) => load.strained);
  const isMeasured = useModel(({ load }) => load.isMeasured);
  const shows = useCallback(
    (named: Named) => isAsked || strained.includes(ownerOf(named)),
    [isAsked, strained],
  );
  return useIsAboutLoad() && isMeasured ? shows : undefined;
}
