/**
 * Merges small lazy modules that are used together. In a file of its own, such a module compresses badly, and its
 * import statements can outweigh its code. Loading one module of a chunk also downloads everything that the
 * others import, so don't add a module with a large dependency of its own.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath } from 'vite';

const SOURCE = join(import.meta.dirname, '../..');

/** The modules of each chunk, by folder. */
const CHUNKS: Record<string, Record<string, string>> = {
  'overview-bars': {
    'ui/views/overview': 'BottomBar GoalBar Replicas Resource ServiceBar swarm-goals',
    'ui/views/services': 'pending-words',
    'model/cluster': 'obstacles',
  },
  'overview-faults': {
    'ui/views/overview': 'CutLayer FaultyLinks Islands cut island-words islands.css',
  },
  'view-parts': {
    'ui/views': 'OnlySimulated flight-words follow-cluster',
    'ui/views/experiments': 'use-experiment',
    'ui/state': 'use-topic',
    'model/commands': 'entry-words',
    'model/host': 'builds',
    'ui/views/gossip': 'theory',
    'cluster/gossip': 'predictions',
  },
  'guide-parts': {
    'ui/guide': 'EarlierBuild PictureAnswer RealLimit Visit',
    'ui/guide/challenge': 'Score solution-count',
    'ui/guide/incident': 'IncidentLine StatusBoard',
    'ui/views': 'pick pick.css',
    labs: 'real-limits',
  },
  'next-labs': {
    'ui/guide': 'ExperimentCard Finished ReviewLink next-lab',
    'ui/guide/incident': 'GoOnCall ReplayCause',
  },
  services: { 'ui/views/services': 'Loop Services WhyPending remedy' },
  'own-labs': {
    'ui/guide/workshop': 'Collection Lacks collection.css fetch-lab lab-files read-text site-labs',
  },
  'run-links': { 'ui/state/run': 'moment read-run run-link', 'ui/sharing': 'open-run' },
  'class-records': {
    'ui/class': 'open-socket record-steps',
    'ui/class/student': 'desk-store record-storage records',
    'labs/class':
      'assignment errors exam exam-faults exam-paper examination lab-report protocol run-checks ' +
      'sheet short-link steady-socket substitutions variation work',
    'host/older': 'printed-error',
  },
  'large-cluster': {
    'ui/views/large':
      'Faults Frame LargeGossip LargeOverview NextSteps NodeMap Wave open-node paint spread wave-plan words',
  },
  'stage-shows': { 'ui/demos/stage': 'demo-show passage shared-show show-text' },
};

function fileOf(folder: string, name: string): string {
  const path = normalizePath(join(SOURCE, folder, name));
  const file = [`${path}.ts`, `${path}.tsx`, path].find(existsSync);
  if (file === undefined) throw new Error(`later-chunks.ts lists a missing module: ${path}`);
  return file;
}

/** The bundler's groups for these chunks, and one for shared icons. */
export const laterGroups = () => [
  ...Object.entries(CHUNKS).map(([name, folders]) => {
    const files = Object.entries(folders).flatMap(([folder, modules]) =>
      modules.split(' ').map((module) => fileOf(folder, module)),
    );
    return { name, test: (id: string) => files.includes(normalizePath(id)) };
  }),
  { name: 'icons', test: /lucide-react/, minShareCount: 2 },
];
