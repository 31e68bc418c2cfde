// Saved states: all conversations and memories under a name, to go back to.

import { api } from "./api.js";
import { $, el } from "./dom.js";
import { moment, onLanguage, t } from "./texts.js";

const SURE_MS = 4000;
const [form, wrong, list] = $("states").querySelectorAll("form, .wrong, ul");

async function draw() {
  const states = await api("GET", "api/state");
  list.replaceChildren(...states.map(({ name, created: at }) =>
    el("li", { className: "row" }, el("span", {}, name, el("small", { textContent: moment(at) })), loader(name))));
}

/** A button that loads a state when it is pressed twice: the conversations of today go aside. */
function loader(name) {
  const button = el("button", { type: "button", textContent: t("load") });
  let isSure = false;
  button.addEventListener("click", () => {
    if (isSure) return attempt(async () => {
      await api("POST", "api/state/load", { name });
      location.reload();
    });
    isSure = true;
    button.textContent = t("load-sure");
    setTimeout(() => { isSure = false; button.textContent = t("load"); }, SURE_MS);
  });
  return button;
}

async function attempt(work) {
  wrong.textContent = "";
  try {
    await work();
  } catch (error) {
    wrong.textContent = error.message;
  }
}

form.addEventListener("submit", event => {
  event.preventDefault();
  attempt(async () => {
    await api("POST", "api/state/save", { name: $("state-name").value.trim() });
    $("state-name").value = "";
    await draw();
  });
});
$("states").addEventListener("toggle", () => { if ($("states").open) attempt(draw); });
onLanguage(() => { if ($("states").open) attempt(draw); });
