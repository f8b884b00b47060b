/** The notices of a run: settings that a node accepted, but whose effect isn't simulated. */
import type { DockerLine, NoticeRecord, RaisedNotice } from '../../api/index.ts';
import { deepFreeze, english } from '../../lib/base/index.ts';

const MAX_NOTICES = 200;

export class Notices {
  /** The latest notices, oldest first. Each change replaces the array. */
  all: readonly RaisedNotice[] = [];

  add(node: string, { subject, text }: NoticeRecord): void {
    if (this.all.some((known) => known.subject === subject && known.text === text)) return;
    this.all = deepFreeze([...this.all.slice(1 - MAX_NOTICES), { node, subject, text }]);
  }

  /** Warns before a prompt for a Docker Hub password. A system call in the client would change the run's trace. */
  addForLogin(node: string, { command, args, flags, usage }: DockerLine): void {
    if (command !== 'login' || usage || flags.some(([name]) => name.startsWith('password'))) return;
    if (!args.every((server) => server.includes('docker.io'))) return;
    const text = english`This isn't the real Docker Hub, so don't type your real password. Make up a username, such as alice, and a password.`;
    this.add(node, { kind: 'notice', subject: 'docker login', text });
  }

  /** One line per notice. */
  print(): string {
    return this.all.map(({ node, subject, text }) => `${subject}: ${text} (${node})\n`).join('');
  }
}
