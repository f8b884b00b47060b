/** The row above the picture: view tabs, the More menu and the Overview's focus. */
import { ChevronDown } from 'lucide-react';
import { MenuButton } from '../controls/Menu';
import { Tabs } from '../controls/Tabs';
import { setView, usePage, type View } from '../state/page-store';
import { setPart, useBeyond } from '../views/beyond/beyond-store';
import { MORE_VIEWS, VIEWS } from '../views/table';

const TABS = (['topology', 'raft', 'gossip', 'layers', 'containers'] as const).map((id) => ({
  id,
  label: VIEWS[id].title,
}));
const FOCUSES: readonly View[] = ['topology', 'services', 'request', 'compose'];

/** The name of what the picture shows. */
export function useViewTitle(): string {
  const view = usePage((s) => s.view);
  const part = useBeyond((s) => s.part);
  return view === 'beyond' ? MORE_VIEWS.find(([id]) => id === part)![1] : VIEWS[view].title;
}

export function ViewBar() {
  const view = usePage((s) => s.view);
  const shown = useViewTitle();
  const isOverview = FOCUSES.includes(view);
  const more = MORE_VIEWS.map(([part, label]) => ({
    label,
    isChecked: label === shown,
    run: () => {
      setPart(part);
      setView('beyond');
    },
  }));
  return (
    <div className="canvas-views">
      <Tabs<View>
        label="Views"
        tabs={TABS}
        selected={isOverview ? 'topology' : view}
        onSelect={setView}
      />
      <MenuButton
        className="tab-like"
        label="More views"
        items={more}
        aria-current={view === 'beyond'}
      >
        More <ChevronDown size={12} aria-hidden />
      </MenuButton>
      {view === 'beyond' && <span className="canvas-title">{shown}</span>}
      {isOverview && (
        <div className="canvas-focus" role="group" aria-label="Focus">
          <span aria-hidden>Focus</span>
          {FOCUSES.map((focus) => (
            <button
              key={focus}
              type="button"
              className="tab-like"
              aria-pressed={focus === view}
              onClick={() => setView(focus === view ? 'topology' : focus)}
            >
              {focus === 'topology' ? 'None' : VIEWS[focus].title}
            </button>
          ))}
        </div>
      )}
    </div>
  );
}
