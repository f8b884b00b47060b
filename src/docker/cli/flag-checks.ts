/** Validators for the values of some repeatable flags (docker/cli: opts/opts.go and hosts.go). */
import { goQuote, parseDuration, readRamSize } from '../../lib/go-compat/index.ts';
import { BAD_IP, BAD_SYSCTL, EXTRA_HOST, IN_BRACKETS } from '../../api/versions/index.ts';
import { isReferenceError, parseReference } from '../../api/index.ts';
import { ValueError, checked } from './value-error.ts';
import {
  parseDeviceBytes,
  parseDeviceOperations,
  parseDeviceWeight,
} from './values/device-rate.ts';
import { isIp } from './values/ip.ts';
import { inRelease } from './release.ts';

export type CheckName =
  | 'extra-host'
  | 'not-negative'
  | 'env'
  | 'generic-resource'
  | 'label'
  | 'ip'
  | 'link'
  | 'dns-search'
  | 'attach'
  | 'size'
  | 'sysctl'
  | 'tag'
  | 'cgroup-rule'
  | 'device-bytes'
  | 'device-operations'
  | 'device-weight';

const DOMAIN_PART = '[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?';
const DOMAIN = new RegExp(`^(${DOMAIN_PART}(?:\\.${DOMAIN_PART})*)\\.?\\s*$`);

/** A validator may return the value normalized for the engine. */
const CHECKS: Readonly<Record<CheckName, (text: string) => string | void>> = {
  'extra-host': (text) => {
    const [, host = '', given = ''] = inRelease(EXTRA_HOST).exec(text) ?? [];
    if (host === '') throw new ValueError(`bad format for add-host: ${goQuote(text)}`);
    const ip = inRelease(IN_BRACKETS).exec(given)?.[1] ?? given;
    if (ip !== 'host-gateway' && !isIp(ip))
      throw new ValueError(`invalid IP address in add-host: ${goQuote(ip)}`);
    return `${host}:${ip}`;
  },
  'not-negative': (text) => {
    const value = parseDuration(text);
    if (typeof value === 'number' && value < 0) throw new ValueError('duration cannot be negative');
  },
  env: (text) => {
    if (text.startsWith('=') || text === '')
      throw new ValueError(`invalid environment variable: ${text}`);
  },
  'generic-resource': (text) => {
    if (!text.includes('='))
      throw new ValueError(`invalid generic-resource format \`${text}\` expected \`name=value\``);
  },
  label: (text) => {
    const key = text.split('=')[0]!.trim();
    if (key === '') throw new ValueError(`invalid label '${text}': empty name`);
    const named = text.split('=')[0]!.trimStart();
    if (/\s/.test(named)) throw new ValueError(`label '${named}' contains whitespaces`);
  },
  ip: (text) => {
    if (!isIp(text.trim())) throw new ValueError(inRelease(BAD_IP)(text));
  },
  tag: (text) => {
    const reference = parseReference(text, { inRelease });
    if (isReferenceError(reference)) throw new ValueError(reference.referenceError);
  },
  link: (text) => {
    if (text === '') throw new ValueError('empty string specified for links');
    if (text.split(':').length > 2) throw new ValueError(`bad format for links: ${text}`);
  },
  'dns-search': (text) => {
    const domain = text.replace(/^ +| +$/g, '');
    if (domain === '.') return domain;
    const name = DOMAIN.exec(domain)?.[1];
    if (name === undefined || !/[a-zA-Z]/.test(domain) || name.length >= 255)
      throw new ValueError(`${domain} is not a valid domain`);
    return name;
  },
  size: (text) => void checked(readRamSize(text)),
  sysctl: (text) => {
    const key = text.split('=')[0]!;
    const known =
      text.includes('=') &&
      (key.startsWith('net.') ||
        key.startsWith('fs.mqueue.') ||
        ['kernel.msgmax', 'kernel.msgmnb', 'kernel.msgmni', 'kernel.sem'].includes(key) ||
        /^kernel\.shm(all|max|mni|_rmid_forced)$/.test(key));
    if (!known) throw new ValueError(`sysctl '${text}' ${inRelease(BAD_SYSCTL)}`);
  },
  'cgroup-rule': (text) => {
    if (!/^[acb] ([0-9]+|\*):([0-9]+|\*) [rwm]{1,3}$/.test(text))
      throw new ValueError(`invalid device cgroup format '${text}'`);
  },
  'device-bytes': (text) => void parseDeviceBytes(text),
  'device-operations': (text) => void parseDeviceOperations(text),
  'device-weight': (text) => void parseDeviceWeight(text),
  attach: (text) => {
    if (!['stdin', 'stdout', 'stderr'].includes(text.toLowerCase()))
      throw new ValueError('valid streams are STDIN, STDOUT and STDERR');
  },
};

/** Validates a flag's value and returns it, possibly normalized. Throws a ValueError if it is invalid. */
export function checkText(name: CheckName, text: string): string {
  return CHECKS[name](text) ?? text;
}
