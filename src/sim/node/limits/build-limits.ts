/**
 * Pre-build check for the parts of a Dockerfile that behave differently here than in real Docker. The
 * analysis is static: commands are recognized by their first words, and files that a command creates are
 * unknown.
 */
import { english, isShell } from '../../../lib/base/index.ts';
import { COMPILES, limitOfNpmProgram } from '../../../guests/index.ts';
import type { BuildLimit, BuildLimitsQuestion } from '../../../api/index.ts';
import {
  stagesAhead,
  downloadIn,
  publicHost,
  type Engine,
  type StageAhead,
} from '../../../docker/engine/index.ts';
import { commandsOfScript } from '../../../linux/tools/index.ts';
import { fileNamed, installedBy, projectOf, type Texts } from './installs.ts';
import { limitOfProgram, notSimulated, type ProgramLimit } from './programs.ts';
import { joinPath } from '../../../lib/go-compat/index.ts';

type Instruction = StageAhead['instructions'][number];
type Lines = BuildLimit['lines'];
type Command = Extract<Instruction, { kind: 'run' }>['command'];
interface Start {
  readonly command: Command;
  readonly lines: Lines;
}

/** Wrapper commands, which run the command in their arguments. */
const STARTERS =
  /^(sudo|env|exec|command|time|nohup|nice|gosu|su-exec|tini|dumb-init|xargs|npx|cross-env|--)$/;
/** Shell builtins, which have no executable file. */
const BUILT_IN =
  /^(\.|:|cd|exit|export|read|return|set|shift|source|trap|ulimit|umask|unset|wait)$/;
/** Maximum depth to which scripts that start other scripts are analyzed. */
const DEPTH_MAX = 3;
const NAMES_MAX = 6;
const NO_LINES: Lines = [0, 0];

export function buildLimits(engine: Engine, question: BuildLimitsQuestion): readonly BuildLimit[] {
  const { dockerfile, files, args, target, service } = question;
  const plan = stagesAhead(engine.core, dockerfile, new Map(Object.entries(args)), target);
  // List an invalid Dockerfile only in a project report. Before a build, leave the error to the build itself.
  if (plan instanceof Error)
    return service
      ? [{ lines: plan.lines ?? NO_LINES, text: plan.message, stops: true, verdict: 'mistake' }]
      : [];
  const texts: Texts = new Map(Object.entries(files));
  const { allowed } = engine.core.kernel.placeholders;
  const stages: StageReader[] = [];
  for (const stage of plan) {
    const base = stage.base === undefined ? undefined : stages[stage.base];
    stages.push(new StageReader(stage, base, texts, dockerfile.split('\n'), service, allowed));
  }
  stages.at(-1)?.readStart();
  const found = stages.flatMap((stage) => stage.found);
  // A limitation that applies to every use of a program is reported only once.
  const isFirst = ({ text }: BuildLimit, i: number) =>
    found.findIndex((other) => other.text === text) === i;
  return found.filter(isFirst).toSorted((a, b) => a.lines[0] - b.lines[0]);
}

class StageReader {
  private readonly stage: StageAhead;
  private readonly files: Texts;
  private readonly source: readonly string[];
  private readonly service: BuildLimitsQuestion['service'];
  private readonly allowsPlaceholders: boolean;
  readonly found: BuildLimit[] = [];
  /** The programs that this build stage gets from installed packages and from other images, by file name. */
  private readonly programs: Map<string, string>;
  private readonly image: StageAhead['image'];
  private entrypoint: Start | undefined;
  private cmd: Start | undefined;
  /** True while analyzing the container's start command rather than a build step. */
  private isStarting = false;

  constructor(
    stage: StageAhead,
    base: StageReader | undefined,
    files: Texts,
    source: readonly string[],
    service: BuildLimitsQuestion['service'],
    allowsPlaceholders: boolean,
  ) {
    this.stage = stage;
    this.files = files;
    this.source = source;
    this.service = service;
    this.allowsPlaceholders = allowsPlaceholders;
    this.programs = new Map(base?.programs);
    this.image = base ? base.image : stage.image;
    this.entrypoint = base?.entrypoint;
    this.cmd = base?.cmd;
    if (!base && !this.image && !stage.isScratch)
      this.tell(stage.lines, {
        text:
          service && stage.ifMissing === 'mistake'
            ? english`image ${stage.baseName} is neither on this node nor a known official image`
            : english`image ${stage.baseName} is not available in Drydock`,
        stops: true,
        verdict: stage.ifMissing,
      });
    for (const instruction of stage.instructions) this.read(instruction);
  }

