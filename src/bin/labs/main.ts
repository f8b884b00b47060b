/**
 * `drydock labs PATH...`: parses labs and plays their solutions on simulated nodes, to verify that each check
 * fails before its step and passes after it. Exits with code 1 if a lab fails, and 2 on a usage error.
 */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { expandPatterns } from '../../backend/user-paths.ts';
import { parseRun, type Demo } from '../../host/index.ts';
import { readDemo } from '../../labs/demos/read-demo.ts';
import { readRun } from '../../ui/state/run/read-run.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { provideSnapshots } from '../../host/node/beside.ts';
import { checkoutsOf } from '../../backend/snapshots/read.ts';
import { SNAPSHOT_OPTIONS, SNAPSHOT_USAGE } from '../../host/node/snapshots.ts';
import { checkedSnapshots } from '../snapshots.ts';
import { LAB_FILE, type LabProblem } from '../../labs/format/problems.ts';
import { parseLab, readLab } from '../../labs/format/read-lab.ts';
import { enginesOf } from '../../labs/authoring/engines.ts';
import { NEEDS_US, needsScript } from '../../labs/authoring/needs.ts';
import { playsOf, type LabPlay } from '../../labs/authoring/plays.ts';
import { formatList, LANGUAGES } from '../../i18n/index.ts';
import { languageOfFile, poFile } from '../../labs/format/po-files.ts';
import { verifyLab, type VerifyFailure } from '../../labs/authoring/verify.ts';
import { scriptCommand } from '../../labs/checks/script.ts';
import { versionNamed } from '../../api/versions/index.ts';
import { isCluster, readTalk } from '../../ui/embed/talk/read-talk.ts';
import { SLIDES_FILE } from '../course/course-folder.ts';
import { playSlides } from '../course/play-slides.ts';
import { readCourse, type CourseReading } from '../course/read-course.ts';
import { findCourses, findLabs, hiddenReport, WEEK_FILE, type FoundLab } from './find.ts';
import { inlineMachines } from './inline-machines.ts';
import { withoutBarePages, withPagesJoined, type Checkout } from './join-pages.ts';
import { print, printError, printJson, reserveStdout } from './print.ts';
import { printSlips } from './print-slips.ts';
import { VerdictReport } from './print-verdicts.ts';
import { printWays } from './print-ways.ts';
import { articleRefusal, courseRefusals, labRefusal } from './refusals.ts';
import { judgeTranslations } from './translations.ts';
import { unrenderedIn } from './unrendered.ts';
import { playDemo, playWhatIf } from './verify-demo.ts';
import { playExperiment } from './verify-experiment.ts';
import { writeLabs } from './write-labs.ts';

const usage = (command: string) => `Usage:  ${command} [OPTIONS] PATH...

Check labs and verify their solutions on a simulated cluster. Each check must
fail before its step and pass after it. PATH is a Markdown file, a lab folder,
a folder of labs, a talk, an article or a course. In a failure demo, each beat
must go as scripted. In a talk, the clusters are played, and what a slide can't
render is reported. In an article, each figure's claims must hold. In a course,
the links, timings, slides and its own labs are verified. Whatever Assign or
"drydock site" would refuse is printed as advice.

Options:
  --engine VERSION   Use only this Docker version, such as 28 or 29
  --json             With --type, print JSON, and send the report to stderr
  --nodes N          Play labs with at most N nodes, to speed up a large one.
                     Demos, talks and experiments keep their size
  --read             Check only the syntax
  --slips            Play each step with the slips that beginners make. Report
                     dead ends, predictions graded on a false assumption, and
                     goals that pass by waiting, with echo or through a crash
  --translate LANG   Create or update LANG.po next to each lab.md, and list its
                     missing, stale and wrong passages. Implies --read
  --type             Run every command without verifying checks, and say whether
                     it works, fails on this Docker or is beyond Drydock. Use
                     this for Markdown lessons and imported ones
  --ways             Play each step with other correct commands. Report stalled
                     cards, refused goals, missing verdicts and unwanted advice.
                     Also drop or alter each flag, and report missed changes
  --write FOLDER     Write the labs to FOLDER, one file each, with a catalog.
                     Converts Katacoda and Killercoda scenarios, Play with
                     Docker posts and container.training chapters, including
                     those in a zip file or Git bundle

${SNAPSHOT_USAGE}`;

