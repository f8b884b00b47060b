/** The run to compare: a saved run, or a lab's solution played on the simulator. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { parseRun } from '../../host/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { decodeTextFile, JSON_MAX_BYTES, RUN_TOO_LARGE } from '../../labs/files/index.ts';
import { LAB_FILE } from '../../labs/format/problems.ts';
import { parseLab } from '../../labs/format/read-lab.ts';
import type { Lab } from '../../labs/lab/lab.ts';
import { labAt } from '../../labs/built-in/lab-id.ts';
import type { SavedRun } from '../../sim/loop/index.ts';
import { looksLikeRun, readRun } from '../../ui/state/run/read-run.ts';
import { readBuiltIn } from '../labs/built-in.ts';
import { findLabs } from '../labs/find.ts';
import { verifyAll } from '../labs/inline-machines.ts';

export const MAX_NODES = 7;

export interface Source {
  readonly title: string;
  /** Makes the run. A lab is played on `engineVersion`, and a saved run keeps its own. */
  run(engineVersion: string): Promise<SavedRun>;
}

/** `where` is a lab's file, folder or built-in name, or a saved run's file or link. */
export async function sourceAt(where: string): Promise<Source> {
  if (looksLikeRun(where)) return runSource('Saved run', where);
  if (!existsSync(where)) {
    const id = labAt(`content/1-path/01-${where}/${LAB_FILE}`)?.id ?? where;
    const files = await readBuiltIn(id);
    if (!files.has(LAB_FILE)) throw new Error(`${where}: no such file, folder or built-in lab`);
    return labSource(parseLab(id, files.get(LAB_FILE)!, files));
  }
  const file = statSync(where);
  if (file.size > 2 * JSON_MAX_BYTES) throw new Error(RUN_TOO_LARGE);
  if (file.isFile() && !/\.(md|markdown|zip)$/i.test(where))
    return runSource(where, decodeTextFile(readFileSync(where)));
  const labs = findLabs(where);
  if (labs.length !== 1) throw new Error(`${where} has ${labs.length} labs. Name one of them.`);
  const { id, text, beside, fault } = labs[0]!;
  if (fault !== undefined) throw new Error(fault);
  return labSource(parseLab(id, text, beside));
}

function savedRun(text: string): SavedRun {
  const shared = readRun(text);
  if (typeof shared === 'string') throw new Error(shared);
  const run = parseRun(shared.run)!;
  checkSize(run.scenario);
  return run;
}

function checkSize({ nodes, managers }: { nodes: number; managers?: number | undefined }): void {
  if (managers !== undefined) throw new Error("Real nodes can't start as a large, formed swarm.");
  if (nodes > MAX_NODES) throw new Error(`A real cluster can have at most ${MAX_NODES} nodes.`);
}

function runSource(title: string, text: string): Source {
  const run = savedRun(text);
  return { title, run: () => Promise.resolve(run) };
}

function labSource(lab: Lab): Source {
  checkSize(lab);
  const start = lab.run === undefined ? undefined : savedRun(lab.run);
  const { title, seed, nodes, containerStartUs } = lab;
  return {
    title,
    async run(engineVersion) {
      const options = { seed, nodes, engineVersion, ...(containerStartUs && { containerStartUs }) };
      const cluster = start
        ? InlineCluster.replay(start, {})
        : new InlineCluster({ ...options, hub: 'real' });
      const failed = (await verifyAll(lab, cluster)).find(({ failures }) => failures.length > 0);
      if (failed)
        throw new Error(
          `The step "${failed.title}" fails on a simulated Docker ${engineVersion}: ${failed.failures[0]!.text}`,
        );
      return cluster.save();
    },
  };
}
