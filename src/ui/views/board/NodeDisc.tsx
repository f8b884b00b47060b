/** A node on a board: its name inside its timer, with its note and buttons beside it. */
import { AlarmClock, Check, X } from 'lucide-react';
import { use, type MouseEvent } from 'react';
import { firstFitting, textEms } from '../../kit/measure-text.ts';
import { Arc } from '../marks/Dial.tsx';
import type { BoardAction, BoardNode } from './board.ts';
import { CardContext } from './Card.tsx';
import { clamp, styleOf } from './geometry.ts';
import type { Layout, Place } from './layout.ts';

export interface Face extends BoardNode {
  readonly role: string;
  /** The role in words. */
  readonly word: string;
  /** A line below the role, longest form first. */
  readonly small: readonly string[];
  readonly votes?: number | undefined;
}

interface Props {
  readonly face: Face;
  readonly place: Place;
  readonly layout: Layout;
  readonly isLit: boolean;
}

const titleOf = ({ label, command }: BoardAction) => (command ? `${label}: ${command}` : label);

/** A long button goes last, so that the short ones can share a row. */
const isLong = ({ label }: BoardAction) => Number(textEms(label) > 6);

export function NodeDisc({ face, place: { node, aside, align, isLeft }, layout, isLit }: Props) {
  const open = use(CardContext);
  const { name, role, word, notes = [], timer, actions = [] } = face;
  const isDisc = layout.shape === 'disc';
  const small = isDisc ? face.small.find((text) => textEms(text) < node.width * 0.8) : undefined;
  const hasWord = isDisc && textEms(word) < node.width - 0.5 && (node.width > 5.5 || !small);
  const lines = hasWord || word === '' ? notes : [...notes.map((note) => `${word}, ${note}`), word];
  const note = firstFitting(lines, aside.width);
  const detail = [face.small[0], word, notes[0]].filter(Boolean).join(', ');
  const menu = face.menu ?? (actions.length > 0 ? () => actions : undefined);
  const show = ({ currentTarget }: MouseEvent) =>
    open(currentTarget, { title: name, detail, actions: menu!() });
  const Disc = menu ? 'button' : 'div';
  const nameSize = isDisc ? clamp(1, (node.width * 0.62) / textEms(name), node.width / 5) : 1;
  return (
    <div className="board-node" data-node={name} data-troubled={face.isTroubled}>
      <div className="board-place" data-left={isLeft} style={styleOf(node)}>
        <Disc
          className="board-disc"
          data-object={`node:${name}`}
          data-role={role}
          data-lit={isLit}
          aria-label={detail ? `${name}, ${detail}` : name}
          {...(menu ? { 'aria-haspopup': 'dialog', onClick: show } : { role: 'img' })}
        >
          {layout.shape !== 'dot' && (
            <b translate="no" style={{ fontSize: `${nameSize}em` }}>
              {firstFitting([name], node.width)}
            </b>
          )}
          {hasWord && word !== '' && <strong>{word}</strong>}
          {small && <span>{small}</span>}
          {isDisc && timer && (
            <svg className="board-timer" viewBox="-50 -50 100 100" aria-hidden>
              <Arc r={48} part={timer.elapsed} width={7} />
            </svg>
          )}
        </Disc>
        <Badge face={face} hasRoom={layout.crown > 0} />
        {isDisc && timer?.fire && <Fire name={name} action={timer.fire} />}
      </div>
      {aside.height > 0 && (
        <div className="board-aside" data-align={align} style={styleOf(aside)}>
          {(note !== '' || align === 'center') && <p>{note}</p>}
          {actions
            .toSorted((a, b) => isLong(a) - isLong(b))
            .map((action) => (
              <button
                key={action.label}
                type="button"
                title={action.command ?? name}
                data-hinted={action.isHinted}
                onClick={action.run}
              >
                {action.label}
              </button>
            ))}
        </div>
      )}
    </div>
  );
}

/** React skips an element that it has rendered before. */
const ALARM = <AlarmClock size="1.15em" aria-hidden />;

function Fire({ name, action }: { readonly name: string; readonly action: BoardAction }) {
  return (
    <button
      type="button"
      className="board-fire"
      title={titleOf(action)}
      aria-label={`${name}: ${action.label}`}
      data-hinted={action.isHinted}
      onClick={action.run}
    >
      {ALARM}
    </button>
  );
}

/** A leader's crown, a candidate's votes, or the cross of a node that is powered off or deleted. */
function Badge({ face: { role, votes = 0 }, hasRoom }: { face: Face; hasRoom: boolean }) {
  if (role === 'off' || role === 'deleted')
    return <X className="board-off" strokeWidth={4} aria-hidden />;
  if (!hasRoom) return null;
  return (
    <span className="board-badge" aria-hidden>
      {role === 'leader' ? (
        <svg className="board-crown" viewBox="0 0 30 24">
          <path d="M3 21 0 4l9 7 6-11 6 11 9-7-3 17z" />
        </svg>
      ) : (
        Array.from({ length: votes }, (_, i) => <Check key={i} strokeWidth={4} />)
      )}
    </span>
  );
}
