/**
 * Opens the what-if dialog. It has a React root of its own, so every page can offer it without loading it first.
 */
import type { ReactNode } from 'react';
import { t } from '../../../i18n/index.ts';
import type { Demo } from '../../../host/index.ts';
import type { Lab } from '../../../labs/index.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { currentMode } from '../../state/cluster.ts';
import { noteWhatIf, showError } from '../../state/page-store.ts';
import { sourceFor } from './ahead.ts';
import type { Runs } from './play-runs.ts';
import { remote } from './remote.ts';
import { RunsDialog } from './RunsDialog.tsx';
import { pageSource, type Source } from './sources.ts';
import { WhatIfDialog } from './WhatIfDialog.tsx';
import { renderRoot } from '../../kit/render.tsx';

/**
 * With a demo, forks that demo's swarm. Otherwise forks the page's cluster as it is now.
 * Without text, asks for it.
 */
export function openWhatIf(text = '', demo?: Demo): void {
  if (document.querySelector('.what-if')) return;
  if (!demo && currentMode() === 'real') return showError(t`Real nodes can’t be forked.`);
  if (!demo) return openDialog(pageSource(), text);
  openDialog(sourceFor(demo), text);
}

export function openExperiment(lab: Lab): void {
  if (!document.querySelector('.what-if')) openDialog(sourceFor(lab), lab.experiment!.text);
}

export function openRuns(runs: Runs): void {
  if (document.querySelector('.what-if')) return;
  const source = pageSource();
  show(source, (close) => <RunsDialog source={source} runs={runs} close={close} />);
}

function openDialog(source: Source, text: string): void {
  show(source, (close) => <WhatIfDialog source={source} close={close} firstText={text} />);
}

function show(source: Source, dialog: (close: () => void) => ReactNode): void {
  const place = document.body.appendChild(document.createElement('div'));
  noteWhatIf(true);
  const close = () => {
    remote.close = undefined;
    noteWhatIf(false);
    root.unmount();
    place.remove();
    source.close();
  };
  remote.close = close;
  const root = renderRoot(place, () => <Boundary name={t`The what-if`}>{dialog(close)}</Boundary>);
}
