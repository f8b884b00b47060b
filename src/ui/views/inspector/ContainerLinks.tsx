/** The ways into a container: its logs, a shell, its processes and its layers. */
import { t } from '../../../i18n/index.ts';
import type { Action } from '../../kit/controls/action.ts';
import { setView } from '../../state/page-store.ts';
import { lookAtContainer } from '../layers/layers-store.ts';
import { looksAt } from '../menu/object-actions.ts';
import { showContainer } from '../processes/chosen.ts';

export function ContainerLinks({ node, id }: { readonly node: string; readonly id: string }) {
  const showLayers = () => {
    lookAtContainer(node, id);
    setView('layers');
  };
  const links: Action[] = [
    ...looksAt({ kind: 'container', node, id }),
    { label: t`Show processes`, run: () => showContainer(node, id) },
    { label: t`Show layers`, run: showLayers },
  ];
  return (
    <div className="inspector-actions inspector-links">
      {links.map(({ label, command, run }) => (
        <button key={label} type="button" title={command} onClick={() => run()}>
          {label}
        </button>
      ))}
    </div>
  );
}
