/** The view tabs and the More menu. */
import { ChevronDown } from 'lucide-react';
import { localized, t } from '../../i18n/index.ts';
import { MenuButton, type MenuItem } from '../kit/controls/Menu.tsx';
import { Tabs } from '../kit/controls/Tabs.tsx';
import { useHelp } from '../lab-state/allowed-help.ts';
import { currentMode } from '../state/cluster.ts';
import { useModel } from '../state/cluster-store.ts';
import { PAGE_ACTIONS } from '../state/page-actions.ts';
import { openWeb, paneOf, setView, usePage, type View } from '../state/page-store.ts';
import { useOffer } from '../state/screen-store.ts';
import { openPort } from '../terminal/web/open-link.ts';
import { firstAddress } from './first-address.ts';
import { setPart, useBeyond } from '../views/navigation/beyond-store.ts';
import { MORE_VIEWS, VIEWS } from '../views/navigation/table.ts';

const TABS = localized(() =>
  (['topology', 'app', 'raft', 'gossip', 'layers'] as const).map((id) => ({
    id,
    label: VIEWS[id].title,
  })),
);
const OTHERS: readonly View[] = ['services', 'request', 'compose', 'containers'];

/** The name of what the picture shows. */
export function useViewTitle(): string {
  const view = usePage((s) => s.view);
  const part = useBeyond((s) => s.part);
  return view === 'beyond' ? MORE_VIEWS.find(([id]) => id === part)![1] : VIEWS[view].title;
}

/** The More menu: the views that have no tab, including those that the lab leaves out. */
function moreItems(
  shown: View,
  shownPart: string,
  leftOut: readonly View[],
  isLimited: boolean,
): MenuItem[] {
  const views = [
    ...leftOut.map((view) => ({
      label: VIEWS[view].title,
      isChecked: view === shown,
      run: () => setView(view),
    })),
    ...MORE_VIEWS.map(([part, label], i) => ({
      label,
      isChecked: shown === 'beyond' && part === shownPart,
      startsGroup: i === 0,
      run: () => {
        setPart(part);
        setView('beyond');
      },
    })),
  ];
  return isLimited ? [...views, { ...PAGE_ACTIONS.showAll, startsGroup: true }] : views;
}

/** The built-in browser's address while it is a tab: that of its page, or else of a published port. */
function useBrowserTab(isOnePane: boolean): string | undefined {
  const web = usePage((s) => s.web);
  const node = usePage((s) => s.terminal);
  const first = useModel((model) => (isOnePane ? firstAddress(model, node) : undefined));
  return isOnePane && currentMode() === 'simulated' ? (web ?? first) : undefined;
}

function showBrowser(address: string): void {
  if (usePage.getState().web !== undefined) return openWeb(address);
  const { hostname, port } = new URL(address);
  openPort(hostname, Number(port || 80));
}

/** `isOnePane`: the tabs choose the one pane beside the editor. */
export function ViewBar({ isOnePane }: { readonly isOnePane: boolean }) {
  const view = usePage((s) => s.view);
  const part = useBeyond((s) => s.part);
  const shown = useViewTitle();
  const offer = useOffer();
  const isHidden = !useHelp('views');
  const hasCalls = useModel(({ calls }) => calls.exist);
  const hasSwarm = useModel(({ swarms }) => swarms.length > 0);
  const address = useBrowserTab(isOnePane);
  const isWeb = usePage((s) => isOnePane && paneOf(s) === 'web');
  const isBare = offer?.isCalm && view === 'topology' && offer.views.length < 2;
  if (address === undefined && (isHidden || isBare)) return null;
  const isUseful = (id: View) =>
    id === 'app' ? hasCalls : id === 'layers' || hasSwarm || !isOnePane;
  const isOffered = (id: View) => (offer ? offer.views.includes(id) : isUseful(id));
  const tabs = isHidden
    ? [{ id: view, label: t`Monitoring` }]
    : TABS.filter(({ id }) => id === view || id === 'topology' || isOffered(id));
  const leftOut = TABS.flatMap((tab) => (tabs.includes(tab) ? [] : tab.id));
  const isOther = !tabs.some(({ id }) => id === view);
  // A calm screen needs More only for a view of its step that has no tab.
  const hasMore =
    !isHidden &&
    (!offer?.isCalm || isOther || offer.views.some((one) => !tabs.some(({ id }) => id === one)));
  return (
    <div className="bar-views">
      <Tabs<View | 'web'>
        label={t`Views`}
        tabs={address === undefined ? tabs : [...tabs, { id: 'web', label: t`Browser` }]}
        selected={isWeb ? 'web' : view}
        onSelect={(id) => (id === 'web' ? showBrowser(address!) : setView(id))}
      />
      {hasMore && (
        <MenuButton
          className="tab-like"
          label={t`More views`}
          title={isOther ? shown : undefined}
          items={moreItems(view, part, [...OTHERS, ...leftOut], offer !== undefined)}
          aria-current={isOther && !isWeb}
        >
          <span>{isOther ? shown : t`More`}</span> <ChevronDown size={12} aria-hidden />
        </MenuButton>
      )}
    </div>
  );
}
