// What the page offers for an application in each of its states. No other module decides that.

/** @typedef {"start" | "stop" | "restart" | "update" | "roll_back" | "remove" | "delete_data" | "publish" | "back_up" | "move" | "restore" | "replace" | "wake" | "undrain"} Button */
/** @typedef {"address" | "log" | "files" | "command" | "definition" | "versions" | "events" | "usage"} Part */
/** @typedef {Button | Part} Offer */

/** These need neither its machine nor its containers. @type {Offer[]} */
const RECORDS = ["address", "definition", "versions", "events"];
/** @type {Offer[]} */
const DATA = ["back_up", "move", "files"];
/** @type {Offer[]} */
const CONTAINERS = ["stop", "restart", "update", "roll_back", "publish", "log", "command", "usage"];
/** @type {Offer[]} */
const UP = [...RECORDS, ...DATA, ...CONTAINERS, "remove"];

/** @type {Record<ClusterJob["health"], Offer[]>} */
const OFFERS = {
  running: UP,
  starting: UP,
  paused: UP,
  unknown: UP,
  failed: [...UP, "restore"],
  dead: [...RECORDS, ...DATA, "start", "roll_back", "restore", "remove", "log"],
  machine_off: [...RECORDS, "wake", "restore", "replace", "remove"],
  machine_drained: [...RECORDS, ...DATA, "undrain", "stop", "remove"],
  machine_busy: RECORDS,
  setting_up: ["remove"], // the only way out of a first copy that never ends
  restoring: ["address"],
  moving: ["address"],
  removing: [],
  removed: ["delete_data"],
  // Nomad's own states, before Muster has judged the containers:
  pending: UP,
  degraded: UP,
  complete: UP,
  scheduled: UP,
  parameterized: UP,
};

/** @param {ClusterJob} job @param {Offer} offer */
export const offers = ({ health, application }, offer) =>
  OFFERS[health].includes(offer) &&
  // Until its first deployment has recorded it, there is nothing to act on.
  (health !== "setting_up" || !!application) &&
  !(offer === "wake" && application?.must_stay_off);
