// The page's own words, in English and German.

import { $ } from "./dom.js";

const EN = {
  "skip": "Skip to the message field",
  "activity": "Activity", "chat": "Chat", "conversation": "Conversation", "messages": "Messages",
  "approvals": "Approvals", "preparing": "Being prepared", "sign-out": "Sign out", "sign-in": "Sign in",
  "language": "Deutsch",
  "sign-title": "Sign in to Muster",
  "sign-step-1": "On the computer that runs Muster, open a terminal in Muster's folder.",
  "sign-step-2": "Type this:",
  "sign-step-3": "Open the link it prints. With a phone, scan its code.",
  "sign-with-key": "Sign in with a key instead",
  "key": "Your key",
  "message": "Message", "placeholder": "Ask or tell Muster", "attach": "Attach a file", "send": "Send", "stop": "Stop",
  "todo": "Needs you", "runs": "Tasks", "log": "Log", "filter": "Filter", "filter-log": "Filter the log",
  "states": "Saved states", "states-what": "Keep all conversations and memories as they are now, to go back to.",
  "state-name": "Name of the state", "save": "Save", "load": "Load", "load-sure": "Load now?",
  "pause": "Pause", "follow": "Follow", "debug": "Debug mode",
  "state.connected": "connected", "state.connecting": "connecting …", "state.signed-out": "not signed in",
  "state.away": "no connection; next try in {seconds} s",
  "hello": "Tell Muster what to do. Nothing changes until you approve it.",
  "hello.1": "Which machines are there?", "hello.2": "What is running?", "hello.3": "What can you do?",
  "why": "why: {why}", "recalled": "remembered: {texts}", "thoughts": "thought: {thoughts}", "stopped": "stopped", "stopping": "Stopped.",
  "open": "open the task", "details": "Details", "working": "Muster is working",
  "tool.started": "{tool} started", "tool.finished": "{tool} finished in {seconds} s", "tool.failed": "{tool} failed after {seconds} s",
  "tool.asks": "{tool} waits for your approval", "tool.refused": "{tool} was refused",
  "approve": "Approve", "deny": "Deny", "looking": "Checking what would change …",
  "left": "{time} left", "would-change": "What would change", "show-all": "Show all", "show-less": "Show less",
  "in-conversation": "in the conversation “{name}”",
  "risk.write": "changes something", "risk.destructive": "cannot be undone", "risk.read": "only looks",
  "challenge": "This cannot be undone. To approve it, type {name}:", "challenge-label": "Type {name} to approve",
  "ended.approved": "Approved", "ended.denied": "Denied", "ended.expired": "Not decided in time", "ended.gone": "Decided elsewhere",
  "ended.void": "No longer valid", "waiting-more": "{count} questions wait for you",
  "no-runs": "Nothing has run yet.", "older": "Older tasks", "earlier": "Earlier messages",
  "run.handle-call-home": "Set up {machine}", "run.provision-machine": "Configure {machine}",
  "run.run-playbook": "Run the playbook on {machine}", "run.build-netboot-assets": "Download what PCs start from",
  "run.everywhere": "several machines",
  "run.completed": "done", "run.failed": "failed", "run.crashed": "failed", "run.cancelled": "cancelled",
  "run.cancelling": "being cancelled", "run.running": "running", "run.pending": "starting", "run.scheduled": "waiting",
  "run.paused": "paused", "run.gone": "gone",
  "model-building": "The language model's server is being built.",
  "model-fetching": "The language model is being downloaded.",
  "model-starting": "The language model is starting.",
  "model-better": "A better language model is being downloaded.",
  "small-model": "A small language model answers. It knows little, and cannot use tools. Commands always work.",
  "api": "Muster's list of machines is starting.", "prefect": "The task server is starting.",
  "meanwhile": "Commands such as “Which machines are there?” work already.",
  "minutes": "about {count} minutes", "minute": "about a minute", "under-minute": "less than a minute",
  "faults": "{count} things do not work",
  "fault.model": "No language model answers. Commands still work.",
  "fault.memory": "Memory is searched by words alone.",
  "fault.api": "The list of machines does not answer.",
  "fault.prefect": "The task server does not answer.",
  "fault.policy": "The agent's rules have a fault.",
  "error.link-used": "This link was used already, or is too old. Get a new one:",
  "error.key-needed": "This key is not known here.",
  "error.closed": "Nobody can sign in yet. Start Muster with ./muster up.",
  "error.too-many-failures": "Too many wrong keys came from here. Try again in a minute.",
  "error.unknown": "Something went wrong in Muster. Try it again; the log says more.",
  "error.away": "Muster does not answer. Is it still running?",
  "error.approvals-open": "A question is still open. Decide it first.",
  "error.challenge-failed": "That is not the name. Look at it again, and type it exactly.",
  "not-sent": "There is no connection to Muster right now.",
  "not-heard": "The connection broke, and perhaps this was not heard.",
  "lost": "{count} lines were left out",
  "microphone": "Microphone", "voice": "Voice", "voice.push": "Push to talk", "voice.hold": "Hold to talk",
  "voice.connecting": "Connecting …", "voice.reconnecting": "Connection lost. Reconnecting …",
  "voice.downloading": "Downloading {model} …", "voice.loading": "Loading {model} …",
  "voice.ready": "Ready", "voice.listening": "Listening", "voice.hearing": "Hearing you", "voice.thinking": "Thinking", "voice.speaking": "Speaking",
  "voice.nothing-heard": "No words were recognised.",
  "voice.refused": "The browser blocked the microphone. Allow it in the site settings, or type instead.",
  "voice.no-microphone": "No microphone is available. Connect one and try again, or type instead.",
  "voice.needs-https": "The microphone needs HTTPS. Start Muster with ./muster up --phone and follow the steps it prints.",
};

