import { h } from "../lib/dom.js";

const CIRCLE = "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18";
const PATHS = {
  overview: "M4 4h6v8H4zM14 4h6v4h-6zM14 12h6v8h-6zM4 16h6v4H4z",
  lists: "m3 6 2 2 3-4M3 16l2 2 3-4M12 7h9M12 17h9",
  letters: "M3 5h18v14H3zM3 7l9 6 9-6",
  rooms: "M3 11l9-8 9 8M5 10v10h14V10M9 14v2m3-4v6m3-4v2",
  bell: "M4 17h16l-2-3v-4a6 6 0 0 0-12 0v4zM10 20.5h4",
  calendar: "M4 6h16v14H4zM4 11h16M8 3v5M16 3v5",
  timer: "M12 6a7.5 7.5 0 1 0 0 15 7.5 7.5 0 0 0 0-15M12 10v4M9.5 3h5",
  applications: "M12 3l8 4.5v9L12 21l-8-4.5v-9zM4 7.5l8 4.5 8-4.5M12 12v9",
  machines: "M3 5h18v11H3zM8 20h8M12 16v4",
  cluster: "M9 3h6v5H9zM3 16h6v5H3zM15 16h6v5h-6zM12 8v4M6 16v-4h12v4",
  models: "M11 4l2 6 6 2-6 2-2 6-2-6-6-2 6-2zM19 3v4M17 5h4",
  backups: "M3 4h18v5H3zM5 9v11h14V9M10 13h4",
  activity: "M3 12h4l3-7 4 14 3-7h4",
  approvals: "M3 13l3-8h12l3 8v6H3zM3 13h5l1 3h6l1-3h5",
  settings: "M4 7h9M17 7h3M4 17h3M11 17h9M13 4.5h4v5h-4zM7 14.5h4v5H7z",
  manual: "M5 19V5l2-2h12v14H7l-2 2 2 2h12M9 8h6",
  chat: "M4 5h16v11H9l-5 4z",
  attach: "m21 11-9 9a5 5 0 0 1-7-7l9-9a3.5 3.5 0 0 1 5 5l-9 9a2 2 0 0 1-3-3l8-8",
  camera: "M3 8h4l2-3h6l2 3h4v11H3zM12 10a3 3 0 1 0 0 6 3 3 0 0 0 0-6",
  microphone: "M9 6a3 3 0 0 1 6 0v5a3 3 0 0 1-6 0zM5 11a7 7 0 0 0 14 0m-7 7v3",
  send: "M12 19V5m-6 6 6-6 6 6",
  stop: "M7 7h10v10H7z",
  pause: "M9 6v12M15 6v12",
  resume: "M8 5v14l11-7z",
  up: "m6 15 6-6 6 6",
  down: "m6 9 6 6 6-6",
  plus: "M12 5v14M5 12h14",
  close: "M6 6l12 12M18 6 6 18",
  check: `${CIRCLE}M8 12l3 3 5-6`,
  info: `${CIRCLE}M12 11v5M12 8v.1`,
  warning: "M12 4l9 16H3zM12 10v4M12 17v.1",
  failure: `${CIRCLE}M9 9l6 6M15 9l-6 6`,
  power: "M12 3v9M7 6a8 8 0 1 0 10 0",
  theme: `${CIRCLE}v18M12 9l5-4M12 14l8-6M12 19l9-7`,
  leave: "M10 4H4v16h6M10 12h11m-4-4 4 4-4 4",
  rename: "M4 20l1-4L16 5l3 3L8 19zM14 7l3 3",
  delete: "M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13M10 11v5M14 11v5",
  more: "M4 7h16M4 12h16M4 17h16",
  external: "M7 17 17 7M9 7h8v8",
};

/** @typedef {keyof typeof PATHS} IconName */

/** @param {IconName} name */
export const icon = name =>
  h("svg", { class: "glyph", viewBox: "0 0 24 24", "aria-hidden": true }, h("path", { d: PATHS[name] }));

export const logo = (size = 22) =>
  h("img", { src: new URL("../icon.svg", import.meta.url).href, width: size, height: size, alt: "" });
