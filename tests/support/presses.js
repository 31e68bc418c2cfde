// Runs in every page of the browser tests. When a button's or form's handler is called, it logs the
// stack at which the control was made, for tests/runner/presses.py.

document.addEventListener("readystatechange", async () => {
  const main = document.querySelector("script[type=module][src$='/main.js']")?.src;
  if (!main || document.readyState !== "interactive") return;
  Error.stackTraceLimit = 20;
  /** Where the control whose handler is running was made. */
  let running = null;

  const logging = (kind, handler, ...origins) =>
    function (...values) {
      console.debug(`pressed ${kind}\n${origins.map(origin => origin?.stack).join("\n")}`);
      [running] = origins;
      try {
        return handler.apply(this, values);
      } finally {
        running = null;
      }
    };

  try {
    const { options } = await import(new URL("vendor/preact.js", main));
    options.vnode = ({ props }) => {
      if (props?.onClick) props.onClick = logging("button", props.onClick, new Error());
      if (props?.onSubmit) props.onSubmit = logging("form", props.onSubmit, new Error());
    };
    await import(main);
    const { dialog } = await import(new URL("components/overlays.js", main));
    const set = dialog.set.bind(dialog);
    // The form of a `formAction` belongs to the button that opened it.
    dialog.set = content =>
      set(content?.onSubmit ? { ...content, onSubmit: logging("form", content.onSubmit, new Error(), running) } : content);
  } catch {
    // A test keeps the page from loading.
  }
});
