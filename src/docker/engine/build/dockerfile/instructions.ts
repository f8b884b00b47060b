/**
 * Dockerfile instructions as data, each validated as far as possible without running it (buildkit
 * `frontend/dockerfile/instructions/parse.go`). Nothing is expanded yet.
 */
import { rejection, type HealthConfig } from '../../../../api/index.ts';
import { BuildFailure, type LineRange } from './failure.ts';
import { parseFlags } from './flags.ts';
import type { Line } from './dockerfile.ts';
import { goQuote, trimSpace } from '../../../../lib/go-compat/index.ts';
import { parseHealthcheck } from './healthcheck.ts';
import { isMarker, withHeredocs, type Heredoc } from './heredocs.ts';
import { previewMount, type MountSpec } from './mount-flags.ts';

export interface Pair {
  readonly key: string;
  readonly value: string;
}
export interface Argument {
  readonly key: string;
  readonly value: string | undefined;
  /** The ARG's description, from a comment of the form `# ARG_NAME description` above the instruction. */
  readonly description?: string;
}
/** A command in exec form or in shell form (`ShellDependantCmdLine`). */
export interface CommandLine {
  readonly words: readonly string[];
  readonly shell: boolean;
}

export type Instruction = { readonly original: string; readonly lines?: LineRange } & (
  | { readonly kind: 'env'; readonly pairs: readonly Pair[] }
  | { readonly kind: 'label'; readonly pairs: readonly Pair[]; readonly literal: boolean }
  | { readonly kind: 'maintainer'; readonly text: string }
  | {
      readonly kind: 'add' | 'copy';
      /** The source paths, followed by the destination. */
      readonly paths: readonly string[];
      readonly chown: string;
      readonly chmod: string;
      readonly from: string;
      /** The expected digest of a URL source; '' for any. */
      readonly checksum: string;
      readonly parents?: true;
      readonly link?: true;
      readonly unpack?: boolean;
      /** Exclude patterns. */
      readonly excludes: readonly string[];
      /** Inline files (`COPY <<EOF /file`), which are copied after the other sources. */
      readonly documents: readonly Heredoc[];
    }
  | { readonly kind: 'onbuild'; readonly expression: string }
  | { readonly kind: 'workdir'; readonly text: string }
  | { readonly kind: 'user' | 'stopsignal'; readonly text: string }
  | {
      readonly kind: 'run';
      readonly command: CommandLine;
      readonly flags: readonly string[];
      /** The command without its heredocs, which is all that the classic builder runs. */
      readonly head: CommandLine;
      /** Values of `--mount`, which only BuildKit supports. */
      readonly mountFlags: readonly string[];
      /** The same values, as far as they can be read before variables are expanded. */
      readonly mounts: readonly MountSpec[];
      /** The value of `RUN --network`; '' to use the build's network. */
      readonly network: string;
      readonly security: string;
      /** The heredoc to run as a script, if the RUN instruction consists of nothing else. */
      readonly document?: Heredoc;
    }
  | { readonly kind: 'cmd' | 'entrypoint'; readonly command: CommandLine }
  | { readonly kind: 'healthcheck'; readonly health: HealthConfig }
  | { readonly kind: 'expose' | 'volume'; readonly words: readonly string[] }
  | { readonly kind: 'arg'; readonly args: readonly Argument[] }
  | { readonly kind: 'shell'; readonly words: readonly string[] }
);

export interface Stage {
  readonly original: string;
  readonly lines?: LineRange;
  /** The stage's description, from a comment of the form `# STAGE_NAME description` above its FROM. */
  readonly description?: string;
  readonly base: string;
  readonly platform: string;
  /** The stage's name; '' if it has none. */
  readonly name: string;
  readonly instructions: readonly Instruction[];
}

export interface Stages {
  readonly stages: readonly Stage[];
  /** ARGs before the first FROM. */
  readonly metaArgs: readonly Extract<Instruction, { kind: 'arg' }>[];
}

/** Parses instruction lines into stages (`instructions.Parse`). */
export function parseStages(lines: readonly Line[]): Stages {
  const metaArgs: Extract<Instruction, { kind: 'arg' }>[] = [];
  const stages: { head: Omit<Stage, 'instructions'>; instructions: Instruction[] }[] = [];
  for (const line of lines) {
    const lines = [line.startLine, line.endLine] as const;
    if (line.command === 'from') {
      const head = located(line, parseFrom);
      const description = describedAs(line, head.name);
      stages.push({ head: { ...head, lines, description }, instructions: [] });
      continue;
    }
    const instruction = { ...located(line, parseInstruction), lines };
    const stage = stages.at(-1);
    if (stage) stage.instructions.push(instruction);
    else if (instruction.kind === 'arg') metaArgs.push(instruction);
    else
      throw new BuildFailure(
        'no build stage in current context',
        undefined,
        400,
        lines,
        rejection('no-from'),
      );
  }
  return { metaArgs, stages: stages.map(({ head, instructions }) => ({ ...head, instructions })) };
}

