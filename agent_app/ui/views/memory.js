// What the agent remembers, and snapshots of it.

import { messageOf, path } from "../api/http.js";
import { useMemories, useSnapshots } from "../api/queries.js";
import { mutate } from "../api/resource.js";
import { Button, button, field, fileInput, pickFile, search } from "../components/controls.js";
import { card, loaded, twoLines } from "../components/layout.js";
import { dialog, toast } from "../components/overlays.js";
import { table } from "../components/table.js";
import { div, h, useState } from "../lib/dom.js";
import { bytes, dotted, moment } from "../lib/format.js";
import { label, t } from "../lib/texts.js";

export function Memory() {
  const [words, setWords] = useState("");
  const memories = useMemories(words.trim());
  return card(
    t("tab.memory"),
    loaded(memories, rows =>
      table({
        rows,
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
                Button,
                { confirm: t("forget-sure"), onClick: () => mutate("DELETE", path`api/memory/${row.id}`) },
                t("action.forget"),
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
    body: [h("p", { class: "dim" }, t("snapshot-help")), field(t("name"), "name", { maxLength: 64 })],
    onSubmit: fields => mutate("POST", "api/state/save", fields),
  });

/** @param {string} name */
async function load(name) {
  const { before } = await mutate("POST", "api/state/load", { name });
  toast(t("snapshot-loaded", { name, before: before.name }));
}

/** @param {File} file */
const upload = file => mutate("POST", "api/state/import", file).catch(error => toast(messageOf(error), "bad"));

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
                h(Button, { confirm: t("load-sure"), onClick: () => load(name) }, t("load")),
                h("a", { class: "button", href: path`api/state/${name}/export`, download: "" }, t("export")),
                h(
                  Button,
                  { confirm: t("delete-sure"), onClick: () => mutate("DELETE", path`api/state/${name}`) },
                  t("delete"),
                ),
              ),
          },
        ],
      }),
    ),
    fileInput("archive", upload),
    button(t("import"), () => pickFile("archive")),
    button(t("new-snapshot"), save, "primary"),
  );