interface Options {
  readonly paths: readonly string[];
  readonly checkouts: readonly Checkout[];
  readonly engine?: string | undefined;
  readonly json: boolean;
  readonly maxNodes: number;
  readonly read: boolean;
  readonly slips: boolean;
  readonly translate?: string | undefined;
  readonly type: boolean;
  readonly ways: boolean;
  readonly write?: string | undefined;
}

export async function verifyLabs(args: readonly string[], command: string): Promise<void> {
  const options = optionsOf(args);
  if (typeof options === 'string') {
    const isHelp = options === '';
    (isHelp ? print : printError)(isHelp ? usage(command) : `${options}\n\n${usage(command)}`);
    process.exitCode = isHelp ? 0 : 2;
    return;
  }
  reserveStdout(options.json);
  const labs: FoundLab[] = [];
  const courses: CourseReading[] = [];
  try {
    const sources: FoundLab[] = [];
    for (const path of options.paths) {
      const found = findLabs(path);
      sources.push(...found);
      for (const line of hiddenReport(path)) print(line);
      const joined = options.type ? withPagesJoined(path, found, options.checkouts) : undefined;
      if (joined?.note) print(joined.note);
      labs.push(...(joined?.labs ?? withoutBarePages(path, found)));
      courses.push(...(await Promise.all(findCourses(path).map(readCourse))));
    }
    // A course reports its labs' syntax errors itself.
    for (const { own, problems } of courses)
      if (!problems.some(({ isError }) => isError)) labs.push(...own.values());
    if (options.write !== undefined) writeLabs(options.write, labs, sources);
  } catch (error) {
    printError((error as Error).message);
    process.exitCode = 2;
    return;
  }
  const count = courses.length + labs.length;
  if (count === 0)
    printError('no labs found: a lab is a NAME.md file, or a folder that contains lab.md');
  let wrong = 0;
  for (const course of courses) if (!(await judgeCourse(course, options))) wrong++;
  const lessons: object[] = [];
  for (const found of labs) {
    const verdicts = new VerdictReport(found);
    const isRight =
      (await judge(found, options, verdicts, courses)) &&
      (await judgeTranslations(found, options.translate));
    if (!isRight) wrong++;
    lessons.push({
      path: found.path,
      ok: isRight,
      commands: verdicts.records,
      error: verdicts.error,
    });
  }
  if (options.json) printJson({ ok: wrong === 0 && count > 0, lessons });
  const told = options.read ? 'read' : options.type ? 'typed' : 'proved';
  print(`\n${count - wrong} ${told}, ${wrong} failed`);
  process.exitCode = wrong > 0 || count === 0 ? 1 : 0;
}

/** Parses the arguments. Returns the options, an error message, or '' if help was requested. */
function optionsOf(args: readonly string[]): Options | string {
  try {
    const { values, positionals } = parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        engine: { type: 'string' },
        json: { type: 'boolean', default: false },
        nodes: { type: 'string' },
        read: { type: 'boolean', default: false },
        slips: { type: 'boolean', default: false },
        translate: { type: 'string' },
        type: { type: 'boolean', default: false },
        ways: { type: 'boolean', default: false },
        write: { type: 'string' },
        ...SNAPSHOT_OPTIONS,
        help: { type: 'boolean', short: 'h', default: false },
      },
    });
    const { engine, json, read, slips, type, ways, write, help } = values;
    if (help) return '';
    if (json && (!type || read)) return "--json needs --type, and can't be used with --read";
    const translate = values.translate && languageOfFile(poFile(values.translate));
    if (values.translate !== undefined && !translate)
      return `unknown language "${values.translate}": use ${formatList(Object.keys(LANGUAGES), 'or')}`;
    if (translate && (slips || type))
      return `--translate can't be used with ${slips ? '--slips' : '--type'}`;
    if (slips && (read || type)) return `--slips can't be used with ${read ? '--read' : '--type'}`;
    const rival = (['read', 'slips', 'translate', 'type'] as const).find((name) => values[name]);
    if (ways && rival) return `--ways can't be used with --${rival}`;
    if (engine !== undefined && versionNamed(engine) === undefined)
      return `unknown Docker version "${engine}": use a version such as 28 or 29`;
    if (values.nodes !== undefined && !/^[1-9]\d*$/.test(values.nodes))
      return `invalid --nodes "${values.nodes}": use a whole number, such as 100`;
    if (values.nodes && (read || translate))
      return `--nodes can't be used with ${read ? '--read' : '--translate'}`;
    provideSnapshots(checkedSnapshots(values));
    return positionals.length === 0
      ? 'at least one PATH is required'
      : {
          paths: expandPatterns(positionals),
          checkouts: checkoutsOf(values),
          engine,
          json,
          maxNodes: Number(values.nodes ?? Infinity),
          read: read || !!translate,
          slips,
          translate,
          type,
          ways,
          write,
        };
  } catch (error) {
    return (error as Error).message;
  }
}

