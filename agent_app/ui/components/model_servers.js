// Own and hosted model servers: their list, and the form that tests and connects one.

import { api, messageOf, path } from "../api/http.js";
import { useModels } from "../api/queries.js";
import { div, h, useRef, useState } from "../lib/dom.js";
import { dotted } from "../lib/format.js";
import { t } from "../lib/texts.js";
import { Button, button, field } from "./controls.js";
import { card, folded, loaded, twoLines } from "./layout.js";
import { dialog, toast } from "./overlays.js";
import { said } from "./settings_form.js";
import { table } from "./table.js";

const FULL_LIST_CONTEXT = 8000;

/** @param {Record<string, string>} fields */
const serverIn = ({ home, ...fields }) => ({
  ...fields,
  context: Number(fields.context) || null,
  vision: "vision" in fields,
  outside: !home,
  chosen: "chosen" in fields,
});

function Fields() {
  const root = useRef(/** @type {HTMLElement | null} */ (null));
  const [report, setReport] = useState(/** @type {Api["ServerReport"] | null} */ (null));
  async function test() {
    const form = root.current?.closest("form");
    if (!form?.reportValidity()) return;
    const fields = Object.fromEntries([...new FormData(form)].map(([name, value]) => [name, String(value).trim()]));
    const failed = (/** @type {unknown} */ error) => ({ ok: false, findings: [{ en: messageOf(error) }] });
    setReport(null);
    setReport(await api("POST", "api/model-servers/test", serverIn(fields)).catch(failed));
  }
  return h(
    "div",
    { class: "stack", ref: root },
    field(t("name"), "name", { maxLength: 63, placeholder: "workstation" }),
    field(t("servers.url"), "url", { inputMode: "url", placeholder: "http://ollama.example.org:11434" }),
    field(t("servers.key"), "key", { type: "password", autocomplete: "new-password", required: false }),
    field(t("servers.model"), "model", { list: "server-models", required: false }),
    h(
      "datalist",
      { id: "server-models" },
      report?.models?.map(value => h("option", { value })),
    ),
    h("label", { class: "check" }, h("input", { type: "checkbox", name: "home" }), t("servers.at-home")),
    h("small", null, t("servers.at-home-detail")),
    h("label", { class: "check" }, h("input", { type: "checkbox", name: "chosen" }), t("servers.as-chosen")),
    folded(
      t("servers.more"),
      field(t("servers.context"), "context", { type: "number", min: 1, required: false }),
      h("label", { class: "check" }, h("input", { type: "checkbox", name: "vision" }), t("servers.vision")),
    ),
    div("", twoLines(t("servers.sent"), t("servers.sent-detail"))),
    div("row", button(t("servers.test"), test)),
    report?.findings.map((words, place) =>
      h("p", { class: `note ${place ? "warn" : report.ok ? "good" : "bad"}`, role: "status" }, said(words)),
    ),
  );
}

const connect = () =>
  dialog.set({
    title: t("servers.add"),
    body: h(Fields, null),
    submit: t("servers.connect"),
    async onSubmit(fields) {
      /** @type {Api["ServerReport"]} */
      const { ok, findings } = await api("POST", "api/model-servers", serverIn(fields));
      const text = findings.map(said).join(" ");
      if (!ok) throw new Error(text);
      toast(text);
    },
  });

/** @param {string} name */
const disconnect = name =>
  h(
    Button,
    { confirm: t("servers.confirm"), onClick: () => api("DELETE", path`api/model-servers/${name}`) },
    t("servers.disconnect"),
  );

/** @param {{ name: string, chosen?: boolean }} server */
const choose = ({ name, chosen }) =>
  h(
    Button,
    {
      confirm: chosen ? undefined : t("servers.choose-confirm"),
      onClick: () => api("PATCH", path`api/model-servers/${name}`, { chosen: !chosen }),
    },
    chosen ? t("servers.unchoose") : t("servers.choose"),
  );

export const ModelServers = () =>
  card(
    t("servers.title"),
    loaded(useModels(), ({ experts }) =>
      table({
        rows: experts.map(each => each.expert).filter(({ source }) => source === "page" || source === "settings"),
        rowKey: ({ name }) => name,
        empty: t("servers.none"),
        columns: [
          {
            title: t("name"),
            cell: ({ name, base_url: url, context, outside, chosen }) =>
              twoLines(
                name,
                dotted(
                  url,
                  outside ? t("servers.outside") : t("servers.inside"),
                  outside && (chosen ? t("servers.chosen") : t("servers.guest")),
                  (context ?? Infinity) < FULL_LIST_CONTEXT && t("servers.small-context"),
                ),
              ),
          },
          {
            title: "",
            class: "fit",
            cell: server =>
              server.source === "page"
                ? div("row", server.outside && choose(server), disconnect(server.name))
                : h("small", null, "MUSTER_EXPERTS"),
          },
        ],
      }),
    ),
    button(t("servers.add"), connect),
  );
