// Requests to the agent. Addresses are relative: a proxy may serve the page under a path.

import { t, has } from "./texts.js";

export class Refused extends Error {
  constructor(status, problem) {
    super(words(status, problem));
    this.status = status;
    this.kind = kindOf(problem);
  }
}

const kindOf = problem => String(problem?.type ?? "").split("/").pop();

/** An error for people: our own words where there are some, else the agent's without backticks. */
export function words(status, problem) {
  const kind = kindOf(problem);
  if (has(`error.${kind}`)) return t(`error.${kind}`);
  if (!problem?.detail) return t(status ? "error.unknown" : "error.away");
  return [problem.detail, problem.remedy].filter(Boolean).join(" ").replaceAll("`", "");
}

export const api = async (...asked) => (await answered(...asked))[0];

/** A page of a list, and the address of the next one, or null. */
export async function page(path) {
  const [found, answer] = await answered("GET", path);
  const next = /<([^>]*)>; *rel="next"/.exec(answer.headers.get("Link") ?? "")?.[1];
  return [found, next ? path.split("?")[0] + new URL(next, document.baseURI).search : null];
}

async function answered(method, path, body, headers = {}) {
  const isForm = body instanceof FormData;
  if (body && !isForm) headers = { ...headers, "Content-Type": "application/json" };
  let answer;
  try {
    answer = await fetch(path, { method, headers, body: body && !isForm ? JSON.stringify(body) : body });
  } catch {
    throw new Refused(0, null);
  }
  const data = await answer.json().catch(() => null);
  if (answer.ok) return [data, answer];
  throw new Refused(answer.status, data);
}
