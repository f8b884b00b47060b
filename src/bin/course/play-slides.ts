/**
 * Verification of a talk: the commands of each cluster are typed, and everything that they wait for must happen.
 */
import { failureText, playAction } from '../../host/run/play-script.ts';
import { parseCheck } from '../../labs/format/check.ts';
import { isStrict, parseTalkScript } from '../../labs/format/talk-script.ts';
import { markdownNodes, Problems, type LabProblem } from '../../labs/markdown.ts';
import { parseLab } from '../../labs/format/read-lab.ts';
import { Learner } from '../../labs/authoring/verify.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { commandFacts } from '../../model/index.ts';
import { problemText, type Action } from '../../sim/script/index.ts';
import { isCluster, readTalk, type StageCluster } from '../../ui/embed/talk/read-talk.ts';
import { surpriseIn } from '../../ui/embed/talk/surprise.ts';
import type { FigureBlock } from '../../ui/embed/figure/read-figure.ts';
import { clusterWith, verifyFigure } from '../article/verify-figure.ts';
import { inlineMachines } from '../labs/inline-machines.ts';

class Speaker extends Learner {
  /** Resolves to the reason why the action failed. As in an embed, a wait can also be for printed text. */
  async present(action: Action): Promise<string | undefined> {
    const failure = await playAction(action, {
      ...this.driver,
      until: async ({ sentence }) => {
        const check = parseCheck(sentence);
        for (let waited = 0; waited < this.patienceUs; waited += SECOND_US) {
          await this.look(false);
          const view = this.view();
          if (
            check?.evaluate(view).done ??
            Object.values(view.printed).join('\n').includes(sentence)
          )
            return true;
          await playAction({ kind: 'pause', seconds: 1 }, this.driver);
        }
        return false;
      },
    });
    return failure && failureText(failure);
  }
}

/** In an earlier format, a command that fails only gets advice, because a slide may want to show its error. */
export async function playSlides(
  file: string,
  text: string,
  engine?: string,
): Promise<LabProblem[]> {
  const problems = new Problems(file);
  const fences = markdownNodes(text.split('\n'), new Problems('')).filter(
    (node) => node.kind === 'fence' && node.word.toLowerCase() === 'cluster',
  );
  const { slides, format } = readTalk(text);
  const clusters = slides.flat().filter(isCluster);
  for (const [i, piece] of clusters.entries()) {
    const { start = 0, end = 0 } = fences[i] ?? {};
    if (piece.block) await verifyFigure(withEngine(piece.block, engine), problems);
    else if ('run' in piece.attributes)
      problems.advise(start + 1, 'this cluster starts from a saved run, so it isn’t played');
    else await playCluster(piece, { end, engine, format }, problems);
  }
  return problems.all;
}

function withEngine(block: FigureBlock, engine: string | undefined): FigureBlock {
  const attributes = { ...block.figure.attributes, ...(engine && { engine }) };
  return { ...block, figure: { ...block.figure, attributes } };
}

async function playCluster(
  { attributes, moments }: StageCluster,
  { end, engine, format }: { end: number; engine: string | undefined; format: number },
  problems: Problems,
) {
  const { node = 'node1', commands = '' } = attributes;
  const cluster = clusterWith({ ...attributes, ...(engine && { engine }) });
  const speaker = new Speaker(parseLab('slide', '## Slide'), inlineMachines(cluster));
  await speaker.begin();
  // Each caption becomes a blank line, so the last line is that of the closing fence.
  const lines = [commands, ...moments.map((moment) => moment.commands)].join('\n').split('\n');
  for (const { at, value, isMeantToFail } of parseTalkScript(lines.join('\n'), format, node)) {
    const place = end - lines.length + 1 + at;
    const since = cluster.now;
    const wrong =
      value.kind === 'invalid' ? problemText(value.problem) : await speaker.present(value);
    if (wrong !== undefined) return problems.error(place, wrong);
    const typed = cluster
      .commands()
      .map(commandFacts)
      .findLast((facts) => facts.isTyped && facts.at >= since);
    const surprise = value.kind === 'command' && typed && surpriseIn(typed, isMeantToFail);
    if (surprise) problems[isStrict(format) ? 'error' : 'advise'](place, surprise.text);
  }
}
