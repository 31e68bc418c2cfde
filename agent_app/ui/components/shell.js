// The frame around every view: navigation, top bar, chat and approvals.

import { approvals, isOpen } from "../api/approvals.js";
import { messageOf } from "../api/http.js";
import { forgetUnwatched } from "../api/live.js";
import { isHousehold, isOperator, session, signOut } from "../api/session.js";
import { connect, connection } from "../api/socket.js";
import { div, h, span, useErrorBoundary, useLayoutEffect, useMemo, useState } from "../lib/dom.js";
import { href, route } from "../lib/router.js";
import { preference, useStore } from "../lib/store.js";
import { label, nextLanguage, setLanguage, t } from "../lib/texts.js";
import { ApprovalTray } from "./approval.js";
import { ChatPanel } from "./chat/panel.js";
import { button, iconButton, link } from "./controls.js";
import { icon, logo } from "./icon.js";
import { empty, errorNote, twoLines } from "./layout.js";
import { Notices } from "./notices.js";
import { Overlays, toast } from "./overlays.js";
import { Progress } from "./progress.js";
import { KitReminder } from "./recovery_kit.js";
import { Ringing, ringing } from "./ringing.js";

/** The navigation's entry for views that have none of their own. @type {Record<string, string>} */
const SECTION_OF = {
  "connect-app": "models",
  runs: "activity",
  restore: "backups",
  deploy: "applications",
  "new-pcs": "machines",
  "add-pc": "machines",
};

/** @typedef {Record<string, import("preact").FunctionComponent<ViewProps>>} Views */

const SECTIONS = /** @type {const} */ ([
  "overview",
  "lists",
  "letters",
  "rooms",
  "applications",
  "machines",
  "cluster",
  "models",
  "backups",
  "activity",
  "approvals",
  "settings",
  "manual",
]);
// A phone has room for these. The others are behind "More".
const MAIN = ["overview", "lists", "applications", "machines"];
// The breakpoint of layout.css below which the chat covers the view.
const narrow = matchMedia("(max-width: 960px)");

export const theme = preference("theme", "system");

function toggleTheme() {
  const opposite = matchMedia("(prefers-color-scheme: dark)").matches ? "light" : "dark";
  theme.set(theme.value === opposite ? "system" : opposite);
}

export function languageButton() {
  const { code, name } = nextLanguage();
  const onClick = () => setLanguage(code).catch(() => toast(t("view-missing"), "bad"));
  return h("button", { class: "quiet", lang: code, onClick }, name);
}

/** @param {Get<"/api/me">} me */
export const accountName = me => (me.requester === "owner" ? t("owner") : t("key-name", { name: me.name }));

/** @param {string} section */
const isOpenTo = section =>
  isHousehold() ? section === "lists" : isOperator() || !["letters", "approvals", "settings"].includes(section);

/** @param {{current: string, onClick: () => void}} props */
function Navigation({ current, onClick }) {
  const count = useStore(approvals).filter(isOpen).length;
  const bell = useStore(ringing).length ? "⏰ " : "";
  const { me } = session.value;
  const [showsAll, setOpen] = useState(false);
  function leave() {
    setOpen(false);
    onClick();
  }
  useLayoutEffect(() => {
    document.title = `${bell}${count ? `(${count}) ` : ""}${label("nav", current)} · Muster`;
  });
  return h(
    "nav",
    { id: "navigation", "aria-label": t("navigation"), "data-all": showsAll },
    div("brand", logo(), span("", "Muster")),
    SECTIONS.filter(isOpenTo).map(name =>
      h(
        "a",
        {
          href: href(name === "overview" ? [] : [name]),
          class: MAIN.includes(name) ? undefined : "further",
          style: isHousehold() ? { gridColumn: "1 / -1" } : undefined,
          "aria-current": name === current && "page",
          onClick: leave,
        },
        icon(name),
        span("", t(`nav.${name}`)),
        name === "approvals" && count > 0 && h("b", { class: "count" }, count),
      ),
    ),
    !isHousehold() &&
      h(
        "button",
        {
          class: MAIN.includes(current) ? undefined : "current",
          "aria-expanded": showsAll,
          onClick: () => setOpen(!showsAll),
        },
        icon("more"),
        span("", t("nav.more")),
        count > 0 && !showsAll && span("waiting", span("offscreen", t("waiting-more", { count }))),
      ),
    me && div("account", twoLines(accountName(me), label("role", me.role))),
  );
}

function ConnectionState() {
  const { state, seconds } = useStore(connection);
  return h(
    "span",
    { id: "state", role: "status", class: `badge ${{ connected: "good", away: "bad" }[state] ?? ""}` },
    t(`state.${state}`, { seconds }),
  );
}

/** Keeps a bug in one view from taking down the chat and the navigation. @param {{children?: Children}} props */
function ErrorBoundary({ children }) {
  const [error, reset] = useErrorBoundary(failure => reportError(failure));
  function retry() {
    forgetUnwatched();
    reset();
  }
  return error ? [errorNote(`${t("view-failed")} ${messageOf(error)}`), button(t("retry"), retry)] : children;
}

/** @param {{views: Views}} props */
export function Shell({ views }) {
  const {
    path: [wanted = "overview", ...path],
    query,
  } = useStore(route);
  const name = isHousehold() ? "lists" : wanted;
  // Not an effect, so that the handshake runs during the first layout.
  useMemo(connect, []);
  const [chatOpen, setChatOpen] = useState(!narrow.matches || Boolean(query.chat));
  const showView = () => narrow.matches && setChatOpen(false);
  const page = `${name}/${path[0]}`;
  useLayoutEffect(() => {
    narrow.onchange = () => setChatOpen(!narrow.matches);
    addEventListener("hashchange", showView);
    if (matchMedia("(pointer: fine)").matches) document.getElementById("text")?.focus();
  }, []);
  useLayoutEffect(() => {
    const view = document.getElementById("view");
    view?.scrollTo(0, 0);
    if (!document.activeElement?.closest("#chat")) view?.focus();
  }, [page]);
  function skipToChat() {
    setChatOpen(true);
    requestAnimationFrame(() => document.getElementById("text")?.focus());
  }
  return h(
    "div",
    { id: "app", "data-chat": chatOpen },
    h("button", { id: "skip", onClick: skipToChat }, t("skip")),
    h(Ringing, null),
    h(Navigation, { current: SECTION_OF[name] ?? name, onClick: showView }),
    h(
      "header",
      null,
      div("grow", h(ConnectionState, null)),
      languageButton(),
      iconButton("theme", t("theme"), toggleTheme),
      iconButton("leave", t("sign-out"), () => signOut().catch(error => toast(messageOf(error), "bad"))),
      h(
        "button",
        { "aria-expanded": chatOpen, "aria-controls": "chat", onClick: () => setChatOpen(!chatOpen) },
        icon("chat"),
        t("chat"),
      ),
    ),
    h(
      "main",
      { id: "view", tabIndex: 0 },
      div(
        "stack",
        h(Notices, null),
        isOperator() && h(KitReminder, null),
        h(
          ErrorBoundary,
          { key: page },
          Object.hasOwn(views, name)
            ? h(views[name], { path, query })
            : empty("warning", t("no-view"), link([], t("nav.overview"))),
        ),
      ),
    ),
    h(Progress, null),
    name !== "approvals" && h(ApprovalTray, null),
    h(ChatPanel, null),
    h(Overlays, null),
  );
}
