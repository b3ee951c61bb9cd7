import {CountElement} from "./count.js";
import {defineCommentsElement} from "./element.js";

// Some routers run a page's scripts again after every navigation.
if (!customElements.get("ticketing-comments")) {
  defineCommentsElement();
  customElements.define("ticketing-count", CountElement);
}
