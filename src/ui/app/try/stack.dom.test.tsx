/** The stack page's forms and its Share dialog. No failure is played. */
import { cleanup, render } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import {
  button,
  click,
  dialog,
  downloaded,
  enter,
  expectAlert,
  expectText,
  field,
  fill,
  upload,
  user,
  valueOf,
} from '../../../testing/dom.ts';
import { Assumptions } from './Assumptions.tsx';
import { ShareStack } from './ShareStack.tsx';
import { LINK, storedStack, unpackStack } from './stack-link.ts';
import { Start } from './Start.tsx';
import { openText, reopenStack, tryConverted, undoFix, useTry } from './try-store.ts';

const STACK = `services:
  api:
    image: registry.example.com/api
    ports: [80:8000]
    environment:
      PASSWORD: swordfish
`;
const report = () => useTry.getState().report!;

beforeEach(() => useTry.setState(useTry.getInitialState()));

test('the example can be played, but an empty file can’t', async () => {
  render(<Start />);
  expect((await button('Play the failures')).disabled).toBe(true);
  await click('Use an example');
  await click('Play the failures');
  expect(report().plan.services.map(({ name }) => name)).toEqual(['api', 'db']);
});

test('an error shows its line, and can be corrected in place', async () => {
  render(<Start />);
  await fill('Stack file', STACK.replace('ports', 'prots'));
  await click('Play the failures');
  await expectAlert(/4 \| +prots/);
  await fill('Stack file', STACK);
  await click('Play the failures');
  expect(report().plan.services).toMatchObject([{ name: 'api' }]);
});

test('an edit that wasn’t played, and the undoing of a fix, survive the report and a reload', async () => {
  const fixed = STACK.replace('80:', '81:');
  openText(STACK);
  tryConverted(fixed);
  render(<Start />);
  await fill('Stack file', `${fixed}# half done`);
  cleanup();
  const stored = sessionStorage.getItem('drydock.stack-edits')!;
  useTry.setState(useTry.getInitialState());
  sessionStorage.setItem('drydock.stack-edits', stored);

  reopenStack();
  render(<Start />);
  expect(await valueOf('Stack file')).toBe(`${fixed}# half done`);
  undoFix();
  expect(useTry.getState().input!.files['stack.yml']).toBe(STACK);
});

test('a stack without a port asks for one', async () => {
  render(<Start />);
  await upload('Choose files', 'stack.yml', STACK.replace(/.*ports.*\n/, ''));
  await enter('Port', '70000');
  expect(report()).toBeUndefined();
  await enter('Port', '3000');
  expect(report().plan.services).toMatchObject([{ ports: [3000] }]);
});

test('corrected assumptions are checked, and then played', async () => {
  openText(STACK);
  render(<Assumptions report={report()} />);
  await fill('Starts in (seconds)', '2.5');
  await user.selectOptions(await field(/^On SIGTERM/), 'ignores it');
  await enter('Needs', 'nowhere');
  await expectAlert('nowhere');
  await user.clear(await field('Needs'));
  await fill('Nodes', '5');
  await click('Play again with these corrections');
  expect(report().plan).toMatchObject({
    cluster: { nodes: 5 },
    services: [{ startUs: 2_500_000, sigterm: 'ignore' }],
  });
});

test('the URL chooses the engine, which links record and the user can correct', async () => {
  history.replaceState(null, '', '?stack&engine=28');
  openText(STACK);
  expect(location.search).not.toContain('engine');
  const { unmount } = render(<ShareStack report={report()} onClose={() => undefined} />);
  await click('Copy the link');
  const packed = (await navigator.clipboard.readText()).split(LINK)[1]!;
  expect(unpackStack(packed)).toMatchObject({ engine: '28' });
  unmount();

  render(<Assumptions report={report()} />);
  await user.selectOptions(await field(/^Docker version/), '29');
  await click('Play again with these corrections');
  expect(storedStack()).toMatchObject({ engine: '29' });
});

test('a shared stack has its passwords only on request', async () => {
  const copiedStack = async () => {
    await click('Copy the link');
    return JSON.stringify(unpackStack((await navigator.clipboard.readText()).split(LINK)[1]!));
  };
  openText(STACK);
  render(<ShareStack report={report()} onClose={() => undefined} />);
  await dialog('Share this report');
  expect(await copiedStack()).toMatch(/PASSWORD(?!.*swordfish)/);
  await click('Mask secrets and the values of variables', 'checkbox');
  await expectText('Anyone who has the link can read every value.');
  expect(await copiedStack()).toContain('PASSWORD: swordfish');
  expect(String(await downloaded('Save the report as HTML'))).toMatch(/^<!doctype html>/i);
});
