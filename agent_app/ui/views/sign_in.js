import { session, signIn } from "../api/session.js";
import { button, field } from "../components/controls.js";
import { logo } from "../components/icon.js";
import { errorNote } from "../components/layout.js";
import { Overlays } from "../components/overlays.js";
import { accountName, languageButton } from "../components/shell.js";
import { div, h, submitted } from "../lib/dom.js";
import { t } from "../lib/texts.js";

const onSubmit = submitted(({ key }, form) => {
  form.reset();
  signIn({ key });
});

export const SignIn = () =>
  h(
    "main",
    { id: "sign", class: "card stack" },
    div("row", logo(40), div("grow"), languageButton()),
    h("h1", null, t("sign-title")),
    errorNote(session.value.error),
    div("", h("h2", null, t("sign.guest")), h("p", null, t("sign.guest-help"))),
    div("", h("h2", null, t("sign.owner")), h("p", null, t("sign.owner-help"))),
    h(
      "ol",
      { class: "stack" },
      h("li", null, t("sign-step-1")),
      h("li", null, t("sign-step-2"), " ", h("code", null, "./muster sign-in")),
      h("li", null, t("sign-step-3")),
    ),
    h(
      "details",
      null,
      h("summary", null, t("sign-with-key")),
      h(
        "form",
        { class: "stack", onSubmit },
        field(t("key"), "key", { type: "password" }),
        h("button", { class: "primary" }, t("sign-in")),
      ),
    ),
  );

/** A link for another key was opened in a browser that is signed in. @param {{me: Get<"/api/me">, token: string}} props */
export const SwitchAccount = ({ me, token }) =>
  h(
    "main",
    { id: "sign", class: "card stack" },
    div("row", logo(40), div("grow"), languageButton()),
    h("h1", null, t("sign.other-title")),
    h("p", null, t("sign.other-help", { name: accountName(me) })),
    button(t("sign.stay", { name: accountName(me) }), () => session.set({ me }), "primary"),
    button(t("sign.switch"), () => signIn({ token, replaces: true })),
    h(Overlays, null),
  );
