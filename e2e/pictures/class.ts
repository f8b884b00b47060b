/** The pictures in the teacher's guide. Scripted students do the lab, and some of them mistype a command. */
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { WebSocket } from 'ws';
import { cellOf, partsOf, readAssignment, StudentLink } from '../../src/labs/class/index.ts';
import { STUDENT_PATH, WORK_PATH } from '../../src/labs/class/index.ts';
import type {
  Assignment,
  OpenSocket,
  Status,
  SubmittedPart,
  ToStudent,
} from '../../src/labs/class/index.ts';
import { Program } from '../helpers/program.ts';

const LAB = 'Volumes and bind mounts: keep your data';
const STEPS = 5;

export async function picturesOfClass(page: Page, shot: (name: string) => Promise<void>) {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'drydock-pictures-'));
  const server = new Program(
    `node src/bin/drydock.ts class --host 127.0.0.1 --name my-laptop.local --port 0 --state "${folder.path}"`,
    '.',
  );
  const links: StudentLink[] = [];
  try {
    const [, code, link] = await server.prints(/Join code +(\S+)\nYour page +(\S+)/);
    await page.goto(link!);
    await page.getByRole('button', { name: `Add ${LAB}` }).click();
    const steps = page.locator('fieldset input');
    await steps.first().waitFor();
    for (const step of (await steps.all()).slice(STEPS)) await step.uncheck();
    await shot('class-assign');
    await page.getByRole('button', { name: 'Make the assignment' }).click();
    await page.getByLabel('Include the labs’ text').check();
    const assignment = readAssignment(await page.getByLabel('Link for your students').inputValue());
    await page.getByRole('button', { name: 'Start in this class' }).click();
    writeFileSync(join(folder.path, 'assignment.json'), JSON.stringify(assignment));
    const students = new Program(`node e2e/pictures/students.ts "${folder.path}"`, '.');
    expect(await students.ended, students.output).toBe(0);
    const works = JSON.parse(readFileSync(join(folder.path, 'works.json'), 'utf8')) as Record<
      string,
      SubmittedPart
    >;

    const { origin } = new URL(link!);
    for (const [name, work] of Object.entries(works)) {
      const { student, token } = await joinClass(origin, code!, name);
      links.push(student);
      student.report(statusOf(assignment, work));
      // A student's page sends this copy, which the Grade tab collects.
      const sent = await fetch(origin + WORK_PATH + assignment.id, {
        method: 'POST',
        headers: { authorization: `Bearer ${token}` },
        body: readFileSync(join(folder.path, `${name}.json`), 'utf8'),
      });
      expect(sent.ok).toBe(true);
    }
    await expect.poll(() => links.every(({ isSaved }) => isSaved)).toBe(true);
    await page.locator('td[data-look="stuck"] > div').first().click();
    await shot('class-live');

    await page.getByRole('tab', { name: 'Grade' }).click();
    await page.getByRole('heading', { name: `${links.length} submissions` }).waitFor();
    await expect(page.locator('td[data-look="ungraded"]')).toHaveCount(0, { timeout: 120_000 });
    await expect(page.getByRole('progressbar')).toHaveCount(0);
    await page.mouse.move(0, 0);
    await shot('class-grade');
  } finally {
    for (const each of links) each.close();
    await server.interrupt();
  }
}

function joinClass(origin: string, code: string, name: string) {
  const open = () => new WebSocket(origin.replace('http', 'ws') + STUDENT_PATH);
  return new Promise<{ student: StudentLink; token: string }>((resolve) => {
    const received = (message: ToStudent) => {
      if (message.type === 'welcome') resolve({ student, token: message.token });
    };
    const student: StudentLink = new StudentLink(
      open as unknown as OpenSocket,
      { type: 'join', code, name },
      { received, closed: () => undefined },
    );
  });
}

function statusOf(assignment: Assignment, { steps }: SubmittedPart): Status {
  const { lab, counted } = partsOf(assignment, '')[0]!;
  const cells = counted.map((step) => cellOf(lab.steps[step]!, steps[step], true));
  const nodes = [{ name: 'node1', state: 'alone', containers: 1 } as const];
  return { assignment: assignment.id, cells, hasHandUp: false, nodes };
}
