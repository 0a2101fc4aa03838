/*! Opens a link that is pasted on the single HTML file. Links name the sender's copy of the page, which may be out of reach. */

/** A web or file address, the name of an HTML file, or nothing; then the fragment. */
const LINK = /^(?:(?:https?|file):[^\s#]*|[^\s#]+\.html?(?:\?[^\s#]*)?)?(#\S+)$/i;

addEventListener("paste", ({ target, clipboardData }) => {
  if (target instanceof Element && target.closest("input, textarea, code-editor, [contenteditable]")) return;
  const fragment = LINK.exec(clipboardData?.getData("text/plain").trim() ?? "")?.[1];
  if (fragment) location.hash = fragment;
});

export {};
