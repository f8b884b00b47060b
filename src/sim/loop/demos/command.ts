/** The `chaos demo` command. */
import { ChaosError } from '../chaos/words.ts';
import { DEMOS, demoNamed } from './catalog.ts';
import { scriptOf, type Demo } from './demo.ts';
import type { DemoPlayer } from './player.ts';

const USAGE = 'chaos demo [NAME | show NAME | stop]';
/** The name given to any demo that isn't built in. */
const CUSTOM = 'custom';

/** The result of a `chaos demo` command. `more` tells the `chaos` program to poll for more output. */
interface Response {
  readonly text: string;
  readonly exitCode: number;
  readonly more: boolean;
}

const respond = (text: string): Response => ({ text, exitCode: 0, more: false });

/**
 * Runs `chaos demo`. `by` is the ID of the input that carried the command. Throws `ChaosError` if it can't be
 * run.
 */
export function demoCommand(player: DemoPlayer, words: readonly string[], by: number): Response {
  const [verb = 'list', argument = ''] = words;
  const extra = words[['show', 'more', 'play'].includes(verb) ? 2 : 1];
  if (extra !== undefined) throw new ChaosError(`unexpected "${extra}"\nusage: ${USAGE}`);
  if (verb === 'list') return respond(listText());
  if (verb === 'show')
    return respond(`${heading(found(argument))}\n\n${scriptOf(found(argument))}\n`);
  if (verb === 'more') return outputFrom(player, Number(argument) || 0);
  if (verb === 'stop') {
    if (!player.isRunning) throw new ChaosError('no demo is running', 1);
    player.stop();
    return respond(`stopped ${player.name}\n`);
  }
  const demo = verb === 'play' ? undefined : found(verb);
  if (player.isRunning) {
    const advice = 'stop it with "chaos demo stop"';
    throw new ChaosError(`demo "${player.name}" is already running; ${advice}`, 1);
  }
  player.start(demo?.name ?? CUSTOM, demo ? scriptOf(demo) : decode(argument), by);
  for (const text of demo ? [demo.title, demo.summary] : [])
    player.say({ kind: 'said', text }, `# ${text}`);
  return outputFrom(player, 0);
}

function outputFrom({ text, exitCode = 0, isRunning }: DemoPlayer, offset: number): Response {
  return { text: text.slice(offset), exitCode, more: isRunning };
}

function decode(script: string): string {
  try {
    return decodeURIComponent(script);
  } catch {
    throw new ChaosError('the script must be URL-encoded');
  }
}

function found(name: string): Demo {
  const demo = demoNamed(name);
  if (!demo) throw new ChaosError(`no such demo: "${name}"; run "chaos demo" to list the demos`);
  return demo;
}

const heading = ({ title, summary }: Demo) => `${title}\n${summary}`;

function listText(): string {
  const width = Math.max(...DEMOS.map(({ name }) => name.length));
  const lines = DEMOS.map(({ name, summary }) => `  ${name.padEnd(width)}  ${summary}`);
  return `usage: ${USAGE}\n\n${lines.join('\n')}\n`;
}
