/** The divider between two panes. A double-click maximizes one pane, and another restores the layout. */
import { t } from '../../i18n/index.ts';
import { Separator } from 'react-resizable-panels';

interface Props {
  readonly onDoubleClick: () => void;
  readonly label: string;
  readonly className: string;
}

export function PaneSeparator({ label, ...attributes }: Props) {
  return (
    <Separator
      aria-label={label}
      title={t`Drag to resize. Double-click to maximize or restore.`}
      disableDoubleClick
      {...attributes}
    />
  );
}
