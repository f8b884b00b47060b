/** The rules that give each typed command its verdict. */
import { SECOND_US } from '../../lib/base/index.ts';
import {
  commandsOfScript,
  hasFallback,
  scriptsIn,
} from '../../linux/shell/syntax/script-commands.ts';
import {
  commandFacts,
  failureOf,
  modelOf,
  type ClusterModel,
  type CommandFacts,
} from '../../model/index.ts';
import { explain, type Chain, type Link, type Source } from '../../model/why/index.ts';
import { stripControls } from '../../sim/script/index.ts';
import type { LabCommand } from '../lab/lab.ts';
import { mayBeEndless } from '../commands/endless.ts';
import { leavesPrompt, promptAfter } from '../commands/prompts.ts';
import type { Dependencies } from './dependencies.ts';
import { plainMistake, refusedProxies, showsError, type Context } from './faults.ts';
import {
  lackBehind,
  needsGitHub,
  placeholderBehind,
  placeholdersIn,
  refusedFeature,
} from './lacks.ts';
import { isDockerLine } from '../commands/lesson-words.ts';
import type { LessonCluster, Typed } from './typist.ts';
import type { Reason, Verdict } from './verdict.ts';

/**
 * Causes that nothing the reader did before could change. Any other, such as a missing file, may be due to a step
 * that the lesson gives in prose or on another page.
 */
