// What the agent remembers, and snapshots of it.

import { path } from "../api/http.js";
import { useMemories, useSnapshots } from "../api/queries.js";
import { mutate } from "../api/resource.js";
import { act } from "../components/actions.js";
import { Button, button, field, fileInput, pickFile, search } from "../components/controls.js";
import { card, loaded, twoLines } from "../components/layout.js";
import { dialog } from "../components/overlays.js";
import { table } from "../components/table.js";
import { change } from "../components/undo.js";
import { div, h, useState } from "../lib/dom.js";
import { bytes, dotted, moment } from "../lib/format.js";
import { useSteady } from "../lib/taps.js";
import { label, t } from "../lib/texts.js";

export function Memory() {
  const [words, setWords] = useState("");
  const [forgotten, setForgotten] = useState(0);
  const memories = useMemories(words.trim());
  // The rows of another search have not gone, so they do not stay.
  const steady = useSteady(memories.data ?? [], ({ id }) => id).filter(
    ({ key, isGone }) => !isGone || key === forgotten,
  );
  /** @param {number} id */
  function forget(id) {
    setForgotten(id);
    return change(t("done.forget"), "DELETE", path`api/memory/${id}`);
  }
  return card(
    t("tab.memory"),
    loaded(memories, () =>
      table({
        rows: steady.map(({ row, isGone }) => ({ ...row, isGone })),
        rowKey: row => row.id,
        empty: t(words ? "no-matches" : "no-memories"),
        more: memories.more,
        columns: [
          {
            title: t("what"),
            cell: row => twoLines(row.text, dotted(label("memory", row.kind), row.machine, moment(row.valid_from))),
          },
          {
            title: "",
            class: "fit",
            cell: row =>
              h(
                "div",
                { inert: row.isGone },
                h(Button, { confirm: t("forget-sure"), onClick: () => forget(row.id) }, t("action.forget")),
              ),
          },
        ],
      }),
    ),
    search(t("search-memory"), words, setWords),
  );
}

const save = () =>
  dialog.set({
    title: t("new-snapshot"),
    submit: t("save"),
    body: [h("p", { class: "dim" }, t("snapshot-help")), field(t("name"), "name", { maxLength: 63 })],
    onSubmit: fields => act("save_snapshot", fields),
  });

/** @param {File} file */
const upload = file =>
  dialog.set({
    title: t("import"),
    body: field(t("name"), "name", { maxLength: 63 }),
    onSubmit: ({ name }) => mutate("POST", path`api/state/import?name=${name}`, file),
  });

export const Snapshots = () =>
  card(
    t("tab.snapshots"),
    loaded(useSnapshots(), rows =>
      table({
        rows,
        rowKey: row => row.name,
        empty: t("snapshot-help"),
        columns: [
          { title: t("name"), cell: row => twoLines(row.name, dotted(moment(row.created), bytes(row.bytes))) },
          { title: t("messages"), class: "optional", cell: row => row.messages },
          { title: t("memories"), class: "optional", cell: row => row.memories },
          {
            title: "",
            cell: ({ name }) =>
              div(
                "row end",
                button(t("load"), () => act("load_snapshot", { name })),
                h("a", { class: "button", href: path`api/state/${name}/export`, download: "" }, t("export")),
                button(t("delete"), () => act("delete_snapshot", { name })),
              ),
          },
        ],
      }),
    ),
    fileInput("archive", upload),
    button(t("import"), () => pickFile("archive")),
    button(t("new-snapshot"), save, "primary"),
  );
