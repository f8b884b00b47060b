/** The mark of an active fault: its icon and a few words. A click opens a menu that starts with its repair. */
import type { CSSProperties, MouseEvent } from 'react';
import type { ActiveFault } from '../../../api/index.ts';
import type { Selection } from '../../state/page-store.ts';
import { openMenu } from '../menu/menu-store.ts';
import { placedFaultText } from '../words/fault-words.ts';
import { FAULT_LOOKS } from './fault-icons.ts';
import './faults.css';

interface Props {
  /** The faults that the mark stands for. It has the icon of the first one, and its repair ends all of them. */
  readonly faults: readonly ActiveFault[];
  /** Without it, the words are only the mark's name and tooltip. */
  readonly text?: string | undefined;
  /** The object whose actions follow the repair. */
  readonly target?: Selection;
  readonly className?: string;
  readonly style?: CSSProperties;
  /** Another mark of the same fault has the words, and takes the keyboard's focus. */
  readonly isEcho?: boolean;
}

function targetOf({ place }: ActiveFault): Selection {
  if (place.kind === 'node') return { kind: 'node', node: place.node };
  const isOneLink = place.kind === 'links' && place.from.length + place.to.length === 2;
  return isOneLink ? { kind: 'link', from: place.from[0]!, to: place.to[0]! } : undefined;
}

export function FaultMark({ faults, text, target, className = '', style, isEcho }: Props) {
  const { kind } = faults[0]!.detail;
  const [Icon, tone] = FAULT_LOOKS[kind];
  const label = faults.map(placedFaultText).join('; ');
  const open = (event: MouseEvent) => openMenu(event, target ?? targetOf(faults[0]!), faults);
  return (
    <button
      type="button"
      className={`fault-mark nopan ${className}`}
      style={style}
      data-object={`fault:${kind}`}
      data-tone={tone}
      aria-label={label}
      aria-haspopup="menu"
      aria-hidden={isEcho}
      tabIndex={isEcho ? -1 : undefined}
      title={label}
      onClick={open}
      onContextMenu={open}
    >
      <Icon size={14} strokeWidth={2.25} aria-hidden />
      {text && <span>{text}</span>}
    </button>
  );
}
