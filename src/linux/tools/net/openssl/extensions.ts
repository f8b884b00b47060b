/** X.509 extensions in configuration file syntax (x509v3_config(5)). */
import { sys, type Sys } from '../../../kernel/index.ts';
import {
  authorityKeyExtension,
  constraintsExtension,
  EXTENDED_USAGES,
  extendedUsageExtension,
  KEY_USAGES,
  keyUsageExtension,
  namesExtension,
  subjectKeyExtension,
  type AlternativeName,
  type Extension,
  type PrivateKey,
  type PublicKey,
} from '../../../../lib/pki/index.ts';
import type { Context } from '../../tool.ts';
import { fail } from './arguments.ts';

/** The sections of a configuration file by name. The key '' holds the settings before the first section. */
export type Sections = ReadonlyMap<string, ReadonlyMap<string, string>>;

export function readSections(text: string): Sections {
  const sections = new Map<string, Map<string, string>>([['', new Map()]]);
  let current = sections.get('')!;
  for (const line of text.replace(/\\\n/g, '').split('\n')) {
    const plain = line.replace(/#.*$/, '').trim();
    const section = /^\[\s*(.*?)\s*\]$/.exec(plain)?.[1];
    if (section !== undefined) {
      current = sections.get(section) ?? new Map<string, string>();
      sections.set(section, current);
      continue;
    }
    const equals = plain.indexOf('=');
    if (equals > 0) current.set(plain.slice(0, equals).trim(), plain.slice(equals + 1).trim());
  }
  return sections;
}

const listOf = (text: string) => text.split(',').map((item) => item.trim());

function* alternatives(tool: Context, value: string, sections: Sections): Sys<AlternativeName[]> {
  const items = value.startsWith('@')
    ? [...(sections.get(value.slice(1)) ?? [])].map(
        ([key, text]) => `${key.replace(/\.\d+$/, '')}:${text}`,
      )
    : listOf(value);
  const names: AlternativeName[] = [];
  for (const item of items) {
    const [, kind, text = ''] = /^(DNS|IP):(.+)$/.exec(item) ?? [];
    if (kind === undefined || (kind === 'IP' && !/^\d{1,3}(\.\d{1,3}){3}$/.test(text)))
      return yield* fail(tool, `Error adding extensions\nbad alternative name: ${item}`);
    names.push({ kind: kind as AlternativeName['kind'], value: text });
  }
  return names;
}

/**
 * Parses one section as extensions. The subject and issuer key identifiers are added at the end, as OpenSSL 3
 * does.
 */
export function* readExtensions(
  tool: Context,
  sections: Sections,
  section: string,
  subject: PublicKey | PrivateKey,
  issuer: PublicKey | PrivateKey,
): Sys<Extension[]> {
  const found: Extension[] = [];
  for (const [name, text] of sections.get(section) ?? []) {
    const critical = /^critical\s*,/.test(text);
    const value = text.replace(/^critical\s*,\s*/, '');
    if (name === 'subjectAltName')
      found.push(namesExtension(yield* alternatives(tool, value, sections), critical));
    else if (name === 'extendedKeyUsage') {
      const strange = listOf(value).find((usage) => !Object.hasOwn(EXTENDED_USAGES, usage));
      if (strange !== undefined)
        yield* fail(tool, `Error adding extensions\nunknown usage ${strange}`);
      found.push(extendedUsageExtension(listOf(value), critical));
    } else if (name === 'keyUsage') {
      const strange = listOf(value).find(
        (usage) => !(KEY_USAGES as readonly string[]).includes(usage),
      );
      if (strange !== undefined)
        yield* fail(tool, `Error adding extensions\nunknown usage ${strange}`);
      found.push(keyUsageExtension(listOf(value), critical));
    } else if (name === 'basicConstraints')
      found.push(constraintsExtension(/CA\s*:\s*true/i.test(value), critical));
    else if (name !== 'subjectKeyIdentifier' && name !== 'authorityKeyIdentifier')
      yield* refuseExtension(tool, name);
  }
  if (found.length === 0) return found;
  return [...found, subjectKeyExtension(subject), authorityKeyExtension(issuer)];
}

function* refuseExtension(tool: Context, name: string): Sys<void> {
  const message = `not simulated: openssl: the extension ${name}`;
  yield* sys.recordNotSimulated(message);
  yield* fail(tool, message, 125);
}
