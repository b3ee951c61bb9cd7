import {appealForm, deleteForm, editForm, replyForm, reportForm} from "./comment_forms.js";
import {avatar, button, fill, h, icon, render} from "./dom.js";
import {Draft} from "./form.js";
import {explain, server} from "./http.js";
import {gallery} from "./images.js";
import {parseMarkup} from "./markup.js";
import {menu} from "./menu.js";
import {permalink} from "./page.js";

/** One comment with its replies. An update touches only the parts that changed, and never an open form. */
export class CommentView {
  replies = h("ol");
  /** @type {import("./form.js").Form | undefined} */
  form;
  #byline = h("p", {class: "byline"});
  #parentLink = h("p", {class: "parent"});
  #body = h("div", {class: "text", dir: "auto"});
  #status = h("div", {class: "status"});
  #actions = h("div", {class: "actions"});
  #message = h("p", {class: "message", role: "status"});
  #like = button("ghost like", () => this.#toggleLike());
  #fold = button("ghost fold", () => this.setFolded(!this.replies.hidden));
  /** @type {Promise<unknown>} */
  #liking = Promise.resolve();
  #unmuted = false;

  /**
   * @param {import("./thread.js").Thread} thread
   * @param {string} id
   * @param {Row} row
   * @param {CommentView} [parent]
   */
  constructor(thread, id, row, parent) {
    this.parent = parent;
    this.thread = thread;
    this.id = id;
    this.row = row;
    this.article = h("article", {tabindex: -1}, this.#byline, this.#parentLink, this.#body, this.#status,
      h("div", {class: "bar"}, this.#actions, this.#fold), this.#message);
    this.element = h("li", {"data-id": id}, this.article, this.replies);
    this.setFolded(false);
    this.update(row);
    if (Draft.exists(thread, `edit ${id}`) && this.isOwn) this.#setForm(editForm);
    else if (Draft.exists(thread, `reply ${id}`)) this.#setForm(replyForm);
  }

  /** The comment, or undefined for a placeholder. */
  get comment() {
    return this.row.comment;
  }

  /** The comment, or undefined if it is a placeholder or muted. */
  get #shown() {
    return this.row.muted && !this.#unmuted ? undefined : this.comment;
  }

  /** Whether the reader can like, or can after signing in on a site that has no guests. */
  get #invitesLike() {
    const {data, isMember} = this.thread;
    return isMember || data?.viewer?.canLike || !(data?.guests || data?.viewer);
  }

  get isOwn() {
    return !!this.comment && this.comment.author.id === this.thread.data?.viewer?.author.id;
  }

