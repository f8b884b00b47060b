/** The inspector: details of the selected object, beside the canvas. */
import { X } from 'lucide-react';
import { useEffect } from 'react';
import { t } from '../../../i18n/index.ts';
import { select, usePage } from '../../state/page-store.ts';
import { GossipDetails } from '../gossip/GossipDetails.tsx';
import { RaftDetails } from '../raft/RaftDetails.tsx';
import { CauseFacts } from './CauseFacts.tsx';
import { FlightFacts } from './FlightFacts.tsx';
import './inspector.css';
import { LinkFacts } from './LinkFacts.tsx';
import { NodeFacts } from './NodeFacts.tsx';
import { ObjectFacts } from './ObjectFacts.tsx';
import { ResourceFacts } from './ResourceFacts.tsx';
import { ServiceFacts } from './ServiceFacts.tsx';
import { TaskFacts } from './TaskFacts.tsx';

// untranslated: a CSS selector
const USES_ESCAPE =
  'dialog, [role="dialog"], [role="menu"], input, textarea, select, [contenteditable], .web';

/** A click on an object or a tab leaves the focus outside the inspector. */
function closeOnEscape({ key, target, defaultPrevented }: KeyboardEvent): void {
  if (key === 'Escape' && !defaultPrevented && !(target as Element).closest(USES_ESCAPE))
    select(undefined);
}

/** A protocol's details belong to its view. */
const closeWithView = () =>
  usePage.subscribe(({ view, selection }, before) => {
    if (view !== before.view && selection?.kind === 'protocol' && view !== selection.protocol)
      select(undefined);
  });

export function Inspector() {
  useEffect(closeWithView, []);
  useEffect(() => {
    addEventListener('keydown', closeOnEscape);
    return () => removeEventListener('keydown', closeOnEscape);
  }, []);
  const selection = usePage((s) => s.selection);
  if (!selection) return null;
  return (
    <aside
      className="inspector"
      aria-label={t`Inspector`}
      tabIndex={0}
      onKeyDown={(event) => event.key === 'Escape' && select(undefined)}
    >
      <button
        type="button"
        className="inspector-close"
        aria-label={t`Close the inspector`}
        onClick={() => select(undefined)}
      >
        <X size={14} aria-hidden />
      </button>
      {selection.kind === 'node' && <NodeFacts name={selection.node} />}
      {'node' in selection && 'id' in selection && <ObjectFacts selection={selection} />}
      {selection.kind === 'task' && <TaskFacts id={selection.task} />}
      {selection.kind === 'service' && <ServiceFacts id={selection.service} />}
      {selection.kind === 'resource' && <ResourceFacts {...selection} />}
      {selection.kind === 'cause' && <CauseFacts id={selection.id} />}
      {selection.kind === 'flight' && <FlightFacts flight={selection.flight} />}
      {selection.kind === 'protocol' &&
        (selection.protocol === 'raft' ? <RaftDetails /> : <GossipDetails />)}
      {selection.kind === 'link' && <LinkFacts from={selection.from} to={selection.to} />}
    </aside>
  );
}
