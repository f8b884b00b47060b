import { describe, expect, it } from 'vitest';
import type { ServiceNeed } from '../../../api';
import { statusOf, type Health, type Member, type ServiceFacts } from './standing';

const member = (state: string, exitCode = 0, health?: Health): Member => ({
  ...{ id: state, name: state, state, exitCode, health, ports: [] },
});
const checks = (status: string, failed: number): Health => ({ status, failed, retries: 5 });
const on = (service: string, condition: ServiceNeed['condition']): ServiceNeed => ({
  ...{ service, condition, required: true },
});

/** What is said of `web`, which was created and needs the other one. */
function said(condition: ServiceNeed['condition'], other: Member, isWorking = true): string {
  const db: ServiceFacts = { name: 'db', needs: [], members: [other] };
  const web = { name: 'web', needs: [on('db', condition)], members: [member('created')] };
  const all = new Map([db, web].map((service) => [service.name, service]));
  const { disc, text } = statusOf(web, all, isWorking);
  return `${disc}: ${text}`;
}

describe('why a service has not started', () => {
  it.each([
    ['pending: waits for db to be healthy: 3 of 5 checks failed', checks('starting', 3)],
    ['pending: waits for db to be healthy: no check has passed yet', checks('starting', 0)],
    [
      'failed: db is unhealthy (5 of 5 checks failed), so web does not start',
      checks('unhealthy', 8),
    ],
    ['pending: starts', checks('healthy', 0)],
    ['failed: db has no health check, so web does not start', undefined],
  ])('%s', (text, health) => {
    expect(said('service_healthy', member('running', 0, health))).toBe(text);
  });

  it.each([
    ['pending: waits for db to end', member('running')],
    ['pending: waits for db to start', member('created')],
    ['pending: starts', member('exited')],
    ['failed: db ended with 1, so web does not start', member('exited', 1)],
  ])('%s', (text, other) => {
    expect(said('service_completed_successfully', other)).toBe(text);
  });

  it('tells when nobody is there to start it', () => {
    expect(said('service_started', member('running'), false)).toBe(
      'stopped: created, and nobody starts it',
    );
    expect(said('service_started', member('created'), false)).toBe(
      'stopped: db has not started, so web does not',
    );
  });
});
