import { api, path } from "../api/http.js";
import { useSettings } from "../api/queries.js";
import { button, field } from "../components/controls.js";
import { badge, card, empty, facts, Item, loaded } from "../components/layout.js";
import { askSecret, overrideNote, SECRET, SettingsForm, said, saveOne } from "../components/settings_form.js";
import { h, useState } from "../lib/dom.js";
import { t } from "../lib/texts.js";

const NAME = "notify_urls";

function addTarget() {
  const examples = [
    ["ntfy", "ntfys://ntfy.sh/TOPIC"],
    ["Telegram", "tgram://BOT_TOKEN/CHAT_ID"],
    [t("settings.mail"), "mailtos://USER:PASSWORD@example.org"],
    [t("settings.webhook"), "jsons://example.org/PATH"],
  ];
  const help = facts(examples.map(([service, url]) => [service, h("code", null, url)]));
  const text = [
    h("span", { id: "target-label" }, t("settings.target-address")),
    h("small", { id: "target-format" }, t("settings.target-url")),
  ];
  const address = field(text, "value", { ...SECRET, "aria-labelledby": "target-label target-format" });
  askSecret(t("settings.add-target"), address, { name: NAME, action: "add" }, help);
}

/** @param {{entry: Api["Entry"], isLocked: boolean}} props */
function Target({ entry: { number, name, service }, isLocked }) {
  const [result, setResult] = useState(/** @type {Api["Delivery"] | null} */ (null));
  async function test() {
    setResult(null);
    /** @type {Api["Delivery"][]} */
    const [sent] = await api("POST", path`api/notifications/test?number=${number}`);
    setResult(sent);
  }
  const failure = result?.failure && t(`settings.test-${result.failure}`, { status: result.status });
  const detail = [service && h("div", null, name), failure];
  return h(
    Item,
    { name: "send", tone: failure ? "bad" : "info", title: service || name, detail },
    result && badge(failure ? "failed" : "delivered"),
    button(t("send-test"), test),
    !isLocked && button(t("settings.remove"), () => saveOne({ name: NAME, action: "remove", value: String(number) })),
  );
}

/** @param {Api["Setting"]} setting */
function targets(setting) {
  const { entries = [], override, help } = setting;
  if (!entries.length) return empty("send", t("settings.no-targets"), h("p", null, said(help)));
  // A test's result must not pass to another target when the list changes.
  const items = entries.map(entry =>
    h(Target, { key: `${entry.number}/${entries.length}/${entry.name}`, entry, isLocked: Boolean(override) }),
  );
  return [overrideNote(setting), h("ul", { class: "items", "aria-live": "polite" }, items)];
}

export function Notifications() {
  const settings = useSettings();
  const setting = settings.data?.find(({ name }) => name === NAME);
  return [
    card(
      t("tab.notifications"),
      loaded(settings, () => setting && targets(setting)),
      setting && !setting.override && button(t("settings.add-target"), addTarget, "primary"),
    ),
    setting && h(SettingsForm, { section: "notifications", title: t("settings.delivery") }),
  ];
}
