/** A scene's managers on the Raft board, with as few words as a slide allows. */
import { form, plural, t } from '../../../i18n/index.ts';
import { entryNames, majorityOf, type Scene, type SceneNode } from '../../../model/index.ts';
import type { Board, BoardEntry, BoardLink, BoardSide, RaftNode } from '../board/board.ts';
import { RaftBoard } from '../board/RaftBoard.tsx';
import { noteText, quorumText } from './note-words.ts';

interface Props {
  readonly scene: Scene;
  readonly highlight: string;
  readonly still: Board<RaftNode>['still'];
}

/** A follower's wait is labeled from this many missed heartbeats. */
const LONG_WAIT = 3;

export function RaftScene({ scene, highlight, still }: Props) {
  const all = scene.partitions.flat();
  const isFew = all.filter(({ role }) => role !== 'worker' && role !== '').length <= 3;
  const nodes = all.map((node) => nodeOf(node, isFew, highlight === `node:${node.name}`));
  const links = linksOf(scene);
  const isMarked = ({ from, to, state }: BoardLink) =>
    [`link:${from}`, `link:${to}`].includes(highlight)
      ? state !== 'working'
      : highlight === 'link:all' && (state === 'cut' || state === 'one-way');
  const board = {
    nodes,
    messages: [],
    sides: scene.partitions.map((_, at) => sideOf(scene, at, highlight)),
    links,
    lit: highlight.startsWith('link:')
      ? links.filter(isMarked).map(({ object }) => object!)
      : [highlight],
    hidesTable: !highlight.startsWith('entry:') && nodes.every(({ log }) => log.length === 0),
    still,
  };
  return (
    <RaftBoard board={board}>
      {scene.network && (
        <b className="scene-network" data-object="link:all" data-lit={highlight === 'link:all'}>
          {noteText(scene.network)}
        </b>
      )}
    </RaftBoard>
  );
}

const ROLES = { manager: 'stopped', '': 'worker' } as const;

function nodeOf(node: SceneNode, isFew: boolean, isLit: boolean): RaftNode {
  const { name, role, power, note, term = 0, timer = 0, waited = 0 } = node;
  const fault = node.isSilent ? t`silent` : '';
  const trouble = [note?.kind === 'down' ? '' : noteText(note), fault].filter(Boolean).join(', ');
  const text = trouble || (isLit && waited >= LONG_WAIT ? t`waited ${waited}s` : '');
  const hasTerm = power !== 'off' && !fault && (isFew || role === 'leader' || role === 'candidate');
  return {
    name,
    role: power !== 'on' ? power : role === 'manager' || role === '' ? ROLES[role] : role,
    term: hasTerm ? term : 0,
    votes: role === 'candidate' ? node.votes : 0,
    notes: text === '' ? [] : [text],
    isTroubled: trouble !== '',
    timer: timer >= 0.15 ? { elapsed: timer } : undefined,
    log: logOf(node),
    isLogUnknown: node.term === undefined,
  };
}

/** A scene has only the order of its entries, and a slide shows no indexes. */
function logOf({ writes, hasSnapshot }: SceneNode): BoardEntry[] {
  const log = writes.flatMap((write, at): BoardEntry[] => {
    if (!write) return [];
    const { change, isCommitted, term = 0 } = write;
    const isWrite = change.kind !== 'leader' || term === 0;
    const names = isWrite ? entryNames(change).slice(-1) : [t`term ${term}`];
    const state = isCommitted ? 'committed' : 'uncommitted';
    return [{ index: at + 1, term: isWrite ? term : 0, names, state, isWrite }];
  });
  if (hasSnapshot)
    log.unshift({ index: 0, term: 0, names: [t`snapshot`], state: 'committed', isWrite: true });
  return log;
}

function sideOf({ partitions, quorums }: Scene, at: number, highlight: string): BoardSide {
  const names = partitions[at]!.map(({ name }) => name);
  if (!quorums.some(Boolean)) return { names };
  const quorum = quorums[at];
  const headings = [quorumText(quorum)];
  if (quorum) headings.push(`${quorum.reachable}/${quorum.total}`);
  if (quorum && names.some((name) => highlight === `partition:${name}`)) {
    const needed = majorityOf(quorum.total);
    headings.unshift(
      `${headings[0]} · ${plural(needed, form`${needed} needed`, form`${needed} needed`)}`,
    );
  }
  return { names, headings, isWorking: !!quorum?.hasQuorum && !quorum.isLeaderCutOff };
}

/** Pairs of running managers to connect: one follows or voted for the other, or can't send to it. */
function linksOf({ partitions, cuts, network }: Scene): BoardLink[] {
  const isCut = (from: SceneNode, to: SceneNode) =>
    cuts.some(([a, b]) => a === from.name && b === to.name);
  const follows = (a: SceneNode, b: SceneNode) => a.follows === b.name && b.role !== 'follower';
  const linkOf = (a: SceneNode, b: SceneNode): BoardLink => {
    const [from, to] = isCut(a, b) ? [b, a] : [a, b];
    const intact = network ? 'slow' : 'working';
    const state = isCut(from, to) ? 'cut' : isCut(to, from) ? 'one-way' : intact;
    return { from: from.name, to: to.name, state, object: `link:${a.name}` };
  };
  return partitions.flatMap((side) => {
    const running = side.filter(({ power, isSilent }) => power === 'on' && !isSilent);
    return running.flatMap((a) =>
      running
        .filter((b) => follows(a, b) || (isCut(a, b) && !isCut(b, a) && !follows(b, a)))
        .map((b) => linkOf(a, b)),
    );
  });
}
