// The ways to add a machine: the stick for a PC that may be erased, and enrolment for one that is in use.

import { api, download, messageOf, path } from "../api/http.js";
import { useFleet } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { act } from "../components/actions.js";
import { button, Copyable, field, link } from "../components/controls.js";
import { card, errorNote, heading } from "../components/layout.js";
import { div, h, submitted, useEffect, useState } from "../lib/dom.js";
import { t } from "../lib/texts.js";

const LOOPBACK = /:\/\/(127\.|localhost\b|\[::1\])/;
const CHECKLIST = ["power", "keyboard", "disks", "wake", "test"];

function Stick() {
  const [{ note, error }, setState] = useState({ note: /** @type {MessageKey | ""} */ (""), error: "" });
  async function save() {
    setState({ note: "add.making", error: "" });
    try {
      await download("api/stick", "muster.iso");
      setState({ note: "add.downloaded", error: "" });
    } catch (failure) {
      setState({ note: "", error: messageOf(failure) });
    }
  }
  const checklist = CHECKLIST.map(name => h("li", null, t(`checklist.${name}`)));
  return card(
    t("add.erase"),
    div(
      "stack padded",
      h("p", null, t("add.erase-detail")),
      div("row", button(t("add.download"), save, "primary"), h("small", { "aria-live": "polite" }, note && t(note))),
      errorNote(error && `${t("add.no-stick")} ${error}`),
      h(
        "ol",
        { class: "how-to" },
        h("li", null, t("add.write")),
        h("li", null, t("checklist.title"), h("ul", null, checklist)),
        h("li", null, t("add.boot")),
        h("li", null, t("add.approve"), " ", link(["new-pcs"], t("new-pcs"))),
      ),
      h("p", { class: "dim" }, t("add.netboot"), " ", link(["manual", "first-pc"], t("nav.manual"))),
    ),
  );
}

/** Adds the name through the usual approval, then fetches its line, which no conversation may hold. */
function EnrolmentLine() {
  const [{ name, line, error }, setState] = useState({ name: "", line: "", error: "" });
  const added = useFleet().data?.find(row => row.name === name)?.id;
  useEffect(() => {
    if (added)
      api("POST", path`api/enrolment-lines/${added}`).then(
        ({ command }) => setState({ name, line: command, error: "" }),
        failure => setState({ name: "", line: "", error: messageOf(failure) }),
      );
  }, [added]);
  const ask = submitted(async fields => {
    const wanted = fields.name.toLowerCase();
    try {
      await act("add_machine", { name: wanted });
      setState({ name: wanted, line: "", error: "" });
    } catch (failure) {
      setState({ name: "", line: "", error: messageOf(failure) });
    }
  });
  return [
    h(
      "form",
      { class: "row bottom", onSubmit: ask },
      field(t("add.name"), "name", { maxLength: 63, placeholder: "node-1" }),
      h("button", null, t("add.get-line")),
    ),
    errorNote(error),
    line && [h("p", { role: "status" }, t("add.run-line", { name })), h(Copyable, { text: line })],
    LOOPBACK.test(line) && h("p", { class: "note warn" }, t("add.line-is-local", { name })),
  ];
}

export function AddPc() {
  if (!isOperator()) return [heading(t("add.title"), t("add.operators"))];
  return [
    heading(t("add.title"), null),
    div(
      "columns",
      h(Stick, null),
      card(
        t("add.in-use"),
        div(
          "stack padded",
          h("p", null, t("add.ssh")),
          h(Copyable, { text: "muster machine add user@host" }),
          h("p", null, t("add.line")),
          h(EnrolmentLine, null),
        ),
      ),
    ),
  ];
}
