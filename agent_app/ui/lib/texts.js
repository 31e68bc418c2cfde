import NAMES from "../catalogue.js";
import { preference } from "./store.js";

const LANGUAGES = Object.keys(NAMES);
const preferred = navigator.languages.map(tag => tag.slice(0, 2)).find(code => LANGUAGES.includes(code)) ?? "en";

export const language = preference("language", preferred);
if (!LANGUAGES.includes(language.value)) language.set(preferred);

/** Only the language in use is downloaded. @param {string} code @returns {Promise<Record<string, string>>} */
const load = async code => (await import(`../texts/${code}.js`)).default;

let texts = await load(language.value);

/** Switch the language once its texts have arrived. @param {string} code */
export async function setLanguage(code) {
  texts = await load(code);
  language.set(code);
}

export function nextLanguage() {
  const code = LANGUAGES[(LANGUAGES.indexOf(language.value) + 1) % LANGUAGES.length];
  return { code, name: NAMES[code] };
}

/** @param {string} key @returns {key is MessageKey} */
export const has = key => Object.hasOwn(texts, key);

/** The text for `key`, or for `key.one` if the value `count` is 1.
 * @template {string} Key @param {Known<Key, MessageKey>} key @param {Record<string, unknown>} [values] */
export function t(key, values = {}) {
  const form = values.count === 1 && has(`${key}.one`) ? `${key}.one` : key;
  const template = texts[form] ?? key;
  return template.replace(/\{(\w+)\}/g, (all, name) => String(values[name] ?? all));
}

/** Of the server's texts by language, the one for the page. @param {Maybe<Record<string, string>>} all */
export const local = all => all?.[language.value] ?? all?.en;

/** The text for an identifier from the server. Unknown ones, such as a site's own flows, become words.
 * @param {MessageGroup} group @param {string} identifier */
export function label(group, identifier) {
  // The tool of a flow has the flow's title.
  const name = identifier.replace(/^flow_/, "");
  const key = `${group}.${name.toLowerCase().replace(/[_ ]/g, "-")}`;
  return has(key) ? t(key) : name.replace(/[_-]/g, " ").replace(/^./, first => first.toUpperCase());
}
