// Mission Control's entry point: signs in, and maps the first part of the address to a view.

import { checkSession, session, signIn } from "./api/session.js";
import { Shell, theme } from "./components/shell.js";
import { h, render } from "./lib/dom.js";
import { useStore } from "./lib/store.js";
import { language } from "./lib/texts.js";
import { Activity } from "./views/activity.js";
import { Approvals } from "./views/approvals.js";
import { Cluster } from "./views/cluster.js";
import { Job } from "./views/job.js";
import { Machine } from "./views/machine.js";
import { Machines } from "./views/machines.js";
import { Manual, ManualPage } from "./views/manual.js";
import { Models } from "./views/models.js";
import { Overview } from "./views/overview.js";
import { Run } from "./views/run.js";
import { Settings } from "./views/settings.js";
import { SignIn } from "./views/sign_in.js";

/** @type {import("./components/shell.js").Views} */
const views = {
  overview: Overview,
  machines: props => h(props.path.length ? Machine : Machines, props),
  cluster: props => h(props.path.length ? Job : Cluster, props),
  models: Models,
  activity: Activity,
  runs: props => h(props.path.length ? Run : Activity, props),
  approvals: Approvals,
  settings: Settings,
  manual: props => h(props.path.length ? ManualPage : Manual, props),
};

function App() {
  const { me } = useStore(session);
  document.documentElement.lang = useStore(language);
  document.documentElement.dataset.theme = useStore(theme);
  if (me === undefined) return null;
  return me ? h(Shell, { views }) : h(SignIn, null);
}

const linkToken = () => /^#sign-in=(.+)$/.exec(location.hash)?.[1];
addEventListener("hashchange", () => linkToken() && location.reload());

const token = linkToken();
if (token) {
  history.replaceState(null, "", location.pathname + location.search);
  signIn({ token });
} else checkSession();
render(h(App, null), document.body.appendChild(document.createElement("div")));
