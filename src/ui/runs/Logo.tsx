/** The logo, which links to the first page without losing this page's run. */
import type { MouseEvent } from 'react';
import { t } from '../../i18n/index.ts';
import { hasBackend } from '../state/mode.ts';
import { saveRunNow } from '../state/run/change-run.ts';
import { useRuns } from '../state/run/runs-state.ts';
import { setTabRun, tabRun } from '../state/run/tab-run.ts';
import './logo.css';

const HOME = '?home';
/** A cluster that hangs never finishes saving. Autosave has its earlier inputs. */
const PATIENCE_MS = 3000;

/** Follows a link to another page of the site without losing this page's run. */
export async function leaveTo(address: string, event: MouseEvent): Promise<void> {
  if (event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  await Promise.race([saveRunNow(), new Promise((resolve) => setTimeout(resolve, PATIENCE_MS))]);
  // Real engines and a run that can't be saved need their tab.
  if (hasBackend() || useRuns.getState().refusal) return void window.open(address);
  // The first page offers the latest run, which could otherwise be another tab's.
  const run = tabRun();
  if (run) setTabRun(run);
  location.assign(address);
}

export function Logo() {
  const content = (
    <>
      <img src="./icon.svg" width={22} height={22} alt="" />
      <strong translate="no">Drydock</strong>
    </>
  );
  // A SCORM package has no first page.
  if ('drydockPackage' in window) return <span className="logo">{content}</span>;
  return (
    <a
      className="logo"
      href={HOME}
      aria-label={t`Drydock home`}
      onClick={(event) => void leaveTo(HOME, event)}
    >
      {content}
    </a>
  );
}
