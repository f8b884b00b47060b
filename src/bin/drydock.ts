/** The installed package's command: `drydock`, `drydock serve` and so on. */
import about from '../../package.json' with { type: 'json' };
import { servePage } from './page.ts';

const USAGE = `Usage:  drydock [OPTIONS]
        drydock COMMAND

A Docker Swarm that you can see into and break, in a browser tab.
Without a command, serves the page and opens it in your browser.

Commands:
  serve    Run a headless simulated cluster for Docker clients and tests
  real     Serve the page with real Docker engines (requires root on Linux)
  site     Export the page as a static site or a single HTML file
  try      Find out which failures would break a stack
  break    Search a replicated store for a lost write or another failure
  labs     Check labs and verify their solutions
  compare  Play a lab or a saved run on the simulator and on real engines
  class    Run a live class, and watch your students' progress
  grade    Grade students' submissions by replaying them
  grades   Show a gradebook, and fill in a Moodle or Canvas grade sheet

Options:
      --host ADDRESS   Address to listen on (default 127.0.0.1)
      --port PORT      Port to listen on (default 4173, or the next free port)
      --no-open        Don't open a browser
  -h, --help           Print usage
  -v, --version        Print the version

Run 'drydock COMMAND --help' for more information on a command.`;

/** Each subcommand is loaded on demand. */
async function main([word = '', ...rest]: readonly string[]): Promise<void> {
  if (word === 'serve') {
    const { serve } = await import('./serve/main.ts');
    return serve(rest, 'drydock serve');
  }
  if (word === 'real') return (await import('../backend/launch.ts')).launch(rest, 'drydock real');
  if (word === 'site') {
    const { writeSite } = await import('./site.ts');
    return writeSite(rest);
  }
  if (word === 'labs') {
    const { verifyLabs } = await import('./labs/main.ts');
    return verifyLabs(rest, 'drydock labs');
  }
  if (word === 'compare') return (await import('./compare/main.ts')).runCompare(rest);
  if (word === 'try') return (await import('./try/main.ts')).runTry(rest);
  if (word === 'break') return (await import('./break/main.ts')).runBreak(rest);
  if (word === 'class') return (await import('./class/main.ts')).runClass(rest);
  if (word === 'grade') return (await import('./class/grade.ts')).runGrade(rest);
  if (word === 'grades') return (await import('./class/grades.ts')).runGrades(rest);
  if (word === '--version' || word === '-v') return console.log(about.version);
  if (word === '--help' || word === '-h' || word === 'help') return console.log(USAGE);
  if (word === '' || word.startsWith('-')) return servePage(process.argv.slice(2), USAGE);
  console.error(`drydock: unknown command "${word}"\n\n${USAGE}`);
  process.exitCode = 2;
}

await main(process.argv.slice(2));
