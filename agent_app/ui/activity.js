// What Muster is doing beside the conversation: what is being prepared, faults, failures that want
// a person, tasks, and the log.

import { api, page } from "./api.js";
import { $, el, link } from "./dom.js";
import { clock, has, moment, onLanguage, t } from "./texts.js";

const ENDED = /^(completed|failed|crashed|cancelled|gone)$/;
const MOST_LINES = 1000;
let status = null;
const runs = new Map();
const older = new Map(); // runs that somebody asked for
let next = null;

// -- being prepared, and faults

export function take(now) {
  status = now;
  drawStatus();
}

function remaining(seconds) {
  if (seconds < 45) return t("under-minute");
  return seconds < 90 ? t("minute") : t("minutes", { count: Math.round(seconds / 60) });
}

function coming({ kind, what, percent, seconds_left }) {
  const known = [
    percent === null ? null : `${percent} %`,
    seconds_left === null ? null : remaining(seconds_left),
  ].filter(Boolean).join(", ");
  const bar = percent === null ? null : el("progress", { value: percent, max: 100, ariaLabel: has(kind) ? t(kind) : what });
  return el("div", {}, el("p", {}, has(kind) ? t(kind) : what, known ? el("b", { textContent: ` ${known}` }) : null), bar);
}

function drawStatus() {
  if (!status) return;
  const { preparing, faults, todo, small_model } = status;
  $("coming").hidden = !preparing.length && !small_model;
  const isModelAway = preparing.some(each => each.kind.startsWith("model-")) && !status.experts.some(each => each.usable);
  $("coming").replaceChildren(...preparing.map(coming),
    ...(isModelAway ? [el("p", { className: "dim", textContent: t("meanwhile") })] : []),
    ...(small_model ? [el("p", { className: "dim", title: small_model, textContent: t("small-model") })] : []));
  const [summary, rest] = $("faults").children;
  summary.textContent = faults.length === 1 ? t(`fault.${faults[0].kind}`) : t("faults", { count: faults.length });
  rest.replaceChildren(...faults.map(({ detail }) => el("p", { textContent: detail.replaceAll("`", "") })));
  $("faults").hidden = !faults.length;
  $("todo").hidden = !todo.length;
  $("todo").lastElementChild.replaceChildren(...todo.map(failure));
  $("count").hidden = !todo.length;
  $("count").textContent = todo.length;
}

/** An entry of TODO.md: "when · machine · step: reason". */
function failure({ title, link: href }) {
  const [at, machine, ...reason] = title.split(" · ");
  const words = reason.length ? [el("strong", { textContent: machine }), ` ${reason.join(" · ")}`] : [title];
  const small = el("small", {}, reason.length ? at : "");
  const more = link(href, t("open"));
  if (more) small.append(" · ", more);
  return el("li", {}, ...words, small);
}

// -- tasks

export async function loadRuns() {
  const [found, rest] = await page("api/runs");
  drawRuns();
  if (!found.length) return; // the task server is away, and what was known is still true
  if (!older.size) next = rest;
  runs.clear();
  for (const run of found) runs.set(run.id, run);
  drawRuns();
}

let loading = 0;
/** A run that goes on; one that is not known yet is looked up with its machine. */
export function takeRun(data) {
  const known = runs.get(data.id);
  if (!known) loading ||= setTimeout(() => { loading = 0; loadRuns().catch(() => {}); }, 500);
  runs.set(data.id, { machine: "", created: Date.now(), ...known, ...data });
  drawRuns();
}

$("older").addEventListener("click", async () => {
  const [found, rest] = await page(next).catch(error => { log("error", error.message); return [[], next]; });
  for (const run of found) older.set(run.id, run);
  next = rest;
  drawRuns();
});

function drawRuns() {
  $("older").hidden = !next;
  const newest = [...new Map([...older, ...runs]).values()].sort((a, b) => new Date(b.created) - new Date(a.created));
  const none = el("li", { className: "dim", textContent: t("no-runs") });
  $("runs").replaceChildren(...(newest.length ? newest.map(run) : [none]));
}

export function titleOf({ deployment, machine, name }) {
  const key = `run.${deployment}`;
  return has(key) ? t(key, { machine: machine || t("run.everywhere") }) : [deployment || name, machine].filter(Boolean).join(" · ");
}

function run(data) {
  const state = String(data.state).toLowerCase();
  const words = has(`run.${state}`) ? t(`run.${state}`) : state;
  const title = titleOf(data);
  const small = el("small", {}, [words, data.created ? moment(data.created) : ""].filter(Boolean).join(" · "));
  const bar = ENDED.test(state) || !data.progress ? null
    : el("progress", { value: Math.min(100, data.progress), max: 100, ariaLabel: title });
  return el("li", { className: `run ${ENDED.test(state) ? state : "going"}` }, link(data.link, title) ?? title, small, bar);
}

// -- the log

const waiting = [];
let drawing = 0;

export function log(level, text, at = Date.now()) {
  waiting.push(el("div", { className: String(level).toLowerCase() }, el("time", { textContent: clock(at) }), ` ${text}`));
  if (waiting.length > MOST_LINES) waiting.shift();
  drawing ||= setTimeout(drawLog, 100);
}

function drawLog() {
  drawing = 0;
  const box = $("log");
  const follows = box.scrollHeight - box.scrollTop - box.clientHeight < 40 && $("pause").ariaPressed !== "true";
  for (const line of waiting) line.hidden = !fits(line);
  box.append(...waiting.splice(0));
  for (let over = box.childElementCount - MOST_LINES; over > 0; over -= 1) box.firstChild.remove();
  if (follows) box.scrollTop = box.scrollHeight;
}

const fits = line => line.textContent.toLowerCase().includes($("filter").value.toLowerCase());

$("filter").addEventListener("input", () => { for (const line of $("log").children) line.hidden = !fits(line); });
$("pause").addEventListener("click", () => {
  const on = $("pause").ariaPressed !== "true";
  $("pause").ariaPressed = String(on);
  $("pause").dataset.text = on ? "follow" : "pause";
  $("pause").textContent = t($("pause").dataset.text);
  if (!on) $("log").scrollTop = $("log").scrollHeight;
});

let switches = 0;
/** Changes whenever debug mode is being switched or was: a status that was asked for before is stale. */
export const debugSwitches = () => switches;

$("debug").addEventListener("change", async () => {
  const wanted = $("debug").checked;
  switches += 1;
  try {
    await api("PUT", "api/debug", { enabled: wanted });
  } catch (error) {
    $("debug").checked = !wanted;
    log("error", error.message);
  } finally {
    switches += 1;
  }
});
onLanguage(() => { drawStatus(); drawRuns(); });
