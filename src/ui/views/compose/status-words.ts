/** Sentences about the state of a Compose project and its services. */
import { form, formatList, plural, t } from '../../../i18n/index.ts';
import { word, type Wording } from '../../../lib/base/index.ts';
import type { Health, ProjectStatus, ServiceStatus } from '../../../model/host/index.ts';

const checks = ({ failed, retries }: Health): string =>
  failed === 0
    ? t`No check has passed yet.`
    : t`${Math.min(failed, retries)} of ${retries} checks failed.`;

type Status = (ServiceStatus | ProjectStatus) & { readonly name: string };

const WORDS: Wording<Status> = {
  absent: ({ name }) => t`${name} hasn't been created.`,
  pull: ({ name }) => t`${name} is waiting for its image to be pulled.`,
  build: ({ name }) => t`${name} is waiting for its image to be built.`,
  creating: ({ name }) => t`${name} is being created.`,
  starting: ({ name }) => t`${name} is starting.`,
  unstarted: ({ name }) => t`${name} was created but not started.`,
  'start-failed': ({ name }) => t`${name} failed to start.`,
  completed: ({ name }) => t`${name} completed.`,
  stopped: ({ name }) => t`${name} is stopped.`,
  paused: ({ name }) => t`${name} is paused.`,
  running: ({ name }) => t`${name} is running.`,
  healthy: ({ name }) => t`${name} is healthy.`,
  placeholder: ({ name }) => t`${name} is running as a placeholder.`,
  restarting: ({ name, code }) => t`${name} exited with code ${code} and is restarting.`,
  exited: ({ name, code }) => t`${name} exited with code ${code}.`,
  unhealthy: ({ name, health }) => t`${name} is unhealthy. ${checks(health)}`,
  checking: ({ name, health }) => t`${name} is starting. ${checks(health)}`,
  'left-behind': ({ name, on }) => t`${name} didn't start because ${on} didn't.`,
  'awaits-creation': ({ name, on }) => t`${name} is waiting for ${on} to be created.`,
  'awaits-start': ({ name, on }) => t`${name} is waiting for ${on} to start.`,
  'awaits-completion': ({ name, on }) => t`${name} is waiting for ${on} to complete.`,
  'awaits-health': ({ name, on, health }) =>
    t`${name} is waiting for ${on} to be healthy. ${checks(health)}`,
  'need-unchecked': ({ name, on }) => t`${name} can't start because ${on} has no health check.`,
  'need-unhealthy': ({ name, on, health }) =>
    t`${name} can't start because ${on} is unhealthy. ${checks(health)}`,
  'need-exited': ({ name, on, code }) =>
    t`${name} can't start because ${on} exited with code ${code}.`,
  invalid: ({ name }) => t`The Compose files of ${name} are invalid.`,
  'never-started': ({ name }) => t`${name} hasn't been started.`,
  'none-running': ({ name }) => t`No service of ${name} is running.`,
  'some-running': ({ running, total }) => t`${running} of ${total} services are running.`,
  'running-and-done': ({ name, done }) =>
    plural(
      done.length,
      form`${name} is running, and ${formatList(done)} completed.`,
      form`${name} is running, and ${formatList(done)} completed.`,
    ),
};

export const statusText = (status: Status): string => word(WORDS, status);