  private tell(lines: Lines, limit: ProgramLimit): void {
    const { text, verdict = limit.stops ? 'offer' : undefined } = limit;
    const stops = limit.stops && !(verdict === 'offer' && this.allowsPlaceholders);
    const isEnd = this.isStarting && stops;
    this.found.push({
      lines,
      text: isEnd ? english`${text}, so the container exits immediately` : text,
      stops: stops && !this.isStarting,
      verdict,
    });
  }

  private read(instruction: Instruction): void {
    const lines: Lines = instruction.lines ?? [1, 1];
    if (instruction.kind === 'run') {
      const { command, document } = instruction;
      if (document) this.readScript(document.content, lines);
      else if (command.shell) this.readScript(command.words.join(' '), lines);
      else this.readCommand(command.words, lines);
    } else if (instruction.kind === 'cmd') this.cmd = { command: instruction.command, lines };
    else if (instruction.kind === 'entrypoint') {
      this.entrypoint = { command: instruction.command, lines };
      // A new ENTRYPOINT discards the base image's CMD.
      this.cmd = undefined;
    } else if (instruction.kind === 'copy') this.readCopy(instruction);
    if ('paths' in instruction && 'from' in instruction && instruction.from === '')
      for (const path of instruction.paths.slice(0, -1)) this.readSource(path, lines);
  }

  /** Checks a source of `COPY` or `ADD`, unless it has a wildcard or a variable. */
  private readSource(path: string, lines: Lines): void {
    this.readDownload(publicHost(path), lines);
    const top = /^\/([\w.-]+)(\/|$)/.exec(joinPath('/', path))?.[1];
    if (top !== undefined && this.service?.entries.includes(top) === false)
      this.tell(lines, {
        text: english`${path} is not in the build context`,
        stops: true,
        verdict: 'mistake',
      });
  }

  private readDownload(host: string | undefined, lines: Lines): void {
    if (host !== undefined && !this.isStarting)
      this.tell(lines, { text: english`cannot download from ${host}`, stops: true });
  }

