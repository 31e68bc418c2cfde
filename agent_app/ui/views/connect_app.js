// A key and the settings with which another program uses the language models.

import { messageOf } from "../api/http.js";
import { useAppAddress, useModels } from "../api/queries.js";
import { mutate } from "../api/resource.js";
import { isOperator } from "../api/session.js";
import { choice } from "../components/actions.js";
import { Copyable, field, link } from "../components/controls.js";
import { card, errorNote, heading, loaded } from "../components/layout.js";
import { div, h, submitted, useState } from "../lib/dom.js";
import { label, t } from "../lib/texts.js";

/** @typedef {Get<"/api/app-address">} Address */

/** @param {Address} address @param {string} key */
const python = ({ url, needs_ca: needsCa }, key) =>
  [
    needsCa ? "import ssl\nfrom openai import DefaultHttpxClient, OpenAI" : "from openai import OpenAI",
    "",
    "client = OpenAI(",
    `    base_url=${JSON.stringify(url)},`,
    `    api_key=${JSON.stringify(key)},`,
    ...(needsCa ? ['    http_client=DefaultHttpxClient(verify=ssl.create_default_context(cafile="ca.crt")),'] : []),
    ")",
    "answer = client.chat.completions.create(",
    '    model="auto", messages=[{"role": "user", "content": "Hello!"}], max_tokens=100',
    ")",
    "print(answer.choices[0].message.content)",
  ].join("\n");

/** @param {string} title @param {string} text */
const setting = (title, text) => div("", h("small", null, title), h(Copyable, { text }));

/** @param {Address} address */
const reach = ({ url, is_local: isLocal, needs_ca: needsCa }) => [
  isLocal && [
    h("p", { class: "note warn" }, t("app.local")),
    h(Copyable, { text: "./muster up --phone" }),
    h("p", { class: "dim" }, t("app.proxy"), " ", link(["manual", "agent-api"], t("nav.manual"))),
  ],
  !isLocal && url.startsWith("http:") && h("p", { class: "note warn" }, t("app.plain")),
  needsCa && h("p", { class: "note warn" }, t("app.ca"), " ", h("a", { href: "ca.crt", download: "ca.crt" }, "ca.crt")),
];

/** @param {{onCreated: (key: string) => void}} props */
function NewKey({ onCreated }) {
  const [error, setError] = useState("");
  const create = submitted(({ name, role }) =>
    mutate("POST", "api/keys", { name, role }).then(
      ({ key }) => onCreated(key),
      failure => setError(messageOf(failure)),
    ),
  );
  return [
    h(
      "form",
      { class: "row bottom", onSubmit: create },
      field(t("app.name"), "name", { maxLength: 40, placeholder: "open-webui" }),
      choice(
        t("role"),
        "role",
        ["models", "viewer", "operator"].map(role => [role, `${label("role", role)}: ${label("role-help", role)}`]),
      ),
      h("button", { class: "primary" }, t("app.create")),
    ),
    errorNote(error),
  ];
}

function Settings() {
  // The key lives only in this component: leaving the view forgets it.
  const [key, setKey] = useState("");
  const hasNoModel = useModels().data?.experts.every(each => !each.usable);
  return loaded(useAppAddress(), address => {
    /** @type {(title: string, steps: string, certificate: string) => VNode} */
    const app = (title, steps, certificate) =>
      card(
        title,
        div(
          "stack padded",
          h("p", null, steps),
          setting("URL", address.url),
          key && setting(t("app.key"), key),
          address.needs_ca && h("p", { class: "dim" }, certificate),
        ),
      );
    return [
      card(
        t("app.access"),
        div(
          "stack padded",
          setting(t("address"), address.url),
          reach(address),
          hasNoModel && h("p", { class: "note warn" }, t("app.no-model"), " ", link(["models"], t("nav.models"))),
          key
            ? [
                h("p", { role: "status" }, t("key-once")),
                setting(t("app.key"), key),
                h("p", null, t("outside.new-key")),
              ]
            : h(NewKey, { onCreated: setKey }),
          h("p", { class: "dim" }, t("app.role"), " ", link(["settings", "keys"], t("tab.keys"))),
        ),
      ),
      div(
        "columns",
        app("Open WebUI", t("app.webui"), t("app.webui-ca")),
        app("Home Assistant", t("app.assistant"), t("app.assistant-ca")),
      ),
      card(
        t("app.python"),
        div(
          "stack padded",
          h("p", null, t(address.needs_ca ? "app.python-ca" : "app.python-steps")),
          h(Copyable, { text: python(address, key || "YOUR_KEY") }),
        ),
      ),
    ];
  });
}

export const ConnectApp = () => [
  heading(t("app.title"), t(isOperator() ? "app.detail" : "operators-only")),
  isOperator() && h(Settings, null),
];
