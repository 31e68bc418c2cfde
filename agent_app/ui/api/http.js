// Requests to the agent. Addresses are relative, because a proxy may serve the page under a path.

import { inEnglish, plainly, withDetails } from "../lib/format.js";
import { has, local, t } from "../lib/texts.js";

const READ_TIMEOUT_MS = 60_000;

/** What a problem means, for when its own words are not for the page's reader. @param {Problem} problem */
function gist({ status = 500, errors }) {
  if (status === 404 || errors?.[0].where.startsWith("path.")) return t("error.missing");
  if (status === 422) return t("error.invalid");
  if (status === 500) return t("error.unknown");
  return t(status > 500 ? "error.part-away" : "error.refused");
}

/** @param {Problem} problem */
function worded(problem) {
  const translated = local(problem.texts);
  const text = (translated ?? [problem.detail, problem.remedy].filter(Boolean).join(" ")).replaceAll("`", "");
  if (translated) return plainly(text, gist(problem));
  return problem.errors ? withDetails(gist(problem), text) : inEnglish(text, gist(problem));
}

/** A problem document as an error. The status is 0 if the agent was unreachable. */
export class ApiError extends Error {
  /** @param {number} status @param {Problem | null} problem */
  constructor(status, problem) {
    const kind = problem?.type?.split("/").pop();
    const key = `error.${kind}`;
    super(has(key) ? t(key) : problem?.detail ? worded(problem) : t(status ? "error.unknown" : "error.away"));
    this.status = status;
    this.kind = kind;
  }
}

/** @param {unknown} error */
export const messageOf = error => (error instanceof Error ? error.message : String(error));

/** A template tag that escapes its values. @param {TemplateStringsArray} raw @param {(string | number)[]} values */
export const path = (raw, ...values) => String.raw({ raw }, ...values.map(encodeURIComponent));

/** The response's JSON, and the address of the next page if it has one.
 * @param {string} method @param {string} address @param {object} [content] @param {Record<string, string>} [headers] */
export async function request(method, address, content, headers = {}) {
  const isRaw = !content || content instanceof FormData || content instanceof Blob;
  const response = await fetch(address, {
    method,
    headers: isRaw ? headers : { ...headers, "Content-Type": "application/json" },
    body: isRaw ? content : JSON.stringify(content),
    signal: method === "GET" ? AbortSignal.timeout(READ_TIMEOUT_MS) : null,
  }).catch(() => null);
  if (!response) throw new ApiError(0, null);
  const data = response.status === 204 ? null : await response.json().catch(() => undefined);
  if (!response.ok || data === undefined) throw new ApiError(response.status, data);
  const query = /<[^>?]*(\?[^>]*)>; *rel="next"/.exec(response.headers.get("Link") ?? "")?.[1];
  return { data, next: query ? address.split("?")[0] + query : null };
}

/** @param {Parameters<typeof request>} parameters */
export const api = async (...parameters) => (await request(...parameters)).data;

/** Save a response as a file. Unlike a link, this can report why it failed. @param {string} address @param {string} name */
export async function download(address, name, method = "GET") {
  const response = await fetch(address, { method }).catch(() => null);
  if (response && !response.ok) throw new ApiError(response.status, await response.json().catch(() => null));
  const content = await response?.blob().catch(() => null);
  if (!content) throw new ApiError(0, null);
  const href = URL.createObjectURL(content);
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), READ_TIMEOUT_MS);
}

/** @param {string} address @param {Record<string, string>} query */
export function socketAddress(address, query) {
  const target = new URL(`${address}?${new URLSearchParams(query)}`, document.baseURI);
  target.protocol = target.protocol.replace("http", "ws");
  return target;
}
