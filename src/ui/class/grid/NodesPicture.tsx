/** A student's nodes, with a box for each running container. */
import { form, inContext, localized, plural, t } from '../../../i18n/index.ts';
import type { Status } from '../../../labs/class/index.ts';

const BOXES_MAX = 6;

const STATES = localized(() => ({
  off: inContext('node')`off`,
  worker: t`worker`,
  manager: t`manager`,
  leader: t`leader`,
}));

export function NodesPicture({ nodes }: Pick<Status, 'nodes'>) {
  if (nodes.length === 0) return null;
  return (
    <ul className="class-nodes" aria-label={t`Nodes`}>
      {nodes.map(({ name, state, containers }, i) => (
        <li key={i} data-state={state}>
          <span
            role="img"
            aria-label={plural(
              containers,
              form`${containers} running container`,
              form`${containers} running containers`,
            )}
          >
            {Array.from({ length: Math.min(BOXES_MAX, containers) }, (_, box) => (
              <i key={box} />
            ))}
            {containers > BOXES_MAX && `+${containers - BOXES_MAX}`}
          </span>
          <data value={name} translate="no">
            {name}
          </data>
          {state !== 'alone' && <small>{STATES[state]}</small>}
        </li>
      ))}
    </ul>
  );
}