/** Prints the problems of a course or talk, and returns whether they are only warnings. */
function report(found: readonly LabProblem[]): boolean {
  for (const problem of found) print(problemLine(problem, LAB_FILE));
  return !found.some(({ isError }) => isError);
}

async function judgeSlides(file: string, text: string, { engine, maxNodes }: Options) {
  if (maxNodes < Infinity) print('  a talk is played with all its nodes');
  const isPlayed = await playSlides(file, text, engine).then(report, failed);
  print(`  ${isPlayed ? 'ok    ' : 'FAILED'} ${file}`);
  return isPlayed;
}

function advise(refusal: string | undefined): void {
  if (refusal !== undefined) print(`  advice ${refusal}`);
}

async function judgeCourse(reading: CourseReading, options: Options) {
  const { root, course, talks, problems } = reading;
  print(`\n${root}: ${course.title}`);
  let isRight = report(problems);
  if (isRight) for (const refusal of await courseRefusals(reading)) advise(refusal);
  if (!isRight || options.read) return isRight;
  for (const [file, text] of talks) isRight = (await judgeSlides(file, text, options)) && isRight;
  return isRight;
}

async function judge(
  found: FoundLab,
  options: Options,
  verdicts: VerdictReport,
  courses: readonly CourseReading[],
): Promise<boolean> {
  const { path, id, file, text, beside, left, fault } = found;
  const { engine, read, slips, type, ways } = options;
  if (fault !== undefined) {
    verdicts.refuse(fault);
    const { file: page, line, text: why } = verdicts.error!;
    print(`\n${path}\n  WRONG  ${line === undefined ? '' : `${page}:${line}: `}${why}`);
    return false;
  }
  const reading = readDemo(id, text);
  if (reading) {
    print(`\n${path}${reading.demo ? `: ${reading.demo.title}` : ''}`);
    for (const problem of reading.problems) print(problemLine(problem, file));
    const { demo } = reading;
    if (!demo || read) return demo !== undefined;
    if (options.maxNodes < Infinity) print('  a demo is played with all its nodes');
    if (slips) print('  a demo has no learner, so it is verified without slips');
    if (ways) print('  a demo has no learner, so it is verified as it is written');
    let isRight = true;
    for (const name of engine ? [engine] : enginesOf(demo))
      isRight = (await verifyDemo(demo, name).catch(failed)) && isRight;
    return isRight;
  }
  const talk = readTalk(text, existsSync(join(path, '..', WEEK_FILE)));
  if (file === SLIDES_FILE || talk.article || talk.slides.flat().some(isCluster)) {
    print(`\n${path}: ${talk.title}`);
    const isRight = report(talk.problems.map((problem) => ({ ...problem, file })));
    if (isRight && talk.article) advise(await articleRefusal(found));
    return isRight && (read || judgeSlides(file, text, options));
  }
  const { lab, problems } = readLab(id, text, beside);
  print(`\n${path}${lab ? `: ${lab.title}` : ''}${left ? ' (imported)' : ''}`);
  if (left?.length) print(`  not imported: ${left.join('; ')}`);
  for (const problem of problems) print(problemLine(problem, file));
  const error = problems.find(({ isError }) => isError);
  if (error) verdicts.refuse(left ? error.text : `${basename(file)}:${error.line}: ${error.text}`);
  if (!lab || error) return false;
  let plays: LabPlay[];
  try {
    plays = playsOf((variation) => (variation === 1 ? lab : parseLab(id, text, beside, variation)));
  } catch (error) {
    return failed(error);
  }
  if (!left && !lab.source)
    for (const each of unrenderedIn(text, lab)) print(problemLine(each, file));
  // A course knows what its labs are used for, and a lesson whose commands are tested has nothing to grade yet.
  if (!courses.some(({ own }) => own.has(path)) && !(type && left)) advise(await labRefusal(found));
  if (read) return true;
  const refused = (thrown: unknown) => {
    verdicts.refuse(thrown instanceof Error ? thrown.message : String(thrown));
    return failed(thrown);
  };
  let isRight = true;
  for (const name of engine ? [engine] : enginesOf(lab).slice(0, slips || ways ? 1 : undefined))
    for (const play of type || slips || ways ? plays.slice(0, 1) : plays)
      isRight = (await prove(play, name, options, verdicts).catch(refused)) && isRight;
  if (!isRight && left && !type)
    print('  Line numbers refer to the converted lab. To test the lesson itself, use --type.');
  return isRight;
}