const DE = {
  "skip": "Zum Nachrichtenfeld springen",
  "activity": "Aktivität", "chat": "Chat", "conversation": "Unterhaltung", "messages": "Nachrichten",
  "approvals": "Zustimmungen", "preparing": "In Vorbereitung", "sign-out": "Abmelden", "sign-in": "Anmelden",
  "language": "English",
  "sign-title": "Bei Muster anmelden",
  "sign-step-1": "Öffne auf dem Computer, auf dem Muster läuft, ein Terminal im Ordner von Muster.",
  "sign-step-2": "Tippe:",
  "sign-step-3": "Öffne den Link, der dort erscheint. Mit dem Handy: scanne den Code.",
  "sign-with-key": "Stattdessen mit einem Schlüssel anmelden",
  "key": "Dein Schlüssel",
  "message": "Nachricht", "placeholder": "Frag Muster etwas", "attach": "Datei anhängen", "send": "Senden", "stop": "Stopp",
  "todo": "Braucht dich", "runs": "Aufgaben", "log": "Protokoll", "filter": "Filtern", "filter-log": "Protokoll filtern",
  "states": "Gespeicherte Stände", "states-what": "Alle Unterhaltungen und Erinnerungen so behalten, wie sie jetzt sind.",
  "state-name": "Name des Stands", "save": "Speichern", "load": "Laden", "load-sure": "Jetzt laden?",
  "pause": "Anhalten", "follow": "Folgen", "debug": "Debug-Modus",
  "state.connected": "verbunden", "state.connecting": "verbinde …", "state.signed-out": "nicht angemeldet",
  "state.away": "keine Verbindung; nächster Versuch in {seconds} s",
  "hello": "Sag Muster, was zu tun ist. Ohne deine Zustimmung ändert sich nichts.",
  "hello.1": "Welche Rechner gibt es?", "hello.2": "Was läuft gerade?", "hello.3": "Was kannst du?",
  "why": "Grund: {why}", "recalled": "erinnert: {texts}", "thoughts": "gedacht: {thoughts}", "stopped": "angehalten", "stopping": "Angehalten.",
  "open": "Aufgabe öffnen", "details": "Details", "working": "Muster arbeitet",
  "tool.started": "{tool} läuft", "tool.finished": "{tool} fertig nach {seconds} s", "tool.failed": "{tool} gescheitert nach {seconds} s",
  "tool.asks": "{tool} wartet auf deine Zustimmung", "tool.refused": "{tool} wurde abgelehnt",
  "approve": "Zustimmen", "deny": "Ablehnen", "looking": "Prüfe, was sich ändern würde …",
  "left": "noch {time}", "would-change": "Was sich ändern würde", "show-all": "Alles zeigen", "show-less": "Weniger zeigen",
  "in-conversation": "in der Unterhaltung „{name}“",
  "risk.write": "ändert etwas", "risk.destructive": "nicht umkehrbar", "risk.read": "schaut nur nach",
  "challenge": "Das lässt sich nicht rückgängig machen. Tippe zum Zustimmen {name}:", "challenge-label": "Tippe {name} zum Zustimmen",
  "ended.approved": "Zugestimmt", "ended.denied": "Abgelehnt", "ended.expired": "Nicht rechtzeitig entschieden", "ended.gone": "Anderswo entschieden",
  "ended.void": "Nicht mehr gültig", "waiting-more": "{count} Fragen warten auf dich",
  "no-runs": "Noch nichts gelaufen.", "older": "Ältere Aufgaben", "earlier": "Frühere Nachrichten",
  "run.handle-call-home": "{machine} in Betrieb nehmen", "run.provision-machine": "{machine} einrichten",
  "run.run-playbook": "Playbook auf {machine} ausführen", "run.build-netboot-assets": "Dateien laden, von denen PCs starten",
  "run.everywhere": "mehreren Rechnern",
  "run.completed": "fertig", "run.failed": "gescheitert", "run.crashed": "gescheitert", "run.cancelled": "abgebrochen",
  "run.cancelling": "wird abgebrochen", "run.running": "läuft", "run.pending": "startet", "run.scheduled": "wartet",
  "run.paused": "angehalten", "run.gone": "verschwunden",
  "model-building": "Der Server des Sprachmodells wird gebaut.",
  "model-fetching": "Das Sprachmodell wird heruntergeladen.",
  "model-starting": "Das Sprachmodell startet.",
  "model-better": "Ein besseres Sprachmodell wird heruntergeladen.",
  "small-model": "Ein kleines Sprachmodell antwortet. Es weiß wenig und kann keine Werkzeuge benutzen. Befehle gehen immer.",
  "api": "Die Liste der Rechner startet.", "prefect": "Der Aufgabenserver startet.",
  "meanwhile": "Befehle wie „Welche Rechner gibt es?“ gehen schon.",
  "minutes": "etwa {count} Minuten", "minute": "etwa eine Minute", "under-minute": "weniger als eine Minute",
  "faults": "{count} Dinge gehen nicht",
  "fault.model": "Kein Sprachmodell antwortet. Befehle gehen weiterhin.",
  "fault.memory": "Das Gedächtnis wird nur nach Wörtern durchsucht.",
  "fault.api": "Die Liste der Rechner antwortet nicht.",
  "fault.prefect": "Der Aufgabenserver antwortet nicht.",
  "fault.policy": "Die Regeln für den Agenten haben einen Fehler.",
  "error.link-used": "Dieser Link wurde schon benutzt oder ist zu alt. So bekommst du einen neuen:",
  "error.key-needed": "Dieser Schlüssel ist hier nicht bekannt.",
  "error.closed": "Noch kann sich niemand anmelden. Starte Muster mit ./muster up.",
  "error.too-many-failures": "Von hier kamen zu viele falsche Schlüssel. Versuch es in einer Minute wieder.",
  "error.unknown": "In Muster ging etwas schief. Versuch es noch einmal; das Protokoll sagt mehr.",
  "error.away": "Muster antwortet nicht. Läuft es noch?",
  "error.approvals-open": "Eine Frage ist noch offen. Entscheide sie zuerst.",
  "error.challenge-failed": "Das ist nicht der Name. Sieh ihn noch einmal an und tippe ihn genau so.",
  "not-sent": "Gerade gibt es keine Verbindung zu Muster.",
  "not-heard": "Die Verbindung brach ab. Vielleicht kam das nicht an.",
  "lost": "{count} Zeilen fehlen hier",
  "microphone": "Mikrofon", "voice": "Sprache", "voice.push": "Sprechtaste", "voice.hold": "Zum Sprechen halten",
  "voice.connecting": "Verbinde …", "voice.reconnecting": "Verbindung verloren. Verbinde neu …",
  "voice.downloading": "Lade {model} herunter …", "voice.loading": "Lade {model} …",
  "voice.ready": "Bereit", "voice.listening": "Hört zu", "voice.hearing": "Hört dich", "voice.thinking": "Denkt nach", "voice.speaking": "Spricht",
  "voice.nothing-heard": "Es wurden keine Wörter erkannt.",
  "voice.refused": "Der Browser blockiert das Mikrofon. Erlaube es in den Website-Einstellungen, oder tippe.",
  "voice.no-microphone": "Kein Mikrofon verfügbar. Schließe eines an und versuch es noch einmal, oder tippe.",
  "voice.needs-https": "Das Mikrofon braucht HTTPS. Starte Muster mit ./muster up --phone und folge den Schritten dort.",
};

