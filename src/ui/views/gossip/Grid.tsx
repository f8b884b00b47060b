/** Who believes what about whom: a row for each machine's own view, a column for each machine seen. */
import { useRef, useState, type KeyboardEvent } from 'react';
import type { NodeState } from '../../../host';
import { opinionOf, sentence, shortWords, type Opinion } from './belief';
import { Glyph } from './Glyph';
import { SelfDoubt } from './SelfDoubt';
import type { Beliefs } from './use-beliefs';

/** Up to so many columns have words in their cells, or at least a few letters. */
const WORDS_MAX = 4;
export const LETTERS_MAX = 7;
type Density = 'words' | 'letters' | 'signs';

interface Props {
  readonly nodes: readonly NodeState[];
  readonly beliefs: Beliefs;
  readonly now: number;
  readonly nameAt: (address: string) => string;
}

export function Grid({ nodes, beliefs, now, nameAt }: Props) {
  const [cursor, setCursor] = useState<readonly [number, number]>([0, 0]);
  const table = useRef<HTMLTableElement>(null);
  const { length: count } = nodes;
  const room: Density = count <= WORDS_MAX ? 'words' : count <= LETTERS_MAX ? 'letters' : 'signs';
  const [row, column] = cursor;
  const viewer = beliefs[nodes[row]?.name ?? ''];
  const seen = nodes[column];
  const told =
    viewer && seen
      ? sentence(nodes[row]!.name, seen.name, opinionOf(viewer, seen.address), now, nameAt)
      : 'This machine has no gossip: it is off, or in no swarm.';
  const move = (event: KeyboardEvent) => {
    const step = STEPS[event.key];
    if (!step) return;
    event.preventDefault();
    const at = [clamp(row + step[0], nodes.length), clamp(column + step[1], nodes.length)] as const;
    setCursor(at);
    table.current?.querySelector<HTMLElement>(`[data-at="${at.join()}"]`)?.focus();
  };
  return (
    <div className="beliefs">
      <table ref={table} role="grid" aria-label="Who believes what about whom" data-room={room}>
        <Heads nodes={nodes} room={room} />
        <tbody onKeyDown={move}>
          {nodes.map((node, y) => {
            const view = beliefs[node.name];
            return (
              <tr key={node.name} data-off={view === undefined}>
                <th scope="row">{node.name}</th>
                {nodes.map((about, x) => {
                  const probed = view?.probe?.address === about.address ? view.probe.outcome : '';
                  return (
                    <td
                      key={about.name}
                      data-at={`${y},${x}`}
                      data-probed={probed}
                      tabIndex={y === row && x === column ? 0 : -1}
                      onFocus={() => setCursor([y, x])}
                      onMouseEnter={() => setCursor([y, x])}
                    >
                      {view && (
                        <Cell opinion={opinionOf(view, about.address)} now={now} room={room} />
                      )}
                    </td>
                  );
                })}
                <td className="beliefs-probe">{view && probeWords(view, nameAt)}</td>
                <td>{view && <SelfDoubt score={view.awareness} />}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
      <p className="beliefs-told">{told}</p>
    </div>
  );
}

function Heads({ nodes, room }: { readonly nodes: readonly NodeState[]; readonly room: Density }) {
  return (
    <thead>
      <tr>
        <td />
        {nodes.map(({ name }) => (
          <th key={name} scope="col" title={name}>
            {room !== 'signs' ? name : <abbr title={name}>{name.replace(/^node/, '')}</abbr>}
          </th>
        ))}
        <th scope="col" className="beliefs-probe">
          last probe
        </th>
        <th scope="col" title="Lifeguard: who may be slow itself gives the others more time">
          self-doubt
        </th>
      </tr>
    </thead>
  );
}

const STEPS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

function clamp(value: number, length: number): number {
  return Math.min(length - 1, Math.max(0, value));
}

function Cell({ opinion, now, room }: { opinion: Opinion; now: number; room: Density }) {
  const { belief } = opinion;
  const words = shortWords(opinion, now, room === 'letters');
  const shown = belief !== undefined && opinion.standing !== 'unknown';
  return (
    <span className="belief" data-standing={opinion.standing}>
      <Glyph opinion={opinion} now={now} />
      <span className={room === 'signs' ? 'visually-hidden' : 'belief-words'}>{words}</span>
      {room !== 'signs' && shown && <small title="Incarnation">{belief.incarnation}</small>}
    </span>
  );
}

function probeWords(view: Beliefs[string], nameAt: (address: string) => string): string {
  const { probe } = view;
  if (!probe) return 'none yet';
  const name = nameAt(probe.address);
  if (probe.outcome === 'answered') return `${name} answered`;
  if (probe.outcome === 'failed') return `${name} silent`;
  const { helpers } = probe;
  return helpers.length === 0 ? `${name} ...` : `${name}, by ${helpers.map(nameAt).join(', ')}`;
}
