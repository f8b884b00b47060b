/** A container or task in the host scene, with the buttons that stop, kill and remove it. */
import { namedText, stateWord } from '../words/terms.ts';
import type { CSSProperties } from 'react';
import type { ActiveFault } from '../../../api/index.ts';
import { formatList, t } from '../../../i18n/index.ts';
import { faultsOnContainer } from '../../../model/index.ts';
import {
  sizeText,
  hasProblem,
  isAlive,
  isOneOff,
  isRemoved,
  type HostContainer,
} from '../../../model/host/index.ts';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { codeWidth, fitText, textWidth } from '../../kit/measure-text.ts';
import { host } from '../../state/cluster.ts';
import { useNode } from '../../state/cluster-store.ts';
import { select, usePage, type Selection } from '../../state/page-store.ts';
import { markWidth } from '../faults/mark-size.ts';
import { useFaults } from '../faults/use-faults.ts';
import { useTimers } from '../parts/use-timers.ts';
import { faultText } from '../words/fault-words.ts';
import { ownerOf } from '../load/use-load.ts';
import { imageColor } from '../parts/image-look.ts';
import { settingsText } from '../settings/setting-lines.ts';
import { SettingLines } from '../settings/SettingLines.tsx';
import { WhyButton } from '../why/WhyButton.tsx';
import { openMenu } from '../menu/menu-store.ts';
import { containerActions } from '../menu/container-actions.ts';
import type { Card } from './crowd.ts';
import { effectText, stateText } from './host-words.ts';
import { styleOf, type Context } from './Objects.tsx';
import { METRICS, effectWidth, gaugeOf, isLarge, isSmall } from './sizes.ts';

const Gauge = lazyPart(() => import('../load/Gauge.tsx').then((m) => m.Gauge));
const Timers = lazyPart(() => import('../marks/Timers.tsx').then((m) => m.Timers));
const FaultMark = lazyPart(() => import('../faults/FaultMark.tsx').then((m) => m.FaultMark));

interface Props {
  readonly context: Context;
  readonly card: Card;
}

function describe(card: Card): string {
  const { kind, name, label, state, reason, image, networks, needs, effect, pile } = card;
  const title = pile ? label : namedText(kind, name);
  const services = needs.map(({ service }) => service);
  const settings = settingsText(card.settings);
  if (isRemoved(card))
    return [title, effectText(effect), isOneOff(card) && reason, settings]
      .filter(Boolean)
      .join(', ');
  return [
    title,
    image,
    stateText(state),
    reason,
    settings,
    !pile && effectText(effect),
    networks.length > 0 && t`on ${formatList(networks)}`,
    needs.length > 0 && t`depends on ${formatList(services)}`,
  ]
    .filter(Boolean)
    .join(', ');
}

function selectionOf(node: string, { kind, id, taskId }: HostContainer): Selection {
  if (taskId !== undefined) return { kind: 'task', task: taskId };
  return kind === 'container' ? { kind, node, id } : undefined;
}

function open(node: string, container: HostContainer): void {
  const selection = selectionOf(node, container);
  if (selection) select(selection);
  else document.getElementById(`compose-service-${container.name}`)?.focus();
}

