/**
 * No request can meet a fault of ours: every route, with references to things in every state, odd
 * parameters, bodies that fit Go's types or do not, two requests at once and clients that hang up.
 */
import { expect, it, vi } from 'vitest';
import type { ApiCall, Route, Router } from '../../api';
import { RequestWalk, type Asked } from './testdata/request-walk';

const asked = vi.hoisted((): Asked => ({
  routes: new Map(),
  parameters: new Set(),
  shape: undefined,
}));

/** Handlers get the contract as it is, and are listened to when they use it. */
vi.mock('../../api', async (original) => {
  const api = await original<typeof import('../../api')>();
  class ListeningMap extends Map<string, string> {
    override get(name: string): string | undefined {
      asked.parameters.add(name);
      return super.get(name);
    }
  }
  class ListeningCall extends api.ApiCall {
    constructor(...given: ConstructorParameters<typeof ApiCall>) {
      super(...given);
      const query = new ListeningMap();
      for (const [name, value] of this.query) query.set(name, value);
      Object.assign(this, { query });
    }
  }
  return {
    ...api,
    ApiCall: ListeningCall,
    dispatch: (router: Router<unknown>, owner: unknown, call: ApiCall) => {
      for (const route of router) asked.routes.set(lineOf(route), route);
      return api.dispatch(router, owner, call);
    },
    decodeBody: (...given: Parameters<typeof api.decodeBody>) => {
      asked.shape = given[1];
      return api.decodeBody(...given);
    },
  };
});

/** `GET /images/{}/json` */
function lineOf({ method, pattern }: Route<unknown>): string {
  const path = pattern.source.slice(1, -1).replace(/\(\.\*\)|\(\[\^\/\]\+\)/g, '{}');
  return `${method} ${path.replace(/\\(.)/g, '$1')}`;
}

/** One of so many bodies is sent: all of them take minutes. */
const EVERY = 50;

it('answers whatever is sent to any route without a fault', () => {
  const walk = new RequestWalk(asked);
  const { routes } = walk;
  expect(routes.length).toBeGreaterThan(100);
  for (const line of routes) walk.route(line, EVERY);
  expect(walk.complaints).toEqual([]);
  // Most of them got further than to a refusal.
  expect(walk.accepted).toBeGreaterThan(1000);
});
