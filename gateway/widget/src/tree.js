import {CommentView} from "./comment.js";
import {button, h, icon} from "./dom.js";

/** The comments on screen, as nested lists. */
export class Tree {
  list = h("ol", {class: "thread"});
  /** @type {Map<string, CommentView>} */
  views = new Map();
  /**
   * The items that were added ahead of their page: the reader's own comments, and live arrivals.
   * @type {WeakSet<Element>}
   */
  #early = new WeakSet();

  /** @param {import("./thread.js").Thread} thread */
  constructor(thread) {
    this.thread = thread;
  }

  clear() {
    this.views.clear();
    this.list.replaceChildren();
  }

  /**
   * Adds a page of rows after, or before, the comments that are already there.
   * @param {ThreadData} page
   * @param {"next" | "previous"} side
   * @returns {CommentView | undefined} the first comment that was not shown before
   */
  addPage({rows, branchId}, side) {
    const lists = [this.list]; // by depth
    /** @type {Map<Element, Element | null>} */
    const starts = new Map();
    let first;
    for (const row of rows) {
      const list = lists[row.depth], id = (row.comment ?? row.placeholder)?.id;
      if (!starts.has(list)) starts.set(list, list.firstElementChild);
      /** @param {Element} item */
      const place = (item) => list.insertBefore(item, side === "next" ? this.#endOf(list) : starts.get(list) ?? null);
      if (!id) {
        if (row.more && !list.querySelector(":scope > .more")) place(this.#moreItem(row.more));
        continue;
      }
      const known = this.views.get(id), view = known ?? this.#create(id, row, list);
      known?.update(row);
      first ??= known ? undefined : view;
      if (!known || (id !== branchId && side === "next" && this.#early.delete(view.element))) {
        view.element.remove();
        place(view.element);
      }
      lists[row.depth + 1] = view.replies;
    }
    return first;
  }

  /**
   * Adds a link to the remaining replies of a comment.
   * @param {string} parent
   * @param {string} cursor
   */
  addMore(parent, cursor) {
    const list = this.views.get(parent)?.replies;
    list?.insertBefore(this.#moreItem({cursor}), this.#endOf(list));
  }

  /**
   * Returns the list that a comment belongs in, or undefined if its parent is not shown.
   * @param {CommentData} comment
   */
  listFor({parentId}) {
    if (parentId) return this.views.get(parentId)?.replies;
    return this.thread.branch ? undefined : this.list;
  }

  /**
   * Adds a single comment ahead of its page.
   * @param {CommentRow} row
   */
  insert(row) {
    const list = this.listFor(row.comment);
    if (!list || this.views.has(row.comment.id)) return undefined;
    const view = this.#create(row.comment.id, row, list);
    this.#early.add(view.element);
    if (list === this.list && this.thread.sort !== "oldest") list.prepend(view.element);
    else list.append(view.element);
    return view;
  }

  /**
   * Removes a comment. It leaves a placeholder if it has replies, or if the reader is typing below it.
   * @param {CommentView} view
   */
  remove(view) {
    if (view.replies.firstChild || view.form) return view.update({depth: 0});
    const {parent} = view;
    view.element.remove();
    this.views.delete(view.id);
    if (parent && !parent.comment) this.remove(parent);
  }

  /**
   * Scrolls to a comment, focuses it and highlights it.
   * @param {CommentView} view
   * @param {ScrollLogicalPosition} block
   */
  reveal(view, block = "nearest") {
    for (let parent = view.parent; parent; parent = parent.parent) parent.setFolded(false);
    this.list.querySelector(".target")?.classList.remove("target");
    view.article.classList.add("target");
    view.article.focus({preventScroll: true});
    view.article.scrollIntoView({block});
  }

  /**
   * @param {string} id
   * @param {Row} row
   * @param {Element} list the list that will contain the comment
   */
  #create(id, row, list) {
    const parent = this.views.get(list.parentElement?.dataset.id ?? "");
    const view = new CommentView(this.thread, id, row, parent);
    this.views.set(id, view);
    return view;
  }

  /**
   * Returns the item before which the next page goes: the first of the early items at the end of a list.
   * @param {Element} list
   */
  #endOf(list) {
    let end = null;
    for (let li = list.lastElementChild; li && this.#early.has(li); li = li.previousElementSibling) end = li;
    return end;
  }

  /** @param {MoreReplies} more */
  #moreItem({count, cursor}) {
    const {text} = this.thread;
    /** @type {HTMLElement} */
    const item = h("li", {class: "more"}, button("ghost", () => this.thread.expand(cursor, item), icon("plus"),
      count ? text.count("moreReplies", count) : text.get("showMoreReplies")));
    return item;
  }
}
