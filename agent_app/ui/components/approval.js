// Approval cards. A tap must never decide another card than the one aimed at, so the tray grows upwards,
// a preview has its space from the start, and a button that moved or changed ignores taps for half a second.

import { approvals, decide, isOpen, postponed, requested } from "../api/approvals.js";
import { conversation } from "../api/chat.js";
import { messageOf } from "../api/http.js";
import { session } from "../api/session.js";
import { div, h, span, submitted, useEffect, useLayoutEffect, useRef, useState } from "../lib/dom.js";
import { dotted, visible } from "../lib/format.js";
import { now, useStore } from "../lib/store.js";
import { label, language, t } from "../lib/texts.js";
import { button, field } from "./controls.js";
import { errorNote } from "./layout.js";
import { preview, titleParts } from "./preview.js";
import { requester } from "./runs.js";

const SETTLE_MS = 500;
const CHECK_MS = 50;

/** @param {Api["Approval"]} approval */
export const approvalTitle = ({ titles, title, tool }) =>
  visible(titles?.[language.value] || title || label("action", tool));

/** The server's words address the requester as "you". @param {Api["Approval"]} approval */
function whoAsked({ asked, origin, requester: key }) {
  const name = requester(key);
  if (name === requester(session.value.me?.requester)) return asked?.[language.value];
  return t("asked-by", { name: t(`via.${origin}`, { name }) });
}

/** @param {{subject: string, disabled: boolean, onClick?: () => void, children?: Children}} props */
function GuardedButton({ subject, disabled, onClick, children }) {
  const element = useRef(/** @type {HTMLButtonElement | null} */ (null));
  const last = useRef({ position: "", since: 0 });
  const [settled, setSettled] = useState(false);
  function check() {
    const position = JSON.stringify(element.current?.getBoundingClientRect());
    if (position !== last.current.position) last.current = { position, since: performance.now() };
    const result = performance.now() - last.current.since >= SETTLE_MS;
    setSettled(result);
    return result;
  }
  useLayoutEffect(() => {
    last.current.position = "";
    check();
    const timer = setInterval(check, CHECK_MS);
    return () => clearInterval(timer);
  }, [subject]);
  /** @param {MouseEvent} event */
  function click(event) {
    const byKeyboard = event.detail === 0;
    if (disabled || !(byKeyboard || check())) event.preventDefault();
    else onClick?.();
  }
  return h(
    "button",
    {
      ref: element,
      type: onClick ? "button" : "submit",
      class: onClick ? "" : "primary",
      "aria-disabled": disabled || !settled,
      onClick: click,
    },
    children,
  );
}

/** @param {{until: string}} props */
function Countdown({ until }) {
  const seconds = Math.max(0, Math.floor((Date.parse(until) - useStore(now)) / 1000));
  const time = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
  return h("small", { class: "left" }, t("left", { time }));
}

/** @param {{approval: Api["Approval"]}} props */
function Preview({ approval }) {
  const [reserved, setReserved] = useState(!approval.prepared);
  // A card that is alone moves no other when it takes its natural height.
  useLayoutEffect(() => {
    if (approval.prepared && approvals.value.length === 1) setReserved(false);
  }, [approval.prepared]);
  return h(
    "div",
    { class: "preview prose", tabIndex: 0, role: "group", "aria-label": t("would-change"), "data-reserved": reserved },
    approval.prepared ? preview(approval) : div("loading", t("looking")),
  );
}

/** @param {{approval: Api["Approval"]}} props */
function ApprovalCard({ approval }) {
  const { id, risk, prepared, challenge, digest } = approval;
  const [{ busy, error }, setState] = useState({ busy: false, error: "" });
  /** @param {"approve" | "deny"} verb @param {Api["Decision"]} [decision] */
  async function send(verb, decision) {
    setState({ busy: true, error: "" });
    try {
      await decide(id, verb, decision);
      document.getElementById(matchMedia("(pointer: fine)").matches ? "text" : "view")?.focus({ preventScroll: true });
    } catch (failure) {
      setState({ busy: false, error: messageOf(failure) });
    }
  }
  const form = useRef(/** @type {HTMLFormElement | null} */ (null));
  const isRequested = useStore(requested) === id;
  useEffect(() => {
    if (isRequested && !form.current?.contains(document.activeElement))
      (form.current?.querySelector("input") ?? form.current)?.focus();
  }, [isRequested]);
  const open = isOpen(approval);
  const subject = `${prepared} ${approval.preview}`;
  const elsewhere =
    approval.conversation !== conversation.value && t("in-conversation", { name: approval.conversation });
  return h(
    "form",
    {
      ref: form,
      tabIndex: -1,
      class: `ask ${risk} ${open ? "" : "ended"}`,
      inert: !open,
      "aria-labelledby": `title-${id}`,
      onSubmit: submitted(({ typed }) => prepared && send("approve", { typed, digest })),
    },
    h("h2", { id: `title-${id}` }, visible(titleParts(approval).action) || approvalTitle(approval)),
    div(
      "about",
      span(`badge ${risk === "destructive" ? "bad" : "warn"}`, t(`risk.${risk}`)),
      h("small", { class: "grow" }, dotted(whoAsked(approval), elsewhere)),
      prepared && h(Countdown, { until: approval.expires_at }),
    ),
    h(Preview, { approval }),
    challenge && field(t("challenge-label", { name: visible(challenge) }), "typed"),
    errorNote(error),
    div(
      "row",
      h(GuardedButton, { subject, disabled: busy || !prepared }, open ? t("approve") : label("status", approval.state)),
      open && h(GuardedButton, { subject, disabled: busy, onClick: () => send("deny") }, t("deny")),
    ),
  );
}

/** @param {Api["Approval"][]} list */
export const approvalCards = list =>
  h(
    "section",
    { class: "asks", "aria-label": t("approvals") },
    list.map(approval => h(ApprovalCard, { key: approval.id, approval })),
  );

/** The open conversation's approvals, floating over the view. */
export function ApprovalTray() {
  const name = useStore(conversation);
  const hidden = useStore(postponed);
  const own = useStore(approvals).filter(approval => approval.conversation === name);
  const shown = own.filter(({ id }) => !hidden.includes(id));
  if (!shown.length) return null;
  const count = shown.filter(isOpen).length;
  return h(
    "div",
    { id: "tray" },
    div("tray-cards", approvalCards(shown)),
    div(
      "card-foot",
      span("grow", count > 0 && t("waiting-more", { count })),
      button(t("later"), () => postponed.set(own.map(({ id }) => id)), "quiet"),
    ),
  );
}
