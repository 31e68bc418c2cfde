// Open approvals, newest first. A decided one stays for a moment to show its outcome.

import { Store } from "../lib/store.js";
import { ApiError, api, messageOf, path } from "./http.js";
import { isOperator } from "./session.js";
import { on } from "./socket.js";

const SHOW_OUTCOME_MS = 1500;
const RETRY_MS = 5000;

export const approvals = new Store(/** @type {Api["Approval"][]} */ ([]));
export const approvalsError = new Store("");
/** The ids of approvals that the user left for later. They show only in the inbox. */
export const postponed = new Store(/** @type {string[]} */ ([]));
/** The approval that a button has just asked for. Its card takes the focus. */
export const requested = new Store("");
// A slow response must not reopen these.
const decided = new Set();

/** @param {Api["Approval"]} approval */
export const isOpen = approval => approval.state === "open";

/** @param {string} id */
const remove = id => approvals.set(approvals.value.filter(each => each.id !== id));

/** @param {Api["Approval"]} approval */
function receive(approval) {
  if (decided.has(approval.id)) return;
  const known = approvals.value.find(({ id }) => id === approval.id);
  if (!isOpen(approval)) {
    decided.add(approval.id);
    setTimeout(remove, SHOW_OUTCOME_MS, approval.id);
  }
  if (known) approvals.set(approvals.value.map(each => (each === known ? approval : each)));
  else if (isOpen(approval)) approvals.set([approval, ...approvals.value]);
}

async function load() {
  const before = approvals.value;
  try {
    /** @type {Api["Approval"][]} */
    const open = await api("GET", "api/approvals");
    // Events that arrived during the request are newer than its response.
    const newer = approvals.value.filter(each => !before.includes(each));
    for (const { id } of before) if (!open.some(each => each.id === id)) remove(id);
    for (const approval of [...open, ...newer]) receive(approval);
    approvalsError.set("");
  } catch (error) {
    approvalsError.set(messageOf(error));
    setTimeout(load, RETRY_MS);
  }
}

/** @param {string} id @param {"approve" | "deny"} verb @param {Api["Decision"]} [decision] */
export async function decide(id, verb, decision) {
  try {
    receive(await api("POST", path`api/approvals/${id}/${verb}`, decision));
  } catch (error) {
    if (error instanceof ApiError && error.status === 409) load();
    throw error;
  }
}

on("approval", ({ data }) => receive(data));
on("resync", () => isOperator() && load());
