/*! Opens a link pasted into the single-file HTML export. Links point to the sender's copy, which may be unreachable. */

/** Matches a fragment, optionally preceded by a web URL, a file URL or an HTML file name. */
const LINK = /^(?:(?:https?|file):[^\s#]*|[^\s#]+\.html?(?:\?[^\s#]*)?)?(#\S+)$/i;

addEventListener("paste", ({ target, clipboardData }) => {
  if (target instanceof Element && target.closest("input, textarea, code-editor, [contenteditable]")) return;
  const fragment = LINK.exec(clipboardData?.getData("text/plain").trim() ?? "")?.[1];
  if (fragment) location.hash = fragment;
});

export {};
