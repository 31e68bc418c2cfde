// Run one command in a container of an application.

import { path } from "../api/http.js";
import { useResource } from "../api/resource.js";
import { control, div, h, useState } from "../lib/dom.js";
import { t } from "../lib/texts.js";
import { CommandBox } from "./command_box.js";
import { field, select } from "./controls.js";
import { card, loaded } from "./layout.js";

/** @param {{name: string}} props */
export function ApplicationCommand({ name }) {
  /** @type {Loaded<Get<"/api/application-command">>} */
  const resource = useResource(path`api/application-command?name=${name}`, 30);
  const [chosen, choose] = useState("");
  const [user, setUser] = useState("");
  return loaded(resource, ({ machine, command, services }) => {
    const service = services.includes(chosen) ? chosen : services[0];
    const prefix = [...command, ...(user ? [`--user=${user}`] : []), service];
    const options = services.map(each => [each, each]);
    const onInput = (/** @type {Event} */ event) => setUser(control(event).value.trim());
    return card(
      t("action.run-command"),
      h(
        CommandBox,
        { machine, prefix, help: t("command.container-help", { name, service }) },
        div(
          "row bottom",
          h("label", { class: "field" }, t("files.service"), select(t("files.service"), service, options, choose)),
          field(t("command.user"), "user", { required: false, value: user, onInput }),
        ),
      ),
    );
  });
}
