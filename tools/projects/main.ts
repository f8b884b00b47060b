/**
 * Builds small realistic projects and checks their behavior:
 *   node tools/projects/main.ts [WORD]
 * Runs the projects whose name contains the word, or all of them.
 */
import { ALL_PROJECTS, mistakes, newMachine } from './play.ts';
import { exitOnHelp, reportCounts } from '../usage.ts';

exitOnHelp(`Usage:  node tools/projects/main.ts [WORD]

Build and test the sample projects, or only those with WORD in their name`);

const word = process.argv[2] ?? '';
let failed = 0;
let passed = 0;
for (const [, projects] of ALL_PROJECTS) {
  const chosen = projects.filter(({ name }) => name.includes(word));
  const cluster = chosen.length > 0 ? newMachine() : undefined;
  for (const project of chosen) {
    const wrong = mistakes(cluster!, project);
    if (wrong.length > 0) failed++;
    else passed++;
    for (const text of wrong) console.log(text);
  }
}
process.exitCode = reportCounts(passed, failed);
