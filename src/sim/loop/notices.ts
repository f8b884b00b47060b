/** The notices of a run: settings that a node accepted, but whose effect isn't simulated. */
import type { NoticeRecord, RaisedNotice } from '../../api';
import { deepFreeze } from '../../lib/base';

const MAX_NOTICES = 200;

export class Notices {
  /** The latest notices, oldest first. Each change replaces the array. */
  all: readonly RaisedNotice[] = [];

  add(node: string, { subject, text }: NoticeRecord): void {
    if (this.all.some((known) => known.subject === subject && known.text === text)) return;
    this.all = deepFreeze([...this.all.slice(1 - MAX_NOTICES), { node, subject, text }]);
  }

  /** One line per notice. */
  print(): string {
    return this.all.map(({ node, subject, text }) => `${subject}: ${text} (${node})\n`).join('');
  }
}
