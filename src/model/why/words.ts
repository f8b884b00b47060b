/** The text of explanations. Names are in backticks. */
import { localized, t } from '../../i18n/index.ts';
import { word, type Wording } from '../../lib/base/index.ts';
import type { Link } from './chain.ts';
import { HOST_WORDS, type HostFact } from './host/words.ts';
import { LOAD_WORDS, type LoadFact } from './load-words.ts';
import type { FactsOf } from './net/values.ts';
import { NET_WORDS, type NetFact } from './net/words.ts';
import { SERVER_WORDS, type ServerFact } from './server/words.ts';
import { FOLDER_WORDS } from './swarm/folder-words.ts';

export type Fact = HostFact | NetFact | LoadFact | ServerFact | FactsOf<typeof FOLDER_WORDS>;

const WORDS: Wording<Fact> = {
  ...HOST_WORDS,
  ...NET_WORDS,
  ...LOAD_WORDS,
  ...SERVER_WORDS,
  ...FOLDER_WORDS,
};

const RELATIONS: Readonly<Record<Link['relation'], string>> = localized(() => ({
  symptom: '',
  because: t`Because:`,
  after: t`After:`,
  and: t`And:`,
  evidence: t`Also seen:`,
}));

/** The label that ties a link to the previous one; empty for the first link. */
export const relationText = ({ relation }: Link): string => RELATIONS[relation];

/** A link's fact in whole sentences, without the label. */
export const factText = ({ fact }: Pick<Link, 'fact'>): string => word(WORDS, fact as Fact);

export const linkText = (link: Link): string => `${relationText(link)} ${factText(link)}`.trim();