const LESSON_FAULTS = new Set([
  'bad-flag',
  'data-moved',
  'field-moved',
  'image-removed',
  'managed-python',
  'no-build-context',
  'no-password',
  'package-removed',
  'release-archived',
  'suite-lost',
  'traefik-api-too-old',
  'typographic-character',
]);
/** Symptoms of a command that succeeded, but whose container or service doesn't run. */
const BREAKDOWNS = /^(exited|restart-loop|start-failed|service-short|update-paused|rolled-back)$/;
const STARTS = /^service (create|update|scale)$| (run|start|up|deploy)$/;
const TO_REPLACE = /\.\.\.|[A-Z]{3}/;
const PODMAN = /(^|[\s(])podman /;
// untranslated: a command
const LAST_LOGS = 'docker logs $(docker ps -lq) 2>&1';
const TRIAL_US = 30 * SECOND_US;

export class Judge {
  private readonly cluster: LessonCluster;
  private dependencies: Dependencies | undefined;
  private readonly placeholders = new Map<string, string>();
  private readonly proxies = new Set<string>();

  constructor(cluster: LessonCluster) {
    this.cluster = cluster;
  }

  /** The verdict on a command that isn't typed. */
  async skip(command: LabCommand): Promise<Verdict> {
    if (command.isTemplate || command.isSkipped) await this.note(command, command);
    if (command.isSkipped) return { kind: 'unknown', reason: { kind: 'excluded' } };
    return { kind: 'unknown', reason: { kind: command.isTemplate ? 'template' : 'skipped' } };
  }

  async judge(typed: Typed, context: Context): Promise<Verdict> {
    const { dependencies } = this;
    const { command, facts } = typed;
    const source = sourceOf(this.cluster);
    const chain = await troubleOf(typed, source);
    const needed = dependencies?.missingPrompt(command) ?? dependencies?.missingVariable(command);
    let verdict: Verdict;
    if (needed) verdict = { kind: 'earlier', command: needed };
    else if (chain && (await this.isShown(typed, chain, context)))
      verdict = { kind: 'works', reason: { kind: 'intended' } };
    else if (chain) verdict = await this.onFailure(typed, chain, context, source.model);
    else verdict = this.onSuccess(typed, source);
    const culprit = verdict.kind === 'earlier' ? verdict.command : command;
    const isAtOwnPrompt = facts?.endedAt === undefined && typed.end !== 'open';
    // A placeholder may end without the prompt that the next commands are meant for.
    const lacksPrompt = !isAtOwnPrompt && promptAfter(command.text) !== undefined;
    const isUndone =
      verdict.kind !== 'works' &&
      ((chain && !isAtOwnPrompt) || lacksPrompt || needed || typed.isAsking);
    if (facts) await this.note(command, isUndone ? culprit : undefined);
    for (const { id, state } of placeholdersIn(source.model)) this.placeholders.set(id, state);
    for (const { id } of refusedProxies(source.model)) this.proxies.add(id);
    const join = verdict.kind === 'works' && dependencies?.missingJoin(typed);
    return join ? { kind: 'earlier', command: join, lacks: 'node' } : verdict;
  }

  private async isShown(typed: Typed, { links }: Trouble, context: Context): Promise<boolean> {
    const { command, end } = typed;
    if (!command.source || context.laterOutput === '') return false;
    const isInBackground = end !== 'failed' && links.some(isBreakdown);
    const logs = isInBackground && (await this.cluster.attempt(command.node, LAST_LOGS, TRIAL_US));
    return showsError(context, typed, logs ? logs.stdout : '');
  }

  private async note(command: LabCommand, culprit: LabCommand | undefined): Promise<void> {
    // The client's parser is a large download, which a lesson needs only once a command is left undone.
    if (culprit) this.dependencies ??= new (await import('./dependencies.ts')).Dependencies();
    this.dependencies?.note(command, culprit);
  }

  private onSuccess(typed: Typed, { model }: Source): Verdict {
    const { command, facts, end, isAsking, notices } = typed;
    const lack = placeholderBehind(typed, model, this.placeholders);
    if (lack) return { kind: 'beyond', ...lack };
    if (isAsking) return { kind: 'unknown', reason: { kind: 'asking' } };
    if (!facts && (end === 'open' || isDockerLine(command.text)))
      return { kind: 'unknown', reason: { kind: 'unread' } };
    if (facts && end === 'open' && !mayBeEndless(facts))
      return { kind: 'unknown', reason: { kind: 'unfinished' } };
    // A repeated `compose up` leaves its project's proxy as broken as it was.
    const isUp = facts?.docker.some(
      (call) => call.command === 'compose up' && call.args.length === 0,
    );
    const folder = isUp && facts?.lines.at(-1)?.directory;
    const proxy =
      command.source &&
      refusedProxies(model).find(
        ({ id, project }) => !this.proxies.has(id) || (folder && project === folder),
      );
    if (proxy && !command.fails) return { kind: 'fails', reason: proxy.reason };
    if (command.source && command.fails)
      return proxy
        ? { kind: 'works', reason: { kind: 'intended' } }
        : { kind: 'unknown', reason: { kind: 'no-failure' } };
    if (command.source && PODMAN.test(command.text))
      return { kind: 'works', reason: { kind: 'podman' } };
    return { kind: 'works', reason: notices[0] && { kind: 'notice', notice: notices[0] } };
  }

  private async onFailure(
    typed: Typed,
    chain: Trouble,
    context: Context,
    model: ClusterModel,
  ): Promise<Verdict> {
    const { links } = chain;
    const refused = refusedFeature(typed);
    if (refused && needsGitHub(typed)) return { kind: 'unknown', reason: { kind: 'unfetched' } };
    if (refused) return { kind: 'beyond', ...refused };
    if (typed.command.fails) return { kind: 'works', reason: { kind: 'intended' } };
    // Podman has commands and flags of its own.
    if (PODMAN.test(typed.command.text) && typed.facts?.docker.some(({ usage }) => usage))
      return { kind: 'beyond', reason: { kind: 'podman' }, realMode: 'unknown' };
    // Why? follows a broken container back to its cause, which belongs to the command that started it.
    const isBystander = !startsSomething(typed.facts) && links.some(isBreakdown);
    const starter = isBystander && this.dependencies?.missingName(typed.command);
    if (starter) return { kind: 'earlier', command: starter };
    const fact = links.findLast((link) => LESSON_FAULTS.has(link.fact.kind))?.fact;
    if (fact && (chain.verdict === 'cause' || chain.isQuote) && isAsWritten(typed))
      return { kind: 'fails', reason: { kind: 'fact', fact }, instead: await this.retry(chain) };
    const culprit = this.dependencies?.culpritOf(typed, links);
    if (culprit) return { kind: 'earlier', command: culprit };
    const lack = lackBehind(typed, links, this.cluster.notices());
    if (lack) return { kind: 'beyond', ...lack };
    const mistake = typed.command.source && plainMistake(typed, links, context, model);
    return mistake
      ? { kind: 'fails', reason: mistake }
      : { kind: 'unknown', reason: reasonOf(typed, chain) };
  }

  private async retry({ fixes }: Trouble) {
    const fix = fixes.find(({ isRetry, commands }) => isRetry && commands.length === 1);
    const trial = fix && (await this.cluster.attempt(fix.probe.node, fix.probe.command, TRIAL_US));
    return trial?.exitCode === 0 ? fix?.commands[0] : undefined;
  }
}

function sourceOf(cluster: LessonCluster): Source {
  const { now, look } = cluster;
  const screens = Object.fromEntries(cluster.nodes.map((node) => [node, cluster.screen(node)]));
  const model = modelOf({ now, screens, nodes: [], links: [], ...cluster.faults?.() });
  return { model, commands: cluster.commands?.().map(commandFacts), look };
}

type Trouble = Omit<Chain, 'subject'>;

/** The explanation of what went wrong. Undefined if nothing did. */
async function troubleOf(
  { command, facts, end }: Typed,
  source: Source,
): Promise<Trouble | undefined> {
  if (!facts) return end === 'failed' ? { verdict: 'unknown', links: [], fixes: [] } : undefined;
  const isHandled = scriptsIn(command.text).some(hasFallback) || leavesPrompt(command.text);
  const request = facts.requests.at(-1);
  // A pipe hides its first command's status, and curl succeeds with an error page.
  const isHidden = failureOf(facts) ?? (request && (request.httpError ?? !request.reached));
  // So does a substitution, as in `eval $(docker-machine env)`.
  const isLost = command.source !== undefined && facts.notFound.length > 0;
  const hasFailed = end === 'failed' || (!isHandled && (isHidden || isLost));
  if (!hasFailed && !startsSomething(facts)) return undefined;
  const chain = await explain(source, { type: 'command', name: String(facts.id) });
  return hasFailed || (chain.links.some(isBreakdown) && !isHandled) ? chain : undefined;
}

const startsSomething = (facts: CommandFacts | undefined) =>
  facts?.docker.some((call) => STARTS.test(call.command));

const isBreakdown = ({ fact }: Link) =>
  BREAKDOWNS.test(fact.kind) && !('status' in fact && Number(fact.status) === 0);

/** A usage error may come from an empty variable, a word to replace, or a plugin that isn't installed here. */
function isAsWritten({ command, facts }: Typed): boolean {
  const commands = scriptsIn(command.text).flatMap(commandsOfScript);
  const isExpanded = commands.some(({ words }) => words.includes(undefined));
  return !facts?.docker.some(
    ({ usage, command: name, words }) =>
      usage && (name === '' || isExpanded || words.some((word) => TO_REPLACE.test(word))),
  );
}

function reasonOf({ facts, answer }: Typed, { verdict, links }: Trouble): Reason | undefined {
  const lost = facts?.notFound.length ? /^.*not found$/m.exec(answer)?.[0] : undefined;
  const error = (facts && failureOf(facts)?.error) ?? lost ?? '';
  const plain = stripControls(error);
  const lines = plain.trim().split('\n');
  // An error comes first, unless a progress display was drawn above it.
  const output =
    lines.find((line) => /error|fail/i.test(line)) ?? lines.at(plain === error ? 0 : -1);
  if (verdict !== 'cause' && output) return { kind: 'output', output };
  const fact = links.at(-1)?.fact;
  return fact && { kind: 'fact', fact };
}