const ALL = { en: EN, de: DE };
const KEPT = "muster.language";
const listeners = [];

export let language = chosen();

function chosen() {
  const kept = localStorage.getItem(KEPT);
  if (kept in ALL) return kept;
  const wanted = navigator.languages.map(each => each.slice(0, 2)).find(each => each in ALL);
  return wanted ?? "en";
}

export const has = key => key in EN;

/** Our words for `key`, with `{name}` replaced by values. */
export function t(key, values = {}) {
  return (ALL[language][key] ?? EN[key] ?? key).replace(/\{(\w+)\}/g, (all, name) => values[name] ?? all);
}

/** Call `redraw` whenever the language changes. */
export const onLanguage = redraw => listeners.push(redraw);

/** Write the page's fixed texts in the language in use. */
export function translate(root = document) {
  document.documentElement.lang = language;
  for (const node of root.querySelectorAll("[data-text]")) node.textContent = t(node.dataset.text);
  for (const node of root.querySelectorAll("[data-label]")) {
    node.ariaLabel = t(node.dataset.label);
    if (node.tagName === "BUTTON") node.title = t(node.dataset.label);
  }
  for (const node of root.querySelectorAll("[data-placeholder]")) node.placeholder = t(node.dataset.placeholder);
  const other = $("language");
  other.textContent = t("language");
  other.lang = language === "en" ? "de" : "en";
}

export function switchLanguage() {
  language = language === "en" ? "de" : "en";
  localStorage.setItem(KEPT, language);
  translate();
  for (const redraw of listeners) redraw();
}

// "en" alone would be American.
const locale = () => navigator.languages.find(each => each.startsWith(language)) ?? language;

export const clock = at =>
  new Date(at).toLocaleTimeString(locale(), { hour: "2-digit", minute: "2-digit" });

/** A time of today by its clock, another by its day too. */
export const moment = at =>
  new Date(at).toDateString() === new Date().toDateString()
    ? clock(at)
    : new Date(at).toLocaleString(locale(), { day: "numeric", month: "short", hour: "2-digit", minute: "2-digit" });
