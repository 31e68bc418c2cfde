// Deploy an application or a job: its file and variables, then the plan. What is deployed is the draft that the plan has left.

import { api, messageOf, path } from "../api/http.js";
import { useJobFiles, useJobs } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { on } from "../api/socket.js";
import { Attachments, ComposeChoices, isCompose } from "../components/compose_form.js";
import { button, checkbox, fileInput, pickFile } from "../components/controls.js";
import { JobPlan } from "../components/job_plan.js";
import { addVariable, valuesOf, variableFields } from "../components/job_variables.js";
import { card, errorNote, heading, loaded } from "../components/layout.js";
import { editions, plannedNotes, StoreChoice, StoreEntry } from "../components/store.js";
import { control, div, h, span, submitted, useEffect, useRef, useState } from "../lib/dom.js";
import { discardDraft, hasDraft, useDraft } from "../lib/drafts.js";
import { visible } from "../lib/format.js";
import { language, t } from "../lib/texts.js";

const MAX_MIB = 4;
const TYPING_MS = 400;

/** @typedef {{file: string, text: string, job: string, version?: number, approved?: string, values?: Record<string, string>, files?: Attachment[], store?: string, choices?: Choices}} Source a file of the site, an application of the store, or else a text */
/** @typedef {import("../components/compose_form.js").Attachment} Attachment */
/** @typedef {import("../components/compose_form.js").Choices} Choices */

/** @typedef {{first: Source, chosen: Choices, isPlain?: boolean}} EditorProps */

/** The form that has planned each job. Its draft ends when the deployment is approved. @type {Map<unknown, string>} */
const planned = new Map();
on("approval", ({ data: { tool, state, arguments: given } }) => {
  if (tool === "flow_deploy_expert" && ["running", "done"].includes(state)) discardDraft(planned.get(given.name) ?? "");
});

/** The variables that a source declares; `current` is false while they are being read again.
 * @param {Source} source */
