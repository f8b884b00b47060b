/**
 * The stage's position in the URL, so that a reload returns to it. `?stage=NAME` is a built-in failure demo, and
 * `beat=3` its third pause.
 */
import { useEffect, useRef } from 'react';
import { t } from '../../../i18n/index.ts';
import { demoNamed } from '../../../host/index.ts';
import { foreignId, useLab } from '../../lab-state/lab-store.ts';
import {
  clearRequest,
  positionOf,
  showPanel,
  TITLE,
  useStage,
} from '../../lab-state/stage-store.ts';
import { currentMode } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { showError } from '../../state/page-store.ts';
import { noteOwnDemo } from '../../state/run/tab-run.ts';
import { useSeek } from '../../state/seek.ts';
import { showDemo } from './demo-show.ts';

function readAddress() {
  const query = new URLSearchParams(location.search);
  const beat = query.get('beat') ?? '';
  return {
    name: query.get('stage') ?? '',
    position: /^\d+$/.test(beat) ? Number(beat) - 1 : TITLE,
  };
}

/** `name` is undefined once the stage is closed. */
function writeAddress(name: string | undefined, position = TITLE): void {
  const address = new URL(location.href);
  const query = address.searchParams;
  if (name === undefined) query.delete('stage');
  else query.set('stage', name);
  if (position === TITLE) query.delete('beat');
  else query.set('beat', String(position + 1));
  // A shared run or the user's own demo would compete with this demo after a reload.
  if (name) address.hash = '';
  if (name && foreignId() && !useLab.getState().isForeign) query.delete('lab');
  if (address.href !== location.href) history.replaceState(history.state, '', address);
}

export function useAddress(): void {
  const isReady = useCluster((s) => s.ready);
  const isUnderway = useSeek((s) => s.underway);
  const requested = useStage((s) => s.requested);
  /** The address that the stage opened with, until a demo has used it. */
  const asked = useRef(readAddress());
  useEffect(() => {
    const { name, position } = asked.current;
    if (!isReady || isUnderway || (name === '' && !requested)) return;
    asked.current = { name: '', position: TITLE };
    clearRequest();
    const demo = requested ?? demoNamed(name);
    if (currentMode() === 'real') showError(t`Failure demos need the simulator.`);
    else if (demo) void showDemo(demo, position);
    else showError(t`There is no failure demo named “${name}”.`);
    if (!demo || currentMode() === 'real') showPanel('programme');
  }, [isReady, isUnderway, requested]);

  const demo = useStage((s) => (s.curtain ?? s.show)?.demo);
  const position = useStage(positionOf);
  useEffect(() => {
    if (demo) writeAddress(demoNamed(demo.name) === demo ? demo.name : '', position);
    else writeAddress(asked.current.name, asked.current.position);
  }, [demo, position]);
  useEffect(() => () => writeAddress(undefined), []);

  const isOwn = demo !== undefined && demoNamed(demo.name) !== demo && foreignId() !== undefined;
  useEffect(() => {
    if (!isOwn) return undefined;
    noteOwnDemo(true);
    return () => noteOwnDemo(false);
  }, [isOwn]);
}
