/** Tips about a terminal that is held by a long-running program or by another shell. */
import { endlessProgram } from '../commands/endless.ts';
import { containersOn, hasFlag, onDocker, type Rule } from './rule.ts';

export const onHeldTerminal: Rule = ({ node, facts, call }, known) => {
  if (!facts || facts.status !== undefined) return undefined;
  const endless = known.unread === node ? endlessProgram(facts.programs, call) : undefined;
  if (endless !== undefined) return { tip: { kind: 'endless', name: endless }, interrupts: node };
  if (!call || call.status !== undefined || hasFlag(call, 'detach', 'interactive', 'tty'))
    return undefined;
  const started = facts.writes.findLast(({ action }) => action === 'start')?.name;
  // A real node doesn't report its writes, but lists the newest container first.
  const made = containersOn(known.model, node).find(
    ({ id }) => id === started || !facts.lines[0]?.text,
  );
  if (call.command !== 'container run' || made?.state !== 'running') return undefined;
  const { name } = made;
  // The client passes Ctrl-C on as a signal.
  if (facts.writes.some(({ action, at }) => action === 'kill' && at > call.at))
    return {
      tip: { kind: 'ignores-interrupt', name },
      command: { node, slot: 1, text: `docker kill ${name}` },
    };
  return { tip: { kind: 'attached', name }, interrupts: node };
};

export const onOpenQuote: Rule = ({ node, facts }) =>
  facts?.hasOpenQuote ? { tip: { kind: 'open-quote' }, interrupts: node } : undefined;

/** Commands that suggest that the user wants to leave. */
const WANTS_OUT = /^(docker|exit|quit|q|leave|close|end|stop|bye)$/i;

export const onContainerShell = onDocker(/ (run|exec)$/, ({ node, facts }, { inner }) => {
  const wantsOut =
    (facts.promptInterruptAt ?? -1) > (inner?.at ?? -1) ||
    inner?.notFound.some(([name = '']) => WANTS_OUT.test(name));
  if (facts.status !== undefined || !wantsOut) return undefined;
  return { tip: { kind: 'container-shell', node }, command: { node, text: 'exit' } };
});
