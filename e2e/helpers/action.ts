/** Checks that a lab's next action is in view, and that Skip doesn't compete with it. */
import { test, type Locator } from '@playwright/test';
import { expectNone } from './expect-none.ts';

/** Runs in the page. */
function problemsOf(action: Element): string[] {
  const { left, right, top, bottom } = action.getBoundingClientRect();
  // The adviser's text flows around its close button.
  const x = action.matches('.adviser p') ? left + 8 : right - 8;
  const isAt = (y: number) => action.contains(document.elementFromPoint(x, y));
  const skip = document.querySelector('.guide-next[data-skip="true"]');
  const lookOf = (button: Element) => {
    const { backgroundColor, borderWidth, boxShadow, fontSize, fontWeight } =
      getComputedStyle(button);
    return [backgroundColor, borderWidth, boxShadow, fontSize, fontWeight].join();
  };
  const back = skip?.parentElement!.firstElementChild;
  return [
    ...(right > left && isAt(top + 4) ? [] : ['its start is out of view']),
    ...(isAt(bottom - 4) ? [] : ['its end is out of view']),
    ...(skip && lookOf(skip) !== lookOf(back!) ? ['Skip is too bold'] : []),
  ];
}

let shots = 0;

/** A failure doesn't stop the test. `DRYDOCK_SHOTS=FOLDER` saves a screenshot. */
export async function expectActionInView(action: Locator): Promise<void> {
  const name = `"${(await action.textContent())!.slice(0, 60)}"`;
  await expectNone(() => action.evaluate(problemsOf), `the action ${name}`, 2000);
  const folder = process.env['DRYDOCK_SHOTS'];
  if (folder)
    await action.page().screenshot({ path: `${folder}/${test.info().title} ${++shots}.png` });
}
