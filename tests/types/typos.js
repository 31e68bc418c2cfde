// Part of the page's TypeScript check, which fails if it accepts one of these typos. Never run.

import { callTool } from "../../agent_app/ui/api/actions.js";
import { act, action } from "../../agent_app/ui/components/actions.js";
import { label, t } from "../../agent_app/ui/lib/texts.js";

/** @param {string} name @param {boolean} flag */
export function typos(name, flag) {
  t("cancel");
  t(`nav.${name}`);
  // @ts-expect-error
  t("cancle");
  // @ts-expect-error
  t(flag ? "cancel" : "clsoe");
  // @ts-expect-error
  t("nav.machnies");
  // @ts-expect-error
  t(`nva.${name}`);
  // @ts-expect-error
  t(name);

  label("status", name);
  // @ts-expect-error
  label("staus", name);

  // One of the agent's own tools, an operation of the catalogue, and a deployment.
  callTool("retry_run", {});
  act("install_package", {});
  action("flow_build_cluster", {});
  // @ts-expect-error
  callTool("retry_rnu", {});
  // @ts-expect-error
  act("install_packages", {});
  // @ts-expect-error: the deployment exists, but is not tagged for the agent
  action("flow_handle_call_home", {});
}
