import { expect, it, vi } from 'vitest';
import type { Body } from './driver.ts';
import { Machine, type MachinePlan } from './machine.ts';

it("boots a used node whose engine doesn't start, so that its user can repair it", async () => {
  const powerOn = vi.fn<Body['powerOn']>().mockResolvedValue();
  const body: Partial<Body> = { powerOn, startEngine: () => Promise.resolve(() => true) };
  const machine = new Machine({ name: 'node1', folder: '' } as MachinePlan, body as Body);
  const log = { code: 0, stdout: Buffer.from('no space left on device'), stderr: '' };
  vi.spyOn(machine, 'execute').mockResolvedValue(log);
  await expect(machine.boot()).rejects.toThrow('dockerd on node1 did not start: no space left');
  machine.power = 'off';
  await machine.reboot();
  expect(machine.power).toBe('on');
  powerOn.mockRejectedValue(new Error('no loop device'));
  await expect(machine.reboot()).rejects.toThrow('no loop device');
});
