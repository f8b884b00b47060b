/**
 * The mistakes in an embed's attributes, which it shows to its author.
 * Untranslated: syntax errors are for authors.
 */
import { create } from 'zustand';
import { NEWEST } from '../../api/versions/index.ts';
import { nearest } from '../../lib/base/index.ts';
import type { Problem } from './protocol.ts';
import { ATTRIBUTE_NAMES, valueMistake, viewsIn } from './talk/cluster-attributes.ts';

export const useMistakes = create<readonly Problem[]>(() => []);

export const noteMistake = (mistake: Problem): void =>
  useMistakes.setState((all) => [...all, mistake], true);

/** `nodes` is the most that the cluster can have. */
export function checkAttributes(query: URLSearchParams, nodes: number): void {
  for (const [attribute, value] of query) {
    const report = (text: string) => noteMistake({ attribute, text });
    const mistake = valueMistake(attribute, value) ?? rangeMistake(attribute, value, nodes);
    if (mistake !== undefined) report(mistake);
    if (attribute === 'view') viewsIn(value, report);
  }
  // The element passes the names of the attributes that it doesn't know. Most of those are the page's own.
  for (const attribute of [...query.keys(), ...(query.get('others')?.split(' ') ?? [])]) {
    const meant = !IN_ADDRESS.test(attribute) && nearest(attribute, ATTRIBUTE_NAMES);
    if (meant && meant !== attribute)
      noteMistake({ attribute, text: `there is no such attribute; did you mean "${meant}"?` });
  }
}

const IN_ADDRESS = /^(embed|others|begun|at|host|lab|slot|role|part|hidden|name)$/;

function rangeMistake(name: string, value: string, nodes: number): string | undefined {
  if (name === 'engine' && parseInt(value) > Number(NEWEST))
    return `Docker ${value} is not simulated, so it behaves like Docker ${NEWEST}`;
  if (name === 'height' && !/^\d+$/.test(value) && !CSS.supports('height', value))
    return `height must be pixels or a CSS length such as 60vh, not "${value}"`;
  if (name === 'managers' && Number(value) > nodes)
    return `there can't be ${value} managers: this cluster has nodes=${nodes}`;
  if (name === 'node' && !(Number(/^node([1-9]\d*)$/.exec(value)?.[1]) <= nodes))
    return `there is no ${value}: this cluster has nodes=${nodes}`;
  return undefined;
}
