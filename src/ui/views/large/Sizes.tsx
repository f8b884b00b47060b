/** Links that start a large cluster, in the sizes that this device can hold. */
import { countOf } from '../words/terms.ts';
import { t } from '../../../i18n/index.ts';
import { Dialog } from '../../kit/controls/Dialog.tsx';
import { setSizes } from '../../state/page-store.ts';
import { memoryFor, refusalOf } from './capacity.ts';
import './large.css';

const SIZES = [100, 300, 1000, 2000];

/** `search` has the URL options to keep. */
export function Sizes({ search = '' }: { readonly search?: string }) {
  const addressOf = (nodes: number) => {
    const kept = Object.fromEntries(new URLSearchParams(search));
    return `?${new URLSearchParams({ managers: '3', ...kept, nodes: String(nodes) })}`;
  };
  return (
    <ul className="large-sizes">
      {SIZES.map((nodes) => (
        <li key={nodes}>
          <a href={refusalOf(nodes) ? undefined : addressOf(nodes)}>
            <b>{countOf(nodes, 'node')}</b>{' '}
            {refusalOf(nodes)
              ? t`too large for this device`
              : t`about ${memoryFor(nodes)} of memory`}
          </a>
        </li>
      ))}
    </ul>
  );
}

export function SizesDialog() {
  return (
    <Dialog
      title={t`Start a large cluster`}
      className="large-dialog"
      isModal
      onClose={() => setSizes(false)}
    >
      <p>{t`The nodes start as one swarm with three managers. Each has its own Docker engine and terminal. Your current run stays in My runs.`}</p>
      <Sizes />
    </Dialog>
  );
}
