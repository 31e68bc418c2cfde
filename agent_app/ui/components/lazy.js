import { div, h, useLayoutEffect } from "../lib/dom.js";
import { Store, useStore } from "../lib/store.js";
import { t } from "../lib/texts.js";
import { button } from "./controls.js";
import { empty } from "./layout.js";

/** @typedef {import("preact").FunctionComponent<ViewProps>} View */

/** A view that is downloaded when it is first shown. @param {() => Promise<View>} load @returns {View} */
export function lazy(load) {
  const state = new Store(/** @type {{view?: View, failed?: boolean}} */ ({}));
  return props => {
    const { view, failed } = useStore(state);
    useLayoutEffect(() => {
      if (!view)
        load().then(
          found => state.set({ view: found }),
          () => state.set({ failed: true }),
        );
    }, []);
    // After an update, the agent no longer serves this version's files.
    if (failed)
      return empty(
        "warning",
        t("view-missing"),
        button(t("reload"), () => location.reload()),
      );
    return view ? h(view, props) : div("loading", t("loading"));
  };
}
