import { useOperations, useRuns } from "../api/queries.js";
import { isOperator, session } from "../api/session.js";
import { div, h } from "../lib/dom.js";
import { dotted, inEnglish, moment, splitDetails } from "../lib/format.js";
import { label, local, t } from "../lib/texts.js";
import { action } from "./actions.js";
import { bar } from "./charts.js";
import { externalLink, link } from "./controls.js";
import { badge, card, explained, Item, loaded, twoLines, updated } from "./layout.js";
import { table } from "./table.js";

/** A button that signs an operator in to Prefect's UI, if this browser can reach it. @param {string} [run] */
export function prefectLink(run) {
  if (!isOperator() || !externalLink(session.value.me?.prefect_url, "")) return null;
  const address = new URL(run ? `api/prefect?run=${run}` : "api/prefect", document.baseURI);
  return externalLink(address.href, t("open-prefect"), "button");
}

/** @param {Maybe<string[]>} names */
export const machineNames = names =>
  names && names.length > 3 ? t("machine-count", { count: names.length }) : names?.join(", ");

/** Who asked or decided, from a stored form such as "operator:anna (voice)". @param {unknown} stored */
export function requester(stored) {
  const [, key = "", via] = /^(.*?)(?: \((page|chat|voice|mcp|cli|api)\))?$/s.exec(String(stored ?? "")) ?? [];
  const isOwner = ["owner", "local", session.value.me?.owner_id].includes(key);
  const name = isOwner ? t("owner") : key.replace(/^operator:/, "");
  return via ? t(`via.${via}`, { name }) : name;
}

/** Why a run failed, in words for the page. @param {{cause?: Maybe<string>}} run */
export const causeOf = ({ cause }) => (cause ? inEnglish(cause, t("error.run")) : "");

/** @param {RunRow} run */
export const runTitle = run =>
  dotted(run.ends_drain ? t("undrain") : local(run.titles), run.job, machineNames(run.machines) || run.machine);

/** @param {{machine: string}} props an empty name lists all */
export function Runs({ machine }) {
  const runs = useRuns(machine);
  return h(
    "div",
    { id: "runs" },
    card(
      t("tab.runs"),
      loaded(runs, rows =>
        table({
          rows,
          rowKey: run => run.id,
          empty: t("no-runs"),
          more: runs.more,
          columns: [
            {
              title: t("what"),
              cell: run =>
                twoLines(
                  link(["runs", run.id], runTitle(run)),
                  run.cause ? splitDetails(causeOf(run))[0] : dotted(local(run.requests), requester(run.requested_by)),
                ),
            },
            {
              title: t("status"),
              class: "fit",
              cell: run => [badge(run.state), run.state === "RUNNING" && run.progress > 0 && bar(run.progress, "info")],
            },
            { title: t("started"), class: "fit optional", cell: run => moment(run.started) },
            {
              title: "",
              class: "fit optional",
              cell: run => div("row", run.retryable && action("retry_run", { run: run.id })),
            },
          ],
        }),
      ),
      updated(runs),
    ),
  );
}

/** An entry of TODO.md with its cause. @param {Get<"/api/todo">[number]} entry */
export const todoItem = entry => h(TodoItem, { key: `${entry.run} ${entry.title}`, ...entry });

/** @param {Api["TodoEntry"]} entry @param {Api["OperationForm"][] | undefined} operations */
export function entryTitle({ flow, subject, machine, run, step }, operations) {
  const [name] = flow.split(/[+:]/);
  const what = operations?.find(each => each.name === name)?.title ?? label("action", name);
  return dotted(
    run ? t("run-failed", { what }) : step && label("action", step),
    subject,
    /^\w/.test(machine) && machine,
  );
}

/** @param {Api["TodoEntry"]} entry */
export const entryButtons = ({ open, flow, run, request, retryable }) => [
  run && link(["runs", run], t("details"), "button quiet"),
  request && action("dismiss", { requests: [request] }, "quiet"),
  open && flow === "follow-addresses" && action("flow_recover_cluster", {}),
  retryable && action("retry_run", { run }),
];

/** @param {Api["TodoEntry"]} entry */
function TodoItem(entry) {
  const { open, cause, title, at } = entry;
  return h(
    Item,
    {
      name: open ? "failure" : "check",
      tone: open ? "bad" : "",
      title: [entryTitle(entry, useOperations().data), at && h("small", null, ` · ${moment(at)}`)],
      detail: explained(causeOf({ cause }) || title),
    },
    entryButtons(entry),
  );
}
