/** @file The page's code editor: defines the elements `code-editor` and `code-excerpt`. */

import { CodeEditor } from "./element.js";
import { CodeExcerpt } from "./look.js";

customElements.define("code-editor", CodeEditor);
customElements.define("code-excerpt", CodeExcerpt);
