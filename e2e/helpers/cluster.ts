/**
 * A cluster for single-view tests, driven through the `<drydock-cluster>` API as a course page would drive
 * it.
 */
import type { FrameLocator, Page } from '@playwright/test';
import type { DrydockCluster } from '../../src/ui/embed/embed-api.ts';

type Call = Exclude<keyof DrydockCluster, keyof HTMLElement>;
export type Cluster = Pick<DrydockCluster, Call>;

interface Embedded {
  readonly cluster: Cluster;
  /** The iframe in which the embedded cluster is shown. */
  readonly view: FrameLocator;
}

const ADDRESS = '/lesson.html';
const PAGE = `<!doctype html><html lang="en"><title>A lesson</title><script src="embed.js"></script>
  <main><h1>A lesson</h1></main>`;

/**
 * Opens a page with one `<drydock-cluster>` element that has these attributes. Resolves once the cluster's
 * initial state is ready.
 */
export async function embed(page: Page, attributes: Record<string, string>): Promise<Embedded> {
  await page.route(ADDRESS, (route) => route.fulfill({ contentType: 'text/html', body: PAGE }));
  await page.goto(ADDRESS);
  await page.evaluate(
    (all) => {
      const element = document.createElement('drydock-cluster');
      for (const [name, value] of Object.entries(all)) element.setAttribute(name, value);
      document.querySelector('main')!.append(element);
    },
    { height: '780', ...attributes },
  );
  const element = page.locator('drydock-cluster');
  const call =
    <Name extends Call>(name: Name) =>
    (...words: readonly unknown[]) =>
      element.evaluate(
        (own: DrydockCluster, [method, given]) => Reflect.apply(own[method], own, given),
        [name as Call, words] as const,
      ) as ReturnType<DrydockCluster[Name]>;
  const cluster: Cluster = {
    type: call('type'),
    run: call('run'),
    play: call('play'),
    waitFor: call('waitFor'),
    screen: call('screen'),
    state: call('state'),
    link: call('link'),
    pause: call('pause'),
    resume: call('resume'),
    seek: call('seek'),
    reset: call('reset'),
  };
  await cluster.state();
  return { cluster, view: element.locator('iframe').contentFrame() };
}
