/** The rule for links in an untrusted lab or lesson: they lead to a built-in lab, or show their public site. */

/** An IP address or a name without a dot means a computer in the lesson, not one on the reader's network. */
const PUBLIC_HOST = /^(?!.*\.(?:localhost|local|internal|test)$)[\w.-]+\.[a-z][\w-]*$/;

/** Undefined if the link must stay text. `host` is to be shown after a text that doesn't name it. */
export function outsideLink(address: string, text: string) {
  if (/^\?lab=[\w-]+$/.test(address)) return { href: address, host: undefined };
  const url = /^https?:\/\//i.test(address) && URL.canParse(address) && new URL(address);
  if (!url || !PUBLIC_HOST.test(url.hostname)) return undefined;
  const isShown = text === address && address.startsWith(url.origin) && url.username === '';
  return { href: url.href, host: isShown ? undefined : url.host };
}
