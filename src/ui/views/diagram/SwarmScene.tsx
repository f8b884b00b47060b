/** The nodes of a scene with their tasks, the service's replica count, and the requests that reach it. */
import { stateWord } from '../words/terms.ts';
import { t } from '../../../i18n/index.ts';
import type { SceneNode, SceneService } from '../../../model/index.ts';
import { textWidth } from '../../kit/measure-text.ts';
import { WIDE, xOf } from './columns.ts';
import { Islands } from './Islands.tsx';
import { labeledTask, LoadedTask, Retries } from './LoadScene.tsx';
import { Box, Cross, Crown, Label, Ring } from './marks.tsx';
import { isHarmless, noteText } from './note-words.ts';
import { centered, GAP, HEADER, NAME_ROW, STATE_ROW, TILE, TIMER_ROW, timersAt } from './plan.ts';
import type { NodePlan } from './plan.ts';
import { Requests } from './Requests.tsx';
import { SceneTimer } from './SceneTimer.tsx';
import { Tile } from './Tile.tsx';
import { Clients, portOn, type PartProps } from './Traffic.tsx';

export function SwarmScene(props: PartProps) {
  const { scene, layout, plan, isLit } = props;
  const { service, requests, cuts, load } = scene;
  const clients = load?.clients;
  const { bottom, islands } = plan;
  return (
    <>
      {service && (
        <Service {...props} service={clients ? { ...service, note: undefined } : service} />
      )}
      {/* A pending task takes the same corner. */}
      {scene.isRegistryDown && !service?.pending[0] && <Registry {...props} />}
      {clients && !scene.isRegistryDown && !service?.pending[0] && (
        <Retries clients={clients} plan={plan} />
      )}
      {islands && <Islands scene={scene} layout={layout} isLit={isLit} {...islands} />}
      {cuts.map(([from, to]) => {
        const a = xOf(layout, from)!;
        const b = xOf(layout, to)!;
        const middle = { x: (a + b) / 2, y: bottom + 36 };
        return (
          <g key={`${from} ${to}`} data-object={`link:${from}`} data-tone="broken">
            <path
              className="scene-link"
              d={`M${a} ${bottom}v36H${middle.x + Math.sign(a - b) * 45}`}
            />
            <Cross {...middle} size={44} />
            {(isLit('link', from) || isLit('link', to)) && (
              <Ring {...middle} width={44} height={44} />
            )}
          </g>
        );
      })}
      {layout.columns.map(({ node }, i) => (
        <Node key={node.name} {...props} node={node} place={plan.nodes[i]!} />
      ))}
      {requests && <Clients {...props} />}
      {requests && (
        <Requests
          requests={requests}
          clients={clients}
          layout={layout}
          isLit={layout.columns.some(({ node }) => isLit('port', portOn(scene, node)))}
        />
      )}
    </>
  );
}

function Registry({ layout, isLit }: PartProps) {
  const [size, margin] = layout.width < WIDE ? [32, 20] : [38, 90];
  const width = 8.4 * size;
  const box = { x: layout.width - margin - width / 2, y: HEADER, width, height: TILE };
  return (
    <g data-object="registry:hub" data-tone="broken">
      {isLit('registry', 'hub') && <Ring {...box} />}
      <Box {...box} />
      <Label x={box.x} y={HEADER} size={size} room={width - 16}>{t`registry down`}</Label>
    </g>
  );
}

/** The size of the words that say whose count it is. */
const WHOSE = 30;
/** The largest count that fits into a tile above those words. */
const ABOVE_WHOSE = 36;

type CountProps = Record<'x' | 'width' | 'size', number> & Record<'text' | 'whose', string>;

function Count({ x, width, size, text, whose }: CountProps) {
  return (
    <>
      <Label
        x={x}
        y={HEADER - (whose ? 19 : 0)}
        size={whose ? Math.min(size, ABOVE_WHOSE) : size}
        room={width - 24}
        isName
      >
        {text}
      </Label>
      {whose && (
        <Label x={x} y={HEADER + 22} size={WHOSE} room={width - 16}>
          {whose}
        </Label>
      )}
    </>
  );
}

