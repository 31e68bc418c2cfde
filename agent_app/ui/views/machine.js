// One machine, in tabs.

import { useFacts, useMachine, useOperations, useTimeline } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { act, action, formAction } from "../components/actions.js";
import { MachineConditions } from "../components/conditions.js";
import { button, field, link } from "../components/controls.js";
import { FactOnRequest, LiveFact } from "../components/facts.js";
import { statusOf } from "../components/fleet.js";
import { diskPicture, diskTitle, hardwareFacts } from "../components/hardware.js";
import { icon } from "../components/icon.js";
import { Jobs } from "../components/jobs.js";
import { badge, card, errorNote, heading, loaded, tabs, twoLines, updated } from "../components/layout.js";
import { machineActions, startOperation } from "../components/operations.js";
import { Runs, requester } from "../components/runs.js";
import { supportBundle } from "../components/support_bundle.js";
import { div, h, span, useEffect, useState } from "../lib/dom.js";
import { dotted, moment } from "../lib/format.js";
import { href } from "../lib/router.js";
import { label, local, t } from "../lib/texts.js";
import { Installation } from "./installation.js";
import { Command } from "./machine_command.js";
import { Disks } from "./machine_disks.js";
import { Health } from "./machine_health.js";

/** @typedef {{machine: string, record: Api["Machine"], query: ViewProps["query"], tab?: string, panels?: Api["FactPanel"][]}} TabProps */

const EVENTS_PER_PAGE = 100;
const CLUSTER_GROUPS = ["cluster", "cluster_server", "cluster_client"];
/** The tabs and their sections. Any other section of the catalogue is under "system". */
const TABS = {
  health: ["health"],
  services: ["services", "processes", "ports", "jobs"],
  journal: ["journal"],
  system: ["updates", "users"],
  hardware: ["hardware", "disks"],
  tools: ["command", "look-up"],
  history: ["timeline", "runs", "installation"],
};

/** @param {TabProps} props */
function Hardware({ machine, record: { hardware, address } }) {
  const changeAddress = formAction(
    "set_address",
    () => field(t("address"), "address", { placeholder: address ?? "" }),
    fields => ({ machine, ...fields }),
  );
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
    div("row end", changeAddress, action("provision", { machine }), action("remove_machine", { machine })),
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
          .map(({ id, at, kind, message, texts, tone, data }) =>
            h(
              "li",
              { key: id, class: tone },
              twoLines(local(texts) ?? message, [
                dotted(moment(at), label("status", kind), requester(data?.requested_by)),
                data?.flow_run_id && [" · ", link(["runs", String(data.flow_run_id)], t("open"))],
              ]),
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

/** The facts that the catalogue puts on this tab. @param {TabProps} props */
const Facts = ({ machine, query, tab, panels = [] }) =>
  panels.filter(panel => panel.tab === tab).map(panel => h(LiveFact, { key: panel.name, panel, machine, query }));

/** @param {TabProps} props */
const DisksWithFacts = props => [h(Facts, props), h(Disks, props)];

/** @param {TabProps} props */
const LookUp = ({ machine, panels = [] }) =>
  panels.filter(({ tab }) => !tab).map(panel => h(FactOnRequest, { key: panel.name, panel, machine }));

/** A group that follows from the hardware or the inventory cannot be left here. @param {{record: Api["Machine"]}} props */
function Groups({ record }) {
  const { name: machine, groups, labels } = record;
  const mayChange = canBeChanged(record);
  const join = useOperations().data?.find(({ tool }) => tool === "add_to_group");
  const own = Object.entries(labels).map(pair => pair.filter(Boolean).join("_").replace(/[.-]/g, "_"));
  /** @param {string} group */
  const leave = group =>
    button(
      [icon("close"), span("offscreen", t("group-leave", { group }))],
      () => act("remove_from_group", { machine, group }),
      "icon quiet",
    );
  return (
    (groups.length > 0 || mayChange) &&
    h(
      "div",
      { class: "row", role: "group", "aria-label": t("groups") },
      span("dim", t("groups")),
      groups.map(group =>
        h(
          "span",
          { key: group, class: "chip" },
          group,
          mayChange && own.includes(group) && !CLUSTER_GROUPS.includes(group) && leave(group),
        ),
      ),
      mayChange && join && button([icon("plus"), t("group-join")], () => startOperation(join, { machine }), "quiet"),
    )
  );
}

/** @param {Api["Machine"]} record */
const canBeChanged = ({ ready_at, state }) => isOperator() && !!ready_at && ["ready", "failed"].includes(state);

/** @param {Api["Machine"]} record */
const isNew = record =>
  ["discovered", "approved", "installing", "installed"].includes(record.state) ||
  (record.booted_at && !record.ready_at);

/** @param {Api["Machine"]} record @param {Api["FactPanel"][]} [panels] @returns {Record<string, (props: TabProps) => Children>} */
function sectionsOf(record, panels) {
  if (isNew(record)) return { installation: Installation, timeline: Timeline, runs: Runs };
  return {
    health: Health,
    ...Object.fromEntries(panels?.flatMap(({ tab }) => (tab && tab !== "disks" ? [[tab, Facts]] : [])) ?? []),
    ...(panels ? { command: Command, "look-up": LookUp } : {}),
    hardware: Hardware,
    disks: DisksWithFacts,
    timeline: Timeline,
    jobs: Jobs,
    runs: Runs,
    ...(record.booted_at ? { installation: Installation } : {}),
  };
}

/** @param {TabProps} props */
function Tabs(props) {
  const sections = sectionsOf(props.record, props.panels);
  const others = Object.keys(sections).filter(name => !Object.values(TABS).flat().includes(name));
  const groups = isNew(props.record) ? undefined : { ...TABS, system: [...TABS.system, ...others] };
  return tabs(["machines", props.machine], props.tab, sections, props, groups);
}

/** Only operators may read facts. @param {TabProps} props */
function TabsWithFacts(props) {
  const { data: panels, error } = useFacts();
  return panels || error ? h(Tabs, { ...props, panels }) : div("loading", t("loading"));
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
  const isRetired = Boolean(record && resource.isGone);
  useEffect(() => {
    if (isRetired) location.replace(href(["machines"]));
  }, [isRetired]);
  if (record && record.id !== id) setId(record.id);
  if (record?.id !== id) return [heading(reference, null), loaded(resource, () => null)];
  const { name, state, health, hardware } = record;
  const hasFacts = isOperator() && record.ready_at && state !== "retired";
  return [
    heading(
      [name, badge(statusOf({ state, status: health.status }))],
      dotted(hardware?.product ?? record.product, record.address, record.mac),
      updated(resource),
      supportBundle(id),
    ),
    state === "failed" && !isNew(record) && errorNote(record.reason),
    !isNew(record) && h(Groups, { record }),
    canBeChanged(record) && div("row", machineActions([{ name, status: health.status }])),
    h(MachineConditions, { machine: name }),
    loaded(resource, () => h(hasFacts ? TabsWithFacts : Tabs, { machine: name, record, query, tab })),
  ];
}
