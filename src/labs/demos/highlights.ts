/** Validation of the object that a beat (one step of a failure demo) highlights. */
import { isLarge, RACK_SIZE } from '../../api/index.ts';
import type { Beat } from '../../sim/loop/demos/demo.ts';

/** Patterns for the objects that a demo can highlight in each view. */
const DRAWN = {
  racks: /^(rack:rack\d+|service:.+)$/,
  raft: /^((node|entry|partition|link):(node\d+|leader)|link:all|wall:\d+)$/,
  gossip: /^((node|link):(node\d+|leader)|wall:\d+)$/,
  app: /^service:.+$/,
  layers: /^(container|image):.+$/,
  overview:
    /^((node|link):(node\d+|leader)|wall:\d+|(service|load):.+|registry:hub|port:(node\d+|leader):\d+|task:(running|starting|pending|failed|lost|stale))$/,
};

/**
 * Whether the picture can show the object. `script` is the demo's actions and checks up to the end of the beat.
 */
export function isDrawn(
  object: string,
  view: Beat['view'],
  nodes: number,
  script: string,
): boolean {
  if (!DRAWN[isLarge(nodes) ? 'racks' : view].test(object)) return false;
  const [kind, name = '', port] = object.split(':');
  const words = script.split(/[^\w.-]+/);
  // A stack's service is named STACK_SERVICE, and a script has the two parts separately.
  const isStackService = (stack: string) =>
    name.startsWith(`${stack}_`) && script.includes(`${name.slice(stack.length + 1)}:`);
  if (kind === 'service' || kind === 'load')
    return words.includes(name) || words.some(isStackService);
  if (view === 'layers') return script.includes(name);
  const number = Number(/^(?:node|rack)(\d+)$/.exec(name)?.[1] ?? 1);
  const max = kind === 'rack' ? Math.ceil(nodes / RACK_SIZE) : nodes;
  return number >= 1 && number <= max && (port === undefined || words.includes(port));
}
