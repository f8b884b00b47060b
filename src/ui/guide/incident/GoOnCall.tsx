/** The button that starts a random incident. */
import { ArrowRight } from 'lucide-react';
import { drawIncident } from '../../../labs/index.ts';
import { realLimit } from '../../../labs/built-in/real-limits.ts';
import { currentLab, urlOption } from '../../lab-state/lab-store.ts';
import { currentMode } from '../../state/cluster.ts';
import './incident.css';
import { newSeed } from './resolve-on-call.ts';

function goOnCall(): void {
  const isSuitable = ({ id, variation }: ReturnType<typeof drawIncident>) =>
    id !== currentLab().id && !(currentMode() === 'real' && realLimit(id, variation));
  let seed = newSeed();
  while (!isSuitable(drawIncident(seed))) seed = newSeed();
  const query = new URLSearchParams({ oncall: seed });
  // These options choose where the cluster runs. The incident decides everything else.
  for (const name of ['host', 'of']) if (urlOption(name)) query.set(name, urlOption(name)!);
  location.assign(`?${query}`);
}

export function GoOnCall({ title, note }: { readonly title: string; readonly note?: string }) {
  return (
    <button type="button" className="go-on-call" onClick={goOnCall}>
      <strong>{title}</strong> <span>{note}</span>
      <ArrowRight size={16} aria-hidden />
    </button>
  );
}