export function ContainerCard({ context, card }: Props) {
  const { node, layout, selected } = context;
  const { key, kind, name, tone, state, effect, image, imageId, taskId, pile } = card;
  const isTaskSelected = usePage(({ selection: s }) => s?.kind === 'task' && s.task === taskId);
  const isSelected = selected === key || isTaskSelected;
  const faults = useCardFaults(node, card);
  const isHung = faults.some(({ detail }) => detail.kind === 'hang');
  const label = describe(card);
  const isGone = isRemoved(card);
  const common = {
    className: 'host-container',
    title: label,
    style: { '--image': image && !isGone ? imageColor(image) : undefined } as CSSProperties,
    'aria-label': label,
    'aria-describedby': gaugeOf(card, layout.detail) ? `load-${card.id}` : undefined,
    'data-tone': isGone && !isOneOff(card) ? 'stopped' : isHung ? 'broken' : tone,
    'data-one-off': isOneOff(card) || undefined,
    'data-state': isGone ? undefined : state.kind,
    'data-outline': isGone || imageId === undefined,
    'data-motion': effect?.motion,
    'data-pile': pile?.length,
  };
  const isSingle = !isGone && !pile;
  const hasActions =
    isSingle && imageId !== undefined && host().can.own && (isLarge(layout.detail) || isSelected);
  return (
    <div className="host-slot nodrag" data-key={key} style={styleOf(layout.boxes.get(key)!)}>
      {isSingle ? (
        <button
          type="button"
          {...common}
          data-object={`${kind}:${name}`}
          onContextMenu={(event) => openMenu(event, selectionOf(node, card))}
          data-focus={isSelected || layout.model.subjects.includes(key)}
          onClick={(event) => {
            event.stopPropagation();
            open(node, card);
          }}
        >
          <Face context={context} card={card} isHung={isHung} hasMarks={faults.length > 0} />
        </button>
      ) : (
        <div {...common} role="img">
          <Face context={context} card={card} />
        </div>
      )}
      {faults.length > 0 && <Marks context={context} card={card} faults={faults} />}
      {pile && !isGone && <PileMenu node={node} pile={pile} />}
      {hasProblem(card) && (
        <WhyButton
          subject={kind === 'task' ? { type: kind, name } : { type: 'container', name, node }}
        />
      )}
      {hasActions && <Actions context={context} card={card} />}
    </div>
  );
}

/** The faults of a container or, on a pile, of all that it holds. */
function useCardFaults(node: string, card: Card): ActiveFault[] {
  const faults = useFaults();
  const containers = useNode(node)?.engine?.containers ?? [];
  const ids = (card.pile ?? [card]).map(({ id }) => id);
  const own = containers.filter(({ id, state }) => state === 'running' && ids.includes(id));
  return [...new Set(own.flatMap((container) => faultsOnContainer({ faults }, node, container)))];
}

/** The marks are beside the card's title or, without room there, on its top border. */
function Marks({
  context: { node, layout },
  card,
  faults,
}: Props & { readonly faults: ActiveFault[] }) {
  const { padding, title } = METRICS[layout.detail];
  const taken = textWidth(layout.faces.get(card.key)!.title, title) + 2 * padding + 16;
  const room = hasProblem(card) ? 0 : layout.boxes.get(card.key)!.width - taken;
  const hasWords = faults.reduce((sum, fault) => sum + markWidth(faultText(fault)), 0) <= room;
  return (
    <span className="host-marks" data-edge={faults.length * markWidth() > room}>
      {faults.map((fault) => (
        <FaultMark
          key={fault.mend}
          faults={[fault]}
          text={hasWords ? faultText(fault) : undefined}
          target={selectionOf(node, card)}
        />
      ))}
    </span>
  );
}

function PileMenu({
  node,
  pile,
}: {
  readonly node: string;
  readonly pile: readonly HostContainer[];
}) {
  return (
    <select
      aria-label={t`Inspect a container`}
      value=""
      onClick={(event) => event.stopPropagation()}
      onChange={(event) => open(node, pile[Number(event.target.value)]!)}
    >
      <option value="" disabled>{t`Inspect a container`}</option>
      {pile.map(({ key, name }, i) => (
        <option key={key} value={i} translate="no">
          {name}
        </option>
      ))}
    </select>
  );
}

interface FaceProps extends Props {
  readonly isHung?: boolean;
  readonly hasMarks?: boolean;
}

