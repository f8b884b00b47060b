/** Random stacks on partitioned swarms fit a laptop's window. `DRYDOCK_SHOTS=FOLDER` saves a screenshot of each. */
import { expect, test } from '@playwright/test';
import { RandomStream } from '../../src/lib/base/index.ts';
import { SIZES, expectToFit } from '../helpers/layout.ts';
import { run } from '../helpers/scenes.ts';
import { openPage, prompt, speed } from '../helpers/terminal.ts';

const SERVICES =
  'web api auth orders search mailer reports db cache queue index payments-api storefront agent cron'.split(
    ' ',
  );
const SEEDS = [1, 2, 3, 4, 5, 6];

function randomSwarm(seed: number) {
  const random = new RandomStream(seed, 'swarm');
  const nodes = Array.from({ length: random.between(3, 7) }, (_, i) => `node${i + 1}`);
  const networks = ['front', 'back', 'data', 'metrics'].slice(0, Math.min(seed, 4));
  const services = random
    .shuffle(SERVICES)
    .slice(0, 3 + 2 * seed)
    .map((name, i) => ({
      name,
      networks: [...new Set([networks[i % networks.length]!, random.pick(networks)])],
    }));
  const lines = services.map((service, i) => {
    const image =
      i === 0
        ? 'nginx:alpine, ports: ["80:80"]'
        : `${random.pick(['alpine:3.18', 'busybox'])}, command: sleep 1d`;
    const deploy =
      i === 2
        ? 'placement: {constraints: [node.labels.disk==ssd]}'
        : `replicas: ${random.pick([1, 1, 2, 5])}`;
    return `  ${service.name}: {image: ${image}, networks: [${service.networks.join()}], deploy: {${deploy}}${i === 1 ? ', secrets: [key]' : ''}}`;
  });
  const file = [
    'version: "3.8"',
    'services:',
    ...lines,
    `networks: {${networks.map((name) => `${name}: {}`).join()}}`,
    'secrets: {key: {file: /etc/hostname}}',
  ];
  const count = random.between(2, 3);
  const shuffled = random.shuffle(nodes);
  const sides = Array.from({ length: count }, (_, side) =>
    shuffled.filter((_name, i) => i % count === side),
  );
  return { nodes, networks, services, file, sides };
}

for (const seed of SEEDS) {
  test(`a partitioned swarm with a stack fits: seed ${seed}`, async ({ page }) => {
    const { nodes, networks, services, file, sides } = randomSwarm(seed);
    await page.setViewportSize(SIZES[0]);
    await openPage(page, `/?nodes=${nodes.length}&managers=3&seed=${seed}`);
    await prompt(page);
    await speed(page, 'max');
    await page.locator('.terminal-screen').first().click();
    await run(
      page,
      `printf '%s\\n' ${file.map((line) => `'${line}'`).join(' ')} | docker stack deploy -c - shop && sleep 15`,
    );
    await run(page, `chaos traffic 80 1 && chaos partition ${sides.join(' / ')} && sleep 50`);
    await page.getByRole('button', { name: 'Pause time' }).click();
    await expect(page.locator('.island')).toHaveCount(sides.length);
    await expectToFit(page, 'the swarm', '.canvas-view');
    if (process.env.DRYDOCK_SHOTS)
      await page.screenshot({ path: `${process.env.DRYDOCK_SHOTS}/swarm-${seed}.png` });
    for (const node of nodes)
      await expect(page.locator(`.node-box[data-object="node:${node}"]`)).toContainText(node);
    for (const network of networks) {
      const shown = await page
        .locator(`[data-object="network:shop_${network}"] .resource-user`)
        .allInnerTexts();
      const members = services.filter((service) => service.networks.includes(network));
      expect(shown.sort()).toEqual(members.map(({ name }) => name).sort());
    }
    await expect(page.locator('[data-object="secret:shop_key"]')).toContainText(services[1]!.name);
  });
}
