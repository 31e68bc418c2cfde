// A fact of the catalogue on a machine's page: kept current on its tab, or read on request.

import { requestTool } from "../api/actions.js";
import { messageOf } from "../api/http.js";
import { useFact, useOperations } from "../api/queries.js";
import { control, div, h, submitted, useState } from "../lib/dom.js";
import { matches } from "../lib/format.js";
import { setQuery } from "../lib/router.js";
import { language, t } from "../lib/texts.js";
import { button, checkbox, search } from "./controls.js";
import { FactLog, FactTable } from "./fact_rows.js";
import { card, empty, errorNote, loaded, updated } from "./layout.js";
import { argumentsOf, input, startOperation } from "./operations.js";
import { outcome } from "./outcome.js";

/** @typedef {{panel: Api["FactPanel"], machine: string}} Props */

const SEARCH_FROM = 8;

/** A filter lives in the address. A text applies when it is complete, because each value is a read of the machine.
 * @param {{field: Api["FactField"], value: string | undefined}} props */
function Filter({ field: { name, label, kind, choices, suggestions, example, default: preset }, value }) {
  const [draft, setDraft] = useState(/** @type {string | null} */ (null));
  const usual = String(preset ?? "");
  /** @param {string} text */
  const apply = text => {
    setDraft(null);
    setQuery({ [name]: text === usual ? "" : text });
  };
  if (kind === "flag") return checkbox(label, (value ?? usual) === "true", checked => apply(String(checked)));
  const onChange = (/** @type {Event} */ event) => apply(control(event).value.trim());
  const options = (choices.length ? choices : suggestions).map(each => h("option", { value: each }, each));
  if (choices.length)
    return h("label", { class: "field" }, label, h("select", { value: value ?? usual, onChange }, options));
  return [
    h(
      "label",
      { class: "field" },
      label,
      h("input", {
        value: draft ?? value ?? "",
        placeholder: t("fact.example", { example: suggestions[1] ?? example }),
        list: `suggested-${name}`,
        autocapitalize: "off",
        spellcheck: false,
        onInput: event => setDraft(control(event).value),
        onChange,
      }),
    ),
    h("datalist", { id: `suggested-${name}` }, options),
  ];
}

/** A form that calls the fact's tool, and its answer. `given` replaces the form's fields.
 * @param {Props & {given?: object}} props */
function Request({ panel, machine, given }) {
  const [{ busy, result, error }, setState] = useState(
    /** @type {{busy?: boolean, result?: Api["ToolResult"], error?: string}} */ ({}),
  );
  const onSubmit = submitted(async fields => {
    if (busy) return;
    setState({ busy: true });
    try {
      const values = { ...(given ?? argumentsOf(panel, fields)), machine };
      setState({ result: await requestTool(/** @type {ToolName} */ (panel.tool), values) });
    } catch (failure) {
      setState({ error: messageOf(failure) });
    }
  });
  const data = result?.data ?? {};
  const found = /** @type {Record<string, unknown>[] | undefined} */ (
    panel.columns[0].name in data ? [data] : data.rows
  );
  const rows = found?.map(cells => ({ cells, tone: /** @type {const} */ (""), calls: [] }));
  return [
    h(
      "form",
      { class: "row bottom padded", onSubmit },
      !given && panel.parameters.map(input),
      h("button", { "aria-busy": !!busy }, t("fact.look")),
    ),
    errorNote(error),
    result &&
      (rows
        ? h(FactTable, { panel, machine, rows, empty: result.text })
        : h("div", { class: "record stack", "aria-live": "polite" }, outcome(result))),
    data.cut && div("card-foot", t("fact.cut")),
  ];
}

/** @param {Props} props */
export const FactOnRequest = props => card(props.panel.title, h(Request, props));

/** @param {Props & {query: ViewProps["query"]}} props */
export function LiveFact({ panel, machine, query }) {
  const filters = Object.fromEntries(
    panel.parameters.flatMap(({ name }) => (query[name] ? [[name, query[name]]] : [])),
  );
  const asked = String(new URLSearchParams(filters));
  const live = useFact(panel.name, machine, asked);
  const [words, setWords] = useState("");
  const [held, setHeld] = useState(/** @type {{filters: string, resource: typeof live} | null} */ (null));
  const isPaused = held?.filters === asked;
  const resource = isPaused ? held.resource : live;
  const operations = useOperations().data;
  const { state, rows: all = [] } = resource.data ?? {};

  /** @param {Api["FactReading"]} reading */
  function content({ state, text, cut, at }) {
    const said = text[language.value];
    if (state === "asks") {
      const presets = panel.parameters.map(({ name, default: preset }) => [name, String(preset ?? "")]);
      const given = argumentsOf(panel, { ...Object.fromEntries(presets), ...filters });
      return [h("p", { class: "note warn" }, t("fact.asks"), " ", said), h(Request, { panel, machine, given })];
    }
    if (state !== "read") return empty(state === "off" ? "power" : "warning", t(`fact.${state}`), h("p", null, said));
    const rows = all.filter(({ cells }) => matches(words, ...Object.values(cells)));
    return [
      h(panel.is_log ? FactLog : FactTable, { panel, machine, rows, empty: all.length ? t("no-matches") : said }),
      div(
        "card-foot",
        h("span", null, all.length > 0 && said, cut && ` ${t("fact.cut")}`),
        updated({ at: at ? Date.parse(at) : resource.at }),
      ),
    ];
  }

  return card(
    panel.title,
    [
      panel.parameters.length > 0 &&
        state !== "off" &&
        div(
          "filters",
          panel.parameters.map(field => h(Filter, { key: field.name, field, value: query[field.name] })),
        ),
      loaded(resource, content),
    ],
    !panel.is_log && (all.length > SEARCH_FROM || words) && search(t("fact.search"), words, setWords),
    panel.is_log &&
      state === "read" &&
      button(t(isPaused ? "follow" : "pause"), () => setHeld(isPaused ? null : { filters: asked, resource: live })),
    state &&
      state !== "off" &&
      operations
        ?.filter(({ tool }) => tool in panel.tools)
        .map(each => {
          const title = panel.tools[each.tool];
          return button(title, () => startOperation({ ...each, title }, { machine }));
        }),
  );
}
