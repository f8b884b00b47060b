/** A task under examination. */
import type { Objection } from '../../../api/index.ts';
import type { ServiceFacts, TaskFacts } from '../../cluster/facts.ts';
import { link } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import type { Fact } from '../words.ts';
import { managerOf } from './nodes.ts';

/** A task, with its service. */
export interface Examined {
  readonly q: Inquiry;
  readonly service: ServiceFacts;
  readonly task: TaskFacts;
}

export const containerIdOf = ({ record, container }: TaskFacts): string | undefined =>
  record.Status.ContainerStatus?.ContainerID || container?.id;

/** Nodes that one filter of the scheduler rejected for the same reason. */
export interface Rejected extends Examined {
  /** The first of the nodes. */
  readonly node: string;
  readonly nodes: readonly string[];
  readonly constraint: Objection['constraint'];
}

export const onNode = (q: Inquiry, node: string, fact: Fact) =>
  link(fact, managerOf(q), `docker node inspect --pretty ${node}`);
