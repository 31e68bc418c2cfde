// Mission Control's entry point: signs in, and maps the first part of the address to a view.

import { checkSession, isHousehold, session, signIn } from "./api/session.js";
import { lazy } from "./components/lazy.js";
import { WatchedRestore } from "./components/restore_progress.js";
import { Shell, theme } from "./components/shell.js";
import { h, render } from "./lib/dom.js";
import { useStore } from "./lib/store.js";
import { language } from "./lib/texts.js";
import { Overview } from "./views/overview.js";
import { SignIn, SwitchAccount } from "./views/sign_in.js";

const Activity = lazy(async () => (await import("./views/activity.js")).Activity);
const AddPc = lazy(async () => (await import("./views/add_pc.js")).AddPc);
const Application = lazy(async () => (await import("./views/job.js")).Application);
const Applications = lazy(async () => (await import("./views/applications.js")).Applications);
const Approvals = lazy(async () => (await import("./views/approvals.js")).Approvals);
const Backups = lazy(async () => (await import("./views/backups.js")).Backups);
const Cluster = lazy(async () => (await import("./views/cluster.js")).Cluster);
const Deploy = lazy(async () => (await import("./views/deploy.js")).Deploy);
const ConnectApp = lazy(async () => (await import("./views/connect_app.js")).ConnectApp);
const Household = lazy(async () => (await import("./views/lists.js")).Household);
const Job = lazy(async () => (await import("./views/job.js")).Job);
const Letter = lazy(async () => (await import("./views/letters.js")).Letter);
const Letters = lazy(async () => (await import("./views/letters.js")).Letters);
const Machine = lazy(async () => (await import("./views/machine.js")).Machine);
const Machines = lazy(async () => (await import("./views/machines.js")).Machines);
const Manual = lazy(async () => (await import("./views/manual.js")).Manual);
const ManualPage = lazy(async () => (await import("./views/manual.js")).ManualPage);
const Models = lazy(async () => (await import("./views/models.js")).Models);
const NewPcs = lazy(async () => (await import("./views/new_pcs.js")).NewPcs);
const Restore = lazy(async () => (await import("./views/restore.js")).Restore);
const Rooms = lazy(async () => (await import("./views/rooms.js")).Rooms);
const Run = lazy(async () => (await import("./views/run.js")).Run);
const Settings = lazy(async () => (await import("./views/settings.js")).Settings);

/** @type {import("./components/shell.js").Views} */
const views = {
  overview: Overview,
  lists: Household,
  letters: props => h(props.path.length ? Letter : Letters, props),
  rooms: Rooms,
  machines: props => h(props.path.length ? Machine : Machines, props),
  "new-pcs": NewPcs,
  "add-pc": AddPc,
  applications: props => h(props.path.length ? Application : Applications, props),
  cluster: props => h(props.path.length ? Job : Cluster, props),
  deploy: Deploy,
  models: Models,
  "connect-app": ConnectApp,
  backups: Backups,
  restore: Restore,
  activity: Activity,
  runs: props => h(props.path.length ? Run : Activity, props),
  approvals: Approvals,
  settings: Settings,
  manual: props => h(props.path.length ? ManualPage : Manual, props),
};

function App() {
  const { me, invitation } = useStore(session);
  document.documentElement.lang = useStore(language);
  document.documentElement.dataset.theme = useStore(theme);
  if (me === undefined) return null;
  if (me && invitation) return h(SwitchAccount, { me, token: invitation });
  if (isHousehold()) return h(Shell, { views: { lists: Household } });
  return me ? h(Shell, { views }) : h(WatchedRestore, null, h(SignIn, null));
}

const linkToken = () => /^#sign-in=(.+)$/.exec(location.hash)?.[1];
addEventListener("hashchange", () => linkToken() && location.reload());

const token = linkToken();
if (token) {
  history.replaceState(null, "", location.pathname + location.search);
  signIn({ token });
} else checkSession();
render(h(App, null), document.body.appendChild(document.createElement("div")));
