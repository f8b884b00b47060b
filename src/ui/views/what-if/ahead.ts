/** The cluster of a demo's what-if or a lab's experiment, set up before its dialog opens. */
import type { Demo } from '../../../host/index.ts';
import type { Lab } from '../../../labs/index.ts';
import { demoSource, experimentSource, type Source } from './sources.ts';

const prepared = new Map<Demo | Lab, () => Source>();

export const sourceFor = (subject: Demo | Lab): Source =>
  prepared.get(subject)?.() ??
  ('beats' in subject ? demoSource(subject) : experimentSource(subject));

/** The returned function discards the cluster, as soon as no dialog uses it. */
export function prepareWhatIf(subject: Demo | Lab): () => void {
  const source = sourceFor(subject);
  // If the setup fails, the dialog tries again and shows the error.
  source.use(() => Promise.resolve()).catch(() => undefined);
  let users = 1;
  const close = () => void (--users === 0 && source.close());
  prepared.set(subject, () => {
    users++;
    return { ...source, close };
  });
  return () => {
    prepared.delete(subject);
    close();
  };
}
