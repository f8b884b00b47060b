/** Every benchmark, by the name that `npm run bench` takes. */
import { measureArticle } from './article.ts';
import { measureBuildContext } from './build-context.ts';
import { measureBusy } from './busy.ts';
import { measureCachedLayer } from './cached-layer.ts';
import { CLASS_PARTS } from './class.ts';
import { measureClone } from './clone.ts';
import { measureCluster } from './cluster.ts';
import { measureCompose } from './compose.ts';
import { measureDamaged } from './damaged.ts';
import { measureElections } from './elections.ts';
import { measureEmbed } from './embed.ts';
import { measureFork } from './fork.ts';
import { SEARCH_PARTS } from './stores.ts';
import { measureWhy } from './why.ts';
import { measureFirstRun } from './first-run.ts';
import { measureGossip } from './gossip.ts';
import { measureIdleApp } from './idle-app.ts';
import { measureImages } from './images.ts';
import { measureInterpreters } from './interpreters.ts';
import { LAPTOP_PARTS } from './laptop.ts';
import type { BENCHMARKS } from './names.ts';
import { measureLayersView } from './layers-view.ts';
import { measureLesson } from './lesson.ts';
import { LOAD_PARTS } from './load.ts';
import { measurePage } from './page.ts';
import { measurePuzzles } from './puzzles.ts';
import { measurePractice } from './practice.ts';
import { measurePreview } from './preview.ts';
import { measureQueue } from './queue.ts';
import { measureRaft } from './raft.ts';
import { measureReload } from './reload.ts';
import { measureResume } from './resume.ts';
import type { Measurement } from './row.ts';
import { SCALE_PARTS } from './scale.ts';
import { measureServe } from './serve.ts';
import { measureTry } from './try.ts';
import { measureUpdates } from './updates.ts';

/** Measurements by name, in the order of the table. */
const MEASUREMENTS: Readonly<
  Record<(typeof BENCHMARKS)[number], Measurement | typeof SCALE_PARTS>
> = {
  raft: measureRaft,
  elections: measureElections,
  gossip: measureGossip,
  queue: measureQueue,
  cluster: measureCluster,
  busy: measureBusy,
  load: LOAD_PARTS,
  damaged: measureDamaged,
  scale: SCALE_PARTS,
  updates: measureUpdates,
  images: measureImages,
  'build-context': measureBuildContext,
  clone: measureClone,
  preview: measurePreview,
  compose: measureCompose,
  'idle-app': measureIdleApp,
  interpreters: measureInterpreters,
  page: measurePage,
  lesson: measureLesson,
  laptop: LAPTOP_PARTS,
  'first-run': measureFirstRun,
  embed: measureEmbed,
  article: measureArticle,
  puzzles: measurePuzzles,
  practice: measurePractice,
  'layers-view': measureLayersView,
  fork: measureFork,
  search: SEARCH_PARTS,
  why: measureWhy,
  try: measureTry,
  reload: measureReload,
  resume: measureResume,
  serve: measureServe,
  'cached-layer': measureCachedLayer,
  class: CLASS_PARTS,
};

/** All measurements. A part of a benchmark is named like `scale:growth`. */
export const ALL = Object.entries(MEASUREMENTS).flatMap(([group, each]) =>
  typeof each === 'function'
    ? [{ group, name: group, measure: each }]
    : Object.entries(each).map(([part, measure]) => ({ group, name: `${group}:${part}`, measure })),
);