/**
 * Prints an error through `print`, which escapes control characters. Node.js would print an uncaught error
 * unfiltered, and its message may quote the lab.
 */
function failed(error: unknown): false {
  print(`    FAILED ${error instanceof Error ? error.message : String(error)}`);
  return false;
}

const problemLine = ({ file, line, text, isError }: LabProblem, main: string) =>
  `  ${isError ? 'WRONG ' : 'advice'} ${file === LAB_FILE ? main : file}, line ${line}: ${text}`;

async function prove(
  { name, lab }: LabPlay,
  engine: string,
  mode: Options,
  verdicts: VerdictReport,
): Promise<boolean> {
  print(`  Docker ${engine}${name && `, ${name}`}`);
  const { seed, managers, containerStartUs } = lab;
  const nodes = Math.min(lab.nodes, mode.maxNodes);
  if (nodes < lab.nodes) {
    if (lab.run !== undefined) return failed("--nodes can't shrink the lab's saved run");
    if (managers && nodes < managers) return failed(`the lab needs ${managers} managers`);
    print(`    with ${nodes} of ${lab.nodes} nodes`);
  }
  const shared = lab.run === undefined ? undefined : readRun(lab.run);
  if (typeof shared === 'string') {
    print(`    FAILED ${lab.start}: ${shared}`);
    return false;
  }
  const run = shared && parseRun(shared.run);
  const options = {
    seed,
    nodes,
    ...(managers && { managers }),
    ...(containerStartUs && { containerStartUs }),
    hub: 'real',
    engineVersion: versionNamed(engine)!,
  } as const;
  const start = (engineVersion: string) =>
    run ? InlineCluster.replay(run, options) : new InlineCluster({ ...options, engineVersion });
  if (mode.type) return verdicts.play(lab, engine, start);
  const cluster = start(options.engineVersion);
  const lacks = cluster
    .clone()
    .exec('node1', scriptCommand(needsScript(lab)), { timeoutUs: NEEDS_US })
    .stdout.trim();
  if (lacks !== '') print(`    not available: ${lacks.replaceAll('\n', ', ')}`);
  if (mode.slips) return printSlips(lab, cluster);
  if (mode.ways) return printWays(lab, cluster);
  for await (const step of verifyLab(lab, inlineMachines(cluster))) {
    const { title, proved, failures, rejection } = step;
    const checks = `${proved} ${proved === 1 ? 'check' : 'checks'}`;
    print(`    ${failures.length === 0 ? 'ok    ' : 'FAILED'} ${title} (${checks})`);
    if (rejection) print(`           ${rejection}`);
    for (const failure of failures) print(failureText(failure));
    if (failures.length > 0) return false;
  }
  if (lab.experiment && mode.maxNodes < Infinity)
    print('    an experiment is played with all its nodes');
  const results = lab.experiment ? await playExperiment(lab, options.engineVersion) : [];
  for (const { value, unit, left, right } of results)
    print(`    ok     Experiment at ${value} (${unit}: ${left} and ${right})`);
  return true;
}

async function verifyDemo(demo: Demo, engine: string): Promise<boolean> {
  print(`  Docker ${engine}`);
  const { beats, failures } = playDemo(demo, { engineVersion: versionNamed(engine)! });
  const printFailures = (at: number) => {
    for (const { beat, line, text } of failures)
      if (beat === at) print(failureText({ line, text, shown: '' }));
  };
  if (beats.length === 0) print('    FAILED setup');
  printFailures(-1);
  for (const [i, { text, from, to }] of beats.entries()) {
    const verdict = failures.some(({ beat }) => beat === i) ? 'FAILED' : 'ok    ';
    print(`    ${verdict} ${text} (${((to - from) / 1e6).toFixed(1)} s)`);
    printFailures(i);
  }
  if (demo.whatIf !== '' && failures.length === 0)
    print(`    ok     What if (${await playWhatIf(demo, versionNamed(engine)!)})`);
  return failures.length === 0;
}

function failureText({ line, text, shown }: VerifyFailure): string {
  const last = shown === '' ? [] : shown.split('\n').map((own) => `             | ${own}`);
  return [`           line ${line}: ${text}`, ...last].join('\n');
}
