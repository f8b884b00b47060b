/** The tables of `unzip -l` and `unzip -v`. */
import { formatTime } from '../../shell/index.ts';
import { hex } from './unzip-read.ts';
import { DEFLATED, modifiedUs, stampUs, STORED, type ZipEntry } from './zip-format.ts';

export interface Totals {
  count: number;
  size: number;
  packed: number;
}

const right = (value: number | string, width: number) => String(value).padStart(width);

export class Listing {
  private readonly busybox: boolean;
  private readonly isVerbose: boolean;

  constructor(busybox: boolean, isVerbose: boolean) {
    this.busybox = busybox;
    this.isVerbose = isVerbose;
  }

  get header(): string {
    return this.isVerbose
      ? ' Length   Method    Size  Cmpr    Date    Time   CRC-32   Name\n--------  ------  ------- ---- ---------- ----- --------  ----\n'
      : '  Length      Date    Time    Name\n---------  ---------- -----   ----\n';
  }

  row(entry: ZipEntry): string {
    const { name, size, packed, method, flags, crc } = entry;
    const time = this.busybox
      ? formatTime('%m-%d-%Y %H:%M', stampUs(entry.stamp))
      : formatTime('%Y-%m-%d %H:%M', modifiedUs(entry));
    if (!this.isVerbose) return `${right(size, 9)}  ${time}   ${name}\n`;
    const other = method === STORED ? 'Stored' : `Unk:${String(method).padStart(3, '0')}`;
    const how = method === DEFLATED ? `Defl:${'NXFS'[(flags >> 1) & 3]!}` : other;
    return `${right(size, 8)}  ${how.padEnd(7)}${right(packed, 8)} ${this.saving(entry)} ${time} ${hex(crc)}  ${name}\n`;
  }

  footer(totals: Totals): string {
    const { count, size, packed } = totals;
    const files = `${count} file${count === 1 && !this.busybox ? '' : 's'}`;
    if (!this.isVerbose)
      return `${this.busybox ? ' ' : '-'}--------                     -------\n${right(size, 9)}${' '.repeat(21)}${files}\n`;
    const gap = ' '.repeat(28);
    const rule = `--------          ------- ${this.busybox ? `----${gap}----` : ` ---${gap}-------`}`;
    return `${rule}\n${right(size, 8)}${right(packed, 17)} ${this.saving(totals)}${gap}${files}\n`;
  }

  /** Info-ZIP rounds twice, first to a tenth of a percent. */
  private saving({ size, packed }: Pick<Totals, 'size' | 'packed'>): string {
    const share = size === 0 ? 0 : (size - packed) / size;
    const rounded = Math.sign(share) * Math.round(Math.round(Math.abs(share) * 1000) / 10);
    return right(`${this.busybox ? Math.max(0, Math.floor(share * 100)) : rounded}%`, 4);
  }
}