  private readCopy(instruction: Extract<Instruction, { kind: 'add' | 'copy' }>): void {
    const source = this.stage.sources.get(instruction);
    const target = instruction.paths.at(-1) ?? '';
    for (const path of instruction.paths.slice(0, -1)) {
      const [program] = source?.namesOf(path) ?? [];
      const name = (target.endsWith('/') ? path : target).replace(/.*\//, '');
      if (program !== undefined) this.programs.set(name, program);
    }
  }

  // --- commands

  /**
   * Analyzes each command of a shell script. `ofProject` is true if the script comes from package.json, in
   * which case it can also run the programs of the project's own packages.
   */
  private readScript(text: string, lines: Lines, depth = 0, ofProject = false): void {
    for (const { words } of commandsOfScript(text))
      this.readCommand(words, lines, depth, ofProject);
  }

  private readCommand(
    given: readonly (string | undefined)[],
    lines: Lines,
    depth = 0,
    ofProject = given.includes('npx'),
  ): void {
    const words = withoutStarters(given);
    const [path = ''] = words;
    if (path === '' || BUILT_IN.test(path)) return;
    const name = path.slice(path.lastIndexOf('/') + 1);
    const at = this.lineWith(name, lines);
    const names = /^(mvn|gradle)w$/.test(name) ? [name.slice(0, -1)] : this.namesOf(path);
    const limit = ofProject && names.length === 0 ? npmLimit(name) : limitOfProgram(names, name);
    if (limit) return this.tell(at, limit);
    this.readDownload(downloadIn(words.join(' ')), at);
    if (this.service && name === 'go' && /^require/m.test(fileNamed('go.mod', this.files) ?? ''))
      this.tell(at, {
        text: english`go builds a placeholder if Drydock lacks one of the required modules`,
        stops: false,
        verdict: 'offer',
      });
    this.readInstall(
      words.map((word) => word ?? ''),
      lines,
    );
    const script = depth < DEPTH_MAX ? this.scriptOf(words, name) : undefined;
    if (script) this.readScript(script.text, at, depth + 1, script.ofProject);
  }

  /** Returns the candidate names of the simulated program for an executable's path. */
  private namesOf(path: string): readonly string[] {
    const own = this.programs.get(path.slice(path.lastIndexOf('/') + 1));
    return own === undefined ? (this.image?.namesOf(path) ?? []) : [own];
  }

  private readInstall(words: readonly string[], lines: Lines): void {
    const installed = installedBy(words, this.files);
    if (!installed) return;
    const { unknown, named, programs } = installed;
    for (const word of programs) {
      const [file = '', program = file] = word.split('=');
      this.programs.set(file, program);
    }
    const at = (names: readonly string[]) => this.lineWith(names[0]!, lines);
    if (unknown.length > 0)
      this.tell(at(unknown), {
        text: english`${words[0]} cannot install ${listed(unknown)}: not available in Drydock`,
        stops: true,
      });
    if (named.length > 0)
      this.tell(at(named), {
        text: english`installed as placeholders: ${listed(named)}`,
        stops: false,
        verdict: 'offer',
      });
  }

  /**
   * Returns the text of the script that a command runs, from a file in the build context or from
   * package.json.
   */
  private scriptOf(words: readonly (string | undefined)[], name: string) {
    const [, verb = '', script = ''] = words;
    if (/^(npm|yarn|pnpm)$/.test(name)) {
      const { scripts } = projectOf(this.files);
      const wanted = /^run(-script)?$/.test(verb) ? script : verb;
      const text = Object.hasOwn(scripts, wanted) ? scripts[wanted] : undefined;
      return text === undefined ? undefined : { text, ofProject: true };
    }
    const file = isShell(name) ? words.slice(1).find((word) => word?.endsWith('.sh')) : words[0];
    const text = file?.endsWith('.sh') ? fileNamed(file, this.files) : undefined;
    return text === undefined ? undefined : { text, ofProject: false };
  }

  /** Narrows a Dockerfile instruction's line range to the line that contains `word`, if there is one. */
  private lineWith(word: string, [first, last]: Lines): Lines {
    for (let line = first; line <= last; line++)
      if (this.source[line - 1]?.split(/[^\w.+-]+/).includes(word)) return [line, line];
    return [first, last];
  }

  // --- the container's start command

  readStart(): void {
    this.isStarting = true;
    const { config } = this.image ?? {};
    const preset = (
      words: readonly string[] | null | undefined,
      lines = this.stage.lines,
    ): Start | undefined =>
      words?.[0] === undefined ? undefined : { command: { words, shell: false }, lines };
    const override = preset(this.service?.entrypoint, NO_LINES);
    this.entrypoint = override ?? this.entrypoint;
    this.cmd = preset(this.service?.command, NO_LINES) ?? (override ? undefined : this.cmd);
    const entrypoint = this.entrypoint ?? preset(config?.Entrypoint);
    const cmd = this.cmd ?? (this.entrypoint ? undefined : preset(config?.Cmd));
    const starts =
      entrypoint && !entrypoint.command.shell ? [entrypoint, cmd] : [entrypoint ?? cmd];
    for (const start of starts) {
      if (!start) continue;
      const { command, lines } = start;
      if (command.shell) this.readScript(command.words.join(' '), lines);
      else this.readCommand(command.words, lines);
    }
  }
}

const listed = (names: readonly string[]) =>
  names.length > NAMES_MAX
    ? english`${names.slice(0, NAMES_MAX).join(', ')} and ${names.length - NAMES_MAX} more`
    : names.join(', ');

function npmLimit(name: string): ProgramLimit | undefined {
  const limit = limitOfNpmProgram(name);
  if (limit === undefined) return undefined;
  return limit === 'fails'
    ? notSimulated(name)
    : { text: COMPILES(name), stops: false, verdict: 'placeholder' };
}

/** Strips leading wrappers such as `sudo` and `env A=b`, and their options. */
function withoutStarters(words: readonly (string | undefined)[]): readonly (string | undefined)[] {
  let at = 0;
  while (at < words.length && STARTERS.test(words[at]?.replace(/.*\//, '') ?? '')) {
    const isUser = /^(gosu|su-exec)$/.test(words[at]!);
    at += isUser ? 2 : 1;
    while (/^-|^\w+=/.test(words[at] ?? '')) at += /^-[ugn]$/.test(words[at]!) ? 2 : 1;
  }
  return words.slice(at);
}
