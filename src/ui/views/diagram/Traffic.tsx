/** The clients of a scene, and the fixed ways of their requests. */
import { t } from '../../../i18n/index.ts';
import type { Scene, SceneNode } from '../../../model/index.ts';
import { svgPath } from '../marks/ways.ts';
import type { Layout } from './columns.ts';
import type { IsLit } from './highlight.ts';
import { Label, Ring } from './marks.tsx';
import { centered, type NodePlan, type Plan } from './plan.ts';
import { acrossMesh, fromClients, toTask } from './ways.ts';

export interface PartProps {
  readonly scene: Scene;
  readonly layout: Layout;
  readonly plan: Plan;
  readonly isLit: IsLit;
}

const PORT = 13;

export const portOn = ({ requests }: Scene, { name }: SceneNode) => `${name}:${requests!.port}`;

/** The tasks that requests can go to. A scene knows only its own service's. */
const serving = ({ service }: Scene, { tasks, power }: SceneNode) =>
  tasks.filter(
    ({ state, name = '' }) =>
      power !== 'off' &&
      (state === 'running' || state === 'frozen') &&
      (!service || name === '' || name.startsWith(`${service.name}.`)),
  );

export function Clients({ scene, layout, plan, isLit }: PartProps) {
  const { clients } = plan;
  const rate = scene.load?.clients?.rate;
  return (
    <>
      <Forwarding scene={scene} layout={layout} plan={plan} />
      {layout.columns.map(({ node }, i) => (
        <Entry
          key={node.name}
          scene={scene}
          node={node}
          plan={plan}
          isLit={isLit}
          place={plan.nodes[i]!}
        />
      ))}
      <rect className="scene-clients" {...clients} rx={clients.height / 2} />
      <Label {...centered(clients)} size={clients.width > 200 ? 38 : 32} room={clients.width - 24}>
        {rate === undefined ? t`Clients` : t`${rate} req/s`}
      </Label>
    </>
  );
}

interface EntryProps extends Omit<PartProps, 'layout'> {
  readonly node: SceneNode;
  readonly place: NodePlan;
}

function Entry({ scene, node, plan, place, isLit }: EntryProps) {
  const { waiting = [] } = scene.inFlight ?? {};
  const places = waiting.map((each) => each.place).filter((each) => each.node === node.name);
  const isStuck = places.some(({ id, cutFrom }) => !id && !cutFrom);
  const served = new Set([...serving(scene, node), ...places].map(({ id }) => id));
  const { x, y } = place.port;
  const port = portOn(scene, node);
  const isOpen = node.power === 'on';
  return (
    <>
      {place.tasks
        .filter(({ id }) => served.has(id))
        .map((task) => (
          <path
            key={task.id}
            className="scene-way"
            data-stuck={places.some(({ id }) => id === task.id)}
            d={svgPath(toTask(place, task))}
          />
        ))}
      {(node.entry || isOpen) && (
        <path className="scene-way" data-stuck={isStuck} d={svgPath(fromClients(plan, place))} />
      )}
      <g data-object={node.entry && `port:${port}`} data-tone={isOpen ? 'quiet' : 'broken'}>
        {node.entry && isLit('port', port) && <Ring x={x} y={y} width={30} height={30} />}
        <circle className="scene-port" cx={x} cy={y} r={PORT} />
      </g>
    </>
  );
}

/** The routing mesh, if one node answers all requests. Other ways across it are drawn only with a request. */
function Forwarding({ scene: { cuts }, layout, plan }: Omit<PartProps, 'isLit'>) {
  const nodes = layout.columns.map(({ node }) => node);
  const isOpen = (...ends: SceneNode[]) =>
    ends.every(({ power }) => power === 'on') &&
    layout.sides.some((side) => ends.every((node) => side.nodes.includes(node))) &&
    !cuts.some((cut) => ends.every(({ name }) => cut.includes(name)));
  const [to, another] = nodes.filter(({ tasks }) => tasks.some(({ state }) => state === 'running'));
  if (!to || another) return null;
  return nodes.map((from, i) => {
    if (!from.forwardsTo?.includes(to.name) || !isOpen(from, to)) return null;
    const name = `route:${from.name}`;
    const route = acrossMesh(plan.nodes[i]!, plan.nodes[nodes.indexOf(to)]!);
    return <path key={name} className="scene-way" data-object={name} d={svgPath(route)} />;
  });
}