function located<T>(line: Line, parse: (line: Line) => T): T {
  try {
    return parse(line);
  } catch (error) {
    if (!(error instanceof BuildFailure)) throw error;
    const where = `dockerfile parse error line ${line.startLine}`;
    const lines = [line.startLine, line.endLine] as const;
    throw new BuildFailure(
      `${where}: ${error.message}`,
      undefined,
      400,
      lines,
      rejection('dockerfile-syntax', error.message),
    );
  }
}

function describedAs({ comments = [] }: Line, name: string): string {
  const found = name === '' ? undefined : comments.find((text) => text.startsWith(`${name} `));
  return found?.slice(name.length + 1) ?? '';
}

const STAGE_NAME = /^[a-z][a-z0-9-_.]*$/;

function parseFrom(line: Line): Omit<Stage, 'instructions'> {
  const { args } = line;
  let name = '';
  if (args.length === 3 && args[1]!.toLowerCase() === 'as') {
    name = args[2]!.toLowerCase();
    if (!STAGE_NAME.test(name)) {
      const rule = "name can't start with a number or contain symbols";
      throw new BuildFailure(`invalid name for build stage: ${goQuote(args[2]!)}, ${rule}`);
    }
  } else if (args.length !== 1)
    throw new BuildFailure('FROM requires either one or three arguments');
  const flags = parseFlags(line, { text: ['platform'] });
  const platform = flags.text.get('platform') ?? '';
  return { original: trimSpace(line.original), base: args[0]!, platform, name };
}

/** The instruction keyword as written in the file, with its original case. */
export function writtenWord({ original }: Line): string {
  return /^\s*(\S*)/.exec(original)![1]!;
}

/** Validates a parsed line and converts it to an instruction, like BuildKit's `ParseInstruction`. */
export function parseInstruction(line: Line): Instruction {
  const original = trimSpace(line.original);
  switch (line.command) {
    case 'env':
      return { original, kind: 'env', pairs: pairsOf(line) };
    case 'label':
      return { original, kind: 'label', pairs: pairsOf(line), literal: false };
    case 'maintainer':
      return { original, kind: 'maintainer', text: oneArgument(line) };
    case 'workdir':
      return { original, kind: 'workdir', text: oneArgument(line) };
    case 'user':
    case 'stopsignal':
      return { original, kind: line.command, text: oneArgument(line) };
    case 'add':
    case 'copy':
      return parseCopy(line, line.command, original);
    case 'onbuild':
      return parseOnbuild(line, original);
    case 'run':
      return parseRun(line, original);
    case 'cmd':
    case 'entrypoint':
      parseFlags(line);
      return { original, kind: line.command, command: commandOf(line) };
    case 'healthcheck':
      return { original, kind: 'healthcheck', health: parseHealthcheck(line) };
    case 'expose':
    case 'volume':
      return { original, kind: line.command, words: wordsOf(line, line.command) };
    case 'arg':
      return { original, kind: 'arg', args: parseArgs(line) };
    case 'shell':
      return { original, kind: 'shell', words: parseShell(line) };
    default:
      throw new BuildFailure(`unknown instruction: ${line.command.toUpperCase()}`);
  }
}

function atLeastOne(line: Line): void {
  if (line.args.length === 0)
    throw new BuildFailure(`${line.command.toUpperCase()} requires at least one argument`);
}

function pairsOf(line: Line): Pair[] {
  parseFlags(line);
  atLeastOne(line);
  const pairs: Pair[] = [];
  for (let i = 0; i + 1 < line.args.length; i += 2) {
    if (line.args[i] === '')
      throw new BuildFailure(`${line.command.toUpperCase()} names can not be blank`);
    pairs.push({ key: line.args[i]!, value: line.args[i + 1]! });
  }
  return pairs;
}

function oneArgument(line: Line): string {
  if (line.args.length !== 1)
    throw new BuildFailure(`${line.command.toUpperCase()} requires exactly one argument`);
  // STOPSIGNAL ignores all flags.
  if (line.command !== 'stopsignal') parseFlags(line);
  return line.args[0]!;
}

