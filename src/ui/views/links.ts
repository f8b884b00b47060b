/** Names that open a view or a part of one: bold words in labs, and a lab's `view` setting. */
import { setView } from '../state/page-store';
import { viewList, type ViewName } from './table';

interface ViewLink {
  readonly view: ViewName;
  readonly open: () => void;
}

export const VIEW_LINKS: ReadonlyMap<string, ViewLink> = new Map(
  viewList.flatMap(([view, { title, formerTitle = title, parts = {} }]) =>
    Object.entries({ [title]: undefined, [formerTitle]: undefined, ...parts }).map(
      ([name, showPart]) => {
        const open = () => {
          setView(view);
          showPart?.();
        };
        return [name, { view, open }] as const;
      },
    ),
  ),
);

/** Opens the view with this name, in any case. Does nothing if there is none. */
export function openView(name: string): void {
  const wanted = name.toLowerCase();
  [...VIEW_LINKS].find(([known]) => known.toLowerCase() === wanted)?.[1].open();
}
