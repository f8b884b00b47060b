/** The surroundings of a live board: the nodes' context menu, and the buttons beside its caption. */
import { Info, X } from 'lucide-react';
import type { MouseEvent, ReactNode } from 'react';
import type { Protocol } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import { nodeNamed } from '../../../model/index.ts';
import { canMove } from '../../lab-state/swarm-moves.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { select } from '../../state/page-store.ts';
import { stepToMessage } from '../../state/stepping.ts';
import { openMenu } from '../menu/menu-store.ts';
import { VIEWS } from '../navigation/table.ts';
import './protocol.css';

function openNodeMenu(event: MouseEvent): void {
  const node = (event.target as Element).closest('[data-node]')?.getAttribute('data-node');
  if (node && nodeNamed(currentModel(), node)) openMenu(event, { kind: 'node', node });
}

export function ProtocolView({ protocol, children }: { protocol: Protocol; children: ReactNode }) {
  return (
    <div
      className={`protocol ${protocol}`}
      role="region"
      aria-label={VIEWS[protocol].title}
      onContextMenu={openNodeMenu}
    >
      {children}
    </div>
  );
}

export function ProtocolTools({
  protocol,
  isViolated,
}: {
  protocol: Protocol;
  isViolated?: boolean;
}) {
  const details = protocol === 'raft' ? t`Raft details` : t`Gossip details`;
  return (
    <>
      {canMove() && (
        <button
          type="button"
          title={t`Pause at the next message, to read, drop or delay it`}
          onClick={() => void stepToMessage(protocol)}
        >
          {t`Next message`}
        </button>
      )}
      <button
        type="button"
        aria-label={details}
        title={isViolated ? t`A property is violated` : details}
        onClick={() => select({ kind: 'protocol', protocol })}
      >
        {isViolated ? (
          <X size="1.2em" color="var(--vermilion)" aria-hidden />
        ) : (
          <Info size="1.2em" aria-hidden />
        )}
        <span>{t`Details`}</span>
      </button>
    </>
  );
}
