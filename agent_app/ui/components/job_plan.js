// Nomad's plan of a job: the host volumes that it needs, the diff, and the button that deploys it.

import { useCapacity, useHostVolumes, useJobs } from "../api/queries.js";
import { div, h, span, useEffect, useRef } from "../lib/dom.js";
import { dotted, visible } from "../lib/format.js";
import { label, t } from "../lib/texts.js";
import { action, choice, formAction } from "./actions.js";
import { field, link } from "./controls.js";
import { card, errorNote, facts, loaded } from "./layout.js";
import { diff } from "./markdown.js";
import { machineNames } from "./runs.js";
import { table } from "./table.js";

/** @param {{volume: string}} props */
const VolumeForm = ({ volume }) =>
  loaded(useCapacity(), machines => [
    h("p", { class: "dim" }, t("host-volume-help", { volume: visible(volume) })),
    choice(
      t("machine"),
      "machine",
      machines.map(({ machine }) => [machine, machine]),
    ),
    field(t("optional", { label: t("parameter.path") }), "path", {
      required: false,
      placeholder: t("volume-default-folder", { volume }),
      pattern: "/.+",
    }),
    field(t("optional", { label: t("parameter.owner") }), "owner", { required: false, placeholder: "nobody" }),
  ]);

/** @param {string} volume */
const createButton = volume =>
  formAction(
    "add_volume",
    () => h(VolumeForm, { volume }),
    ({ machine, path, owner }) => ({ volume, machine, path: path || undefined, owner: owner || undefined }),
    "primary",
  );

/** Calls `onChange` when one of the volumes appears, moves or goes. @param {{names: string[], onChange: () => void}} props */
function Volumes({ names, onChange }) {
  const volumes = useHostVolumes();
  const holders = (/** @type {string} */ name) =>
    volumes.data && Object.hasOwn(volumes.data, name) ? volumes.data[name] : [];
  const now = volumes.data && JSON.stringify(names.map(holders));
  const before = useRef(now);
  useEffect(() => {
    if (before.current && before.current !== now) onChange();
    before.current = now;
  }, [now]);
  return card(
    t("host-volumes"),
    loaded(volumes, () =>
      table({
        rows: names,
        rowKey: name => name,
        empty: null,
        columns: [
          { title: t("name"), cell: visible },
          {
            title: t("machine"),
            cell: name =>
              holders(name).length ? machineNames(holders(name)) : span("badge warn", t("host-volume-missing")),
          },
          { title: "", class: "fit", cell: name => !holders(name).length && createButton(name) },
        ],
      }),
    ),
  );
}

/** @param {{plan: Api["Planned"], declinesBackup: boolean, onOutdated: () => void, children?: Children}} props */
export function JobPlan({ plan, declinesBackup, onOutdated, children }) {
  const { job, draft, updates, volumes, warnings, obstacles } = plan;
  const exists = useJobs().data?.some(({ name }) => name === job);
  const known = useHostVolumes().data ?? {};
  const element = useRef(/** @type {HTMLDivElement | null} */ (null));
  // The plan of a store's application opens with its page, whose top says which one it is.
  useEffect(() => void (plan.notes || element.current?.scrollIntoView({ block: "nearest" })), []);
  const summary = Object.entries(plan.summary);
  const chosen = { ...plan.set_up, no_backup: declinesBackup };
  const setUp = Object.fromEntries(Object.entries(chosen).filter(([, value]) => value));
  const isBlocked = obstacles.length > 0;
  const lacksVolume = plan.lacks_volume && volumes.some(name => !Object.hasOwn(known, name));
  const counts = Object.entries(updates).map(([kind, count]) => `${count} ${label("deploy-update", kind)}`);
  return h(
    "div",
    { ref: element, id: "job-plan", class: "stack" },
    volumes.length > 0 && h(Volumes, { names: volumes, onChange: onOutdated }),
    summary.length > 0 &&
      card(t("compose-summary"), facts(summary.map(([name, lines]) => [name, lines.map(each => div("", each))]))),
    card(
      t(plan.is_new ? (summary.length ? "app.new" : "deploy-plan-new") : "deploy-plan-of", { job: visible(job) }),
      div(
        "padded stack",
        lacksVolume
          ? h("p", { class: "note warn" }, t("host-volume-first"))
          : obstacles.map(each => errorNote(each.replaceAll("`", ""))),
        plan.is_root && h("p", { class: "note warn" }, t("compose-root")),
        warnings.map(each => h("p", { class: "note warn" }, each)),
        !summary.length &&
          plan.diff.length > 0 &&
          counts.length > 0 &&
          h("p", null, `${t("instances")}: ${dotted(...counts)}`),
        plan.diff.length ? diff(plan.diff.join("\n")) : !summary.length && h("p", null, t("deploy-no-changes")),
        children,
        div(
          "row end",
          exists &&
            link(
              [summary.length ? "applications" : "cluster", job],
              t(summary.length ? "app.open" : "deploy-open-job"),
              "button",
            ),
          isBlocked
            ? !summary.length &&
                action("flow_deploy_expert", { name: job, draft, detach: true }, "", t("deploy-anyway"))
            : action("flow_deploy_expert", { name: job, draft, ...setUp }, "primary", t("deploy-now")),
        ),
      ),
    ),
  );
}
