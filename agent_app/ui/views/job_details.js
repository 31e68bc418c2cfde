// The tabs of a job's page, besides its instances.

import { useJob, useJobDefinition, useJobEvents, useJobUsage, useJobVersions } from "../api/queries.js";
import { meter } from "../components/charts.js";
import { link } from "../components/controls.js";
import { Age, card, facts, loaded, twoLines, updated } from "../components/layout.js";
import { diff } from "../components/markdown.js";
import { table } from "../components/table.js";
import { div, h, span } from "../lib/dom.js";
import { bytes, dotted, moment, number, visible } from "../lib/format.js";
import { href } from "../lib/router.js";
import { has, t } from "../lib/texts.js";

/** @typedef {{name: string}} Props */

/** @param {Record<string, string>} query @param {string} text @param {string} classes */
const editLink = (query, text, classes) => h("a", { href: href(["deploy"], query), class: classes }, text);

/** @param {{machine: string, task: string, allocation: string}} row */
const instance = ({ machine, task, allocation }) =>
  twoLines(link(["machines", machine], machine), dotted(task, allocation.slice(0, 8)));

/** @param {Props} props */
export function Definition({ name }) {
  const isApplication = useJob(name).data?.state.is_application;
  return loaded(useJobDefinition(name), ({ version, text, is_original, variables }) => [
    card(
      isApplication ? t("app.file") : t("job-version", { number: version }),
      div(
        "padded stack",
        !is_original && h("p", { class: "dim" }, t("job-no-source")),
        h("pre", { class: "source", tabIndex: 0 }, visible(text)),
      ),
      editLink({ job: name }, t("job-edit"), "button primary"),
    ),
    variables.length > 0 &&
      card(
        t("deploy-variables"),
        facts(
          variables.map(each => [
            each.name,
            each.is_secret ? span("badge", t("deploy-secret")) : visible(each.value ?? each.default),
          ]),
        ),
      ),
  ]);
}

/** @param {Props} props */
export function Versions({ name }) {
  const versions = useJobVersions(name);
  // An application goes back with its data, by "Roll back".
  const hasOldFiles = !useJob(name).data?.state.is_application;
  return loaded(versions, list =>
    card(
      t("tab.versions"),
      list.length
        ? list.map(({ number, at, is_stable, is_stopped, edition, is_rollback, diff: lines }, place) =>
            h(
              "article",
              { key: number, class: "record stack" },
              div(
                "row",
                h("strong", null, dotted(t("job-version", { number }), edition)),
                is_rollback && span("badge warn", t("apps.went-back")),
                place === 0 && span("badge info", t("job-version-current")),
                is_stable && span("badge good", t("job-version-stable")),
                is_stopped && span("badge", t("job-version-stopped")),
                h("small", { class: "grow" }, h(Age, { at })),
                place > 0 &&
                  hasOldFiles &&
                  editLink({ job: name, version: String(number) }, t("job-edit-version"), "button"),
              ),
              lines.length > 0 && diff(lines.join("\n")),
            ),
          )
        : div("empty", t("job-no-versions")),
      updated(versions),
    ),
  );
}

/** An application's event in a household's words; none for Nomad's housekeeping.
 * @param {Get<"/api/cluster/job/events">[number]} event */
function inWords(event) {
  const key = `app-event.${event.kind.toLowerCase().replaceAll(" ", "-")}`;
  const kind = has(key) ? t(key) : event.is_failure && t("app-event.failed");
  return kind ? [{ ...event, kind, message: event.is_failure ? event.message : "" }] : [];
}

/** @param {Props} props */
export function Events({ name }) {
  const events = useJobEvents(name);
  const job = useJob(name).data?.state;
  return card(
    t("tab.events"),
    loaded(events, rows =>
      table({
        rows: job?.is_application ? rows.flatMap(inWords) : rows,
        rowKey: row => `${row.allocation} ${row.task} ${row.at} ${row.kind}`,
        empty: t("job-no-events"),
        columns: [
          { title: t("when"), class: "fit", cell: row => moment(row.at) },
          { title: t("what"), cell: row => twoLines(span(row.is_failure ? "badge bad" : "", row.kind), row.message) },
          {
            title: t("machine"),
            cell: job?.is_application ? row => link(["machines", row.machine], row.machine) : instance,
          },
        ],
      }),
    ),
    updated(events),
  );
}

/** @param {Maybe<number>} used @param {number} reserved @param {(value: Maybe<number>) => string} format */
const share = (used, reserved, format) => [
  meter(used == null || !reserved ? null : (100 * used) / reserved),
  reserved ? h("small", null, t("job-usage-of", { used: format(used), reserved: format(reserved) })) : null,
];

/** @param {Props} props */
export function Usage({ name }) {
  const usage = useJobUsage(name);
  const job = useJob(name).data?.state;
  return card(
    t("tab.usage"),
    loaded(usage, rows =>
      table({
        rows,
        rowKey: row => `${row.allocation} ${row.task}`,
        empty: t("job-no-usage"),
        columns: [
          job?.is_application
            ? { title: t("app.container"), cell: row => row.task }
            : { title: t("machine"), cell: instance },
          { title: t("job-cpu"), cell: row => share(row.cpu_mhz, row.cpu_reserved_mhz, each => number(each, "MHz")) },
          {
            title: t("memory"),
            cell: row => share(row.memory_bytes, row.memory_reserved_bytes, each => bytes(each, 1024)),
          },
        ],
      }),
    ),
    updated(usage),
  );
}
