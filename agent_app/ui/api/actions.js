// Every button that changes the fleet calls a tool, so it passes the same policy and guard as the chat.

import { language } from "../lib/texts.js";
import { postponed, requested } from "./approvals.js";
import { conversation } from "./chat.js";
import { api, path } from "./http.js";

/** The tool's whole result, also if it failed. @param {ToolName} tool @param {object} values */
export async function requestTool(tool, values) {
  /** @type {Api["ToolResult"]} */
  const result = await api("POST", path`api/tools/${tool}`, {
    arguments: values,
    conversation: conversation.value,
    language: language.value,
    origin: "page",
  });
  const id = result.data?.approval;
  if (id) {
    postponed.set(postponed.value.filter(each => each !== id));
    requested.set(String(id));
  }
  return result;
}

/** The tool's answer, or null if it waits for approval. @param {ToolName} tool @param {object} values */
export async function callTool(tool, values) {
  const result = await requestTool(tool, values);
  if (result.data?.approval) return null;
  if (!result.ok) throw new Error(result.text);
  return result.text;
}
