/** The background test of a lesson. It has what the learner has already allowed, and never asks for more. */
import { ALLOW_PLACEHOLDERS } from '../../../api/index.ts';
import { createHost } from '../../../host/create.ts';
import type { Lab } from '../../../labs/index.ts';
import { playLesson } from '../../../labs/verdicts/index.ts';
import { answer } from '../../state/registry/ask.ts';
import { PageMachines, type CreateCluster } from '../lab-editor/page-machines.ts';

const createCluster: CreateCluster = (scenario) => {
  const savings = { skipsSnapshots: true, skipsTraceHash: true };
  const host = createHost('pool', { ...scenario, ...savings, paused: true, workers: 1 });
  host.fetchOutside = (job) =>
    'source' in job ? answer({ ...job, isSnapshotOnly: true }) : Promise.resolve(undefined);
  return host;
};

export const playInBackground = (lab: Lab, version: string, allowsPlaceholders: boolean) =>
  playLesson(lab, version, async (engine) => {
    const cluster = new PageMachines({ ...lab, engine }, createCluster);
    await cluster.start(undefined);
    if (allowsPlaceholders) await cluster.chaos(ALLOW_PLACEHOLDERS);
    return cluster;
  });
