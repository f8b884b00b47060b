/** Containers that were slow to stop. */
import type { EvidenceOf } from '../../../api/index.ts';
import { isShell } from '../../../lib/base/index.ts';
import { baseOf } from '../../../lib/go-compat/index.ts';
import { because } from '../finding.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { linesOf, replaceIn, resolvePath } from '../settings.ts';
import { isInteractive } from './finishes.ts';
import { argvFix, changeFix, optionFix, originOf } from './fixes.ts';
import {
  causeAt,
  evidenceAt,
  excerpt,
  inspect,
  observed,
  shortName,
  type ContainerSite,
} from './site.ts';

type Timeout = EvidenceOf<'stop-timeout'>['fact'];

/** The daemon recorded that it killed the container after the stop signal's grace period. */
export const explainSlowStop = rule(
  'stop ran into its timeout',
  async (outer: ContainerSite, session: number | undefined): Answer => {
    const { q, container } = outer;
    const entry = (await evidenceAt(outer, 'stop-timeout')).findLast(
      (each) => each.session === (session ?? each.session),
    );
    // For a client that can't reach the container, it matters who stopped it, not how long that took.
    if (!entry || !q.isAsked) return undefined;
    const { name } = container;
    const { signal, seconds, hasHandler } = entry.fact;
    const probe = `docker start ${name} && sleep 2 && docker stop ${name} && ${inspect(container, 'State.ExitCode')} | grep -qv 137 && docker start ${name}`;
    const site = {
      ...outer,
      at: entry.at,
      probe,
      shows: `docker inspect -f '{{.Path}} {{.Args}}' ${name}`,
    };
    const symptom = observed(
      site,
      { kind: 'slow-stop', name: shortName(container), signal, seconds },
      'docker ps -a',
    );
    // In each pair, the shell is the special case.
    const rules = hasHandler ? [interactiveShell, slowHandler] : [shellAsInit, noHandler];
    return because(symptom, await firstOf(rules, site, entry.fact));
  },
);

const programOf = ({ argv }: Timeout) => baseOf(argv[0] ?? '');
const initFix = (site: ContainerSite) => optionFix(site, { add: [['--init']] }, 'init', true);

/** PID 1 is a shell on a terminal, which ignores SIGTERM. */
const interactiveShell = rule(
  'interactive shell as PID 1',
  (site: ContainerSite, timeout: Timeout) => {
    const program = programOf(timeout);
    const isWaiting = isShell(program) && isInteractive(timeout.argv) && site.container.Config.Tty;
    return isWaiting && timeout.signal === 'TERM'
      ? causeAt(site, { kind: 'interactive-pid-1', program })
      : undefined;
  },
);

/** PID 1 handles the signal, but didn't exit in time. A shell may still be waiting for its foreground command. */
const slowHandler = rule(
  'signal handler never exits',
  async (site: ContainerSite, timeout: Timeout) => {
    const { signal, awaited } = timeout;
    const program = programOf(timeout);
    if (!awaited || !isShell(program))
      return causeAt(site, { kind: 'handler-too-slow', program, signal });
    const command = excerpt(awaited.join(' '));
    const fixes = await backgroundFix(site, timeout.argv, baseOf(awaited[0] ?? ''));
    return causeAt(site, { kind: 'trap-waits', program, signal, command }, undefined, fixes);
  },
);

/** Appends `& wait` to the script's last call of a program. */
async function backgroundFix(site: ContainerSite, argv: readonly string[], program: string) {
  const name = program.replace(/\W/g, '\\$&');
  const call = new RegExp(
    `(?<=(?:^|[;\\s/])${name}\\b[^;&|#\\n]*?)\\s*(?=;|$)(?![^]*\\b${name}\\b)`,
  );
  const at = argv.indexOf('-c') + 1;
  if (at > 0) return argvFix(site, argv.with(at, argv[at]!.replace(call, ' & wait')));
  const script = argv.slice(1).find((word) => !word.startsWith('-')) ?? '';
  const origin = await originOf(site, resolvePath(site.container.Config.WorkingDir || '/', script));
  const lines = origin ? await linesOf(site.q, site.node, origin.path) : [];
  const place = lines.findLast(({ text }) => !/^\s*(#|trap\b)/.test(text) && call.test(text));
  return place && origin
    ? changeFix(site, { edits: [replaceIn(place, call, ' & wait')], rebuilds: origin.rebuilds })
    : [];
}

/** PID 1 is a shell without a handler, and the program is its child. */
const shellAsInit = rule(
  'shell in front of the program',
  async (site: ContainerSite, timeout: Timeout) => {
    const {
      signal,
      argv: [, flag, script = ''],
      children: [program],
    } = timeout;
    if (!isShell(programOf(timeout)) || !program) return undefined;
    const direct =
      flag === '-c' && /^[\w ./:=-]+$/.test(script) ? await argvFix(site, script.split(/ +/)) : [];
    return causeAt(site, { kind: 'shell-is-pid-1', program, signal }, undefined, [
      ...direct,
      ...(await initFix(site)),
    ]);
  },
);

/** PID 1 has no handler for the signal, so the kernel doesn't deliver it. */
const noHandler = rule('PID 1 without a handler', async (site: ContainerSite, timeout: Timeout) =>
  causeAt(
    site,
    { kind: 'no-signal-handler', program: programOf(timeout), signal: timeout.signal },
    undefined,
    await initFix(site),
  ),
);
