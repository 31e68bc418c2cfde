// Elements and small texts. Texts of machines, models and people reach the page by textContent and
// text nodes alone, so that none becomes markup.

export const $ = id => document.getElementById(id);

/** An element with these properties; `null` among the children is left out. */
export function el(tag, props = {}, ...children) {
  const { data, ...rest } = props;
  const node = Object.assign(document.createElement(tag), rest);
  Object.assign(node.dataset, data);
  node.append(...children.filter(child => child !== null && child !== undefined));
  return node;
}

const isLocal = host => /^(localhost|127\..*|\[::1\]|0\.0\.0\.0)$/.test(host);

/** Where a link may lead: to the web, and to this computer only from this computer. */
export function target(href) {
  if (!URL.canParse(href)) return null;
  const url = new URL(href);
  if (!["http:", "https:"].includes(url.protocol)) return null;
  return isLocal(url.hostname) && !isLocal(location.hostname) ? null : url;
}

/** A link, or null where it would lead nowhere. */
export function link(href, text) {
  const url = target(href);
  return url && el("a", { href: url.href, textContent: text, target: "_blank", rel: "noreferrer" });
}

/** Letters that nobody sees, or that turn the order of what is read, written out. */
export const plain = text =>
  text.replace(/[^\P{C}\n\t]/gu, letter => `\\u{${letter.codePointAt(0).toString(16)}}`);
