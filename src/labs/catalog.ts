/**
 * Lab metadata that the cluster needs before the lab's text has loaded, since the cluster starts first. The
 * build extracts it from each lab's front matter (scripts/build/lab-catalog.ts). Titles and summaries load later,
 * from catalog-index.ts.
 */
export interface LabEntry {
  readonly id: string;
  readonly nodes: number;
  readonly managers?: number;
  readonly seed: number;
  readonly engine?: string;
  readonly path?: string;
  /**
   * `renumbered` and `stepCount` map progress saved in a lab's first edition to its current steps (editions.ts).
   */
  readonly renumbered?: readonly number[];
  readonly stepCount?: number;
}

declare const DRYDOCK_LABS: readonly LabEntry[];

export const LAB_CATALOG: readonly LabEntry[] = DRYDOCK_LABS;