function Service({ service, scene, layout, plan, isLit }: PartProps & { service: SceneService }) {
  const { name, running, desired, actual, note, pending } = service;
  const whose = actual === undefined ? '' : t`as Swarm counts`;
  const text = `${name.slice(0, 16)} ${running}/${desired}`;
  const isWide = layout.width === WIDE;
  const size = isWide ? 44 : 34;
  const left = layout.sides[0]!.left + 14;
  const most = scene.requests ? plan.clients.x - left - GAP : Infinity;
  const width = Math.min(Math.max(textWidth(text, size), textWidth(whose, WHOSE)) + 40, most);
  const box = { x: left + width / 2, y: HEADER, width, height: TILE };
  const isSettled = note?.kind !== 'update' || note.state.endsWith('completed');
  const [waiting] = pending;
  const trayWidth = scene.requests && !isWide ? 340 : 380;
  const tray = { x: layout.width - (isWide ? 60 : 20) - trayWidth, y: HEADER - TILE / 2 };
  const isTaken = waiting !== undefined || scene.isRegistryDown || !!scene.load?.clients;
  // The note follows the service or, where the clients are in its way, follows them.
  const afterClients = plan.clients.x + plan.clients.width + (isWide ? 120 : 30);
  const timer = scene.timers?.find(({ on }) => on.type === 'service' && on.name === name);
  const afterService = left + width + 24;
  const isBlocked = afterService + textWidth(noteText(note), 34) + GAP > plan.clients.x;
  const isMoved = scene.requests && !isTaken && (isBlocked || timer !== undefined);
  const start = isMoved ? afterClients : afterService;
  const end = scene.requests && !isMoved ? plan.clients.x : isTaken ? tray.x : layout.width;
  const room = end - start - GAP;
  const noteWidth = note ? Math.min(room, textWidth(noteText(note), size) + 30) : 0;
  return (
    <>
      <g
        data-object={`service:${name}`}
        data-tone={(actual ?? running) === desired ? 'good' : 'pending'}
      >
        {isLit('service', name) && <Ring {...box} />}
        <Box {...box} />
        <Count x={box.x} width={width} size={size} text={text} whose={whose} />
      </g>
      {note && room > 160 && (
        <Label
          x={start}
          y={HEADER}
          size={size}
          anchor="start"
          room={room}
          tone={isSettled ? 'quiet' : 'pending'}
        >
          {noteText(note)}
        </Label>
      )}
      {timer && room - noteWidth > 40 && (
        <SceneTimer
          timer={timer}
          now={scene.now!}
          x={start + noteWidth}
          y={HEADER}
          width={room - noteWidth}
        />
      )}
      {waiting && (
        <Tile
          task={waiting}
          scene={scene}
          tile={{ ...tray, width: trayWidth, height: TILE }}
          isLit={isLit}
        />
      )}
    </>
  );
}

interface NodeProps extends PartProps {
  readonly node: SceneNode;
  readonly place: NodePlan;
}

function Node({ node, place, scene, layout, isLit }: NodeProps) {
  const { name, role, power, tasks } = node;
  const { load } = scene;
  const box = centered(place.box);
  const labeled = load && labeledTask(load, layout);
  const timers = timersAt(scene, name).slice(0, place.timers.height / TIMER_ROW);
  return (
    <g data-object={`node:${name}`} data-role={role} data-power={power}>
      {isLit('node', name) && <Ring {...box} />}
      <Box className="scene-node" {...box} />
      <Footer node={node} place={place} cell={layout.cell} />
      {timers.map((timer, i) => (
        <SceneTimer
          key={timer.id}
          timer={timer}
          now={scene.now!}
          x={place.timers.x + 6}
          y={place.timers.y + (i + 0.5) * TIMER_ROW}
          width={place.timers.width - 6}
        />
      ))}
      {tasks.map((task, i) => {
        const cell = place.tasks[i]!;
        const loaded = task.state === 'running' && power === 'on' && load?.tasks[task.id];
        return loaded ? (
          <LoadedTask
            key={task.id}
            task={loaded}
            scene={scene}
            isLabeled={loaded === labeled}
            cell={cell}
            isLit={isLit}
          />
        ) : (
          <Tile key={task.id} task={task} scene={scene} tile={cell.tile} isLit={isLit} />
        );
      })}
    </g>
  );
}

/** A node's name and state. They are at the bottom, because requests come in at the top. */
function Footer({ node, place, cell }: Pick<NodeProps, 'node' | 'place'> & { cell: number }) {
  const { name, role, power, note, version } = node;
  const { box, isStacked } = place;
  const states = [power === 'on' ? '' : stateWord(power), noteText(note)].filter(Boolean);
  const engine = version && (!isStacked && states.length === 0 ? t`Docker ${version}` : version);
  const text = [...states, engine].filter(Boolean).join(', ');
  const isSick = power !== 'on' || (note !== undefined && !isHarmless(note));
  const size = isStacked ? 34 : 42;
  const y = box.y + box.height - NAME_ROW / 2 - 4;
  const middle = box.x + box.width / 2;
  const length = textWidth(name, size);
  // A narrow node has no room beside its name.
  const isCrownBeside = role === 'leader' && box.width >= length + 76;
  const left = isStacked ? middle - (length + (isCrownBeside ? 52 : 0)) / 2 : box.x + 24;
  const crown = isCrownBeside ? { x: left + length + 32, y } : { x: box.x + 30, y: box.y - 10 };
  const right = box.x + box.width - 24;
  const beside = {
    x: right,
    y,
    anchor: 'end',
    room: right - left - length - (isCrownBeside ? 70 : 20),
  } as const;
  return (
    <>
      <Label x={left} y={y} size={size} anchor="start" isName>
        {name}
      </Label>
      {role === 'leader' && <Crown {...crown} size={36} />}
      {text && (
        <Label
          {...(isStacked ? { x: middle, y: y - STATE_ROW - 4, room: cell } : beside)}
          size={isStacked ? 30 : 36}
          tone={isSick ? 'broken' : 'quiet'}
        >
          {text}
        </Label>
      )}
    </>
  );
}
