/** Real mode's built-in images, which lack the package managers of the official ones. */
import { BUILT_IN_LABEL, plainImage } from '../../../api/index.ts';
import type { CommandFacts } from '../../commands/facts.ts';
import { because, cause, link, type Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { rule } from '../rule.ts';
import { imageOf, pullsDuring, recordedPulls } from './pull-record.ts';
import type { ServerFact } from './words.ts';

/** A container's image, and the labels that it got from there. */
export type Origin =
  | {
      readonly Image: string;
      readonly Labels?: Readonly<Record<string, string>> | null | undefined;
    }
  | undefined;

/** The built-in image that a container has, or that its image is based on. Older ones don't name themselves. */
export const builtInName = (origin: Origin): string | undefined =>
  origin?.Labels?.[BUILT_IN_LABEL] ?? (origin?.Labels?.['drydock.stand-in'] && origin.Image);

/** The built-in image that a failed command pulled, or whose step the classic builder left behind. */
export async function builtInBaseOf(q: Inquiry, command: CommandFacts) {
  const pulled = (await pullsDuring(q, command)).findLast(({ builtIn }) => builtIn);
  if (pulled) return imageOf(pulled);
  const [newest] = await q.containers(command.node);
  const isStep = q.source.commands?.at(-1) === command && newest?.Status.includes('(127)');
  return isStep ? builtInName(newest) : undefined;
}

/** The image has a built-in image's label. The cluster's Docker Hub recorded why it served that one. */
export const explainBuiltIn = rule(
  'built-in image without package manager',
  async (q: Inquiry, node: string, image: string, base: string): Promise<Finding> => {
    const shows = `docker image inspect -f '{{json .Config.Labels}}' ${image}`;
    const say = (fact: ServerFact) => cause(link(fact, node, shows));
    const reason = (await recordedPulls(q)).findLast(
      (pull) => pull.builtIn && imageOf(pull) === plainImage(base),
    )?.builtIn;
    const builtIn = say({ kind: 'server-built-in', image });
    if (q.source.reach === 'offline')
      return because(builtIn, say({ kind: 'server-no-package-manager' }));
    if (reason === 'labs') return because(builtIn, say({ kind: 'server-keeps-python' }));
    return because(builtIn, reason && say({ kind: 'server-pull-again', image: base }));
  },
);
