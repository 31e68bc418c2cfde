// Leads a device from plain HTTP to HTTPS. Anyone on the network can alter this page, so it handles no secret.

import { logo } from "./components/icon.js";
import { div, h, render } from "./lib/dom.js";
import { Store, useStore } from "./lib/store.js";
import { language, t } from "./lib/texts.js";

const RETRY_MS = 2000;
const TIMEOUT_MS = 5000;
const { pages = "" } = document.body.dataset;
const SYSTEMS = /** @type {const} */ (["android", "ios", "computer"]);

/** The best of the page's addresses that this browser trusts. */
const trusted = new Store("");

function ownSystem() {
  if (/Android/.test(navigator.userAgent)) return "android";
  // An iPad calls itself a Mac.
  return /Mac OS X/.test(navigator.userAgent) && navigator.maxTouchPoints ? "ios" : "computer";
}

/** @param {string} page */
const ifReachable = page =>
  fetch(`${page}/trust`, { method: "HEAD", mode: "no-cors", signal: AbortSignal.timeout(TIMEOUT_MS) }).then(
    () => page,
    () => "",
  );

async function probe() {
  const page = (await Promise.all(pages.split(" ").map(ifReachable))).find(Boolean);
  if (!page) setTimeout(probe, RETRY_MS);
  // A link to a view, as in a notification, goes on to that view.
  else if (location.hash.startsWith("#/")) location.replace(`${page}/${location.hash}`);
  else trusted.set(page);
}

const steps = () => [
  h("h1", null, t("trust.title")),
  h("p", { class: "dim" }, t("trust.why")),
  h(
    "ol",
    { class: "stack" },
    h("li", null, h("a", { class: "button primary", href: "browser-ca.crt" }, t("trust.download"))),
    h(
      "li",
      null,
      t("trust.install"),
      SYSTEMS.map(system =>
        h(
          "details",
          { open: system === ownSystem() },
          h("summary", null, t(`trust.${system}`)),
          h("p", null, t(`trust.${system}-steps`)),
        ),
      ),
    ),
    h("li", null, t("trust.compare")),
    h("li", null, t("trust.return")),
  ),
  h("p", { class: "note warn", role: "status" }, t("trust.waiting")),
];

/** @param {string} page */
const done = page => [
  h("h1", null, t("sign-title")),
  h("p", { class: "note good", role: "status" }, t("trust.done")),
  h("p", null, t("trust.sign-in")),
  h("a", { class: "button", href: `${page}/` }, t("trust.open", { host: new URL(page).hostname })),
];

function Trust() {
  const page = useStore(trusted);
  return h("main", { id: "sign", class: "card stack long" }, div("row", logo(40)), page ? done(page) : steps());
}

document.documentElement.lang = language.value;
render(h(Trust, null), document.body.appendChild(document.createElement("div")));
probe();
