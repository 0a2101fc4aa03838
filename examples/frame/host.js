// Sends each button's command to the frame, and displays the state that the frame reports.

/**
 * A message from the frame: either `error` alone, or all other fields.
 * @typedef {{ error?: string, height: number, lesson: string, id: string, done: boolean }} Told
 */

const frame = /** @type {HTMLIFrameElement} */ (document.querySelector("iframe"));
const commands = /** @type {HTMLFieldSetElement} */ (document.querySelector("fieldset"));
const place = /** @type {HTMLElement} */ (document.getElementById("place"));
const error = /** @type {HTMLElement} */ (document.getElementById("error"));
const site = new URL(frame.src).origin;

addEventListener("message", ({ source, origin, data }) => {
  if (source !== frame.contentWindow || origin !== site || !data?.lightcone) return;
  /** @type {Told} */
  const told = data.lightcone;
  if (told.error) {
    error.textContent = told.error;
    return;
  }
  // The frame accepts commands once it has sent its first message.
  commands.disabled = false;
  frame.height = String(told.height);
  place.textContent = `${told.lesson}/${told.id}${told.done ? ": the lesson is done" : ""}`;
});

for (const button of commands.querySelectorAll("button")) {
  button.addEventListener("click", () => {
    error.textContent = "";
    frame.contentWindow?.postMessage({ lightcone: JSON.parse(button.dataset.command ?? "") }, site);
  });
}
