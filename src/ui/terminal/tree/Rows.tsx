/** The tree's rows. Only those in view are drawn, so a folder can have thousands of files. */
import {
  buildProxiedInstance,
  hotkeysCoreFeature,
  syncDataLoaderFeature,
  type ItemInstance,
  type TreeInstance,
} from '@headless-tree/core';
import { defaultRangeExtractor, useVirtualizer } from '@tanstack/react-virtual';
import { ChevronRight, Ellipsis } from 'lucide-react';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { CSSProperties, Dispatch, KeyboardEvent, MouseEvent, SetStateAction } from 'react';
import { t } from '../../../i18n/index.ts';
import { Menu } from '../../kit/controls/Menu.tsx';
import { hasTouch } from '../bars.ts';
import { mayTakeKeyboard } from '../editor/editor-focus.ts';
import { nameOf, pathIn } from '../editor/project.ts';
import { ignoredIn, withoutSlash, type Listings } from './listing.ts';
import { entryActions, type TreeControl } from './tree-actions.ts';
import { useTree } from './use-tree.ts';

interface Props {
  readonly control: TreeControl;
  readonly listings: Listings;
  /** The path of the editor's active file. */
  readonly active: string | undefined;
  readonly expanded: string[];
  readonly setExpanded: Dispatch<SetStateAction<string[]>>;
}

type Item = ItemInstance<string>;

/** -1 for an item that isn't listed. */
const indexIn = (tree: TreeInstance<string>, id: string | null | undefined) =>
  id ? (tree.getItemInstance(id).getItemMeta()?.index ?? -1) : -1;

/** An item's ID is its path, with a slash at the end of a folder's. */
function useRows({ control: { root, open }, listings, expanded, setExpanded }: Props) {
  const scroller = useRef<HTMLDivElement>(null);
  const tree = useTree<string>({
    rootItemId: root.path,
    state: { expandedItems: expanded },
    setExpandedItems: setExpanded,
    getItemName: (item) => nameOf(withoutSlash(item.getId())),
    isItemFolder: (item) => item.getId().endsWith('/'),
    dataLoader: {
      getItem: (id) => id,
      getChildren: (id) => {
        const folder = withoutSlash(id);
        return listings.get(folder)?.names.map((name) => pathIn(folder, name)) ?? [];
      },
    },
    onPrimaryAction: (item) => item.isFolder() || open(item.getId()),
    scrollToItem: (item) => rows.scrollToIndex(item.getItemMeta().index),
    // Otherwise each of thousands of items gets its own copy of every method.
    instanceBuilder: buildProxiedInstance,
    features: [syncDataLoaderFeature, hotkeysCoreFeature],
  });
  useLayoutEffect(() => tree.rebuildTree(), [tree, listings]);
  const items = tree.getItems();
  const tabStop = Math.max(0, indexIn(tree, tree.getState().focusedItem));
  const rowPx = hasTouch() ? 36 : 24;
  // oxlint-disable-next-line react/incompatible-library -- Nothing that it returns is memoized.
  const rows = useVirtualizer({
    count: items.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => rowPx,
    overscan: 12,
    // The row with the keyboard focus stays, however far it is scrolled away.
    rangeExtractor: (range) =>
      [...new Set([...defaultRangeExtractor(range), tabStop])].sort((a, b) => a - b),
  });
  return { tree, items, rows, tabStop, scroller };
}

/** Scrolls to the active file once it is listed. Without one, the tree may take the keyboard. */
function useReveal(
  active: string | undefined,
  tree: TreeInstance<string>,
  scrollTo: (index: number) => void,
): void {
  const shown = tree.getItems()[indexIn(tree, active)];
  const isListed = shown !== undefined;
  const hasItems = tree.getItems().length > 0;
  useEffect(() => {
    shown?.setFocused();
    if (shown) scrollTo(shown.getItemMeta().index);
    else if (hasItems && active === undefined && mayTakeKeyboard()) tree.updateDomFocus();
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- Other changes leave the tree where the user put it.
  }, [active, isListed, hasItems]);
}

export function Rows(props: Props) {
  const { control, listings, active } = props;
  const { tree, items, rows, tabStop, scroller } = useRows(props);
  const isIgnored = useMemo(() => ignoredIn(listings), [listings]);
  const [menu, setMenu] = useState<{
    readonly item: Item;
    readonly x: number;
    readonly y: number;
  }>();
  useReveal(active, tree, (index) => rows.scrollToIndex(index));
  const openMenu = (item: Item, event: MouseEvent) => {
    event.preventDefault();
    event.stopPropagation();
    item.setFocused();
    setMenu({ item, x: event.clientX, y: event.clientY });
  };
  return (
    <div className="file-rows" ref={scroller} data-scrolls>
      <div
        {...tree.getContainerProps(t`Files`)}
        hidden={items.length === 0}
        style={{ height: rows.getTotalSize() }}
        onKeyDown={(event) => handleKey(event, control, tree, tabStop)}
      >
        {rows.getVirtualItems().map(({ index, start, size }) => {
          const item = items[index]!;
          const id = item.getId();
          return (
            <button
              {...item.getProps()}
              key={id}
              type="button"
              translate="no"
              title={isIgnored(id) ? t`${item.getItemName()}, ignored by Git` : item.getItemName()}
              tabIndex={index === tabStop ? 0 : -1}
              aria-selected={id === active}
              data-ignored={isIgnored(id)}
              style={
                { top: start, height: size, '--level': item.getItemMeta().level } as CSSProperties
              }
              onContextMenu={(event) => openMenu(item, event)}
            >
              {item.isFolder() && <ChevronRight size={12} aria-hidden />}
              <span>{item.getItemName()}</span>
              <i aria-hidden onClick={(event) => openMenu(item, event)}>
                <Ellipsis size={14} />
              </i>
            </button>
          );
        })}
      </div>
      {menu && (
        <Menu
          label={menu.item.getItemName()}
          items={entryActions(control, menu.item.getId())}
          at={menu}
          onClose={() => setMenu(undefined)}
        />
      )}
    </div>
  );
}

/** The keys that the library doesn't know: those of the menu, and the first character of a name. */
function handleKey(
  event: KeyboardEvent,
  control: TreeControl,
  tree: TreeInstance<string>,
  focused: number,
): void {
  const items = tree.getItems();
  const action = entryActions(control, items[focused]!.getId()).find(({ shortcut }) =>
    shortcut?.matches(event),
  );
  const next = itemStartingWith(event, items, focused);
  if (action ?? next) event.preventDefault();
  action?.run();
  next?.setFocused();
  if (next) tree.updateDomFocus();
}

/** The next item whose name starts with the typed character. */
function itemStartingWith(
  { key, ctrlKey, metaKey, altKey }: KeyboardEvent,
  items: readonly Item[],
  from: number,
) {
  if (!/^\S$/u.test(key) || ctrlKey || metaKey || altKey) return undefined;
  return [...items.slice(from + 1), ...items.slice(0, from)].find((item) =>
    item.getItemName().toLowerCase().startsWith(key.toLowerCase()),
  );
}
