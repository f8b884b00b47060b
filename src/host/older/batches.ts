/** Flow control for simulator builds that don't wait for the page: their updates are held on the page's side. */
import type { Connect } from '../protocol/connection.ts';
import { UpdateGate } from '../updates/update-gate.ts';

export function inBatches(connect: Connect): Connect {
  return async (receive, broke) => {
    const gate = new UpdateGate(receive);
    gate.isOn = true;
    const connection = await connect((batch) => gate.pass(batch), broke);
    return {
      ...connection,
      post(batch) {
        // These builds would take an unknown message for an input.
        const known = batch.filter(({ kind }) => kind !== 'drawn');
        if (known.length > 0) connection.post(known);
        if (known.length < batch.length) gate.drawn();
      },
    };
  };
}
