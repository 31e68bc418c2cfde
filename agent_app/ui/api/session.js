import { Store } from "../lib/store.js";
import { t } from "../lib/texts.js";
import { ApiError, api, messageOf } from "./http.js";

/** `me` is undefined until the agent has answered, and null when signed out.
 * `invitation` is the token of a link for another key, until the user has chosen between the two. */
export const session = new Store(/** @type {{me?: Get<"/api/me"> | null, error?: string, invitation?: string}} */ ({}));

/** Only decides which buttons to show; the server enforces roles. */
export const isOperator = () => session.value.me?.role === "operator";

/** Such a key has only the chat, the lists and the day. */
export const isHousehold = () => session.value.me?.role === "household";

export async function checkSession() {
  try {
    const me = await api("GET", "api/me");
    session.set(me.role === "models" ? { me: null, error: t("models-key") } : { me });
  } catch (error) {
    const status = error instanceof ApiError ? error.status : 0;
    if (!session.value.me) session.patch(status === 401 ? { me: null } : { me: null, error: messageOf(error) });
    // Reloading drops everything that the ended session had loaded.
    else if (status === 401 || status === 403) {
      session.set({});
      location.reload();
    }
  }
}

/** @param {{token?: string, key?: string, replaces?: boolean}} credentials */
export async function signIn({ token, key, replaces }) {
  const link = token ? { token, keeps_session: !replaces } : undefined;
  try {
    await api("POST", "session", link, key ? { Authorization: `Bearer ${key}` } : {});
  } catch (error) {
    if (error instanceof ApiError && error.kind === "other-session")
      return session.set({ me: await api("GET", "api/me"), invitation: token });
    if (replaces) throw error;
    session.patch({ error: messageOf(error) });
  }
  await checkSession();
}

export async function signOut() {
  await api("DELETE", "session");
  location.reload();
}
