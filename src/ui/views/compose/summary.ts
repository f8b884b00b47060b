/** One sentence about the state of a Compose project. */
import { joinNames } from '../../state/words';
import type { ProjectView } from './project-view';
import type { ServiceStatus } from './status';

/** Names the first problem, if there is one. */
export function summaryOf({ name, services, xray }: ProjectView): ServiceStatus {
  if (xray?.error !== undefined)
    return { tone: 'broken', text: `The Compose files of ${name} are invalid.` };
  const withTone = (tone: ServiceStatus['tone']) =>
    services.filter(({ status }) => status.tone === tone);
  const [broken, waiting, running] = [withTone('broken'), withTone('waiting'), withTone('running')];
  // A blocked service's status names both the failure and its consequence.
  const problem =
    broken.find(({ status }) => status.text.startsWith("can't start")) ??
    broken[0] ??
    waiting.find(({ status }) => status.text.startsWith('is waiting')) ??
    waiting[0];
  if (problem)
    return { tone: problem.status.tone, text: `${problem.name} ${problem.status.text}.` };
  if (services.every(({ members }) => members.length === 0))
    return { tone: 'stopped', text: `${name} hasn't been started.` };
  if (running.length === 0) return { tone: 'stopped', text: `No service of ${name} is running.` };
  const done = services.filter(({ status }) => status.isDone).map((service) => service.name);
  if (running.length + done.length < services.length)
    return {
      tone: 'running',
      text: `${running.length} of ${services.length} services are running.`,
    };
  const completed = done.length > 0 ? `, and ${joinNames(done)} completed` : '';
  return { tone: 'running', text: `${name} is running${completed}.` };
}