  /** @param {Row} row */
  update(row) {
    this.row = row;
    const {comment} = row, {text, canWrite, data} = this.thread;
    const muted = row.muted && !this.#unmuted, shown = this.#shown;
    this.article.classList.toggle("quiet", !shown);
    render(this.#byline, [comment?.author, comment?.editedAt, comment?.editedByModerator, muted], () =>
      shown ? this.#bylineOf(shown) : [avatar(undefined),
        muted ? button("link", () => this.#unmute(), text.get("muted")) : text.get("unavailableComment")]);
    render(this.#body, [row.html, muted, comment?.images?.map(({id, alt}) => [id, alt])], () =>
      shown ? [parseMarkup(row.html ?? "", text), gallery(this.thread, shown.images)] : []);
    render(this.#status,
      [shown?.status, shown?.reason, row.reasonHtml, row.appeal, row.helpline, row.message, row.messageHtml],
      () => shown ? [...this.#helpline(), ...this.#ruleMessage(), ...this.#statusOf(shown)] : []);
    render(this.#actions, [shown?.status, canWrite, data?.viewer, data?.guests], () => shown ? this.#actionsOf(shown) : []);
    this.#updateParentLink();
    for (const item of this.replies.children) {
      const reply = this.thread.tree.views.get(item.getAttribute("data-id") ?? "");
      if (reply) reply.#updateParentLink();
    }
    if (row.readUpTo) this.thread.unread.observe(this.article);
    this.setLikes({});
    this.form?.update();
  }

  /** @param {{likes?: number, liked?: boolean}} change */
  setLikes(change) {
    if (!this.comment) return;
    const {likes, liked} = Object.assign(this.comment, change), {text} = this.thread;
    this.#like.hidden = !likes && !this.#invitesLike;
    this.#like.setAttribute("aria-pressed", String(!!liked));
    render(this.#like, [likes], () =>
      [icon("heart"), h("span", {class: "sr"}, text.get("like")), likes > 0 && likes.toLocaleString(text.language)]);
  }

  /** @param {boolean} folded whether to hide the replies */
  setFolded(folded) {
    this.replies.hidden = folded;
    this.#fold.setAttribute("aria-expanded", String(!folded));
    fill(this.#fold, icon("up"), h("span", {}, this.thread.text.get(folded ? "showReplies" : "hideReplies")));
  }

  /** @param {string} message */
  say(message) {
    fill(this.#message, message);
  }

  closeForm() {
    const hadFocus = this.form?.element.matches(":focus-within");
    this.form?.element.remove();
    this.form = undefined;
    if (hadFocus) this.article.focus({preventScroll: true});
  }

  /** @param {import("./comment_forms.js").FormBuilder} build */
  #setForm(build) {
    if (!this.comment) return;
    this.closeForm();
    this.form = build(this, this.comment);
    this.article.append(this.form.element);
  }

  /** @param {import("./comment_forms.js").FormBuilder} build */
  #open(build) {
    this.say("");
    this.#setForm(build);
    /** @type {HTMLElement | null | undefined} */
    const first = this.form?.element.querySelector("select, textarea, button:not(.toolbar *)");
    first?.focus();
  }

  /** @param {CommentData} comment */
  #bylineOf({author, createdAt, editedAt, editedByModerator}) {
    const {text} = this.thread, time = new Date(createdAt);
    const title = time.toLocaleString(text.language, {dateStyle: "long", timeStyle: "short"});
    return [
      avatar(this.row.avatar),
      h("bdi", {class: "name"}, author.name),
      author.handle && h("span", {class: "handle"}, `@${author.handle}`),
      author.moderator && h("span", {class: "badge role"}, text.get(this.row.byOwner ? "owner" : "moderator")),
      author.guest && h("span", {class: "badge"}, text.get("guest")),
      h("a", {href: permalink(this.thread.api.page, this.id)}, h("time", {datetime: createdAt, title}, text.ago(time))),
      editedAt && h("span", {}, text.get(editedByModerator ? "editedByModerator" : "edited")),
    ];
  }

  /** Names the parent's author as the parent itself does. The styles show the link only where indentation has ended. */
  #updateParentLink() {
    const {parent, thread} = this;
    if (!parent) return;
    const name = parent.#shown?.author.name;
    render(this.#parentLink, [name], () => {
      const {text} = thread;
      const [before, after] = text.get("inReplyTo", "{1}").split("{1}");
      const label = name ? [before, h("bdi", {}, name), after] : [text.get("inReplyToHidden")];
      /** @param {MouseEvent} event */
      const click = (event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return;
        event.preventDefault();
        thread.tree.reveal(parent);
      };
      return [h("a", {href: permalink(thread.api.page, parent.id), click}, icon("reply"), h("span", {}, ...label))];
    });
  }

  /** Returns the private note for an author in crisis. */
  #helpline() {
    const {text} = this.thread;
    const {helpline} = this.row;
    if (!helpline) return [];
    const link = h("a", {href: helpline, target: "_blank", rel: "noopener noreferrer"}, text.get("helplineLink"));
    return [h("p", {class: "helpline"}, text.get("helplineNote"), link, h("small", {}, text.get("helplinePrivate")))];
  }

  /** Returns what rules have told the author about this comment. */
  #ruleMessage() {
    const {text} = this.thread;
    const {message, messageHtml} = this.row;
    if (!message) return [];
    const content = messageHtml ? parseMarkup(messageHtml, text) : message;
    return [h("p", {class: "told"}, h("span", {dir: "auto"}, content), h("small", {}, text.get("ruleMessage")))];
  }

