import { isOperator, session } from "../api/session.js";
import { empty, heading, tabs } from "../components/layout.js";
import { SettingsForm } from "../components/settings_form.js";
import { supportBundle } from "../components/support_bundle.js";
import { h } from "../lib/dom.js";
import { t } from "../lib/texts.js";
import { Memory, Snapshots } from "./memory.js";
import { Backup } from "./settings_backup.js";
import { Calendars } from "./settings_calendars.js";
import { House } from "./settings_house.js";
import { Keys } from "./settings_keys.js";
import { Limits } from "./settings_limits.js";
import { Notifications } from "./settings_notifications.js";
import { Update } from "./settings_update.js";

const General = () => h(SettingsForm, { section: "general", title: t("settings.general") });

const Connections = () => [h(Calendars, null), h(House, null)];

const TABS = {
  general: General,
  notifications: Notifications,
  connections: Connections,
  limits: Limits,
  backup: Backup,
  memory: Memory,
  snapshots: Snapshots,
  keys: Keys,
  update: Update,
};

/** @param {ViewProps} props */
export const Settings = ({ path: [tab] }) => [
  heading(t("nav.settings"), null, h("small", null, `Muster ${session.value.me?.version}`), supportBundle()),
  isOperator() ? tabs(["settings"], tab, TABS, {}) : empty("settings", t("operators-only")),
];
