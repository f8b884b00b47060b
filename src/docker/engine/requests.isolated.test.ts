/**
 * Checks that no request triggers a simulator bug. Covers every route with references to objects in every
 * state, odd parameters, bodies that do or don't match Go's types, two concurrent requests, and clients that
 * disconnect.
 */
import { expect, it, vi } from 'vitest';
import type { ApiCall, Route, Router } from '../../api/index.ts';
import { IS_GATE } from '../../testing/sample.ts';
import { RequestWalk, type Asked } from './testdata/request-walk.ts';

const asked = vi.hoisted((): Asked => ({
  routes: new Map(),
  parameters: new Set(),
  shape: undefined,
}));

/** The request handlers use the real `api` module, instrumented to record what they read from each request. */
vi.mock('../../api/index.ts', async (original) => {
  const api = await original<typeof import('../../api/index.ts')>();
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

/** Formats a route as its method and path, such as `GET /images/{}/json`. */
function lineOf({ method, pattern }: Route<unknown>): string {
  const path = pattern.source.slice(1, -1).replace(/\(\.\*\)|\(\[\^\/\]\+\)/g, '{}');
  return `${method} ${path.replace(/\\(.)/g, '$1')}`;
}

/** Only one in this many generated request bodies is sent, because sending all of them takes minutes. */
const EVERY = IS_GATE ? 200 : 50;

it('handles any request to any route without an internal error', () => {
  const walk = new RequestWalk(asked);
  const { routes } = walk;
  expect(routes.length).toBeGreaterThan(100);
  for (const line of routes) walk.route(line, EVERY);
  expect(walk.complaints).toEqual([]);
  // Make sure that the test is meaningful: most requests must be accepted rather than rejected outright.
  expect(walk.accepted).toBeGreaterThan(50_000 / EVERY);
});
