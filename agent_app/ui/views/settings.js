import { api } from "../api/http.js";
import { useKeys, useNotifications } from "../api/queries.js";
import { mutate } from "../api/resource.js";
import { isOperator, session } from "../api/session.js";
import { act, choice } from "../components/actions.js";
import { button, Copyable, field } from "../components/controls.js";
import { badge, card, empty, heading, Item, loaded, tabs, twoLines } from "../components/layout.js";
import { dialog } from "../components/overlays.js";
import { table } from "../components/table.js";
import { div, h, span, useState } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { label, t } from "../lib/texts.js";
import { Memory, Snapshots } from "./memory.js";

const createKey = () =>
  dialog.set({
    title: t("new-key"),
    body: [
      field(t("name"), "name"),
      choice(
        t("role"),
        "role",
        ["viewer", "operator", "models"].map(role => [role, `${label("role", role)}: ${label("role-help", role)}`]),
      ),
    ],
    async onSubmit(fields) {
      const { name, key } = await mutate("POST", "api/keys", fields);
      dialog.set({ title: t("key-for", { name }), body: [h("p", null, t("key-once")), h(Copyable, { text: key })] });
    },
  });

const Keys = () =>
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
            cell: row => twoLines(label("role", row.role), span("optional", label("role-help", row.role))),
          },
          {
            title: "",
            class: "fit",
            cell: row => row.revocable && button(t("revoke"), () => act("revoke_key", { name: row.name })),
          },
        ],
      }),
    ),
    button(t("new-key"), createKey, "primary"),
  );

function Notifications() {
  const setup = useNotifications();
  const [deliveries, setDeliveries] = useState(/** @type {Api["Delivery"][]} */ ([]));
  async function test() {
    setDeliveries([]);
    setDeliveries(await api("POST", "api/notifications/test"));
  }
  return card(
    t("tab.notifications"),
    loaded(setup, ({ services, delay_seconds: seconds }) =>
      services.length
        ? h(
            "ul",
            { class: "items", "aria-live": "polite" },
            services.map((title, index) =>
              h(
                Item,
                { name: "send", tone: "info", title, detail: t("notify-delay", { seconds }) },
                deliveries[index] && badge(deliveries[index].delivered ? "delivered" : "failed"),
              ),
            ),
          )
        : div(
            "empty",
            h("p", null, t("no-notifications")),
            h(Copyable, { text: 'notify_urls = ["ntfys://HOST/TOPIC"]' }),
          ),
    ),
    Boolean(setup.data?.services.length) && button(t("send-test"), test, "primary"),
  );
}

/** @param {ViewProps} props */
export const Settings = ({ path: [tab] }) => [
  heading(t("settings-title"), null, h("small", null, `Muster ${session.value.me?.version}`)),
  isOperator()
    ? tabs(["settings"], tab, { memory: Memory, snapshots: Snapshots, keys: Keys, notifications: Notifications }, {})
    : empty("settings", t("operators-only")),
];