function Face({ context: { layout, isPlain }, card, isHung, hasMarks }: FaceProps) {
  const { detail, model, boxes, faces } = layout;
  const { key, effect, imageId, command, exposed = '' } = card;
  const { title, image, state, notes, isFlat } = faces.get(key)!;
  const { padding, text } = METRICS[detail];
  const room = boxes.get(key)!.width - 2 * padding - 2;
  const isGone = isRemoved(card);
  const failedAtOnce = card.tone === 'broken' && effect?.kind === 'new';
  const hasBadge = !isGone && !failedAtOnce && !isSmall(detail) && model.subjects.includes(key);
  const isBadgeInline = textWidth(state, text) + 15 + effectWidth(card) <= room;
  const badge = hasBadge && (isBadgeInline || !isPlain) && (
    <em className="host-effect" data-edge={!isBadgeInline}>
      {fitText(effectText(effect), room - 6)}
    </em>
  );
  const hasPort = isLarge(detail) && !isGone && codeWidth(`${image} ${exposed}`, text) <= room;
  const gauge = gaugeOf(card, detail);
  const beside =
    hasProblem(card) || hasMarks || isFlat
      ? 0
      : room - textWidth(title, METRICS[detail].title) - 20;
  const hasLayer = isLarge(detail) && !gauge && imageId !== undefined && !isGone && !card.pile;
  const timers = useTimers(card.taskId ?? card.id);
  const isTimed = timers.length > 0 && !isGone && !card.pile && detail !== 'chip';
  const word = isPlain && !isGone && card.state.kind === 'exited' ? stateWord('exited') : state;
  const line = isSmall(detail) ? 15 : text + 6;
  const dot = <i className="host-dot" />;
  return (
    <>
      <span className="host-title">
        {detail === 'chip' && dot}
        <strong translate="no">{title}</strong>
      </span>
      {image && !(isFlat && hasMarks) && (
        <span className="host-image" data-flat={isFlat}>
          <code>{image}</code> {hasPort && <code>{exposed}</code>}
        </span>
      )}
      {detail === 'huge' && !isPlain && (
        <code className="host-command">{fitText(command, room, codeWidth)}</code>
      )}
      {state && (
        <span className="host-state">
          {detail !== 'chip' && !isTimed && dot}
          {isTimed && <Timers timers={timers} width={room} px={text} rowHeight={line} />}
          {!isTimed && (isHung ? fitText(t`not responding`, room - 15) : word)}
          {!isTimed && !isHung && badge}
        </span>
      )}
      {notes.map((note, i) => (
        <span key={i} className="host-line">{`${note} `}</span>
      ))}
      <SettingLines settings={card.settings} />
      {gauge && (
        <Gauge
          id={card.id}
          owner={ownerOf(card)}
          width={room}
          queueHeight={gauge.queue}
          beside={beside}
          hasCaption
        />
      )}
      {hasLayer && !isPlain && <WritableLayer card={card} />}
      {hasLayer && isPlain && card.writtenBytes !== undefined && effect?.kind === 'exec' && (
        <span className="host-writable" data-written>{t`files changed`}</span>
      )}
    </>
  );
}

function WritableLayer({ card: { writableBytes, writtenBytes } }: Pick<Props, 'card'>) {
  const size = writableBytes === undefined ? '' : ` · ${sizeText(writableBytes)}`;
  const change =
    writtenBytes && ` ${writtenBytes > 0 ? '+' : '−'}${sizeText(Math.abs(writtenBytes))}`;
  return (
    <span className="host-writable" key={writableBytes} data-written={writtenBytes !== undefined}>
      {t`writable layer`}
      {change || size}
    </span>
  );
}

function Actions({ context: { node }, card }: Props) {
  const { id, kind, name, state } = card;
  // The full name of a task's container ends in the task's ID, so the container's own ID is shorter.
  const reference = kind === 'task' ? id.slice(0, 12) : name;
  const isRunning = isAlive(card) || state.kind === 'restarting';
  const actions = containerActions(
    node,
    reference,
    state.kind === 'paused' ? 'paused' : isRunning ? 'running' : 'stopped',
  );
  return (
    <div className="host-actions" role="group" aria-label={t`Actions on ${name}`}>
      {actions.map(({ label, command, run }) => (
        <button
          key={label}
          type="button"
          aria-label={`${label} ${name}`}
          aria-description={command}
          data-command={command}
          onClick={(event) => {
            event.stopPropagation();
            run();
          }}
        >
          {label}
        </button>
      ))}
    </div>
  );
}
