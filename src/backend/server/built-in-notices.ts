/** The notices that tell a student that a pull got a built-in image instead of the official one. */
import type { BuiltInReason, HubPull, RaisedNotice } from '../../api/index.ts';
import { english } from '../../lib/base/index.ts';

const NO_ANSWER = english`You got Drydock's built-in image, because the server couldn't get the official one from Docker Hub. Pull it again later to replace it.`;
const OVER_LIMIT = english`You got Drydock's built-in image, because the official one would exceed a limit of this server. Pull it again later to replace it.`;
const ABSENT = english`You got Drydock's built-in image, because Docker Hub didn't offer an official one with this name and tag.`;

const TEXTS: Partial<Record<BuiltInReason, string>> = {
  offline: english`This server is offline, so you got Drydock's built-in image. It has fewer programs than the official one, and other versions.`,
  labs: english`You got Drydock's built-in image instead of the official one, because it can install Flask without the internet.`,
  'rate-limit': english`You got Drydock's built-in image, because the server has reached Docker Hub's pull limit. Pull it again later to get the official one.`,
  'no-access': ABSENT,
  'no-tag': ABSENT,
  pulls: OVER_LIMIT,
  transfer: OVER_LIMIT,
  budget: OVER_LIMIT,
};

export class BuiltInNotices {
  private read: readonly HubPull[] | undefined;
  private readonly notices = new Map<string, RaisedNotice>();
  /** A reload doesn't bring back what the student has read. */
  private readonly sinceMs = Date.now();

  /** All notices so far, if the record has brought a new one. */
  take(pulls: readonly HubPull[] | undefined): readonly RaisedNotice[] | undefined {
    if (pulls === this.read) return undefined;
    this.read = pulls;
    const before = this.notices.size;
    for (const { repository, tag, builtIn, unixMs } of pulls ?? []) {
      if (!builtIn || unixMs < this.sinceMs) continue;
      const notice = {
        node: '',
        subject: `${repository}:${tag}`,
        text: TEXTS[builtIn] ?? NO_ANSWER,
      };
      this.notices.set(notice.subject + notice.text, notice);
    }
    return this.notices.size > before ? [...this.notices.values()] : undefined;
  }
}
