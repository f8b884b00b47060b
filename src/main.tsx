/** The page's entry point. It starts the cluster first, so that the web workers load while React renders. */
import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/jetbrains-mono/index.css';
import '@xterm/xterm/css/xterm.css';
import { isLarge } from './api/index.ts';
import {
  admitLarge,
  adoptLabSettings,
  drawCourse,
  drawEmbedded,
  drawGallery,
  drawOpening,
  drawPage,
  drawPuzzles,
  drawReturning,
  drawTeach,
  drawTry,
  followStudent,
  firstRun,
  foreignIdIn,
  isEmbed,
  isHome,
  keepSiteAfter,
  optionsFromAddress,
  putPromptFirst,
  resolveOnCall,
  startSession,
  surviveTranslation,
} from './ui/index.ts';

surviveTranslation(window);
const place = document.getElementById('root')!;
const begin = () => {
  resolveOnCall();
  let options = optionsFromAddress(location.search, location.hash);
  const start = async (run?: Awaited<ReturnType<typeof firstRun>>) => {
    const foreign = foreignIdIn(location.search, location.hash);
    if (foreign && !run && options.kind !== 'real' && !query.has('nodes')) {
      await adoptLabSettings(foreign);
      options = optionsFromAddress(location.search, location.hash);
    }
    const { nodes } = run ?? options;
    if (isLarge(nodes) && !(await admitLarge(place, nodes))) return;
    // If the URL opens a lab or a saved run, load the lab guide now instead of after the first prompt.
    const isPlain = !run && !query.has('lab') && location.hash === '';
    if (isPlain && options.kind !== 'real' && !isLarge(nodes)) putPromptFirst();
    void startSession(options, run?.nodes);
    void drawPage(place, run);
  };
  // If there is an autosaved run to resume, wait to find out whether it still exists and is free. Otherwise,
  // start immediately.
  const run = options.kind === 'real' ? undefined : firstRun();
  if (run instanceof Promise) void run.then(start);
  else void start(run);
};
const query = new URLSearchParams(location.search);
const openPage = () => {
  // These two pages show no student's work.
  if (!isEmbed && !query.has('teach')) followStudent();
  const isPuzzle = query.has('puzzle') || (query.has('puzzles') && !isEmbed);
  if ('earlier' in document.documentElement.dataset) void drawReturning(place);
  else if (isEmbed) void (isPuzzle ? drawPuzzles : drawEmbedded)(place);
  else if (isPuzzle) keepSiteAfter(drawPuzzles(place));
  else if (query.has('demos')) keepSiteAfter(drawGallery(place));
  else if (query.has('teach')) keepSiteAfter(drawTeach(place));
  else if (query.has('course')) keepSiteAfter(drawCourse(place));
  else if (query.has('stack')) keepSiteAfter(drawTry(place));
  else if (isHome()) keepSiteAfter(drawOpening(place));
  else begin();
};
// public/boot.js shows an old browser its message.
if (!('tooOld' in document.documentElement.dataset)) openPage();
