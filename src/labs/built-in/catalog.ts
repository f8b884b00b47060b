/**
 * Lab metadata that the cluster needs before the lab's text has loaded, since the cluster starts first. The
 * build extracts it from each lab's front matter (tools/build/lab-catalog.ts). Titles and summaries load later,
 * from catalog-index.ts.
 */
import { isIncident, isPractice } from '../lab/lab.ts';

export interface LabEntry {
  readonly id: string;
  readonly nodes: number;
  readonly managers?: number;
  readonly seed: number;
  readonly engine?: string;
  readonly containerStartUs?: number;
  readonly path?: string;
  /** The number of variations, if the lab has any. */
  readonly variations?: number;
  /**
   * `renumbered` and `stepCount` map progress saved in a lab's first edition to the second (editions.ts).
   */
  readonly renumbered?: readonly number[];
  readonly stepCount?: number;
}

declare const DRYDOCK_LABS: readonly LabEntry[];

export const LAB_CATALOG: readonly LabEntry[] = DRYDOCK_LABS;

/**
 * Whether a lab opens only when the user asks for it. The page normally reopens the lab from the last visit, but
 * not an incident, a practice task or a lab that needs a large cluster.
 */
export const startsOnRequest = (lab: LabEntry | undefined): boolean =>
  lab !== undefined && (lab.managers !== undefined || isIncident(lab) || isPractice(lab));
