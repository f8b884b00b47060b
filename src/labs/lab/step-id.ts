/** Step IDs, which name a step in links and saved progress. */
import type { Lab } from './lab.ts';

/** The default ID of a step with this title. An ID maps to itself, so links can hold either. */
export const stepIdOf = (title: string): string =>
  (
    title
      .toLowerCase()
      .replace(/['’]/g, '')
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
  ).join('-');

/**
 * The ID of each step, followed by the positions of its questions. Saved work counts steps and blocks, and its
 * outline says what those numbers meant before the lab was edited.
 */
export type LabOutline = readonly (readonly [id: string, ...questions: number[]])[];

export const outlineOf = ({ steps }: Lab): LabOutline =>
  steps.map(({ id, parts }) => [id, ...parts.flatMap((part, i) => ('question' in part ? i : []))]);
