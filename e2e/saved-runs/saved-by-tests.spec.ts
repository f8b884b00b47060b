/** Tests for a cluster driven by a test: its run is deterministic, resumes elsewhere, and opens in the page. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { startSwarm, type SwarmOptions } from '../../src/bin/testing.ts';
import { openPage, prompt, type } from '../helpers/terminal.ts';
import { chooseFromMenu } from '../helpers/menu.ts';

const folder = mkdtempSync(join(tmpdir(), 'drydock-tests-'));
test.afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Drives a cluster and returns its run file. */
async function drive(name: string, options: SwarmOptions): Promise<string> {
  const swarm = await startSwarm(options);
  const file = join(folder, name);
  try {
    await swarm.exec('docker service create --detach --name web --replicas 3 nginx');
    await swarm.wait('service web 3/3');
    await swarm.chaos('crash node1');
    await swarm.wait('leader', { node: 'node2' });
    // Only the first of two equal runs asks, so their comparison shows that asking changes nothing.
    if (name === 'first.json') {
      const { verdict, text } = await swarm.why('node:node1');
      expect([verdict, text]).toEqual(['cause', expect.stringMatching(/power/)]);
      expect((await swarm.why()).links).not.toEqual([]);
      expect((await swarm.why('Node:node2')).verdict).toBe('no-failure');
      await expect(swarm.why('service:wbe')).rejects.toThrow('no such object: service:wbe');
      await expect(swarm.why('web')).rejects.toThrow('expected TYPE:NAME');
    }
    await swarm.saveRun(file);
  } finally {
    await swarm.stop();
  }
  return file;
}

test('a run saved by a test resumes and opens in the page', async ({ page }) => {
  const options = { managers: 3, speed: 0, date: '2026-01-15T09:00:00Z' };
  const file = await drive('first.json', options);
  expect(readFileSync(await drive('second.json', options))).toEqual(readFileSync(file));

  // UTF-16, as PowerShell's `>` would write it.
  const wide = join(folder, 'utf-16.json');
  writeFileSync(wide, `\ufeff${readFileSync(file, 'utf8')}\r\n`, 'utf16le');
  const next = await startSwarm({ speed: 0, run: wide });
  const nodes = "docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'";
  const { stdout } = await next.exec(nodes, { node: 'node2' });
  await next.stop();
  expect(stdout).toContain('Leader');
  expect(stdout).not.toContain('node1 Leader');

  await openPage(page);
  await prompt(page);
  await chooseFromMenu(page, 'My runs');
  await page.getByLabel('Import').setInputFiles(file);
  await page.getByRole('button', { name: 'first', exact: true }).click();
  await page.getByRole('button', { name: 'Resume time' }).click();
  await type(page, 'node2', nodes, stdout.trim().split('\n')[1]);
});
