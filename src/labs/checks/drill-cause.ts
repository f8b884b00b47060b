/** Why? for a failed drill. It reads the drill's copy, in which the failure happened. */
import { commandFacts, modelOf } from '../../model/index.ts';
import { explain, linkText, type Source, type Subject } from '../../model/why/index.ts';
import type { DrillCopy } from './drills.ts';

/** The sentences from the symptom to the cause. There are none if the cause is unknown. */
export async function explainDrill(subject: Subject, copy: DrillCopy, look: Source['look']) {
  const { report, commands } = (await copy({ kind: 'read' }))!.state!;
  const source = { model: modelOf(report), commands: commands.map(commandFacts), look };
  const { verdict, isQuote, links } = await explain(source, subject);
  return verdict === 'cause' || isQuote ? links.map((link) => linkText(link)) : [];
}
