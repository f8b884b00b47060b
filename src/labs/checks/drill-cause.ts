/** Why? for a failed drill. It reads the drill's copy, in which the failure happened. */
import { commandFacts, modelOf } from '../../model/index.ts';
import { explain, factText, linkText, type Source, type Subject } from '../../model/why/index.ts';
import type { DrillCopy } from './drills.ts';

/** The sentences from the symptom to the cause. There are none if the cause is unknown. */
export async function explainDrill(subject: Subject, copy: DrillCopy, look: Source['look']) {
  const { report, commands } = (await copy({ kind: 'read' }))!.state!;
  const source = { model: modelOf(report), commands: commands.map(commandFacts), look };
  const { verdict, isQuote, links } = await explain(source, subject);
  if (verdict !== 'cause' && !isQuote) return [];
  // The drill has already said how its command failed.
  const [first, ...rest] = subject.type === 'command' && links.length > 1 ? links.slice(1) : links;
  return [factText(first!), ...rest.map((link) => linkText(link))];
}
