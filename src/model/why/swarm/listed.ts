/** Links for facts that `docker node ls` shows. */
import { link } from '../finding.ts';
import type { Fact } from '../words.ts';

/** A fact about a node that `docker node ls` shows. */
export const listed = (manager: string, fact: Fact & { readonly node: string }) =>
  link(fact, manager, 'docker node ls', { type: 'node', name: fact.node });
