/** The page's entry point. It starts the cluster first, so that the web workers load while React renders. */
import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/jetbrains-mono/index.css';
import '@xterm/xterm/css/xterm.css';
import { isLarge } from './api';
import {
  admitLarge,
  adoptLabSettings,
  drawCourse,
  drawEmbedded,
  drawGallery,
  drawOpening,
  drawPage,
  drawPuzzles,
  drawTeach,
  drawTry,
  followStudent,
  foreignIdIn,
  isEmbed,
  isHome,
  optionsFromAddress,
  putPromptFirst,
  resolveOnCall,
  runToGoOn,
  startSession,
  surviveTranslation,
} from './ui';

surviveTranslation(window);
const place = document.getElementById('root')!;
const begin = () => {
  resolveOnCall();
  let options = optionsFromAddress(location.search, location.hash);
  const start = async (run?: Awaited<ReturnType<typeof runToGoOn>>) => {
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
  // If there is an autosaved run to resume, wait to find out whether another tab is still using it. Otherwise,
  // start immediately.
  const run = options.kind === 'real' ? undefined : runToGoOn();
  if (run instanceof Promise) void run.then(start);
  else void start(run);
};
const query = new URLSearchParams(location.search);
// These two pages show no student's work.
if (!isEmbed && !query.has('teach')) followStudent();
if (query.has('puzzle') || (query.has('puzzles') && !isEmbed)) void drawPuzzles(place);
else if (isEmbed) void drawEmbedded(place);
else if (query.has('demos')) void drawGallery(place);
else if (query.has('teach')) void drawTeach(place);
else if (query.has('course')) void drawCourse(place);
else if (query.has('stack')) void drawTry(place);
else if (isHome()) void drawOpening(place);
else begin();
