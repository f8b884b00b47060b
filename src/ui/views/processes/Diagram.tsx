/**
 * A container's processes as the host sees them and as they see themselves. Namespaces form the wall between
 * the two sides, and a namespace that is shared with the host is a gap in that wall.
 */
import { inContext, t } from '../../../i18n/index.ts';
import type { NamespaceName, XrayProcess } from '../../../api/index.ts';
import { codeWidth, fitText, shortenByWords, textWidth } from '../../kit/measure-text.ts';
import { shortName } from '../layers/short-names.ts';
import { useSize } from '../../kit/use-size.ts';
import { showTab, type ProcessesTab } from './chosen.ts';
import { inTreeOrder, type Boundary } from './model.ts';

interface Props {
  readonly node: string;
  readonly name: string;
  readonly state: string;
  readonly status: string;
  readonly processes: readonly XrayProcess[];
  readonly boundaries: readonly Boundary[];
  /** Processes of the host, to show that the container doesn't see them. */
  readonly outside?: readonly XrayProcess[];
}

/** Heights and widths from processes.css. */
const HEADER = 44;
const BOUNDARY_ROW = 22;
const PROCESS_ROW = 34;
const WALL = 80;

const MAX_PROCESSES = 8;
/** Left out of a very low picture, unless they are shared with another container. */
const MINOR: ReadonlySet<NamespaceName> = new Set(['ipc', 'cgroup']);

export function Diagram({ node, name, state, status, processes, boundaries, outside = [] }: Props) {
  const [ref, { width, height } = { width: 0, height: 0 }] = useSize();
  const roomBeside = ({ length }: readonly Boundary[]) =>
    Math.floor((height - HEADER - length * BOUNDARY_ROW) / PROCESS_ROW) - outside.length;
  const shown =
    roomBeside(boundaries) >= Math.min(2, processes.length)
      ? boundaries
      : boundaries.filter((each) => !MINOR.has(each.name) || each.sharing === 'container');
  const tree = inTreeOrder(processes).slice(
    0,
    Math.max(1, Math.min(MAX_PROCESSES, roomBeside(shown))),
  );
  const side = (width - WALL) / 2;
  const pid = shown.find((each) => each.name === 'pid');
  const more = processes.length - tree.length;
  const boundaryRow = (boundary: Boundary) => (
    <BoundaryRow
      key={boundary.name}
      boundary={boundary}
      side={side}
      more={boundary === pid ? more : 0}
    />
  );
  return (
    <div ref={ref} className="isolation" data-state={state}>
      {width > 0 && (
        <>
          <Sides node={node} name={name} status={status} side={side} />
          {pid && boundaryRow(pid)}
          {outside.map((process) => (
            <ProcessRow
              key={process.pid}
              process={{ ...process, innerPid: 0 }}
              depth={0}
              side={side}
              isOpen={pid?.sharing === 'host'}
              isOutside
            />
          ))}
          {tree.map(({ process, depth }) => (
            <ProcessRow
              key={process.pid}
              process={process}
              depth={depth}
              side={side}
              isOpen={pid?.sharing === 'host'}
            />
          ))}
          {shown.filter((each) => each !== pid).map(boundaryRow)}
          <footer />
        </>
      )}
    </div>
  );
}

const nameWidth = (text: string) => textWidth(text, 15);

/** The headings of the two sides, which get shorter as the sides get narrower. */
function Sides({
  node,
  name,
  status,
  side,
}: Pick<Props, 'node' | 'name' | 'status'> & { readonly side: number }) {
  const long = [t`Seen from the host`, t`Seen from inside`] as const;
  const isWide = long.every((text) => textWidth(text) + 85 < side);
  const [outside, inside] = isWide
    ? long
    : [inContext('before a node name')`On`, inContext('before a container name')`In`];
  // A heading reaches a little into the wall.
  const room = side + 12 - textWidth(inside);
  return (
    <header>
      <p>
        <small>{outside}</small>{' '}
        <b translate="no" data-object={`node:${node}`}>
          {shortName(node, 12)}
        </b>
      </p>
      <p>
        <small>{inside}</small>{' '}
        <b translate="no" title={`${name}: ${status}`} data-object={`container:${name}`}>
          {fitText(name, room, nameWidth, shortName)}
        </b>{' '}
        {isWide && room > 10 + nameWidth(name) + textWidth(status) && (
          <em translate="no">{status}</em>
        )}
      </p>
    </header>
  );
}

