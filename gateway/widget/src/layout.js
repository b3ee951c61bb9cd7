import {Composer} from "./composer.js";
import {avatar, button, fill, h, icon, render} from "./dom.js";
import {explain, statusOf} from "./http.js";
import {gallery} from "./images.js";
import {parseMarkup} from "./markup.js";

/** Everything around the comments: the heading, the account, the composer, the sort order and the paging buttons. */
export class Layout {
  #heading = h("h2", {tabindex: -1, part: "heading"});
  #account = h("div", {class: "account"});
  #waiting = h("div", {role: "status"});
  #note = h("div");
  #topics = h("div");
  #sort = h("div", {class: "sort", role: "group"});
  #arrivals = h("div", {class: "arrivals", role: "status"});
  #before = h("div", {class: "pager"});
  #after = h("div", {class: "pager"});
  #problem = h("p", {class: "problem", role: "status"});
  #announcement = h("p", {class: "sr", role: "status"});
  /** @type {Composer | undefined} */
  #composer;

  /** @param {import("./thread.js").Thread} thread */
  constructor(thread) {
    this.thread = thread;
    // The slot shows the element's own content, such as a link to the thread, until the comments have loaded.
    this.element = h("section", {}, h("slot"), this.#problem);
  }

  /** @param {ThreadData} data */
  update(data) {
    const {thread} = this, {text} = thread, count = data.thread?.commentCount ?? 0;
    const composer = this.#composer ??= this.#build(data);
    render(this.#heading, [count], () => [count ? text.count("comments", count) : text.get("noComments")]);
    render(this.#account, [data.viewer, thread.access], () => this.#accountOf(data));
    this.#updateWaiting(data);
    const closed = data.viewer?.suspended ? text.get("suspended") : data.closed;
    // Guests and the site's own accounts cannot sign in to the server's pages.
    const member = data.viewer?.author.guest || thread.session.tokens?.subject ? undefined : data.viewer;
    const href = closed ? member?.sanctionUrl : member?.confirmUrl;
    render(this.#note, [closed, href], () => [(closed || href) && h("p", {class: "note"}, closed && icon("lock"), closed,
      href && h("a", {href, target: "_blank", rel: "noopener"}, closed ? text.get("appeal") : text.get("confirm")))]);
    render(this.#topics, [data.mergedPosts], () => (data.mergedPosts ?? []).map(({post, html}) =>
      h("article", {class: "topic"}, h("h3", {dir: "auto"}, post.title), h("bdi", {}, post.author.name),
        h("div", {class: "text", dir: "auto"}, parseMarkup(html, text), gallery(thread, post.images)))));
    composer.element.hidden = !!closed && composer.draft.isEmpty;
    composer.update();
    this.#sort.hidden = count < 2 || !!thread.branch;
    for (const option of this.#sort.querySelectorAll("button")) {
      option.setAttribute("aria-pressed", String(option.value === thread.sort));
    }
    this.#updatePaging();
  }

  /**
   * Shows a quiet message, or removes it.
   * @param {string} [message]
   * @param {HTMLElement} [action]
   */
  showProblem(message, action) {
    fill(this.#problem, message, action);
  }

  /**
   * @param {unknown} error
   * @param {() => unknown} retry
   */
  showError(error, retry) {
    const {text, data} = this.thread;
    if (statusOf(error) === 404 && !data) {
      this.showProblem(text.get("private"), button("link", () => this.thread.signIn(), text.get("signIn")));
    } else {
      this.showProblem(explain(error, text), button("link", retry, text.get("retry")));
    }
  }

  /** @param {string} message for screen readers */
  announce(message) {
    fill(this.#announcement, message);
  }

  clearComposer() {
    this.#composer?.clear();
  }

  focusHeading() {
    this.#heading.focus({preventScroll: true});
  }

  /** @param {ThreadData} data */
  #build({language, palette}) {
    const {thread} = this, {text} = thread, composer = new Composer(thread);
    const orders = {oldest: text.get("oldest"), newest: text.get("newest"), top: text.get("top")};
    this.#sort.setAttribute("aria-label", text.get("sortOrder"));
    fill(this.#sort, ...Object.entries(orders).map(([value, label]) =>
      h("button", {type: "button", value, click: () => thread.open({sort: value})}, label)));
    this.element.lang = language;
    for (const [name, color] of Object.entries(palette ?? {})) this.element.style.setProperty(`--site-${name}`, color);
    fill(this.element, h("header", {}, this.#heading, this.#account), this.#waiting, this.#note, composer.element,
      this.#topics, this.#sort, this.#arrivals, this.#before, thread.tree.list, h("footer", {}, this.#after),
      this.#problem, this.#announcement);
    return composer;
  }

  /** @param {ThreadData} data */
  #accountOf({viewer}) {
    const {thread} = this, {text, session} = thread;
    const signOut = async () => {
      this.focusHeading();
      await session.signOut();
    };
    if (!viewer) {
      return [!session.tokens && button("ghost", () => thread.signIn(), text.get("signIn"))];
    }
    return [
      avatar(viewer.avatar),
      h("bdi", {class: "name"}, viewer.author.name),
      !session.tokens?.subject && button("ghost", signOut, text.get("signOut")),
    ];
  }

  /**
   * Links a moderator to the review queue, because the widget's token can neither read nor decide held comments.
   * @param {ThreadData} data
   */
  #updateWaiting({viewer}) {
    const {text} = this.thread, count = viewer?.waiting ?? 0, href = viewer?.queueUrl;
    render(this.#waiting, [count, href], () => [count > 0 && h("p", {class: "note"},
      h("a", {href, target: "_blank", rel: "noopener"}, text.count("waiting", count)))]);
  }

  #updatePaging() {
    const {thread} = this, {text, branch, cursors, arrivals: {size}} = thread;
    const parent = branch && thread.tree.views.get(branch)?.comment?.parentId;
    render(this.#arrivals, [size], () =>
      [size > 0 && button("primary", () => thread.showArrivals(), text.count("newComments", size))]);
    render(this.#before, [branch, parent, !cursors.previous], () => [
      branch && button("secondary", () => thread.open({}), text.get("showAll")),
      parent && button("secondary", () => thread.open({comment: parent}), text.get("showParent")),
      cursors.previous && button("secondary", () => thread.turn("previous"), text.get("showPrevious")),
    ]);
    render(this.#after, [!cursors.next], () =>
      [cursors.next && button("secondary", () => thread.turn("next"), text.get("showMore"))]);
  }
}