function useVariables(source) {
  const [found, setFound] = useState({ source, list: /** @type {Api["Variable"][]} */ ([]), error: "", read: false });
  useEffect(() => {
    let isWanted = true;
    const timer = setTimeout(
      () =>
        api("POST", "api/job-files/variables", { ...source, language: language.value }).then(
          list => isWanted && setFound({ source, list, error: "", read: true }),
          error => isWanted && setFound({ source, list: [], error: messageOf(error), read: true }),
        ),
      TYPING_MS,
    );
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [source]);
  return { ...found, current: found.read && found.source === source };
}

/** @param {{file: string, isPlain?: boolean, onChange: (file: string) => void}} props */
function FileChoice({ file, isPlain, onChange }) {
  const { site = [], muster = [] } = useJobFiles().data ?? {};
  const group = (/** @type {string} */ label, /** @type {string[]} */ names) =>
    names.length > 0 &&
    h(
      "optgroup",
      { label },
      names.map(name => h("option", { value: name }, name)),
    );
  return h(
    "select",
    {
      "aria-label": t("deploy-source"),
      value: file,
      onChange: (/** @type {Event} */ event) => onChange(control(event).value),
    },
    h("option", { value: "" }, t("deploy-pasted")),
    group(t("deploy-site-jobs"), site),
    isPlain && group(t("musters-jobs"), muster),
  );
}

/** An error, with the line of the text that it names. @param {string} error @param {string} text
 * @param {HTMLTextAreaElement | null} editor */
function mistake(error, text, editor) {
  const number = Number(/\b(?:line|Zeile) (\d+)/.exec(error)?.[1]);
  const lines = text.split("\n");
  const line = lines[number - 1];
  function show() {
    if (!editor) return;
    const start = lines.slice(0, number - 1).reduce((total, each) => total + each.length + 1, 0);
    editor.focus();
    editor.setSelectionRange(start, start + line.length);
    editor.scrollTop = (editor.scrollHeight * number) / lines.length - editor.clientHeight / 2;
  }
  return [
    errorNote(error),
    line !== undefined &&
      div(
        "row",
        h("code", { class: "grow" }, visible(line.trim().slice(0, 200))),
        button(t("deploy-go-to-line", { number }), show),
      ),
  ];
}

/** With `isPlain` it speaks of Nomad jobs, and else of applications. It accepts both.
 * @param {EditorProps & {form: string}} props */
function Form({ form, first, chosen, isPlain }) {
  const [choices, setChoices] = useDraft(form, "choices", chosen);
  const [last, setLast] = useState(/** @type {Api["Planned"] | undefined} */ (undefined));
  const [source, setSource] = useDraft(form, "source", first);
  // An upload changes the source later than the render that began it.
  const newest = useRef(source);
  const [entered, setEntered] = useDraft(
    form,
    "entered",
    /** @type {import("../components/job_variables.js").Entered} */ ({}),
  );
  const [outcome, setOutcome] = useState(/** @type {{plan?: Api["Planned"], error?: string, busy?: boolean}} */ ({}));
  const variables = useVariables(source);
  const editor = useRef(/** @type {HTMLTextAreaElement | null} */ (null));
  // A plan that arrives after another edit is not the plan of what the form shows.
  const edits = useRef(0);
  const declinesBackup = useRef(false);
  function forget() {
    edits.current++;
    setOutcome({});
  }
  /** @param {Partial<Source>} changes */
  function change(changes) {
    forget();
    if ("file" in changes) setEntered({});
    newest.current = { ...newest.current, ...changes };
    setSource(newest.current);
  }
  /** @param {File} file */
  async function upload(file) {
    try {
      if (file.size > MAX_MIB << 20) throw new Error(t("deploy-too-large", { name: file.name, size: MAX_MIB }));
      change({ file: "", text: (await api("POST", "api/job-files/text", file)).text });
    } catch (error) {
      change({ file: "", text: "" });
      setOutcome({ error: messageOf(error) });
    }
  }
  async function plan() {
    const edit = ++edits.current;
    setOutcome(before => ({ plan: before.plan, busy: true }));
    try {
      const list = variables.current ? variables.list : await api("POST", "api/job-files/variables", source);
      const { unset, ...given } = valuesOf(list, entered);
      const all = { ...choices, unset, ignores_gone: true };
      const wish = { ...source, ...given, choices: all, language: language.value };
      const made = await api("POST", "api/job-files/plan", { ...wish, declines_backup: declinesBackup.current });
      setLast(made);
      planned.set(made.job, form);
      if (edit === edits.current) setOutcome({ plan: made });
    } catch (error) {
      if (edit === edits.current) setOutcome({ error: messageOf(error) });
    }
  }
  /** @param {Choices} next */
  function choose(next) {
    forget();
    setChoices(next);
  }
  const backupChoice =
    (declinesBackup.current || outcome.plan?.set_up.backup_on) &&
    checkbox(t("apps.with-backup"), !declinesBackup.current, isOn => {
      declinesBackup.current = !isOn;
      forget();
      return plan();
    });
  useEffect(() => void (source.store && plan()), []);
  // The settings of a store's application stay out of the way, until they may be the way out.
  const folded = useRef(/** @type {HTMLDetailsElement | null} */ (null));
  useEffect(() => {
    if (folded.current && (outcome.error || outcome.plan?.obstacles.length)) folded.current.open = true;
  }, [outcome]);
  const isApplication = !source.file && isCompose(source.text);
  const file = source.file
    ? h("p", { class: "dim" }, t("deploy-site-help"))
    : h("textarea", {
        ref: editor,
        class: "source",
        "aria-label": t(isPlain ? "deploy-text" : "app.text"),
        placeholder: t(isPlain ? "deploy-placeholder" : "app.placeholder"),
        required: true,
        rows: 16,
        wrap: "off",
        spellcheck: false,
        autocapitalize: "off",
        value: source.text,
        onInput: event => change({ text: control(event).value }),
      });
  const canAdd = isApplication || !!source.store;
  const fields =
    (variables.list.length > 0 || canAdd) &&
    card(
      t("deploy-variables"),
      variables.list.length > 0 &&
        variableFields(variables.list, entered, !!source.job, next => {
          forget();
          setEntered(next);
        }),
      canAdd && addVariable(name => change({ values: { ...source.values, [name]: "" } })),
    );
  const options = h(ComposeChoices, { choices, plan: last, onChange: choose });
  const parts = source.store
    ? [
        h(StoreEntry, { name: source.store }),
        h(
          "details",
          { class: "folded", ref: folded },
          h("summary", null, t("store.settings")),
          div("stack", fields, options),
        ),
      ]
    : [
        card(
          t(isPlain ? "deploy-file" : "app.file"),
          div("padded stack", file),
          h(FileChoice, { file: source.file, isPlain, onChange: name => change({ file: name }) }),
          button(t("deploy-upload"), () => pickFile("job-file")),
          fileInput("job-file", upload),
        ),
        isApplication &&
          h(Attachments, {
            job: source.job,
            approved: source.approved,
            files: source.files ?? [],
            onChange: files => change({ files }),
          }),
        fields,
        isApplication && options,
      ];
  return [
    h(
      "form",
      { class: "stack", onSubmit: submitted(plan) },
      parts,
      mistake(outcome.error ?? variables.error, source.file ? "" : source.text, editor.current),
      !(source.store && outcome.plan) &&
        div(
          "row end",
          h("button", { class: outcome.plan ? "" : "primary", "aria-busy": !!outcome.busy }, t("deploy-plan")),
        ),
    ),
    outcome.plan &&
      h(
        JobPlan,
        { plan: outcome.plan, declinesBackup: declinesBackup.current, onOutdated: plan },
        outcome.plan.notes && plannedNotes(outcome.plan.notes, outcome.plan.kept_secrets ?? []),
        backupChoice,
      ),
  ];
}

/** The form, with what was entered the last time that it began like this. @param {EditorProps} props */
function Editor(props) {
  const form = JSON.stringify(props);
  const [isResumed, setResumed] = useState(hasDraft(form));
  function discard() {
    discardDraft(form);
    setResumed(false);
  }
  return [
    isResumed && div("note info row", span("grow", t("draft.resumed")), button(t("draft.discard"), discard)),
    h(Form, { key: isResumed, form, ...props }),
  ];
}

/** The editor with the definition of a deployed version or of a failed deployment, which is read once.
 * @param {{job: string, version?: string, approved?: string}} props */
function Redeploy({ job, version, approved = "" }) {
  const [definition, setDefinition] = useState(/** @type {Loaded<Api["Definition"]>} */ ({}));
  useEffect(() => {
    api(
      "GET",
      path`api/job-files/definition?name=${job}&approved=${approved}` + (version ? path`&version=${version}` : ""),
    ).then(
      data => setDefinition({ data }),
      error => setDefinition({ error: messageOf(error) }),
    );
  }, []);
  return loaded(definition, ({ text, version, files, choices }) =>
    h(Editor, {
      first: { file: "", text, job, version, approved, files: files.map(path => ({ path })) },
      chosen: choices,
      isPlain: !isCompose(text),
    }),
  );
}

/** A store's entry is an update of the application that was made from it. @param {{store: string, name: string}} props */
function StoreHeading({ store, name }) {
  const facts = useJobs().data?.find(each => each.name === name)?.application?.store;
  return facts?.entry === store
    ? heading(t("store.update-title", { name }), editions(facts))
    : heading(t("apps.add"), t("deploy-help"));
}

/** @param {ViewProps} props */
export function Deploy({ path: [kind], query: { job, version, approved, name, store } }) {
  const isPlain = kind === "job";
  const title = job ? t("deploy-again-title", { job }) : t(isPlain ? "plain.deploy-expert" : "apps.add");
  const first = { file: "", text: "", job: "", ...(store && { store, choices: { name } }) };
  return [
    store ? h(StoreHeading, { store, name: name || store }) : heading(title, t("deploy-help")),
    !isOperator()
      ? h("p", { class: "note" }, t("deploy-operators-only"))
      : job
        ? h(Redeploy, { key: `${job} ${version} ${approved}`, job, version, approved })
        : [
            !(isPlain || store) && h(StoreChoice, { key: "store", words: name }),
            h(Editor, { key: `${store} ${name}`, first, chosen: { name }, isPlain }),
          ],
  ];
}