interface ProcessProps {
  readonly process: XrayProcess;
  readonly depth: number;
  /** The width of each side. */
  readonly side: number;
  /** The PID namespace is the host's. */
  readonly isOpen: boolean;
  readonly isOutside?: boolean;
}

/** For screen readers. */
export const processText = ({ command, pid, innerPid }: XrayProcess, inside = innerPid): string =>
  inside
    ? t`${command}: PID ${pid} on the host, PID ${inside} in the container`
    : t`${command}: PID ${pid} on the host`;

function ProcessRow({ process, depth, side, isOpen, isOutside }: ProcessProps) {
  const { pid, innerPid, command, state } = process;
  const line =
    (depth > 0 ? '└ ' : '') + command.replace(/\s+/g, ' ') + (state === 'Z' ? ' <defunct>' : '');
  const pidWidth = 44 + textWidth(String(pid), side > 200 ? 19 : 15);
  const room = side - pidWidth;
  const text = fitText(
    room < 116 ? (/[^\s/:]+(?=[\s:]|$)/.exec(command)?.[0] ?? '') : line,
    room,
    codeWidth,
    shortenByWords,
  );
  // An attached engine reports only the first process's PID inside the container.
  const inside = innerPid || (isOpen ? pid : undefined);
  return (
    <button
      type="button"
      className="isolation-process"
      data-object={`process:${pid}`}
      data-sharing={isOpen ? 'host' : 'own'}
      data-unseen={isOutside && !isOpen}
      aria-label={processText(process, inside)}
      title={command}
      onClick={() => showTab('tree')}
    >
      <span>
        <code>{text}</code>
        <b>
          <small translate="no">PID</small> {pid}
        </b>
      </span>
      <i />
      <span>
        {inside !== undefined && (
          <b>
            <small translate="no">PID</small> {inside}
          </b>
        )}
        <code>{text}</code>
      </span>
    </button>
  );
}

const DETAILS: Partial<Record<NamespaceName, ProcessesTab>> = {
  pid: 'tree',
  net: 'network',
  mnt: 'mounts',
};

interface BoundaryProps {
  readonly boundary: Boundary;
  readonly side: number;
  /** The number of processes that didn't fit. */
  readonly more: number;
}

export const boundaryText = ({ name, sharing, sharedWith, inside }: Boundary): string =>
  sharing === 'own'
    ? t`${name} namespace, private: ${inside}`
    : t`${name} namespace, shared with ${sharedWith}: ${inside}`;

function BoundaryRow({ boundary, side, more }: BoundaryProps) {
  const { name, isolates, sharing, sharedWith, outside, inside } = boundary;
  const room = side - 8;
  const shared = t`shared with ${sharedWith}`;
  const rest = t`${more} more`;
  const texts = {
    own: more > 0 ? [`${inside} (${rest})`, rest] : [inside],
    host:
      more > 0
        ? [`${shared} (${rest})`, t`shared, ${more} more`]
        : [shared, inContext('namespace')`shared`],
    container: [`${inside}, ${shared}`, shared, t`with ${sharedWith}`],
  }[sharing];
  const text = texts.find((each) => textWidth(each) <= room) ?? fitText(texts.at(-1)!, room);
  return (
    <button
      type="button"
      className="isolation-boundary"
      data-object={`namespace:${name}`}
      data-sharing={sharing}
      aria-label={boundaryText(boundary)}
      title={t`The ${name} namespace: ${isolates}`}
      onClick={() => showTab(DETAILS[name] ?? 'namespaces')}
    >
      <span title={textWidth(outside) > room ? outside : undefined}>{fitText(outside, room)}</span>
      <b translate="no">{name}</b>
      <span title={texts.includes(text) ? undefined : texts[0]}>{text}</span>
    </button>
  );
}
