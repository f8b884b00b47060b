/** The caption of the first page, written for someone who has never heard of Swarm. */
import { formatList, t } from '../../../i18n/index.ts';
import { nodeNamed, type ClusterModel } from '../../../model/index.ts';
import { SITE } from './swarm-setup.ts';

export interface Crash {
  readonly node: string;
  /** Virtual time, like `now` below. */
  readonly at: number;
}

interface Narration {
  readonly text: string;
  /** The swarm has converged. */
  readonly isCalm: boolean;
}

const intro = (picture: string) => t`Three nodes run six replicas of a website. ${picture}`;

export const startingText = (): string => intro(t`The simulation is starting…`);

/** `isStill`: the visitor prefers reduced motion, so no dots are drawn. */
export function narrate(
  model: ClusterModel,
  crash: Crash | undefined,
  now: number,
  isStill: boolean,
): Narration {
  const { leader } = model;
  const others = model.nodes.map(({ name }) => name).filter((name) => name !== crash?.node);
  if (!crash) {
    const picture = isStill
      ? t`Each small box is a replica.`
      : t`Dots are requests, and check marks are their answers.`;
    return { text: intro(picture), isCalm: leader !== undefined };
  }
  const seconds = Math.round((now - crash.at) / 1_000_000);
  if (leader === undefined || leader === crash.node) {
    return {
      text: t`${crash.node} crashed ${seconds} s ago. ${formatList(others)} will elect a new leader when their timers run out.`,
      isCalm: false,
    };
  }
  if (nodeNamed(model, crash.node)?.power === 'on')
    return { text: t`${crash.node} is back. ${leader} stays the leader.`, isCalm: true };
  const { running = 0, desired = 0 } = model.services.find(({ name }) => name === SITE) ?? {};
  if (running < desired) {
    return {
      text: t`${leader} was elected leader. ${running} of ${desired} replicas are running, so it will replace the others.`,
      isCalm: false,
    };
  }
  return {
    text: t`All six replicas are running again, on two nodes. The swarm repaired itself.`,
    isCalm: true,
  };
}
