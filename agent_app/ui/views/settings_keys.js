// The keys: their roles, their invitations, and the phones of the household's people.

import { path } from "../api/http.js";
import { useKeys } from "../api/queries.js";
import { mutate, useResource } from "../api/resource.js";
import { act, choice } from "../components/actions.js";
import { Button, button, Copyable, field } from "../components/controls.js";
import { invitation } from "../components/invitation.js";
import { card, loaded, twoLines } from "../components/layout.js";
import { dialog, toast } from "../components/overlays.js";
import { table } from "../components/table.js";
import { div, h, span } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { label, language, t } from "../lib/texts.js";

const ROLES = ["household", "viewer", "operator", "models"];

/** @param {Api["Key"]} key */
const logAccess = ({ role, logs }) =>
  role === "viewer" && div("", h("small", null, logs ? t("logs.reads") : t("logs.reads-not")));

const createKey = () =>
  dialog.set({
    title: t("new-key"),
    body: [
      field(t("name"), "name"),
      choice(
        t("role"),
        "role",
        ROLES.map(role => [role, `${label("role", role)}: ${label("role-help", role)}`]),
      ),
      div(
        "of-viewer",
        choice(t("logs.of-viewer"), "logs", [
          ["no", t("logs.reads-not")],
          ["yes", t("logs.reads")],
        ]),
      ),
    ],
    async onSubmit(fields) {
      const made = await mutate("POST", "api/keys", { ...fields, logs: fields.logs === "yes" || undefined });
      dialog.set({
        title: t("key-for", { name: made.name }),
        body: [
          made.role !== "models" && [await invitation(made), h("strong", null, t("invite.key"))],
          h("p", null, t("key-once")),
          h(Copyable, { text: made.key }),
          logAccess(made),
          h("small", null, t("outside.new-key")),
        ],
      });
    },
  });

/** @param {Api["Key"]} key */
const outsideAccess = ({ name, outside }) =>
  div(
    "row",
    h("small", null, outside ? t("outside.allowed") : t("outside.denied")),
    h(
      Button,
      {
        confirm: outside ? undefined : t("outside.confirm"),
        onClick: () => mutate("PATCH", path`api/keys/${name}`, { outside: !outside }),
      },
      outside ? t("outside.deny") : t("outside.allow"),
    ),
  );

/** @param {string} name @param {string} address */
const setPhone = (name, address) => mutate("PUT", path`api/keys/${name}/phone`, { address, language: language.value });

/** @param {string} name */
const connectPhone = name =>
  dialog.set({
    title: t("phone.title", { name }),
    submit: t("phone.test"),
    body: [
      h("p", null, t("phone.help", { name })),
      field(t("phone.address"), "address", { autocomplete: "off", placeholder: "ntfys://ntfy.example/TOPIC" }),
    ],
    onSubmit: ({ address }) => setPhone(name, address).then(() => toast(t("phone.saved"), "good")),
  });

/** @param {{person: Api["Key"]}} props */
function Phone({ person: { id, name } }) {
  const address = useResource("api/phones").data?.[id];
  return div(
    "row",
    h("small", null, address ? t("phone.connected", { address }) : t("phone.none")),
    address
      ? button(t("phone.remove"), () => setPhone(name, ""))
      : button(t("phone.connect"), () => connectPhone(name)),
  );
}

/** @param {Api["Key"]} key */
const invite = async key => dialog.set({ title: t("invite.title", { name: key.name }), body: await invitation(key) });

export const Keys = () =>
  card(
    t("tab.keys"),
    loaded(useKeys(), rows =>
      table({
        rows,
        rowKey: row => row.id,
        empty: t("none"),
        columns: [
          {
            title: t("name"),
            cell: row => twoLines(row.name, row.revocable ? moment(row.created_at) : t("key-from-settings")),
          },
          {
            title: t("role"),
            cell: row => [
              twoLines(label("role", row.role), span("optional", label("role-help", row.role))),
              logAccess(row),
              row.revocable && ["household", "operator"].includes(row.role) && h(Phone, { person: row }),
              outsideAccess(row),
            ],
          },
          {
            title: "",
            class: "fit stacks",
            cell: row =>
              row.revocable &&
              div(
                "row",
                row.role !== "models" && button(t("invite.button"), () => invite(row)),
                button(t("revoke"), () => act("revoke_key", { name: row.name })),
              ),
          },
        ],
      }),
    ),
    button(t("new-key"), createKey, "primary"),
  );
