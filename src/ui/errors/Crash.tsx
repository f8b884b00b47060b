/** The notice for a node that crashed because of a bug in Drydock, with a button to restart it. */
import { t } from '../../i18n/index.ts';
import { nodeNamed } from '../../model/index.ts';
import { useModel } from '../state/cluster-store.ts';
import { chaos } from '../state/session.ts';
import './faults.css';

/** Sends the same input as powering on after a power cut. */
export function SwitchOn({ node }: { readonly node: string }) {
  return (
    <button
      type="button"
      className="switch-on nodrag"
      title={`chaos start ${node}`}
      onClick={(event) => {
        event.stopPropagation();
        void chaos(/* untranslated: a command */ `start ${node}`);
      }}
    >{t`Power on`}</button>
  );
}

/** Shown above the node's terminal. */
export function CrashNote({ node }: { readonly node: string }) {
  const isCrashed = useModel((model) => nodeNamed(model, node)?.crashed !== undefined);
  if (!isCrashed) return null;
  return (
    <div className="crash">
      <i aria-hidden />
      <p>
        {t`${node} crashed because of a bug in Drydock. Its disk is intact, and the other nodes are still running.`}
      </p>
      <SwitchOn node={node} />
    </div>
  );
}
