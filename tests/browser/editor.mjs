/*! Helpers for reading from and typing into the page's code editor. */

/** @typedef {import("playwright-core").Page | import("playwright-core").Locator} Scope */

/**
 * Returns a driver for the editor within `scope`. Every method waits until CodeMirror has replaced the `textarea`.
 *
 * @param {Scope} scope
 */
export function code(scope) {
  const box = scope.locator("code-editor .cm-content");
  /** @param {string} text */
  const paste = (text) =>
    box.evaluate((box, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", text);
      box.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
    }, text);
  /** @param {number} anchor @param {number} [head] The text's end, if left out. */
  const select = async (anchor, head) => {
    await box.waitFor();
    await box.evaluate((box, [anchor, head]) => {
      const { view } = box.getRootNode().host;
      view.focus();
      view.dispatch({ selection: { anchor, head: head ?? view.state.doc.length } });
    }, [anchor, head]);
  };
  return {
    /** The element with the role `textbox`. It contains only the lines in or near the viewport. */
    box,
    select,
    /** Replaces the selection. Unlike typing, this does not close brackets or indent. */
    paste,
    /** Returns the whole text. */
    text: () => box.evaluate((box) => box.getRootNode().host.view.state.doc.toString()),
    /** Replaces the whole text. @param {string} text */
    fill: (text) => select(0).then(() => paste(text)),
    /** @param {string} key */
    press: (key) => box.press(key),
    /** Presses a key for each character. @param {string} keys */
    type: (keys) => box.pressSequentially(keys),
    /** Returns the numbers of the rendered lines that have class `mark`. @param {"marked" | "failed" | "ran"} mark */
    lines: (mark) =>
      box.evaluate((box, mark) => {
        const { view } = box.getRootNode().host;
        return [...box.querySelectorAll(`.${mark}`)].map((line) => view.state.doc.lineAt(view.posAtDOM(line)).number);
      }, mark),
    /** Returns the words that are underlined as errors. */
    wrong: () => box.locator(".cm-lintRange-error").allTextContents(),
  };
}
