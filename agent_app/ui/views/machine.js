// One machine, in tabs.

import { useMachine, useTimeline } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { action } from "../components/actions.js";
import { MachineConditions } from "../components/conditions.js";
import { button } from "../components/controls.js";
import { statusOf } from "../components/fleet.js";
import { diskPicture, diskTitle, hardwareFacts } from "../components/hardware.js";
import { Jobs } from "../components/jobs.js";
import { badge, card, errorNote, heading, loaded, tabs, twoLines, updated } from "../components/layout.js";
import { machineActions } from "../components/operations.js";
import { Runs } from "../components/runs.js";
import { div, h, useEffect, useState } from "../lib/dom.js";
import { dotted, moment } from "../lib/format.js";
import { href } from "../lib/router.js";
import { label, t } from "../lib/texts.js";
import { Installation } from "./installation.js";
import { Health } from "./machine_health.js";

/** @typedef {{machine: string, record: Api["Machine"], query: ViewProps["query"]}} TabProps */

const EVENTS_PER_PAGE = 100;

/** @param {TabProps} props */
function Hardware({ machine, record: { hardware } }) {
  return [
    card(t("tab.hardware"), hardware ? hardwareFacts(hardware) : div("empty", t("no-hardware"))),
    hardware &&
      hardware.disks.length > 0 &&
      card(
        t("disks"),
        div(
          "stack padded",
          hardware.disks.map(disk => div("disk", div("row", diskTitle(disk)), diskPicture(disk))),
        ),
      ),
    div("row end", action("provision", { machine }), action("remove_machine", { machine })),
  ];
}

/** @param {TabProps} props */
function Timeline({ machine }) {
  const [limit, setLimit] = useState(EVENTS_PER_PAGE);
  return div(
    "card",
    loaded(useTimeline(machine), events => [
      h(
        "ol",
        { class: "timeline" },
        events
          .slice(-limit)
          .reverse()
          .map(({ id, at, kind, message }) =>
            h(
              "li",
              { key: id, class: /failed|offline|aborted/.test(kind) ? "bad" : "" },
              twoLines(message, dotted(moment(at), label("status", kind))),
            ),
          ),
      ),
      events.length > limit &&
        div(
          "card-foot",
          button(t("show-more"), () => setLimit(limit + EVENTS_PER_PAGE), "quiet"),
        ),
    ]),
  );
}

/** @param {Api["Machine"]} record */
const isNew = record =>
  ["discovered", "approved", "installing", "installed"].includes(record.state) ||
  (record.booted_at && !record.ready_at);

/** @param {Api["Machine"]} record @returns {Record<string, (props: TabProps) => Children>} */
function tabsOf(record) {
  if (isNew(record)) return { installation: Installation, timeline: Timeline, runs: Runs };
  return {
    health: Health,
    hardware: Hardware,
    timeline: Timeline,
    jobs: Jobs,
    runs: Runs,
    ...(record.booted_at ? { installation: Installation } : {}),
  };
}

/** @param {ViewProps} props */
export function Machine({ path: [reference, tab], query }) {
  // Once its id is known, follow the machine by that: approving a PC may rename it.
  const [id, setId] = useState(reference);
  const resource = useMachine(id);
  const record = resource.data;
  useEffect(() => {
    if (record && record.name !== reference) location.replace(href(["machines", record.name, tab ?? ""], query));
  }, [record?.name]);
  if (record && record.id !== id) setId(record.id);
  if (record?.id !== id) return [heading(reference, null), loaded(resource, () => null)];
  const { name, state, health, hardware } = record;
  const labels = Object.entries(record.labels).map(pair => pair.filter(Boolean).join("="));
  return [
    heading(
      [name, badge(statusOf({ state, status: health.status }))],
      dotted(hardware?.product ?? record.product, record.address, record.mac, ...labels),
      updated(resource),
    ),
    state === "failed" && !isNew(record) && errorNote(record.reason),
    isOperator() &&
      record.ready_at &&
      ["ready", "failed"].includes(state) &&
      div("row", machineActions([{ name, status: health.status }])),
    h(MachineConditions, { machine: name }),
    loaded(resource, () => tabs(["machines", name], tab, tabsOf(record), { machine: name, record, query })),
  ];
}
