/** A standalone container on a node's card. */
import type { ContainerSummary } from '../../../api';
import { select } from '../../state/page-store';
import { containerName } from '../../state/words';

interface Props {
  readonly node: string;
  readonly container: ContainerSummary;
}

export function ContainerChip({ node, container: { Id, Names, State } }: Props) {
  const name = containerName(Names[0]);
  const disc =
    State === 'running' ? State : /paused|restarting/.test(State) ? 'pending' : 'stopped';
  return (
    <li data-disc={disc} style={{ borderColor: 'var(--line-strong)' }}>
      <button
        type="button"
        className="nodrag"
        data-object={`container:${name}`}
        aria-label={`container ${name}, ${State}`}
        title={`${name}: ${State}`}
        onClick={(event) => {
          event.stopPropagation();
          select({ kind: 'container', node, id: Id });
        }}
      >
        <i aria-hidden />
        <b>
          <span data-part="name">{name}</span>
        </b>
      </button>
    </li>
  );
}
