// All new PCs: approve several together, and follow them until they are ready.

import { useNewPcs } from "../api/queries.js";
import { link } from "../components/controls.js";
import { addPcLink } from "../components/fleet.js";
import { KeepOpen } from "../components/laptop.js";
import { card, empty, heading, Item, loaded, updated } from "../components/layout.js";
import { ApprovalForm, awaitsApproval, iconOf, toneOf, wordsOf } from "../components/new_pcs.js";
import { div, h } from "../lib/dom.js";
import { t } from "../lib/texts.js";

/** @param {Api["NewPc"]} pc */
const progressItem = ({ machine: { id, name }, status }) =>
  h(
    Item,
    { key: id, name: iconOf(status), tone: toneOf(status), ...wordsOf(status) },
    link(["machines", name], t("details"), "button"),
  );

export function NewPcs() {
  const resource = useNewPcs();
  return [
    heading(t("new-pcs"), null, updated(resource), addPcLink()),
    h(KeepOpen, null),
    loaded(resource, all => {
      const pcs = all.filter(pc => awaitsApproval(pc) && pc.disks_seen);
      const others = all.filter(pc => !pcs.includes(pc));
      return [
        !all.length && div("card", empty("machines", t("no-new-pcs"), h("p", null, t("no-new-pcs-detail")))),
        others.length > 0 && card(t("pcs-under-way"), h("ul", { class: "items" }, others.map(progressItem))),
        pcs.length > 0 && h(ApprovalForm, { key: "form", pcs }),
      ];
    }),
  ];
}
