/** Every benchmark, by the name that `npm run bench` takes. */
import { measureArticle } from './article';
import { measureBuildContext } from './build-context';
import { measureBusy } from './busy';
import { measureCachedLayer } from './cached-layer';
import { CLASS_PARTS } from './class';
import { measureClone } from './clone';
import { measureCluster } from './cluster';
import { measureCompose } from './compose';
import { measureDamaged } from './damaged';
import { measureElections } from './elections';
import { measureEmbed } from './embed';
import { measureFork } from './fork';
import { SEARCH_PARTS } from './stores';
import { measureWhy } from './why';
import { measureFirstRun } from './first-run';
import { measureGossip } from './gossip';
import { measureImages } from './images';
import { measureInterpreters } from './interpreters';
import { LAPTOP_PARTS } from './laptop';
import type { BENCHMARKS } from './names';
import { measureLayersView } from './layers-view';
import { measureLesson } from './lesson';
import { LOAD_PARTS } from './load';
import { measurePage } from './page';
import { measurePuzzles } from './puzzles';
import { measurePractice } from './practice';
import { measurePreview } from './preview';
import { measureQueue } from './queue';
import { measureRaft } from './raft';
import { measureReload } from './reload';
import type { Measurement } from './row';
import { SCALE_PARTS } from './scale';
import { measureServe } from './serve';
import { measureTry } from './try';
import { measureUpdates } from './updates';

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
