import { describe, expect, it } from 'vitest';
import type { ServiceNeed } from '../../../api/index.ts';
import {
  statusOf,
  type Health,
  type Member,
  type ComposeService,
} from '../../../model/host/index.ts';
import { statusText } from './status-words.ts';

const member = (state: string, exitCode = 0, health?: Health): Member => ({
  id: state,
  name: state,
  state,
  exitCode,
  health,
});
const checks = (status: string, failed: number): Health => ({ status, failed, retries: 5 });
const on = (service: string, condition: ServiceNeed['condition']): ServiceNeed => ({
  service,
  condition,
  required: true,
});

/** The status of `web`, which has been created and depends on `db`. */
function describeWeb(condition: ServiceNeed['condition'], other: Member, isWorking = true): string {
  const db: ComposeService = { name: 'db', needs: [], members: [other] };
  const web = { name: 'web', needs: [on('db', condition)], members: [member('created')] };
  const all = new Map([db, web].map((service) => [service.name, service]));
  const status = statusOf(web, all, isWorking);
  return `${status.tone}: ${statusText({ ...status, name: 'web' })}`;
}

describe('why a service has not started', () => {
  it.each([
    ['waiting: web is waiting for db to be healthy. 3 of 5 checks failed.', checks('starting', 3)],
    [
      'waiting: web is waiting for db to be healthy. No check has passed yet.',
      checks('starting', 0),
    ],
    [
      "broken: web can't start because db is unhealthy. 5 of 5 checks failed.",
      checks('unhealthy', 8),
    ],
    ['waiting: web is starting.', checks('healthy', 0)],
    ["broken: web can't start because db has no health check.", undefined],
  ])('%s', (text, health) => {
    expect(describeWeb('service_healthy', member('running', 0, health))).toBe(text);
  });

  it.each([
    ['waiting: web is waiting for db to complete.', member('running')],
    ['waiting: web is waiting for db to start.', member('created')],
    ['waiting: web is starting.', member('exited')],
    ["broken: web can't start because db exited with code 1.", member('exited', 1)],
  ])('%s', (text, other) => {
    expect(describeWeb('service_completed_successfully', other)).toBe(text);
  });

  it('says when no command is going to start it', () => {
    expect(describeWeb('service_started', member('running'), false)).toBe(
      'stopped: web was created but not started.',
    );
    expect(describeWeb('service_started', member('created'), false)).toBe(
      "stopped: web didn't start because db didn't.",
    );
  });
});
