// The agent's own faults. The chat and the overview both ask here, so they cannot disagree.

import { useStatus } from "../api/queries.js";

/** `broken` needs the owner. `limits` are optional parts of the chat that are not set up. */
export function useFaults() {
  const { faults = [], experts = [] } = useStatus().data ?? {};
  const limits = faults.filter(({ kind }) => kind === "memory" || (kind === "model" && !experts.length));
  return { limits, broken: faults.filter(each => !limits.includes(each)) };
}