function parseCopy(line: Line, kind: 'add' | 'copy', original: string): Instruction {
  const { args, heredocs: documents = [] } = line;
  if (args.length < 2) {
    const what = 'requires at least two arguments, but only one was provided';
    throw new BuildFailure(`${kind.toUpperCase()} ${what}. Destination could not be determined`);
  }
  const { text, list } = parseFlags(line, {
    text: ['chown', 'chmod', kind === 'add' ? 'checksum' : 'from'],
    list: ['exclude'],
    // `--keep-git-dir` only affects Git sources, which are refused.
    switches: kind === 'add' ? ['link', 'keep-git-dir', 'unpack'] : ['link', 'parents'],
  });
  if (documents.some(({ word }) => word === args.at(-1)))
    throw new BuildFailure(`${kind.toUpperCase()} cannot accept a heredoc as a destination`);
  return {
    original,
    kind,
    paths: args.filter((arg) => !documents.some(({ word }) => word === arg)),
    documents,
    chown: text.get('chown') ?? '',
    chmod: text.get('chmod') ?? '',
    from: text.get('from') ?? '',
    checksum: text.get('checksum') ?? '',
    excludes: list.get('exclude') ?? [],
    ...(text.get('parents') === 'true' && { parents: true }),
    ...(text.get('link') === 'true' && { link: true }),
    ...(text.has('unpack') && { unpack: text.get('unpack') === 'true' }),
  };
}

function parseOnbuild(line: Line, original: string): Instruction {
  atLeastOne(line);
  parseFlags(line);
  const trigger = trimSpace(line.args[0]!).toUpperCase();
  if (trigger === 'ONBUILD')
    throw new BuildFailure("Chaining ONBUILD via `ONBUILD ONBUILD` isn't allowed");
  if (trigger === 'MAINTAINER' || trigger === 'FROM')
    throw new BuildFailure(`${trigger} isn't allowed as an ONBUILD trigger`);
  const expression = withHeredocs(line.original.replace(/^\s*ONBUILD\s*/i, ''), line.heredocs);
  return { original, kind: 'onbuild', expression };
}

function commandOf(line: Line): CommandLine {
  if (line.json) return { words: line.args, shell: false };
  return { words: line.args.length === 0 ? [] : [line.args.join(' ')], shell: true };
}

function parseRun(line: Line, original: string): Instruction {
  const names = { list: ['mount', 'device'], text: ['network', 'security'] };
  const { list, text, used } = parseFlags(line, names);
  const { heredocs = [], language } = line;
  const mountFlags = list.get('mount') ?? [];
  const head = commandOf(line);
  const [first = ''] = head.words;
  // A heredoc on its own is the script to run. One that follows a command is left for the shell to read.
  const document = isMarker(first) ? heredocs[0] : undefined;
  const script = document?.content ?? withHeredocs(first, heredocs);
  return {
    original,
    kind: 'run',
    command: heredocs.length > 0 ? { words: [script], shell: true } : head,
    head,
    flags: used,
    mountFlags,
    mounts: mountFlags.map((flag) => previewMount(flag, language)),
    network: runNetwork(text.get('network') ?? ''),
    security: runSecurity(text.get('security') ?? ''),
    ...(document && { document }),
  };
}

function runNetwork(text: string): string {
  if (['', 'default', 'none', 'host'].includes(text)) return text === 'default' ? '' : text;
  throw new BuildFailure(`invalid network mode: ${goQuote(text)}`);
}

function runSecurity(text: string): string {
  if (['', 'sandbox', 'insecure'].includes(text)) return text;
  throw new BuildFailure(`security ${goQuote(text)} is not valid`);
}

function wordsOf(line: Line, kind: 'expose' | 'volume'): string[] {
  atLeastOne(line);
  parseFlags(line);
  if (kind === 'expose') return [...line.args].sort();
  const words = line.args.map(trimSpace);
  if (words.includes('')) throw new BuildFailure('VOLUME specified can not be an empty string');
  return words;
}

function parseArgs(line: Line): Argument[] {
  atLeastOne(line);
  return line.args.map((text) => {
    const mark = text.indexOf('=');
    if (mark === 0) throw new BuildFailure('ARG names can not be blank');
    const key = mark < 0 ? text : text.slice(0, mark);
    const value = mark < 0 ? undefined : text.slice(mark + 1);
    return { key, value, description: describedAs(line, key) };
  });
}

function parseShell(line: Line): readonly string[] {
  parseFlags(line);
  atLeastOne(line);
  if (!line.json) throw new BuildFailure('SHELL requires the arguments to be in JSON form');
  return line.args;
}

/** The `LABEL` for `docker build --label`. Nothing in it is expanded. */
export function labelInstruction(key: string, value: string): Instruction {
  return {
    original: `LABEL ${key}=${value}`,
    kind: 'label',
    pairs: [{ key, value }],
    literal: true,
  };
}
