// The agent generates catalogue.js, the languages' names by code, and texts/<code>.js from fleet/locales/*/page*.ftl.
declare const names: Record<string, string>;
export default names;
