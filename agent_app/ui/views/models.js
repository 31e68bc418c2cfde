import { useModels, usePlan, useRuns } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { action } from "../components/actions.js";
import { runProgress } from "../components/chat/messages.js";
import { preparing } from "../components/chat/panel.js";
import { link } from "../components/controls.js";
import { Age, badge, card, errorNote, heading, loaded, twoLines, updated } from "../components/layout.js";
import { MachineModels, ModelChoice } from "../components/machine_models.js";
import { table } from "../components/table.js";
import { div, h, span } from "../lib/dom.js";
import { bytes, dotted, number } from "../lib/format.js";
import { t } from "../lib/texts.js";

/** @typedef {Get<"/api/models">} Report */

/** @param {Report["experts"]} rows */
const experts = rows =>
  table({
    rows,
    rowKey: ({ expert }) => `${expert.name} ${expert.base_url}`,
    empty: t("no-models"),
    columns: [
      {
        title: t("model"),
        cell: ({ expert, usable, error }) =>
          twoLines(expert.model || expert.name, dotted(`@${expert.name}`, expert.domains.join(", "), !usable && error)),
      },
      { title: t("status"), cell: row => badge(row.usable ? "ready" : "unreachable") },
      {
        title: t("machine"),
        cell: ({ expert }) =>
          expert.machine
            ? link(["machines", expert.machine], expert.machine)
            : URL.canParse(expert.base_url) && new URL(expert.base_url).host,
      },
      {
        title: t("speed"),
        class: "optional",
        cell: row => number(row.expert.tokens_per_second, t("tokens-per-second")),
      },
      { title: t("first-token"), class: "optional", cell: row => number(row.ttft, "s") },
      { title: t("queue"), class: "optional", cell: row => row.active },
    ],
  });

/** @param {NonNullable<Report["local"]>} local */
function localModel(local) {
  const isBusy = local.coming || !["serving", "standby", "unavailable"].includes(local.state);
  const state = local.sleeping ? "unloaded" : local.state;
  return card(t("this-computer"), [
    isBusy && preparing({ ...local, kind: local.coming ? "model-better" : `model-${local.state}`, what: local.model }),
    errorNote(dotted(local.reason, local.remedy)),
    local.why && h("p", { class: "padded dim" }, local.why),
    table({
      rows: local.offers,
      rowKey: offer => offer.name,
      empty: local.model,
      columns: [
        {
          title: t("model"),
          cell: offer =>
            twoLines(
              offer.title,
              dotted(offer.licence, offer.tools && t("uses-tools"), offer.fetched && t("downloaded")),
            ),
        },
        { title: t("size"), cell: offer => bytes(offer.bytes) },
        {
          title: "",
          class: "fit",
          cell: ({ name }) =>
            div(
              "row",
              [local.model, local.coming].includes(name)
                ? badge(name === local.model ? state : "fetching")
                : action("use_language_model", { model: name }),
            ),
        },
      ],
    }),
  ]);
}

const FLOWS = ["place-experts", "serve-model", "stop-model"];

const Running = () =>
  useRuns()
    .data?.filter(run => FLOWS.includes(run.deployment ?? "") && run.state === "RUNNING")
    .map(runProgress);

function Plan() {
  const plan = usePlan();
  return card(
    t("plan"),
    loaded(plan, data =>
      data
        ? div(
            "padded prose",
            div(
              "row",
              span(`badge ${data.applied ? "good" : ""}`, t(data.applied ? "plan-applied" : "plan-proposed")),
              h("small", null, h(Age, { at: data.at })),
              link(["runs", data.run], t("open")),
            ),
            h(
              "ul",
              null,
              data.reasons.map(reason => h("li", null, reason)),
            ),
          )
        : div("empty", t("no-plan")),
    ),
    action("flow_place_experts", { check: true }, "", t("plan-preview")),
    action("flow_place_experts", {}),
  );
}

function AllModels() {
  const models = useModels();
  const connect = isOperator() && link(["connect-app"], t("app.title"), "button");
  return [
    heading(t("nav.models"), null, updated(models), connect),
    h(Running, null),
    loaded(models, data => card(t("status.serving"), experts(data.experts))),
    h(MachineModels, null),
    models.data?.local && localModel(models.data.local),
    h(Plan, null),
  ];
}

/** @param {ViewProps} props */
export const Models = ({ path: [machine] }) =>
  machine ? h(ModelChoice, { key: machine, machine }, h(Running, null)) : h(AllModels, null);
