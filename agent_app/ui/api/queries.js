// One hook per document that the page reads, typed by its route.

import { language } from "../lib/texts.js";
import { path } from "./http.js";
import { useLive, useLivePages } from "./live.js";
import { refresh, useResource } from "./resource.js";
import { on } from "./socket.js";

/** @type {() => Loaded<Get<"/api/status">>} */
export const useStatus = () => useLive("api/status");
/** @type {() => Loaded<Get<"/api/conditions">>} */
export const useConditions = () => useLive(path`api/conditions?language=${language.value}`);
/** @type {() => Loaded<Get<"/api/fleet">>} */
export const useFleet = () => useLive("api/fleet");
/** @type {() => Loaded<Get<"/api/new-pcs">>} */
export const useNewPcs = () => useLive("api/new-pcs");
/** @type {() => Loaded<Get<"/api/readings">>} */
export const useReadings = () => useResource("api/readings", 3600);
/** @type {(name: string) => Loaded<Get<"/api/machines/{name}">>} */
export const useMachine = name => useLive(path`api/machines/${name}`);
/** @type {(name: string, hours: string) => Loaded<Get<"/api/machines/{name}/history">>} */
export const useHistory = (name, hours) => useLive(path`api/machines/${name}/history?hours=${hours}`);
/** @type {(name: string) => Loaded<Get<"/api/machines/{name}/disks">>} */
export const useDisks = name => useLive(path`api/machines/${name}/disks`);
/** @type {(name: string) => Loaded<Get<"/api/machines/{name}/timeline">>} */
export const useTimeline = name => useLive(path`api/machines/${name}/timeline`);
/** @type {() => Loaded<Get<"/api/facts">>} */
export const useFacts = () => useResource(path`api/facts?language=${language.value}`, 3600);
/** @type {(name: string, machine: string, filters: string) => Loaded<Get<"/api/facts/{name}/{machine}">>} */
export const useFact = (name, machine, filters) => useLive(`${path`api/facts/${name}/${machine}`}?${filters}`);
/** @type {(id: string) => Loaded<Api["Approval"]>} */
export const useApproval = id => useResource(path`api/approvals/${id}`, 3600);
/** @type {(name: string) => Loaded<Get<"/api/machines/{name}/inspection">>} */
export const useInspection = name => useLive(path`api/machines/${name}/inspection`);
/** @type {(name: string) => Loaded<Get<"/api/machines/{name}/installation">>} */
export const useInstallation = name => useLive(path`api/machines/${name}/installation`);
/** @type {(name: string) => Loaded<Get<"/api/machines/{name}/diagnosis">>} */
export const useDiagnosis = name => useLive(path`api/machines/${name}/diagnosis`);
/** @type {() => Loaded<Get<"/api/cluster">>} */
export const useCluster = () => useLive("api/cluster");
/** @type {() => Loaded<Get<"/api/cluster/capacity">>} */
export const useCapacity = () => useLive("api/cluster/capacity");
/** @type {() => Loaded<Get<"/api/cluster/jobs">>} */
export const useJobs = () => useLive("api/cluster/jobs?stopped=true");
/** @type {() => Loaded<Get<"/api/job-files">>} */
export const useJobFiles = () => useLive("api/job-files");
/** @type {() => Loaded<Get<"/api/cluster/volumes">>} */
export const useHostVolumes = () => useLive("api/cluster/volumes");
/** @type {(name: string) => Loaded<Get<"/api/job-files/definition">>} */
export const useJobDefinition = name => useLive(path`api/job-files/definition?name=${name}`);
/** @type {(name: string) => Loaded<Get<"/api/job-files/versions">>} */
export const useJobVersions = name => useLive(path`api/job-files/versions?name=${name}&language=${language.value}`);
/** @type {(name: string) => Loaded<Get<"/api/cluster/job/events">>} */
export const useJobEvents = name => useLive(path`api/cluster/job/events?name=${name}`);
/** @type {(name: string) => Loaded<Get<"/api/cluster/job/usage">>} */
export const useJobUsage = name => useLive(path`api/cluster/job/usage?name=${name}`);
/** @type {(name: string) => Loaded<Get<"/api/cluster/job">>} */
export const useJob = name => useLive(path`api/cluster/job?name=${name}`);
/** @type {(name: string) => Loaded<Get<"/api/cluster/logs">>} */
export const useJobLogs = name => useLive(path`api/cluster/logs?job=${name}`);
/** @type {() => Loaded<Get<"/api/models">>} */
export const useModels = () => useLive("api/models");
/** @type {() => Loaded<Get<"/api/models/plan">>} */
export const usePlan = () => useLive("api/models/plan");
/** @type {() => Loaded<Get<"/api/models/machines">>} */
export const useMachineModels = () => useLive("api/models/machines");
/** @type {() => Loaded<Get<"/api/models/served">>} */
export const useServedModels = () => useLive("api/models/served");
/** @type {() => Loaded<Get<"/api/models/offer">>} */
export const usePoolOffer = () => useLive("api/models/offer");
/** @type {(name: string) => Loaded<Get<"/api/models/machines/{name}">>} */
export const useModelOptions = name => useLive(path`api/models/machines/${name}`);
/** @type {() => Loaded<Get<"/api/first-steps">>} */
export const useFirstSteps = () => useLive("api/first-steps");
/** @type {() => Loaded<Get<"/api/app-address">>} */
export const useAppAddress = () => useResource(path`api/app-address?page=${new URL(".", document.baseURI).href}`, 3600);
/** @type {(id: string) => Loaded<Get<"/api/runs/{run_id}">>} */
export const useRun = id => useLive(path`api/runs/${id}`);
/** @type {() => Loaded<Get<"/api/backups">>} */
export const useBackups = () => useLive("api/backups");
/** @type {() => Loaded<Get<"/api/backups/runs">>} */
export const useBackupRuns = () => useLive("api/backups/runs");
/** @type {() => Loaded<Get<"/api/schedules">>} */
export const useSchedules = () => useLive("api/schedules");
/** @type {(state: string) => Loaded<Get<"/api/todo">>} */
export const useTodo = state => useLive(path`api/todo?state=${state}`);
/** @type {() => Loaded<Get<"/api/conversation-summaries">>} */
export const useConversations = () => useResource("api/conversation-summaries");
/** @type {() => Loaded<Get<"/api/approvals">>} */
export const useApprovalHistory = () => useResource("api/approvals?state=all");
/** @type {() => Loaded<Get<"/api/debug">>} */
export const useDebug = () => useResource("api/debug");
/** @type {(words: string) => Loaded<Get<"/api/memory">>} */
export const useMemories = words => useResource(path`api/memory?q=${words}`);
/** @type {(words: string) => Loaded<Get<"/api/drawer">>} */
export const useLetters = words => useResource(path`api/drawer?q=${words}&language=${language.value}`, 60);
/** @type {(id: string) => Loaded<Get<"/api/drawer/{letter}">>} */
export const useLetter = id => useResource(path`api/drawer/${id}`, 3600);
/** @type {() => Loaded<Get<"/api/lists">>} */
export const useLists = () => useResource("api/lists", 3600);
/** @type {(limit: number) => Loaded<Get<"/api/changes">>} */
export const useChanges = limit => useResource(path`api/changes?limit=${limit}`, 60);
/** @type {() => Loaded<Get<"/api/rooms">>} */
export const useRooms = () => useLive("api/rooms");
/** @type {() => Loaded<Get<"/api/state">>} */
export const useSnapshots = () => useResource("api/state");
/** @type {() => Loaded<Get<"/api/operations">>} */
export const useOperations = () => useResource(path`api/operations?language=${language.value}`);
/** @type {() => Loaded<Get<"/api/keys">>} */
export const useKeys = () => useResource("api/keys");
/** @type {() => Loaded<Get<"/api/settings">>} */
export const useSettings = () => useLive("api/settings");
/** @type {() => Loaded<Get<"/api/limits">>} */
export const useLimits = () => useLive("api/limits");
/** @type {(machine?: string) => Loaded<Get<"/api/runs">>} */
export const useRuns = machine =>
  useLivePages(machine ? path`api/runs?strict=true&machine=${machine}` : "api/runs?strict=true");
/** @type {() => Loaded<Get<"/api/audit">>} */
export const useAudit = () => useLivePages("api/audit?limit=50");
/** @type {(name: string) => Loaded<Get<"/api/manual/{name}">>} */
export const useManualPage = name => useResource(path`api/manual/${name}`, 3600);
/** @type {(words: string) => Loaded<Get<"/api/manual-search">>} */
export const useManualSearch = words => useResource(path`api/manual-search?q=${words}`, 3600);

on("list", () => refresh("api/lists"));
for (const kind of /** @type {const} */ (["list", "reminder", "turn-end"])) on(kind, () => refresh("api/changes"));
on("resync", () => refresh());
on("approval", () => refresh("api/approvals"));
for (const changed of ["api/debug", "api/state", "api/keys", "api/drawer?"]) on("tool", () => refresh(changed));
on("turn-end", () => refresh("api/conversation-summaries"));
