/** A line between two parts of the page. A double click gives one of them the room, the next one gives it back. */
import { useRef, type RefObject } from 'react';
import { Separator, type GroupImperativeHandle, type Layout } from 'react-resizable-panels';

interface Props {
  readonly group: RefObject<GroupImperativeHandle | null>;
  /** Id of the panel that gets the room; the others keep their least. */
  readonly winner: string;
  readonly label: string;
  readonly className: string;
}

export function PaneSeparator({ group, winner, label, className }: Props) {
  const before = useRef<Layout>(undefined);
  const turn = () => {
    const handle = group.current!;
    const layout = handle.getLayout();
    const panels = Object.keys(layout);
    const isEnlarged = before.current && panels.every((id) => id in before.current!);
    const enlarged = Object.fromEntries(panels.map((id) => [id, id === winner ? 100 : 0]));
    handle.setLayout(isEnlarged ? before.current! : enlarged);
    before.current = isEnlarged ? undefined : layout;
  };
  return (
    <Separator
      className={className}
      aria-label={label}
      title="Double-click: room for one side, and back"
      disableDoubleClick
      onDoubleClick={turn}
    />
  );
}
