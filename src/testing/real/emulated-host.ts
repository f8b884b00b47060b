/** What may harm a host is tried only in the emulated one that kernel.sh makes for it. */
import { existsSync, readFileSync, readdirSync } from 'node:fs';

/** qemu says it as the name of the computer's model. */
const PRODUCT = 'drydock-emulated-host';
const DMI = '/sys/class/dmi/id/product_name';

export interface HostSigns {
  readonly product: string;
  /** Network interfaces that are hardware, or pass for it. */
  readonly cards: readonly string[];
}

export function hostSigns(): HostSigns {
  const names = existsSync('/sys/class/net') ? readdirSync('/sys/class/net') : [];
  return {
    product: existsSync(DMI) ? readFileSync(DMI, 'utf8').trim() : '',
    cards: names.filter((name) => existsSync(`/sys/class/net/${name}/device`)),
  };
}

export function isEmulated({ product, cards }: HostSigns): boolean {
  return product === PRODUCT && cards.length === 0;
}

/** Ends the program anywhere else. */
export function insistOnEmulatedHost(proof: string): void {
  if (isEmulated(hostSigns())) return;
  console.error(`This runs only in the emulated host: npm run real:kernel -- 13 ${proof}`);
  process.exit(2);
}