  /** @param {string} reason */
  #reason(reason) {
    const {text} = this.thread;
    const {reasonHtml} = this.row;
    const [before, after] = text.get("reason", "{1}").split("{1}");
    return [" ", before, reasonHtml ? parseMarkup(reasonHtml, text) : reason, after];
  }

  /** @param {CommentData} comment */
  #statusOf({status, reason, premoderated}) {
    if (status === "approved") return [];
    const {text} = this.thread, {appeal} = this.row;
    if (premoderated) return [h("p", {class: status}, text.get("premoderated"))];
    const sentence = {pending: text.get("pending"), held: text.get("held"), rejected: text.get("rejected")}[status];
    return [h("p", {class: status}, sentence, ...(reason ? this.#reason(reason) : []),
      appeal === "open" && ` ${text.get("appealed")}`, " ",
      appeal === "available" && button("link", () => this.#open(appealForm), text.get("appeal")))];
  }

  /** @param {CommentData} comment */
  #actionsOf(comment) {
    const {thread, isOwn} = this, {text, canWrite} = thread, published = comment.status === "approved";
    const viewer = thread.data?.viewer;
    const report = () => thread.isMember ? this.#open(reportForm) : this.#askToSignIn(text.get("signInToReport"));
    const legalNotice = `${server}/legal-notices?url=${encodeURIComponent(permalink(thread.api.page, this.id))}`;
    return [
      published && this.#like,
      published && canWrite && button("ghost", () => this.#open(replyForm), icon("reply"), text.get("reply")),
      menu(text.get("moreActions"), [
        button("", () => this.#copyLink(), icon("link"), text.get("copyLink")),
        isOwn && canWrite && button("", () => this.#open(editForm), icon("edit"), text.get("edit")),
        isOwn && button("delete", () => this.#open(deleteForm), icon("trash"), text.get("delete")),
        !isOwn && published && !viewer?.author.guest && button("", report, icon("flag"), text.get("report")),
        !isOwn && published && h("a", {href: legalNotice, target: "_blank", rel: "noopener"},
          icon("flag"), text.get("reportIllegal")),
        viewer?.author.moderator && h("a", {
          href: `${server}/admin/pages/${comment.postId}?comment=${this.id}`, target: "_blank", rel: "noopener",
        }, icon("shield"), text.get("moderate")),
      ]),
    ];
  }

  /**
   * Says why an action needs an account, and leaves it to the reader to open the sign-in form.
   * @param {string} reason
   */
  #askToSignIn(reason) {
    const {thread} = this;
    fill(this.#message, reason, " ", button("link", () => thread.signIn(), thread.text.get("signIn")));
  }

  #unmute() {
    this.#unmuted = true;
    this.update(this.row);
    this.article.focus({preventScroll: true});
  }

  async #copyLink() {
    const link = permalink(this.thread.api.page, this.id);
    try {
      await navigator.clipboard.writeText(link);
      this.say(this.thread.text.get("linkCopied"));
    } catch {
      this.say(link);
    }
  }

  /** Shows the change at once, and sends quick clicks in order. */
  #toggleLike() {
    const {thread, comment} = this;
    if (!comment) return;
    if (!this.#invitesLike && !comment.liked) return this.say(thread.text.get("guestLike"));
    if (!thread.data?.viewer) return this.#askToSignIn(thread.text.get("signInToLike"));
    const before = {likes: comment.likes, liked: !!comment.liked}, liked = !before.liked;
    this.say("");
    this.setLikes({likes: before.likes + (liked ? 1 : -1), liked});
    /** @type {Promise<unknown>} */
    const request = this.#liking = this.#liking.then(() => thread.api.like(comment, liked)).then(
      ({likes}) => request === this.#liking && this.setLikes({likes, liked}),
      (error) => {
        this.setLikes(before);
        this.say(explain(error, thread.text));
      });
  }
}
