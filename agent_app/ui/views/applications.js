import { useJobs } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { action } from "../components/actions.js";
import { applicationFacts } from "../components/application_facts.js";
import { offers } from "../components/application_states.js";
import { button, link } from "../components/controls.js";
import { jobBadge, jobPath } from "../components/jobs.js";
import { card, empty, heading, loaded, updated } from "../components/layout.js";
import { saveOne } from "../components/settings_form.js";
import { div, h, span } from "../lib/dom.js";
import { t } from "../lib/texts.js";

/** @param {ClusterJob} job */
const application = job =>
  h(
    "div",
    { key: job.name },
    card(
      [link(jobPath(job), job.name), " ", jobBadge(job)],
      applicationFacts(job),
      job.application?.images === "newer" &&
        offers(job, "update") &&
        action("update_job", { name: job.name }, "", t("apps.update")),
      link(jobPath(job), t("details"), "button"),
    ),
  );

const checkOffer = () =>
  div(
    "card padded row",
    span("grow dim", t("apps.check-help")),
    button(t("apps.check"), () => saveOne({ name: "check_images", value: "true" })),
  );

export function Applications() {
  const jobs = useJobs();
  const rows = jobs.data?.filter(job => job.is_application) ?? [];
  return [
    heading(
      t("nav.applications"),
      null,
      updated(jobs),
      isOperator() && link(["deploy"], t("apps.add"), "button primary"),
    ),
    loaded(jobs, () =>
      rows.length
        ? rows.map(application)
        : div("card", empty("applications", t("apps.none"), h("p", null, t("first.application-detail")))),
    ),
    isOperator() && rows.some(job => job.application?.images === "off") && checkOffer(),
  ];
}
