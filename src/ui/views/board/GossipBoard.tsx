/** The drawing of gossip: the nodes as they really are, with their messages, and who believes what. */
import { use, type MouseEvent, type ReactNode } from 'react';
import { inContext, t } from '../../../i18n/index.ts';
import { firstFitting, textEms } from '../../kit/measure-text.ts';
import { stateWord } from '../words/terms.ts';
import type { Belief, Board, GossipNode } from './board.ts';
import { CardContext } from './Card.tsx';
import { Frame, type Table } from './Frame.tsx';
import { moveInTable } from './grid-keys.ts';
import { BELIEFS } from './words.ts';

const SYMBOLS: Readonly<Record<Belief, string>> = {
  alive: '✓',
  suspect: '?',
  dead: '✕',
  left: '–',
  unknown: '',
};

const MAX_SHOWN = 12;

/** In a larger cluster, the table has the first nodes, and some of those that have failed or are doubted. */
function sampleOf(nodes: readonly GossipNode[]): readonly GossipNode[] {
  const isDoubted = ({ name, truth }: GossipNode) =>
    truth !== 'running' || nodes[0]!.beliefs[name]?.state !== 'alive';
  const doubted = nodes
    .slice(1)
    .filter(isDoubted)
    .slice(0, MAX_SHOWN / 2);
  const chosen = [...new Set([...doubted, ...nodes])].slice(0, MAX_SHOWN);
  return nodes.filter((node) => chosen.includes(node));
}

function truthWord(truth: GossipNode['truth']): string {
  if (truth === 'deleted') return inContext('node')`deleted`;
  return truth === 'running' ? '' : truth === 'stopped' ? t`stopped` : stateWord(truth);
}

interface Props {
  readonly board: Board<GossipNode>;
  readonly children?: ReactNode;
}

export function GossipBoard({ board, children }: Props) {
  const faces = board.nodes.map((node) => ({
    ...node,
    role: node.truth,
    word: truthWord(node.truth),
    small: [],
  }));
  const nodes = sampleOf(board.nodes);
  const table: Table = {
    rows: nodes.length,
    head: 3.1,
    width: Math.max(16, Math.min(38, (board.still ? 4.5 : 9) + 5 * nodes.length)),
    draw: (width, height) => <Beliefs board={board} nodes={nodes} width={width} height={height} />,
  };
  return (
    <Frame kind="gossip" board={board} faces={faces} table={board.hidesTable ? undefined : table}>
      {children}
    </Frame>
  );
}

interface BeliefsProps extends Pick<Props, 'board'>, Record<'width' | 'height', number> {
  readonly nodes: readonly GossipNode[];
}

function Beliefs({ board, nodes, width, height }: BeliefsProps) {
  const { still } = board;
  const total = board.nodes.length;
  const isRoomy = !still && width >= 8.5 + 4.6 * nodes.length;
  const nameWidth = isRoomy ? 8.5 : 4.5;
  const cell = { width: (width - nameWidth) / nodes.length - 0.3, height: height - 0.3 };
  return (
    <>
      <p className="board-title">
        <b>{still ? t`Beliefs` : t`Who believes what`}</b>
        {nodes.length === total && nodes.some(({ probes }) => probes) && (
          <span data-state="probed">{t`pinged`}</span>
        )}
        {nodes.length < total && <span>{`${nodes.length}/${total}`}</span>}
      </p>
      <table className="board-beliefs" aria-label={t`Who believes what`} onKeyDown={moveInTable}>
        <thead>
          <tr>
            <td />
            {nodes.map(({ name }) => (
              <th key={name} scope="col" translate="no" aria-label={name}>
                {firstFitting([name, name.replace(/^node/, '')], cell.width + 0.2)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {nodes.map((viewer, row) => (
            <tr
              key={viewer.name}
              data-running={viewer.truth === 'running'}
              style={{ height: `${height}em` }}
            >
              <th scope="row" style={{ width: `${nameWidth}em` }}>
                {firstFitting([t`${viewer.name} believes`, viewer.name], nameWidth)}
              </th>
              {nodes.map((about, column) => (
                <td key={about.name}>
                  {about !== viewer && (
                    <Cell
                      {...cell}
                      viewer={viewer}
                      about={about}
                      isStill={!!still}
                      isTabStop={row === 0 && column === 1}
                    />
                  )}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}

type CellProps = Record<'viewer' | 'about', GossipNode> &
  Record<'width' | 'height', number> &
  Record<'isStill' | 'isTabStop', boolean>;

function Cell({
  viewer,
  about: { name: about, truth },
  width,
  height,
  isStill,
  isTabStop,
}: CellProps) {
  const open = use(CardContext);
  const belief = viewer.beliefs[about];
  const state = belief?.state ?? 'unknown';
  const status = BELIEFS[state];
  const hasWord =
    state !== 'unknown' && textEms(status) < width - 0.4 && !(isStill && state === 'alive');
  const look = {
    className: 'board-belief',
    'data-belief': `${viewer.name}:${about}`,
    'data-state': state,
    'data-probed': viewer.probes === about,
    style: { width: `${width}em`, height: `${height}em` },
    children: hasWord ? status : SYMBOLS[state],
  };
  if (isStill) return <span {...look} />;
  const title = t`${viewer.name} lists ${about} as ${status}.`;
  const show = ({ currentTarget }: MouseEvent) => {
    const fact = truth === 'running' ? t`${about} is running.` : t`${about} isn’t running.`;
    open(currentTarget, { title, detail: `${belief?.detail ?? ''} ${fact}`, actions: [] });
  };
  return (
    <button
      {...look}
      type="button"
      tabIndex={isTabStop ? 0 : -1}
      title={title}
      aria-label={title}
      onClick={show}
    />
  );
}
