// The agent generates catalogue.js from fleet/locales/*/page*.ftl: texts by language and key.
declare const texts: Record<string, Record<string, string>>;
export default texts;
