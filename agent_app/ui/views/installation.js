// A new PC: inspect it, choose the disk to erase, and follow the installation.

import { useDiagnosis, useInspection, useInstallation } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { action } from "../components/actions.js";
import { field } from "../components/controls.js";
import { diskPicture, diskTitle, hardwareFacts } from "../components/hardware.js";
import { Age, card, empty, Item, loaded } from "../components/layout.js";
import { LogViewer, linesOf } from "../components/log_viewer.js";
import { control, div, h, span, useState } from "../lib/dom.js";
import { label, t } from "../lib/texts.js";

/** @type {Record<string, Tone>} */
const SEVERITY_TONES = { blocks: "bad", warns: "warn", says: "info" };

/** How an approval names a disk: device names such as sda change between boots. @param {Api["Disk"]} disk */
const diskId = disk => disk.serial?.trim() || disk.by_id[0];

/** @param {{record: Api["Machine"], disks: Api["Disk"][]}} props */
function DiskChoice({ record, disks }) {
  const usable = disks
    .filter(disk => !disk.unfit && diskId(disk))
    .sort((a, b) => (a.size_bytes ?? 0) - (b.size_bytes ?? 0));
  const [device, setDevice] = useState(usable[0]?.name);
  const [name, setName] = useState("");
  const chosen = usable.find(disk => disk.name === device);
  return card(
    t("choose-disk"),
    div(
      "stack padded",
      disks.map(disk =>
        h(
          "label",
          { class: `disk ${disk === chosen ? "bad" : ""}` },
          div(
            "row",
            h("input", {
              type: "radio",
              name: "disk",
              checked: disk === chosen,
              disabled: !usable.includes(disk),
              onChange: () => setDevice(disk.name),
            }),
            diskTitle(disk),
            span("badge", t(disk === chosen ? "will-be-erased" : "will-be-kept")),
          ),
          diskPicture(disk),
        ),
      ),
      !usable.length && h("p", { class: "note warn" }, t("no-usable-disk", { name: record.name })),
      chosen &&
        isOperator() &&
        div(
          "row bottom",
          field(t("new-name"), "name", {
            required: false,
            maxLength: 63,
            placeholder: record.name,
            onInput: (/** @type {Event} */ event) => setName(control(event).value.trim()),
          }),
          div("grow"),
          action(
            "approve_install",
            { machine: record.name, machine_id: record.id, disk: diskId(chosen), name: name || undefined },
            "danger",
          ),
        ),
    ),
  );
}

/** @param {Get<"/api/machines/{name}/installation">} installation */
function progress({ status, grant, phases, log }) {
  if (!grant) return null;
  const reached = phases.map(String).indexOf(grant.phase ?? "");
  return [
    card(
      t("progress"),
      div(
        "stack padded",
        grant.kind === "install" &&
          h(
            "ol",
            { class: "steps" },
            phases.map((phase, index) =>
              h(
                "li",
                { class: index <= reached ? "good" : "", "aria-current": index === reached && "step" },
                label("phase", phase),
              ),
            ),
          ),
        h("p", { "aria-live": "polite" }, status.text),
        status.remedy && h("p", { class: "dim" }, status.remedy),
        grant.last_line && h("code", null, grant.last_line),
      ),
      grant.last_report_at && h("small", null, h(Age, { at: grant.last_report_at, text: "updated" })),
    ),
    log && h(LogViewer, { lines: linesOf(log) }),
  ];
}

/** @param {import("./machine.js").TabProps} props */
export function Installation({ machine, record }) {
  const undecided = record.state === "discovered" || (record.state === "failed" && !record.ready_at);
  return [
    loaded(useInstallation(record.id), progress),
    loaded(useInspection(record.id), ({ at, facts }) =>
      facts
        ? [
            undecided && h(DiskChoice, { key: at, record, disks: facts.disks }),
            card(
              t("tab.hardware"),
              hardwareFacts(facts),
              h("small", null, h(Age, { at, text: "measured" })),
              undecided && action("inspect_machine", { machine }),
            ),
          ]
        : undecided &&
          div(
            "card",
            empty(
              "machines",
              t("inspect-first"),
              h("p", null, t("inspect-help")),
              action("inspect_machine", { machine }, "primary"),
            ),
          ),
    ),
    card(
      t("findings"),
      loaded(useDiagnosis(record.id), ({ findings }) =>
        findings.length
          ? h(
              "ul",
              { class: "items" },
              findings.map(({ severity, what, evidence, remedy }) =>
                h(Item, {
                  name: severity === "says" ? "info" : "warning",
                  tone: SEVERITY_TONES[severity],
                  title: what,
                  detail: [div("", evidence), div("", remedy)],
                }),
              ),
            )
          : div("empty", t("no-findings")),
      ),
    ),
  ];
}
